package org.tarndb.planner.exec.sort;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.UUID;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.planner.vector.DecimalVector;
import org.tarndb.planner.vector.DoubleVector;
import org.tarndb.planner.vector.LongVector;
import org.tarndb.planner.vector.ObjectVector;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.NonFinite;
import org.tarndb.storage.type.Numbers;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.SystemType;

/**
 * A stable sort of the row numbers of a buffer. Most comparisons need only a 64-bit prefix of the keys. Many rows
 * are first distributed to buckets by a sample, so that workers can sort the buckets independently.
 */
final class RowSorter {
    private static final int INSERTION_SORT_THRESHOLD = 16;
    private static final int CHECK_INTERVAL = 1 << 14;
    private static final int BUCKET_ROWS = 1 << 14;
    private static final int MAX_BUCKETS = 1 << 10;
    private static final int SAMPLES_PER_BUCKET = 16;

    /** The working memory for the row numbers, the key prefixes and the merge buffers. */
    static final long BYTES_PER_ROW = 2 * (Long.BYTES + Integer.BYTES);

    private final ColumnVector[] columns;
    private final RowComparator order;
    private final ExecutionContext context;
    private final Cancellation cancellation;
    private final Entries entries;

    /** Row numbers with their prefixes. They move together, so that a merge reads memory sequentially. */
    @SuppressWarnings("ArrayRecordComponent") // equals() is not used.
    private record Entries(long[] prefixes, int[] rows) {
        Entries(int size) {
            this(new long[size], new int[size]);
        }

        void set(int index, Entries source, int sourceIndex) {
            prefixes[index] = source.prefixes[sourceIndex];
            rows[index] = source.rows[sourceIndex];
        }

        void copy(int from, Entries target, int targetFrom, int count) {
            System.arraycopy(prefixes, from, target.prefixes, targetFrom, count);
            System.arraycopy(rows, from, target.rows, targetFrom, count);
        }
    }

    RowSorter(Batch rows, RowComparator order, List<SortKey> keys, List<SqlType> types, ExecutionContext context) {
        this.columns = rows.columns();
        this.order = order;
        this.context = context;
        this.cancellation = context.cancellation();

        this.entries = new Entries(
                keys.isEmpty() ? new long[rows.size()] : SortPrefix.of(rows, keys, types), new int[rows.size()]);
        Arrays.setAll(entries.rows, row -> row);
    }

    /** Returns whether an entry sorts after another. Equal rows keep their order. */
    private boolean follows(Entries a, int indexA, Entries b, int indexB) {
        if (a.prefixes[indexA] != b.prefixes[indexB]) {
            return a.prefixes[indexA] > b.prefixes[indexB];
        }
        int byKeys = order.compare(columns, a.rows[indexA], columns, b.rows[indexB]);
        return byKeys == 0 ? a.rows[indexA] > b.rows[indexB] : byKeys > 0;
    }

    /** Returns the row numbers in sorted order. May be called only once. */
    int[] sort() {
        int size = entries.rows.length;
        Entries buffer = new Entries(size);
        int buckets = Math.min(MAX_BUCKETS, Integer.highestOneBit(size / BUCKET_ROWS));
        if (buckets < 2) {
            sort(entries, 0, size, buffer);
        }
        if (buckets < 2 || isSorted()) {
            return entries.rows;
        }
        int[] starts = distribute(buckets, buffer);
        context.forEachInParallel(buckets, bucket -> sort(buffer, starts[bucket], starts[bucket + 1], entries));
        return buffer.rows;
    }

    private boolean isSorted() {
        for (int i = 1; i < entries.rows.length; i++) {
            if (i % CHECK_INTERVAL == 0) {
                cancellation.throwIfCancelled();
            }
            if (follows(entries, i - 1, entries, i)) {
                return false;
            }
        }
        return true;
    }

    /** Copies the entries to a power of two of ordered buckets, and returns the start of each and the end of the last. */
    private int[] distribute(int buckets, Entries target) {
        int size = entries.rows.length;
        Entries sample = new Entries(buckets * SAMPLES_PER_BUCKET);
        for (int i = 0; i < sample.rows.length; i++) {
            sample.set(i, entries, (int) ((long) i * size / sample.rows.length));
        }
        sort(sample, 0, sample.rows.length, target);
        short[] bucketOf = new short[size];
        context.forEachInParallel(buckets, part -> {
            cancellation.throwIfCancelled();
            int end = (int) ((part + 1L) * size / buckets);
            for (int i = (int) ((long) part * size / buckets); i < end; i++) {
                int bucket = 0;
                for (int step = buckets / 2; step > 0; step /= 2) {
                    bucket += follows(entries, i, sample, (bucket + step) * SAMPLES_PER_BUCKET) ? step : 0;
                }
                bucketOf[i] = (short) bucket;
            }
        });
        int[] starts = new int[buckets + 1];
        for (short bucket : bucketOf) {
            starts[bucket + 1]++;
        }
        for (int bucket = 0; bucket < buckets; bucket++) {
            starts[bucket + 1] += starts[bucket];
        }
        int[] next = starts.clone();
        for (int i = 0; i < size; i++) {
            target.set(next[bucketOf[i]]++, entries, i);
        }
        return starts;
    }

    /** Sorts a range by merging. It overwrites the same range of {@code scratch}. */
    private void sort(Entries data, int from, int to, Entries scratch) {
        if (to - from <= INSERTION_SORT_THRESHOLD) {
            insertionSort(data, from, to, scratch);
            return;
        }
        if (to - from > Batch.CAPACITY) {
            cancellation.throwIfCancelled();
        }
        int middle = (from + to) >>> 1;
        sort(data, from, middle, scratch);
        sort(data, middle, to, scratch);
        if (follows(data, middle - 1, data, middle)) {
            merge(data, from, middle, to, scratch);
        }
    }

    private void insertionSort(Entries data, int from, int to, Entries scratch) {
        data.copy(from, scratch, from, to - from);
        for (int i = from + 1; i < to; i++) {
            int slot = i;
            for (; slot > from && follows(data, slot - 1, scratch, i); slot--) {
                data.set(slot, data, slot - 1);
            }
            data.set(slot, scratch, i);
        }
    }

    private void merge(Entries data, int from, int middle, int to, Entries scratch) {
        data.copy(from, scratch, from, middle - from);
        int left = from;
        int right = middle;
        int out = from;
        while (left < middle && right < to) {
            if (follows(scratch, left, data, right)) {
                data.set(out++, data, right++);
            } else {
                data.set(out++, scratch, left++);
            }
        }
        scratch.copy(left, data, out, middle - left);
    }

    /**
     * Order-preserving 64-bit prefixes of a sort key. The row with the smaller prefix sorts first. Rows with equal prefixes
     * need a full comparison.
     */
    private static final class SortPrefix {
        private static final int BYTES = 8;

        private SortPrefix() {}

        /** Fills the bits that an integer key leaves unused with the second key, as for the rows of a window's partition. */
        static long[] of(Batch rows, List<SortKey> keys, List<SqlType> types) {
            int column = keys.get(0).column();
            long[] prefixes = of(rows, keys.get(0), types.get(column));
            if (keys.size() == 1
                    || rows.size() < Batch.CAPACITY
                    || !(rows.column(column) instanceof LongVector first)
                    || first.mayHaveNulls()) {
                return prefixes;
            }
            LongSummaryStatistics high = Arrays.stream(prefixes).summaryStatistics();
            int freeBits = Long.numberOfLeadingZeros((high.getMax() - high.getMin()) | 1) - 1;
            if (freeBits < Byte.SIZE) {
                return prefixes;
            }
            long[] second = of(rows, keys.get(1), types.get(keys.get(1).column()));
            LongSummaryStatistics low = Arrays.stream(second).summaryStatistics();
            int lostBits = Math.max(0, Long.SIZE - Long.numberOfLeadingZeros(low.getMax() - low.getMin()) - freeBits);
            for (int row = 0; row < prefixes.length; row++) {
                prefixes[row] = (prefixes[row] - high.getMin()) << freeBits | (second[row] - low.getMin()) >>> lostBits;
            }
            return prefixes;
        }

        private static long[] of(Batch rows, SortKey key, SqlType type) {
            long[] prefixes = new long[rows.size()];
            ColumnVector vector = rows.column(key.column());
            int skipped = commonChars(vector, rows.size(), type);
            for (int row = 0; row < prefixes.length; row++) {
                if (vector.isNull(row)) {
                    prefixes[row] = key.nullsFirst() ? Long.MIN_VALUE : Long.MAX_VALUE;
                } else {
                    long prefix = ofValue(vector, row, type, skipped);
                    prefixes[row] = key.descending() ? ~prefix : prefix;
                }
            }
            return prefixes;
        }

        /** Returns the number of leading characters that all strings share, or 0 for other values. */
        private static int commonChars(ColumnVector vector, int size, SqlType type) {
            String first = null;
            int common = vector instanceof ObjectVector ? Integer.MAX_VALUE : 0;
            for (int row = 0; row < size && common > 0; row++) {
                Object value = vector.get(row);
                if (value instanceof String
                        && Collation.of(type).sortsByCodePoint()
                        && type.hashKey(value) instanceof String text) {
                    first = first == null ? text : first;
                    int limit = Math.min(common, Math.min(first.length(), text.length()));
                    common = 0;
                    while (common < limit && first.charAt(common) == text.charAt(common)) {
                        common++;
                    }
                } else if (value != null) {
                    return 0;
                }
            }
            return common;
        }

        private static long ofValue(ColumnVector vector, int position, SqlType type, int skippedChars) {
            if (vector instanceof DecimalVector decimals) {
                return decimals.values()[position];
            }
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
                return type.baseType().equals(SystemType.TID)
                        ? text.indexOf(',')
                        : ofText((String) type.hashKey(text), skippedChars);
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

        /** Packs 7-bit characters into one byte and others into three, which sort after those. */
        private static long ofText(String text, int from) {
            long prefix = 0;
            int free = Long.SIZE;
            for (int i = from; i < text.length() && free > 0; i++) {
                int c = codePointOrder(text.charAt(i));
                long code = c < 0x80 ? c : 0x80_0000 | c << 7;
                free -= c < 0x80 ? Byte.SIZE : 3 * Byte.SIZE;
                prefix |= free >= 0 ? code << free : code >>> -free;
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
