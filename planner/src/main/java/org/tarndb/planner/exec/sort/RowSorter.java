package org.tarndb.planner.exec.sort;

import java.math.BigDecimal;
import java.util.List;
import java.util.UUID;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.planner.vector.DoubleVector;
import org.tarndb.planner.vector.LongVector;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.NonFinite;
import org.tarndb.storage.type.Numbers;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.SystemType;

/** A stable merge sort of the row numbers of a buffer. Most comparisons need only a 64-bit prefix of the first key. */
final class RowSorter {
    private static final int INSERTION_SORT_THRESHOLD = 16;
    private static final int CHECK_INTERVAL = 1 << 14;

    /** The working memory for the row numbers, the key prefixes and the merge buffer. */
    static final long BYTES_PER_ROW = Long.BYTES + 2 * Integer.BYTES;

    private final Batch rows;
    private final RowComparator order;
    private final ExecutionContext context;
    private final long[] prefixes;
    private int rowsSinceCancelCheck;

    RowSorter(Batch rows, RowComparator order, List<SortKey> keys, List<SqlType> types, ExecutionContext context) {
        this.rows = rows;
        this.order = order;
        this.context = context;

        SortKey first = keys.isEmpty() ? null : keys.get(0);
        this.prefixes = first == null ? new long[rows.size()] : SortPrefix.of(rows, first, types.get(first.column()));
    }

    private int compare(int a, int b) {
        int byPrefix = Long.compare(prefixes[a], prefixes[b]);
        return byPrefix != 0 ? byPrefix : order.compare(rows.columns(), a, rows.columns(), b);
    }

    /** Returns the row numbers in sorted order. May be called only once. */
    int[] sort() {
        int[] rowNumbers = new int[rows.size()];
        for (int i = 0; i < rowNumbers.length; i++) {
            rowNumbers[i] = i;
        }
        sort(rowNumbers, 0, rowNumbers.length, new int[rowNumbers.length]);

        return rowNumbers;
    }

    private void sort(int[] rowNumbers, int from, int to, int[] scratch) {
        if (to - from <= INSERTION_SORT_THRESHOLD) {
            insertionSort(rowNumbers, from, to);
            return;
        }
        int middle = (from + to) >>> 1;
        sort(rowNumbers, from, middle, scratch);
        sort(rowNumbers, middle, to, scratch);
        if (compare(rowNumbers[middle - 1], rowNumbers[middle]) > 0) {
            merge(rowNumbers, from, middle, to, scratch);
        }
        rowsSinceCancelCheck += to - from;
        if (rowsSinceCancelCheck > CHECK_INTERVAL) {
            rowsSinceCancelCheck = 0;
            context.cancellation().throwIfCancelled();
        }
    }

    private void insertionSort(int[] rowNumbers, int from, int to) {
        for (int i = from + 1; i < to; i++) {
            int row = rowNumbers[i];
            int slot = i;
            while (slot > from && compare(rowNumbers[slot - 1], row) > 0) {
                rowNumbers[slot] = rowNumbers[slot - 1];
                slot--;
            }
            rowNumbers[slot] = row;
        }
    }

    private void merge(int[] rowNumbers, int from, int middle, int to, int[] scratch) {
        System.arraycopy(rowNumbers, from, scratch, from, middle - from);
        int left = from;
        int right = middle;
        int out = from;
        while (left < middle && right < to) {
            rowNumbers[out++] = compare(scratch[left], rowNumbers[right]) <= 0 ? scratch[left++] : rowNumbers[right++];
        }
        System.arraycopy(scratch, left, rowNumbers, out, middle - left);
    }

    /**
     * Order-preserving 64-bit prefixes of a sort key. The row with the smaller prefix sorts first. Rows with equal prefixes
     * need a full comparison.
     */
    private static final class SortPrefix {
        private static final int CHARS = 4;
        private static final int BYTES = 8;

        private SortPrefix() {}

        static long[] of(Batch rows, SortKey key, SqlType type) {
            long[] prefixes = new long[rows.size()];
            for (int row = 0; row < prefixes.length; row++) {
                ColumnVector vector = rows.column(key.column());
                if (vector.isNull(row)) {
                    prefixes[row] = key.nullsFirst() ? Long.MIN_VALUE : Long.MAX_VALUE;
                } else {
                    long prefix = ofValue(vector, row, type);
                    prefixes[row] = key.descending() ? ~prefix : prefix;
                }
            }
            return prefixes;
        }

        private static long ofValue(ColumnVector vector, int position, SqlType type) {
            if (vector instanceof LongVector longs) {
                return longs.values()[position];
            }
            if (vector instanceof DoubleVector doubles) {
                return ofDouble(doubles.values()[position]);
            }
            Object value = vector.get(position);
            if (value instanceof String text) {
                if (!Collation.of(type).sortsByCodePoint()) {
                    return ofBytes(type.encodeKey(text));
                }
                // Addresses sort numerically, so a longer block number is greater.
                return type.baseType().equals(SystemType.TID) ? text.indexOf(',') : ofText((String) type.hashKey(text));
            }
            if (value instanceof BigDecimal || value instanceof NonFinite) {
                return ofDouble(Numbers.toDouble(value));
            }
            if (value instanceof byte[] bytes) {
                return ofBytes(bytes);
            }
            if (value instanceof UUID uuid) {
                return uuid.getMostSignificantBits() ^ Long.MIN_VALUE;
            }

            return Boolean.TRUE.equals(value) ? 1 : 0;
        }

        /** Encodes a double so that -0.0 equals 0.0 and NaN sorts last. */
        private static long ofDouble(double value) {
            long bits = Double.doubleToLongBits(value == 0 ? 0.0 : value);
            return bits < 0 ? bits ^ Long.MAX_VALUE : bits;
        }

        private static long ofText(String text) {
            long prefix = 0;
            for (int i = 0; i < CHARS; i++) {
                prefix = prefix << 16 | (i < text.length() ? codePointOrder(text.charAt(i)) : 0);
            }
            return prefix ^ Long.MIN_VALUE;
        }

        /** Maps a UTF-16 unit to code point order, in which surrogates sort after all other characters. */
        private static int codePointOrder(char c) {
            return c < Character.MIN_SURROGATE ? c : Character.isSurrogate(c) ? c + 0x2000 : c - 0x800;
        }

        private static long ofBytes(byte[] bytes) {
            long prefix = 0;
            for (int i = 0; i < BYTES; i++) {
                prefix = prefix << 8 | (i < bytes.length ? bytes[i] & 0xFF : 0);
            }
            return prefix ^ Long.MIN_VALUE;
        }
    }
}
