package org.tarndb.planner.collect;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Operations on the short random-access lists of expressions and plans. A stream pipeline allocates several hundred
 * bytes, which the planner would pay thousands of times for each statement.
 */
public final class Lists {
    private Lists() {}

    /** Returns the numbers from zero up to, but not including, {@code count}. */
    public static List<Integer> range(int count) {
        BitSet numbers = new BitSet(count);
        numbers.set(0, count);
        return of(numbers);
    }

    /** Returns the indexes of the set bits. */
    public static List<Integer> of(BitSet bits) {
        Integer[] indexes = new Integer[bits.cardinality()];
        for (int i = 0, bit = bits.nextSetBit(0); bit >= 0; bit = bits.nextSetBit(bit + 1)) {
            indexes[i++] = bit;
        }
        return List.of(indexes);
    }

    /** Returns an unmodifiable list of the results of a function, which is applied in order. */
    public static <T, R> List<R> map(List<? extends T> list, Function<? super T, ? extends R> function) {
        int size = list.size();
        if (size == 0) {
            return List.of();
        }
        if (size <= 2) { // These lists need no array.
            R first = function.apply(list.get(0));
            return size == 1 ? List.of(first) : List.of(first, function.apply(list.get(1)));
        }
        @SuppressWarnings("unchecked") // The array does not escape.
        R[] results = (R[]) new Object[size];
        for (int i = 0; i < results.length; i++) {
            results[i] = function.apply(list.get(i));
        }
        return List.of(results);
    }

    /** Returns a list of the elements that pass a test. The caller must not modify it. */
    public static <T> List<T> filter(List<T> list, Predicate<? super T> test) {
        List<T> passed = List.of();
        for (int i = 0, size = list.size(); i < size; i++) {
            if (test.test(list.get(i))) {
                passed = passed.isEmpty() ? new ArrayList<>(size - i) : passed;
                passed.add(list.get(i));
            }
        }
        return passed;
    }

    /** Returns a modifiable list with the elements of two lists. */
    public static <T> List<T> concat(List<? extends T> first, List<? extends T> second) {
        int split = first.size();
        int size = split + second.size();
        List<T> both = new ArrayList<>(size);
        for (int i = 0; i < size; i++) {
            both.add(i < split ? first.get(i) : second.get(i - split));
        }
        return both;
    }

    public static <T> boolean anyMatch(List<T> list, Predicate<? super T> test) {
        return hasOutcome(list, test, true);
    }

    public static <T> boolean allMatch(List<T> list, Predicate<? super T> test) {
        return !hasOutcome(list, test, false);
    }

    public static <T> boolean noneMatch(List<T> list, Predicate<? super T> test) {
        return !hasOutcome(list, test, true);
    }

    private static <T> boolean hasOutcome(List<T> list, Predicate<? super T> test, boolean outcome) {
        for (int i = 0, size = list.size(); i < size; i++) {
            if (test.test(list.get(i)) == outcome) {
                return true;
            }
        }
        return false;
    }
}
