package org.tarndb.snapshots.table;

import java.util.BitSet;
import java.util.function.BiConsumer;
import org.tarndb.snapshots.table.SnapshotFiles.LiveFile;

/** The changes between the previous table snapshot and the version being published. */
interface Changes {
    /** Returns the number of inserted or updated rows. */
    long rowsToWrite();

    /** Returns the number of deleted or updated rows. */
    long rowsToDelete();

    default boolean isEmpty() {
        return rowsToWrite() == 0 && rowsToDelete() == 0;
    }

    /** Passes the key and bytes of each inserted or updated row to the action, in key order. */
    void forEachRowToWrite(BiConsumer<byte[], byte[]> action);

    /** Adds the positions of a data file's deleted or updated rows to {@code deleted}. */
    void addDeletions(LiveFile file, BitSet deleted);
}
