package org.tarndb.storage.run;

/** A decoded part of a run that the {@link BlockCache} can hold. Its contents are immutable. */
abstract sealed class Page permits Block, BloomFilter {
    /** The size of the page's objects and its cache entry, excluding array elements. */
    static final int OVERHEAD_BYTES = 160;

    /** Set by readers and cleared by the cache. Races only affect the order of eviction. */
    boolean referenced;

    abstract long heapBytes();

    /** Returns whether the page is a data block that one value fills. */
    boolean isLargeValue() {
        return false;
    }

    /** Reads a big-endian integer. With a byte buffer, the JIT compiler needs several times as long for each caller. */
    static int getInt(byte[] bytes, int offset) {
        return bytes[offset] << 24
                | (bytes[offset + 1] & 0xFF) << 16
                | (bytes[offset + 2] & 0xFF) << 8
                | (bytes[offset + 3] & 0xFF);
    }

    /** Writes a big-endian integer, and returns the offset after it. */
    static int putInt(byte[] bytes, int offset, int value) {
        bytes[offset] = (byte) (value >> 24);
        bytes[offset + 1] = (byte) (value >> 16);
        bytes[offset + 2] = (byte) (value >> 8);
        bytes[offset + 3] = (byte) value;
        return offset + Integer.BYTES;
    }
}
