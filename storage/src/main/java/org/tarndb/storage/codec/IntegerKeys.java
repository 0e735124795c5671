package org.tarndb.storage.codec;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * The key encoding that SMALLINT, INTEGER and BIGINT share, so that widening a column changes no key. A header byte is
 * followed by the n low bytes that are not mere sign extension, most significant first. The header is {@code 0x80 + n},
 * or {@code 0x7F - n} for a negative value. Complementing all bytes therefore yields the encoding of {@code ~value}.
 */
final class IntegerKeys {
    static final int MAX_BYTES = 1 + Long.BYTES;

    private static final VarHandle BIG_ENDIAN_INT =
            MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);

    private IntegerKeys() {}

    private static int valueBytes(long value) {
        return (Long.SIZE + 7 - Long.numberOfLeadingZeros(value ^ (value >> 63))) >>> 3;
    }

    static byte[] encode(long value) {
        byte[] key = new byte[1 + valueBytes(value)];
        put(key, 0, value);
        return key;
    }

    /** Writes a value and returns the offset after it. */
    static int put(byte[] key, int start, long value) {
        int count = valueBytes(value);
        key[start] = (byte) ((0x80 + count) ^ (value >> 63));
        long rest = value;
        for (int i = count; i > 0; i--, rest >>= Byte.SIZE) {
            key[start + i] = (byte) rest;
        }
        return start + 1 + count;
    }

    /** Returns the length of the encoding that starts with a header, whether or not it is complemented. */
    static int length(byte header) {
        return 1 + ((~header ^ (header >> 7)) & 0x7F);
    }

    static long get(byte[] key, int start, boolean descending) {
        long value = ~key[start] >> 7;
        int end = start + length(key[start]);
        int bits = Byte.SIZE * (end - start - 1);
        if (bits <= Integer.SIZE && end >= Integer.BYTES) { // A loop of varying length would often be mispredicted.
            value = (value << bits) | ((int) BIG_ENDIAN_INT.get(key, end - Integer.BYTES) & ((1L << bits) - 1));
        } else {
            for (int i = start + 1; i < end; i++) {
                value = (value << Byte.SIZE) | (key[i] & 0xFF);
            }
        }
        return descending ? ~value : value;
    }
}
