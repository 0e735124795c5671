package org.tarndb.storage.run;

import java.util.BitSet;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.codec.ColumnRanges;
import org.tarndb.storage.format.BigEndian;
import org.tarndb.storage.format.Varint;
import org.tarndb.storage.tree.Keys;

/**
 * A decoded block of sorted entries. Keys are expanded when the block is read, so searches and reverse scans need no
 * restart points. In an index block, each key is the last key of a child, and each value is the number of entries that
 * precede the child in the run, followed by page handles and, for a columnar block, the ranges of its columns.
 */
final class Block extends DataBlock {
    /** The entry count, the total key length and the total value length. */
    static final int TRAILER_BYTES = 3 * Integer.BYTES;

    private static final Page[] NO_CHILDREN = {};

    final byte[] keys;
    final int[] keyOffsets;
    /** The cached pages that the handles refer to. */
    final @Nullable Page[] children;

    private final byte[] values;
    private final int[] valueOffsets;
    private final @Nullable BitSet tombstones;

    /** Decodes the first bytes of an array, which are the contents of a page whose checksum has been verified. */
    Block(byte[] bytes, int length, int handlesPerEntry) {
        super(BigEndian.getInt(bytes, length - TRAILER_BYTES));
        int trailer = length - TRAILER_BYTES;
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

    @Override
    boolean isTombstone(int index) {
        return tombstones != null && tombstones.get(index);
    }

    @Override
    boolean hasTombstones() {
        return tombstones != null;
    }

    @Override
    byte[] key(int index) {
        return copy(keys, keyOffsets[index], keyOffsets[index + 1]);
    }

    /** Does less than {@code Arrays.copyOfRange} until the caller is optimized. */
    private static byte[] copy(byte[] bytes, int start, int end) {
        byte[] copy = new byte[end - start];
        System.arraycopy(bytes, start, copy, 0, copy.length);
        return copy;
    }

    @Override
    byte[] value(int index) {
        if (valueOffsets[index] == valueOffsets[index + 1]) {
            return isTombstone(index) ? Run.TOMBSTONE : Run.NO_VALUE;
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

    /** Returns whether the ranges of a data block's columns show that it has no wanted row. */
    boolean isExcluded(int child, ColumnRanges wanted) {
        return wanted.excludes(values, rangesStart(child), valueOffsets[child + 1]);
    }

    /** Returns whether the ranges that this index block has for a data block contain its values. */
    boolean hasCorrectRanges(int child, DataBlock data) {
        return data instanceof ColumnBlock columns
                ? ColumnRanges.areCorrect(values, rangesStart(child), valueOffsets[child + 1], columns.groups)
                : rangesStart(child) == valueOffsets[child + 1];
    }

    private int rangesStart(int child) {
        return valueOffsets[child] + Integer.BYTES + PageHandle.BYTES;
    }

    @Override
    int compare(int index, byte[] key) {
        return Keys.compare(keys, keyOffsets[index], keyOffsets[index + 1], key, 0, key.length);
    }

    @Override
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
