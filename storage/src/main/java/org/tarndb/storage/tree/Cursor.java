package org.tarndb.storage.tree;

import org.jspecify.annotations.Nullable;

/**
 * An ascending or descending cursor over a key range. It starts before the first entry and does not need to be closed.
 * The arrays that it returns must not be modified. Not thread-safe.
 */
public interface Cursor<V> {
    /** Advances to the next entry. Returns false at the end of the range. */
    boolean next();

    /** A test of the key that starts at a position of an array. */
    interface KeyTest {
        boolean test(byte[] bytes, int start);
    }

    /** Behaves like {@link #next()}, but may first skip entries of the current block whose keys fail a test. */
    default boolean next(KeyTest isWanted) {
        return next();
    }

    /** Returns the current key. The first call for an entry may copy the key; {@link #keyBytes()} never does. */
    byte[] key();

    /** Returns the array that contains the key between {@link #keyStart()} and {@link #keyEnd()}. */
    byte[] keyBytes();

    int keyStart();

    int keyEnd();

    V value();

    /** Compares the current keys of two cursors. */
    default int compareKey(Cursor<?> other) {
        return Keys.compare(keyBytes(), keyStart(), keyEnd(), other.keyBytes(), other.keyStart(), other.keyEnd());
    }

    /**
     * Repositions the cursor so that {@link #next()} moves to the first entry in the range that is at or after the
     * target in scan order. The target may precede the current position.
     */
    void seek(byte[] target);

    /**
     * Advances from the current entry to the first one that is at or after a later target, and returns false if there
     * is none. This is faster than {@link #seek} if the target is near.
     *
     * @param descending the direction of this cursor
     */
    default boolean skipTo(byte[] target, boolean descending) {
        for (int steps = 0; steps < 4; steps++) {
            if (!next()) {
                return false;
            } else if (!isBefore(target, descending)) {
                return true;
            }
        }
        seek(target);
        return next();
    }

    /** Returns whether the current key precedes a target in the specified direction. */
    default boolean isBefore(byte[] target, boolean descending) {
        int order = Keys.compare(keyBytes(), keyStart(), keyEnd(), target, 0, target.length);
        return descending ? order > 0 : order < 0;
    }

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

    /**
     * Reads the next entry, and possibly others of the same block, so that the heap use does not depend on {@code max}.
     *
     * @return the number of entries read, which is 0 only at the end of the range
     */
    default int readSome(byte @Nullable [][] keys, Object[] values, int offset, int max) {
        if (!next()) {
            return 0;
        }
        if (keys != null) {
            keys[offset] = key();
        }
        values[offset] = value();
        return 1;
    }

    /**
     * Saves a long scan most of its garbage. From now on, the arrays from {@link #readSome} may be overwritten by its
     * next call, and a value may be followed by arbitrary bytes. {@link #read} must no longer be used.
     */
    default void reuseArrays() {}
}
