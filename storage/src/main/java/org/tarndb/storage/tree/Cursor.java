package org.tarndb.storage.tree;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * An ascending or descending cursor over a key range. It starts before the first entry and does not need to be closed.
 * The arrays that it returns must not be modified. Not thread-safe.
 */
public interface Cursor<V> {
    /** Advances to the next entry. Returns false at the end of the range. */
    boolean next();

    /** Returns the current key. The first call for an entry may copy the key; {@link #keyBytes()} never does. */
    byte[] key();

    /** Returns the array that contains the key between {@link #keyStart()} and {@link #keyEnd()}. */
    byte[] keyBytes();

    int keyStart();

    int keyEnd();

    V value();

    /** Compares the current keys of two cursors. */
    default int compareKey(Cursor<?> other) {
        return Arrays.compareUnsigned(
                keyBytes(), keyStart(), keyEnd(), other.keyBytes(), other.keyStart(), other.keyEnd());
    }

    /**
     * Repositions the cursor so that {@link #next()} moves to the first entry in the range that is at or after the
     * target in scan order. The target may precede the current position.
     */
    void seek(byte[] target);

    /**
     * Reads up to {@code max} entries. If there are that many, the cursor is left on the last one.
     *
     * @param keys the destination for keys, or null to avoid copying them
     * @return the number of entries read, which is less than {@code max} only at the end of the range
     */
    default int read(byte @Nullable [][] keys, Object[] values, int offset, int max) {
        int count = 0;
        for (; count < max && next(); count++) {
            if (keys != null) {
                keys[offset + count] = key();
            }
            values[offset + count] = value();
        }
        return count;
    }
}
