package org.tarndb.importer;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The row count and checksums of a table, which do not depend on the order of its rows. */
final class Checksum {
    private final long[] columns;
    private long wholeRows;
    private long count;

    Checksum(int columnCount) {
        columns = new long[columnCount];
    }

    void add(@Nullable Object[] row) {
        long rowHash = 0;
        for (int i = 0; i < row.length; i++) {
            long hash = hash(row[i]);
            columns[i] += hash;
            rowHash = mix(rowHash + hash);
        }
        wholeRows += rowHash;
        count++;
    }

    long count() {
        return count;
    }

    boolean matches(Checksum other) {
        return count == other.count && wholeRows == other.wholeRows;
    }

    boolean matchesColumn(Checksum other, int index) {
        return columns[index] == other.columns[index];
    }

    private static long hash(@Nullable Object value) {
        long hash = 1;
        if (value == null) {
            return 0;
        } else if (value instanceof String text) {
            for (int i = 0; i < text.length(); i++) {
                hash = hash * 0x100000001B3L + text.charAt(i);
            }
        } else if (value instanceof Long number) {
            hash = mix(number) + 1;
        } else if (value instanceof Double number) {
            hash = mix(Double.doubleToLongBits(number)) + 1;
        } else if (value instanceof byte[] bytes) {
            hash = Arrays.hashCode(bytes) + ((bytes.length + 1L) << 32);
        } else if (value instanceof Object[] elements) {
            for (Object element : elements) {
                hash = mix(hash + hash(element));
            }
        } else {
            hash = value.hashCode() + (1L << 32);
        }
        return mix(hash);
    }

    /** Applies the finalizer of SplitMix64. */
    private static long mix(long value) {
        long z = (value ^ (value >>> 30)) * 0xBF58476D1CE4E5B9L;
        z = (z ^ (z >>> 27)) * 0x94D049BB133111EBL;
        return z ^ (z >>> 31);
    }
}
