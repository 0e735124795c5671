package org.tarndb.storage.tree;

import java.util.Arrays;

/** The unsigned comparison of keys in searches. */
public final class Keys {
    /** The vectorized search of the JDK pays off only for a longer common prefix. */
    private static final int MAX_LOOP_BYTES = 16;

    private Keys() {}

    /** Compares two keys like {@link Arrays#compareUnsigned(byte[], byte[])}. */
    public static int compare(byte[] a, byte[] b) {
        return compare(a, 0, a.length, b, 0, b.length);
    }

    /** Compares {@code a[aStart, aEnd)} with {@code b[bStart, bEnd)}. */
    public static int compare(byte[] a, int aStart, int aEnd, byte[] b, int bStart, int bEnd) {
        int common = Math.min(aEnd - aStart, bEnd - bStart);
        if (common > MAX_LOOP_BYTES) {
            return Arrays.compareUnsigned(a, aStart, aEnd, b, bStart, bEnd);
        }
        for (int i = 0; i < common; i++) {
            int order = (a[aStart + i] & 0xFF) - (b[bStart + i] & 0xFF);
            if (order != 0) {
                return order;
            }
        }
        return (aEnd - aStart) - (bEnd - bStart);
    }
}
