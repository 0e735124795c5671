package org.tarndb.planner.exec.sort;

import java.util.List;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.RowBuffer;
import org.tarndb.storage.type.SqlType;

/** A stable merge sort of the row numbers of a buffer. Most comparisons need only a 64-bit prefix of the first key. */
public final class RowSorter {
    private static final int SMALL = 16;
    private static final int CHECK_INTERVAL = 1 << 14;

    /** Bytes per row for the sorted row numbers, which outlive the sort. */
    private static final long RESULT_BYTES = Integer.BYTES;

    /** Bytes per row for the key prefixes and the merge buffer. */
    private static final long SORTING_BYTES = Long.BYTES + Integer.BYTES;

    private final RowBuffer rows;
    private final RowOrder order;
    private final ExecutionContext context;
    private final long[] prefixes;
    private int merged;

    /** Creates a sorter and charges its working memory to the buffer. */
    public RowSorter(RowBuffer rows, List<SortKey> keys, List<SqlType> types, ExecutionContext context) {
        this.rows = rows;
        this.order = new RowOrder(keys, types);
        this.context = context;
        rows.reserve((SORTING_BYTES + RESULT_BYTES) * rows.size());
        SortKey first = keys.isEmpty() ? null : keys.get(0);
        this.prefixes = first == null ? new long[rows.size()] : SortPrefix.of(rows, first, types.get(first.column()));
    }

    private int compare(int a, int b) {
        int byPrefix = Long.compare(prefixes[a], prefixes[b]);
        return byPrefix != 0 ? byPrefix : order.compare(rows, a, b);
    }

    /** Returns the row numbers in sorted order. May be called only once. */
    public int[] sort() {
        int[] numbers = new int[rows.size()];
        for (int i = 0; i < numbers.length; i++) {
            numbers[i] = i;
        }
        sort(numbers, 0, numbers.length, new int[numbers.length]);
        rows.release(SORTING_BYTES * rows.size());
        return numbers;
    }

    private void sort(int[] numbers, int from, int to, int[] scratch) {
        if (to - from <= SMALL) {
            insertionSort(numbers, from, to);
            return;
        }
        int middle = (from + to) >>> 1;
        sort(numbers, from, middle, scratch);
        sort(numbers, middle, to, scratch);
        if (compare(numbers[middle - 1], numbers[middle]) > 0) {
            merge(numbers, from, middle, to, scratch);
        }
        merged += to - from;
        if (merged > CHECK_INTERVAL) {
            merged = 0;
            context.cancellation().throwIfCancelled();
        }
    }

    private void insertionSort(int[] numbers, int from, int to) {
        for (int i = from + 1; i < to; i++) {
            int moving = numbers[i];
            int at = i;
            while (at > from && compare(numbers[at - 1], moving) > 0) {
                numbers[at] = numbers[at - 1];
                at--;
            }
            numbers[at] = moving;
        }
    }

    private void merge(int[] numbers, int from, int middle, int to, int[] scratch) {
        System.arraycopy(numbers, from, scratch, from, middle - from);
        int left = from;
        int right = middle;
        int out = from;
        while (left < middle && right < to) {
            numbers[out++] = compare(scratch[left], numbers[right]) <= 0 ? scratch[left++] : numbers[right++];
        }
        System.arraycopy(scratch, left, numbers, out, middle - left);
    }
}
