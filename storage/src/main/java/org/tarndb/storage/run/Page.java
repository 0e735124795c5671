package org.tarndb.storage.run;

/** A decoded part of a run that the {@link BlockCache} can hold. Its contents are immutable. */
abstract sealed class Page permits DataBlock, BloomFilter {
    /** The size of the page's objects and its cache entry, excluding array elements. */
    static final int OVERHEAD_BYTES = 160;

    /** Set by readers and cleared by the cache. Races only affect the order of eviction. */
    boolean referenced;

    abstract long heapBytes();

    /** Returns whether the page is a data block that one value fills. */
    boolean isLargeValue() {
        return false;
    }
}
