package org.tarndb.storage.run;

import java.util.Arrays;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.BigEndian;
import org.tarndb.storage.format.Varint;

/** A reusable encoder for a {@link Block}. Not thread-safe. */
final class BlockBuilder {
    private byte[] values = new byte[256];
    private int valuesLength;
    private byte[] keys = new byte[256];
    private int keysLength;
    private byte[] lastKey = new byte[32];
    private int lastKeyLength = -1;
    private int expandedKeyBytes;
    private int size;

    /** Adds an entry, and returns the length of the prefix that its key shares with the previous key in the block. */
    int add(byte[] key, int start, int end, byte[] value) {
        int length = end - start;
        int common = requireAscending(key, start, length);
        int shared = size == 0 ? 0 : common;
        int maxKeysLength = keysLength + 3 * Varint.MAX_INT_BYTES + length;
        int maxBlockLength =
                valuesLength + value.length + maxKeysLength + Block.TRAILER_BYTES + PageCompressor.SUFFIX_BYTES;
        if (maxKeysLength > keys.length || maxBlockLength > values.length || length > lastKey.length) {
            keys = reserve(keys, maxKeysLength);
            values = reserve(values, maxBlockLength);
            lastKey = reserve(lastKey, length);
        }
        int position = Varint.put(keys, Varint.put(keys, keysLength, shared), length - shared);
        position = Varint.put(keys, position, value == Run.TOMBSTONE ? 0 : value.length + 1L);
        System.arraycopy(key, start + shared, keys, position, length - shared);
        keysLength = position + length - shared;
        System.arraycopy(value, 0, values, valuesLength, value.length);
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

    /** Returns the array that holds a finished block until the next entry is added. It has room for a page's suffix. */
    byte[] buffer() {
        return values;
    }

    /** Encodes the block and starts a new one. Returns the encoded length. */
    int finish() {
        System.arraycopy(keys, 0, values, valuesLength, keysLength);
        int length = BigEndian.putInt(values, valuesLength + keysLength, size);
        length = BigEndian.putInt(values, BigEndian.putInt(values, length, expandedKeyBytes), valuesLength);
        size = 0;
        expandedKeyBytes = 0;
        valuesLength = 0;
        keysLength = 0;
        return length;
    }
}
