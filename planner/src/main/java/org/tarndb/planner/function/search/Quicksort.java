package org.tarndb.planner.function.search;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * The quicksort of Bentley and McIlroy, "Engineering a Sort Function" (1993), with a test for sorted input. It is not
 * stable, but it leaves equal items in the order that PostgreSQL does. That order is visible in ranks and rewritten
 * queries, because operands that differ only in weights or prefixes compare as equal.
 */
final class Quicksort<T> {
    private static final int MIN_PARTITIONED = 7;
    private static final int MAX_MEDIAN_OF_THREE = 40;

    private final List<T> items;
    private final Comparator<? super T> order;
    private final Runnable poll;

    private Quicksort(List<T> items, Comparator<? super T> order, Runnable poll) {
        this.items = items;
        this.order = order;
        this.poll = poll;
    }

    static <T> void sort(List<T> items, Comparator<? super T> order, Runnable poll) {
        new Quicksort<>(items, order, poll).sort(0, items.size());
    }

    private void sort(int start, int end) {
        int from = start;
        int to = end;
        while (to - from >= MIN_PARTITIONED && !isSorted(from, to)) {
            Collections.swap(items, from, pivot(from, to));
            Parts parts = partition(from, to);
            // Recursion on the smaller part bounds the stack.
            if (parts.less <= parts.greater) {
                sort(from, from + parts.less);
                from = to - parts.greater;
            } else {
                sort(to - parts.greater, to);
                to = from + parts.less;
            }
        }
        for (int next = from + 1; next < to; next++) {
            for (int i = next; i > from && compare(i - 1, i) > 0; i--) {
                Collections.swap(items, i - 1, i);
            }
        }
    }

    private boolean isSorted(int from, int to) {
        int next = from + 1;
        while (next < to && compare(next - 1, next) <= 0) {
            next++;
        }
        return next == to;
    }

    private int pivot(int from, int to) {
        int count = to - from;
        int middle = from + count / 2;
        int last = to - 1;
        if (count <= MAX_MEDIAN_OF_THREE) {
            return count == MIN_PARTITIONED ? middle : median(from, middle, last);
        }
        int step = count / 8;
        return median(
                median(from, from + step, from + 2 * step),
                median(middle - step, middle, middle + step),
                median(last - 2 * step, last - step, last));
    }

    private int median(int a, int b, int c) {
        boolean rising = compare(a, b) < 0;
        if (rising ? compare(b, c) < 0 : compare(b, c) > 0) {
            return b;
        }
        return (compare(a, c) < 0) == rising ? c : a;
    }

    /** The numbers of items on either side of those that equal the pivot. */
    private record Parts(int less, int greater) {}

    /** Partitions around the first item. Equal items collect at both ends, and then move to the middle. */
    private Parts partition(int from, int to) {
        int firstLess = from + 1;
        int lastGreater = to - 1;
        int low = firstLess;
        int high = lastGreater;
        while (low <= high) {
            for (int sign; low <= high && (sign = compare(low, from)) <= 0; low++) {
                if (sign == 0) {
                    Collections.swap(items, firstLess++, low);
                }
            }
            for (int sign; low <= high && (sign = compare(high, from)) >= 0; high--) {
                if (sign == 0) {
                    Collections.swap(items, lastGreater--, high);
                }
            }
            if (low <= high) {
                Collections.swap(items, low++, high--);
            }
        }
        exchange(from, firstLess, low);
        exchange(low, lastGreater + 1, to);
        return new Parts(low - firstLess, lastGreater - high);
    }

    /** Exchanges two adjacent ranges with the fewest swaps. */
    private void exchange(int from, int boundary, int to) {
        int count = Math.min(boundary - from, to - boundary);
        for (int i = 0; i < count; i++) {
            Collections.swap(items, from + i, to - count + i);
        }
    }

    private int compare(int a, int b) {
        poll.run();
        return order.compare(items.get(a), items.get(b));
    }
}
