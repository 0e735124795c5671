package org.tarndb.storage.tree;

import java.util.Arrays;

/** The order of keys, which is that of their unsigned bytes. */
public final class Keys {
    private Keys() {}

    public static int compare(byte[] a, byte[] b) {
        return Arrays.compareUnsigned(a, b);
    }

    /** Compares {@code a[aStart, aEnd)} with {@code b[bStart, bEnd)}. */
    public static int compare(byte[] a, int aStart, int aEnd, byte[] b, int bStart, int bEnd) {
        return Arrays.compareUnsigned(a, aStart, aEnd, b, bStart, bEnd);
    }
}
