package org.tarndb.storage.run;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.tarndb.storage.error.TarnException;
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
        int common = lastKeyLength < 0 ? 0 : requireAscending(key, start, end);
        int shared = size == 0 ? 0 : common;
        keys = reserve(keys, keysLength + 3 * Varint.MAX_INT_BYTES + length);
        keysLength = Varint.put(keys, keysLength, shared);
        keysLength = Varint.put(keys, keysLength, length - shared);
        keysLength = Varint.put(keys, keysLength, value == Run.TOMBSTONE ? 0 : value.length + 1L);
        System.arraycopy(key, start + shared, keys, keysLength, length - shared);
        keysLength += length - shared;
        values = reserve(values, valuesLength + value.length + keysLength + Block.TRAILER_BYTES);
        System.arraycopy(value, 0, values, valuesLength, value.length);
        valuesLength += value.length;
        lastKey = reserve(lastKey, length);
        System.arraycopy(key, start, lastKey, 0, length);
        lastKeyLength = length;
        expandedKeyBytes += length;
        size++;
        return shared;
    }

    private int requireAscending(byte[] key, int start, int end) {
        int common = Arrays.mismatch(lastKey, 0, lastKeyLength, key, start, end);
        if (common < 0
                || start + common == end
                || (common < lastKeyLength && Byte.compareUnsigned(lastKey[common], key[start + common]) > 0)) {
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

    /** Returns the encoded block, which is valid until the next entry is added, and starts a new block. */
    ByteBuffer finish() {
        ByteBuffer block = ByteBuffer.wrap(values).position(valuesLength).put(keys, 0, keysLength);
        block.putInt(size).putInt(expandedKeyBytes).putInt(valuesLength);
        size = 0;
        expandedKeyBytes = 0;
        valuesLength = 0;
        keysLength = 0;
        return block.flip();
    }
}
