package org.tarndb.txn.statement;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.tree.Cursor;

/** The control over the only scan of a statement, which reads its target in key order and in blocks. */
public interface ScanGate {
    /** Returns the key after which the scan starts, or null. */
    byte @Nullable [] cursor();

    /** Collects the row keys that an index has found, and returns those after the cursor in ascending order. */
    Cursor<byte[]> sortKeys(Consumer<Consumer<byte[]>> source);

    /** Waits until the scan may continue, and returns the size of the next block. All earlier rows must be processed. */
    int beforeBlock(int maxRows);

    /** Reports a block that is not empty. */
    void afterBlock(byte[] lastKey, int rows);
}
