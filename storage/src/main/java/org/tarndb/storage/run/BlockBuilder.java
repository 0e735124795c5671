package org.tarndb.storage.run;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.BigEndian;
import org.tarndb.storage.format.Varint;

/**
 * A reusable encoder for a {@link Block}. It copies the values only at the end, because most blocks of rows are then
 * written in columnar form instead. Not thread-safe.
 */
final class BlockBuilder {
    private byte[] buffer = new byte[256];

    /** The values that are not empty. */
    private final List<byte[]> values = new ArrayList<>();

    private int valuesLength;
    private byte[] keys = new byte[256];
    private int keysLength;
    private byte[] lastKey = new byte[32];
    private int lastKeyLength = -1;
    private int expandedKeyBytes;
    private int size;

    /**
     * Adds an entry, and returns the length of the prefix that its key shares with the previous key in the block. The
     * value must not be modified afterward.
     */
    int add(byte[] key, int start, int end, byte[] value) {
        int length = end - start;
        int common = requireAscending(key, start, length);
        int shared = size == 0 ? 0 : common;
        int maxKeysLength = keysLength + 3 * Varint.MAX_INT_BYTES + length;
        if (maxKeysLength > keys.length || length > lastKey.length) {
            keys = reserve(keys, maxKeysLength);
            lastKey = reserve(lastKey, length);
        }
        int position = Varint.put(keys, Varint.put(keys, keysLength, shared), length - shared);
        position = Varint.put(keys, position, value == Run.TOMBSTONE ? 0 : value.length + 1L);
        System.arraycopy(key, start + shared, keys, position, length - shared);
        keysLength = position + length - shared;
        if (value.length > 0) {
            values.add(value);
        }
        valuesLength += value.length;
        System.arraycopy(key, start + common, lastKey, common, length - common);
        lastKeyLength = length;
        expandedKeyBytes += length;
        size++;
        return shared;
    }

    /** Returns the length of the prefix that a key shares with the previous one. */
    private int requireAscending(byte[] key, int start, int length) {
        int limit = Math.min(length, lastKeyLength);
        int common = 0;
        while (common < limit && lastKey[common] == key[start + common]) {
            common++;
        }
        if (common < limit ? (lastKey[common] & 0xFF) > (key[start + common] & 0xFF) : length <= lastKeyLength) {
            throw TarnException.internal("run entry is out of key order");
        }
        return common;
    }

    static byte[] reserve(byte[] buffer, int capacity) {
        return capacity <= buffer.length ? buffer : Arrays.copyOf(buffer, capacity + Math.min(capacity, 1 << 16));
    }

    int size() {
        return size;
    }

    /** Returns the total length of the keys and values. */
    int contentBytes() {
        return expandedKeyBytes + valuesLength;
    }

    byte[] lastKey() {
        return Arrays.copyOf(lastKey, lastKeyLength);
    }

    /** Returns the array that holds a finished block until the next one. It has room for a page's suffix. */
    byte[] buffer() {
        return buffer;
    }

    /** Encodes the block and starts a new one. Returns the encoded length. */
    int finish() {
        buffer = reserve(buffer, valuesLength + keysLength + Block.TRAILER_BYTES + PageCompressor.SUFFIX_BYTES);
        int position = 0;
        for (byte[] value : values) {
            System.arraycopy(value, 0, buffer, position, value.length);
            position += value.length;
        }
        System.arraycopy(keys, 0, buffer, valuesLength, keysLength);
        int length = BigEndian.putInt(buffer, valuesLength + keysLength, size);
        length = BigEndian.putInt(buffer, BigEndian.putInt(buffer, length, expandedKeyBytes), valuesLength);
        clear();
        return length;
    }

    /** Starts a new block. Its keys must follow those of this one. */
    void clear() {
        values.clear();
        size = 0;
        expandedKeyBytes = 0;
        valuesLength = 0;
        keysLength = 0;
    }
}
