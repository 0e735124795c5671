package org.tarndb.storage.tree;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/** Abbreviated keys: eight key bytes packed into a long whose signed order matches the unsigned byte order. */
final class KeyPrefix {
    private static final VarHandle BIG_ENDIAN_LONG =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private KeyPrefix() {}

    /**
     * Returns the eight bytes at {@code offset}, padded with zeros. Because of the padding, "a" and "a\0" have equal
     * prefixes and need a full comparison.
     */
    static long of(byte[] key, int offset) {
        return of(key, offset, key.length);
    }

    /** Returns the prefix of a key that ends at {@code end}. */
    static long of(byte[] bytes, int offset, int end) {
        if (end - offset >= Long.BYTES) {
            return (long) BIG_ENDIAN_LONG.get(bytes, offset) ^ Long.MIN_VALUE;
        }
        return ofTail(bytes, offset, end);
    }

    private static long ofTail(byte[] key, int offset, int end) {
        long bits = 0;
        int shift = Long.SIZE;
        for (int i = offset; i < end; i++) {
            shift -= Byte.SIZE;
            bits |= (key[i] & 0xFFL) << shift;
        }
        return bits ^ Long.MIN_VALUE;
    }

    /** Returns the length of the longest common prefix. */
    static int commonLength(byte[] a, int aFrom, int aTo, byte[] b, int bFrom, int bTo) {
        int mismatch = Arrays.mismatch(a, aFrom, aTo, b, bFrom, bTo);
        return mismatch < 0 ? aTo - aFrom : mismatch;
    }
}
