package org.tarndb.storage.run;

import java.util.BitSet;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.format.BigEndian;
import org.tarndb.storage.format.Varint;
import org.tarndb.storage.tree.Keys;

/**
 * A decoded block of sorted entries. Keys are expanded when the block is read, so searches and reverse scans need no
 * restart points. In an index block, each key is the last key of a child, and each value is the number of entries that
 * precede the child in the run, followed by page handles.
 */
final class Block extends Page {
    /** The entry count, the total key length and the total value length. */
    static final int TRAILER_BYTES = 3 * Integer.BYTES;

    private static final Page[] NO_CHILDREN = {};

    final int size;
    final byte[] keys;
    final int[] keyOffsets;
    /** The cached pages that the handles refer to. */
    final @Nullable Page[] children;

    private final byte[] values;
    private final int[] valueOffsets;
    private final @Nullable BitSet tombstones;

    /** Decodes the first bytes of an array, which are the contents of a page whose checksum has been verified. */
    Block(byte[] bytes, int length, int handlesPerEntry) {
        int trailer = length - TRAILER_BYTES;
        size = BigEndian.getInt(bytes, trailer);
        keys = new byte[BigEndian.getInt(bytes, trailer + Integer.BYTES)];
        int valueBytes = BigEndian.getInt(bytes, trailer + 2 * Integer.BYTES);
        values = valueBytes == 0 ? Run.NO_VALUE : bytes;
        keyOffsets = new int[size + 1];
        valueOffsets = new int[size + 1];
        children = handlesPerEntry == 0 ? NO_CHILDREN : new Page[size * handlesPerEntry];
        tombstones = decodeKeys(bytes, valueBytes);
    }

    private @Nullable BitSet decodeKeys(byte[] bytes, int start) {
        BitSet deleted = null;
        int position = start;
        for (int i = 0; i < size; i++) {
            int shared = bytes[position];
            int suffix = bytes[position + 1];
            int valueLength = bytes[position + 2];
            if ((shared | suffix | valueLength) >= 0) { // Three varints of one byte.
                position += 3;
            } else {
                shared = Varint.getInt(bytes, position);
                position = Varint.end(bytes, position);
                suffix = Varint.getInt(bytes, position);
                position = Varint.end(bytes, position);
                valueLength = Varint.getInt(bytes, position);
                position = Varint.end(bytes, position);
            }
            if (shared > 0) {
                System.arraycopy(keys, keyOffsets[i - 1], keys, keyOffsets[i], shared);
            }
            System.arraycopy(bytes, position, keys, keyOffsets[i] + shared, suffix);
            position += suffix;
            keyOffsets[i + 1] = keyOffsets[i] + shared + suffix;
            valueOffsets[i + 1] = valueOffsets[i] + valueLength - 1;
            if (valueLength == 0) {
                valueOffsets[i + 1]++;
                deleted = deleted == null ? new BitSet(size) : deleted;
                deleted.set(i);
            }
        }
        return deleted;
    }

    boolean hasTombstones() {
        return tombstones != null;
    }

    byte[] key(int index) {
        return copy(keys, keyOffsets[index], keyOffsets[index + 1]);
    }

    /** Does less than {@code Arrays.copyOfRange} until the caller is optimized. */
    private static byte[] copy(byte[] bytes, int start, int end) {
        byte[] copy = new byte[end - start];
        System.arraycopy(bytes, start, copy, 0, copy.length);
        return copy;
    }

    byte[] value(int index) {
        if (valueOffsets[index] == valueOffsets[index + 1]) {
            return tombstones != null && tombstones.get(index) ? Run.TOMBSTONE : Run.NO_VALUE;
        }
        return copy(values, valueOffsets[index], valueOffsets[index + 1]);
    }

    /** Copies entries into the arrays of two lists, replacing those for keys of another length or for longer values. */
    void copyTo(int first, int count, byte[][] keyBuffers, byte[][] valueBuffers) {
        for (int i = 0, index = first; i < count; i++, index++) {
            int keyLength = keyOffsets[index + 1] - keyOffsets[index];
            int valueLength = valueOffsets[index + 1] - valueOffsets[index];
            if (keyBuffers[i].length != keyLength) {
                keyBuffers[i] = new byte[keyLength];
            }
            if (valueBuffers[i].length < valueLength) {
                valueBuffers[i] = new byte[valueLength];
            }
            System.arraycopy(keys, keyOffsets[index], keyBuffers[i], 0, keyLength);
            System.arraycopy(values, valueOffsets[index], valueBuffers[i], 0, valueLength);
        }
    }

    int entriesBefore(int index) {
        return BigEndian.getInt(values, valueOffsets[index]);
    }

    PageHandle handle(int index, int number) {
        return PageHandle.read(values, valueOffsets[index] + Integer.BYTES + number * PageHandle.BYTES);
    }

    int compare(int index, byte[] key) {
        return Keys.compare(keys, keyOffsets[index], keyOffsets[index + 1], key, 0, key.length);
    }

    /** Returns the number of keys less than the key, or less than or equal if {@code orEqual} is set. */
    int countBelow(byte[] key, boolean orEqual) {
        return countBelow(key, orEqual, 0, size);
    }

    /** Behaves like {@link #countBelow(byte[], boolean)} for a result that is known to lie between two bounds. */
    int countBelow(byte[] key, boolean orEqual, int min, int max) {
        int low = min;
        int high = max;
        while (low < high) {
            int middle = (low + high) >>> 1;
            int order = compare(middle, key);
            if (order == 0) {
                return orEqual ? middle + 1 : middle;
            } else if (order < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** Returns the same as {@link #countBelow}, but is faster for a bound that lies outside the block. */
    int countBelowBound(byte[] bound, boolean orEqual) {
        return compare(size - 1, bound) < 0 ? size : compare(0, bound) > 0 ? 0 : countBelow(bound, orEqual);
    }

    /** Returns the first child whose last key is not less than the key, or else the last child. */
    int childFor(byte[] key) {
        return Math.min(countBelow(key, false), size - 1);
    }

    /** Returns the first child whose first page ends after a file offset, or else the last child. */
    int childEndingAfter(long offset) {
        int child = 0;
        while (child < size - 1 && handle(child, 0).offset() + handle(child, 0).length() <= offset) {
            child++;
        }
        return child;
    }

    @Override
    boolean isLargeValue() {
        return size == 1 && valueOffsets[1] >= RunFileWriter.BLOCK_BYTES;
    }

    @Override
    long heapBytes() {
        return OVERHEAD_BYTES + (2L * size + children.length) * Integer.BYTES + keys.length + values.length;
    }
}
