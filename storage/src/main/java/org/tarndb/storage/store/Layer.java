package org.tarndb.storage.store;

import org.jspecify.annotations.Nullable;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;

/** An immutable set of entries and tombstones that overrides the layers below it. Compared by reference. */
sealed interface Layer permits Memtable, RunLayer {
    /** Returns the key's value, a tombstone, or null if the layer has no entry for the key. */
    byte @Nullable [] get(byte[] key);

    /** Returns false if the layer certainly has no entry for the key. Reads no file. */
    boolean mayContain(byte[] key);

    Cursor<byte[]> cursor(KeyRange range, boolean descending);

    /** Returns the number of entries and tombstones in the range. */
    long count(KeyRange range);

    /** Returns the greatest key of an entry or tombstone, or null if the layer is empty. Reads no file. */
    byte @Nullable [] lastKey();
}
