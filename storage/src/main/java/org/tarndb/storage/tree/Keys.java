package org.tarndb.storage.tree;

import java.util.Arrays;

/** The unsigned comparison of keys in searches. */
public final class Keys {
    /** The vectorized search of the JDK pays off only for a longer common prefix. */
    private static final int MAX_LOOP_BYTES = 32;

    private Keys() {}

    /** Compares two keys like {@link Arrays#compareUnsigned(byte[], byte[])}. */
    public static int compare(byte[] a, byte[] b) {
        return compare(a, 0, a.length, b, 0, b.length);
    }

    /** Compares {@code a[aStart, aEnd)} with {@code b[bStart, bEnd)}. */
    public static int compare(byte[] a, int aStart, int aEnd, byte[] b, int bStart, int bEnd) {
        assert aStart <= aEnd && bStart <= bEnd;
        int common = Math.min(aEnd - aStart, bEnd - bStart);
        if (common > MAX_LOOP_BYTES) {
            return Arrays.compareUnsigned(a, aStart, aEnd, b, bStart, bEnd);
        }
        int i = aStart;
        int j = bStart;
        int end = aStart + common;
        // Keys in a search usually share their first bytes. One branch passes eight of them.
        while (end - i >= Long.BYTES
                && ((a[i] ^ b[j])
                                | (a[i + 1] ^ b[j + 1])
                                | (a[i + 2] ^ b[j + 2])
                                | (a[i + 3] ^ b[j + 3])
                                | (a[i + 4] ^ b[j + 4])
                                | (a[i + 5] ^ b[j + 5])
                                | (a[i + 6] ^ b[j + 6])
                                | (a[i + 7] ^ b[j + 7]))
                        == 0) {
            i += Long.BYTES;
            j += Long.BYTES;
        }
        while (end - i >= Integer.BYTES
                && ((a[i] ^ b[j]) | (a[i + 1] ^ b[j + 1]) | (a[i + 2] ^ b[j + 2]) | (a[i + 3] ^ b[j + 3])) == 0) {
            i += Integer.BYTES;
            j += Integer.BYTES;
        }
        for (; i < end; i++, j++) {
            if (a[i] != b[j]) {
                return (a[i] & 0xFF) - (b[j] & 0xFF);
            }
        }
        return (aEnd - aStart) - (bEnd - bStart);
    }
}
