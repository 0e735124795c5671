package org.tarndb.planner.expr;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Operations on the short random-access lists of expressions and plans. A stream pipeline allocates several hundred
 * bytes, which the planner would pay thousands of times for each statement.
 */
public final class Lists {
    private Lists() {}

    /** Returns an unmodifiable list of the results of a function, which is applied in order. */
    public static <T, R> List<R> map(List<? extends T> list, Function<? super T, ? extends R> function) {
        if (list.isEmpty()) {
            return List.of();
        }
        if (list.size() <= 2) { // These lists need no array.
            R first = function.apply(list.get(0));
            return list.size() == 1 ? List.of(first) : List.of(first, function.apply(list.get(1)));
        }
        @SuppressWarnings("unchecked") // The array does not escape.
        R[] results = (R[]) new Object[list.size()];
        for (int i = 0; i < results.length; i++) {
            results[i] = function.apply(list.get(i));
        }
        return List.of(results);
    }

    /** Returns a list of the elements that pass a test. The caller must not modify it. */
    public static <T> List<T> filter(List<T> list, Predicate<? super T> test) {
        List<T> passed = List.of();
        for (int i = 0; i < list.size(); i++) {
            if (test.test(list.get(i))) {
                passed = passed.isEmpty() ? new ArrayList<>(list.size() - i) : passed;
                passed.add(list.get(i));
            }
        }
        return passed;
    }

    /** Returns a modifiable list with the elements of two lists. */
    public static <T> List<T> concat(List<? extends T> first, List<? extends T> second) {
        List<T> both = new ArrayList<>(first.size() + second.size());
        for (int i = 0; i < first.size() + second.size(); i++) {
            both.add(i < first.size() ? first.get(i) : second.get(i - first.size()));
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
        for (int i = 0; i < list.size(); i++) {
            if (test.test(list.get(i)) == outcome) {
                return true;
            }
        }
        return false;
    }
}
