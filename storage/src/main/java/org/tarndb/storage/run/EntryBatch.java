package org.tarndb.storage.run;

import java.util.Arrays;

/** A reusable buffer for entries that are about to be written. It copies keys but not values. Not thread-safe. */
final class EntryBatch {
    /** An offset, a reference and an array header. */
    private static final int ENTRY_BYTES = 24;

    byte[] keys = new byte[256];
    int[] keyOffsets = new int[17];
    byte[][] values = new byte[16][];
    int size;
    long heapBytes;

    void add(byte[] key, int start, int end, byte[] value) {
        int offset = keyOffsets[size];
        int length = end - start;
        if (size == values.length || offset + length > keys.length) {
            grow(offset + length);
        }
        System.arraycopy(key, start, keys, offset, length);
        values[size++] = value;
        keyOffsets[size] = offset + length;
        heapBytes += (long) ENTRY_BYTES + length + value.length;
    }

    private void grow(int keyBytes) {
        values = Arrays.copyOf(values, Math.max(values.length, 2 * size));
        keyOffsets = Arrays.copyOf(keyOffsets, values.length + 1);
        keys = Arrays.copyOf(keys, Math.max(keys.length, 2 * keyBytes));
    }

    void clear() {
        boolean retainsValues = heapBytes > (long) size * ENTRY_BYTES + keyOffsets[size];
        if (retainsValues) {
            values = new byte[Math.min(values.length, 2 * size + 1)][];
        }
        size = 0;
        heapBytes = 0;
    }
}
