package org.tarndb.storage.run;

/** A non-empty list of sorted entries, stored either row by row or column by column. */
abstract sealed class DataBlock extends Page permits Block, ColumnBlock {
    final int size;

    DataBlock(int size) {
        this.size = size;
    }

    /** Returns a copy of a key. */
    abstract byte[] key(int index);

    /** Returns a copy of a value, or {@link Run#NO_VALUE} or {@link Run#TOMBSTONE}. */
    abstract byte[] value(int index);

    abstract boolean isTombstone(int index);

    abstract boolean hasTombstones();

    abstract int compare(int index, byte[] key);

    /** Behaves like {@link #countBelow(byte[], boolean)}, but limits the result to {@code [min, max]}. */
    abstract int countBelow(byte[] key, boolean orEqual, int min, int max);

    /** Returns the number of keys less than the key, or less than or equal if {@code orEqual} is set. */
    final int countBelow(byte[] key, boolean orEqual) {
        return countBelow(key, orEqual, 0, size);
    }

    /** Returns the same as {@link #countBelow}, but is faster for a bound that lies outside the block. */
    final int countBelowBound(byte[] bound, boolean orEqual) {
        return compare(size - 1, bound) < 0 ? size : compare(0, bound) > 0 ? 0 : countBelow(bound, orEqual);
    }

    /** Returns the first entry whose key is not less than the key, or else the last entry. */
    final int childFor(byte[] key) {
        return Math.min(countBelow(key, false), size - 1);
    }
}
