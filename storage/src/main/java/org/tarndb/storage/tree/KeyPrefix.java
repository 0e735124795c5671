package org.tarndb.storage.tree;

/** Abbreviated keys: eight key bytes packed into a long whose signed order matches the unsigned byte order. */
public final class KeyPrefix {

    private KeyPrefix() {}

    /**
     * Returns the eight bytes at {@code offset}, padded with zeros. Because of the padding, "a" and "a\0" have equal
     * prefixes and need a full comparison.
     */
    public static long of(byte[] key, int offset) {
        return of(key, offset, key.length);
    }

    /** Returns the prefix of a key that ends at {@code end}. */
    static long of(byte[] bytes, int offset, int end) {
        long bits = 0;
        for (int i = offset, shift = Long.SIZE - Byte.SIZE; i < end && shift >= 0; i++, shift -= Byte.SIZE) {
            bits |= (bytes[i] & 0xFFL) << shift;
        }
        return bits ^ Long.MIN_VALUE;
    }

    /** Returns the length of the longest common prefix. */
    static int commonLength(byte[] a, int aFrom, int aTo, byte[] b, int bFrom, int bTo) {
        int length = 0;
        while (aFrom + length < aTo && bFrom + length < bTo && a[aFrom + length] == b[bFrom + length]) {
            length++;
        }
        return length;
    }
}
