package org.tarndb.txn.matrix;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;

/** Generators of interleavings: merges of sequences that preserve the order within each sequence. */
public final class Interleaver {
    private Interleaver() {}

    /** Visits all C(n + m, n) interleavings of two sequences. */
    public static <T> void forEach(List<T> first, List<T> second, Consumer<List<T>> action) {
        merge(first, 0, second, 0, new ArrayList<>(), action);
    }

    private static <T> void merge(
            List<T> first, int i, List<T> second, int j, List<T> merged, Consumer<List<T>> action) {
        if (i == first.size() && j == second.size()) {
            action.accept(List.copyOf(merged));
        }
        if (i < first.size()) {
            merged.add(first.get(i));
            merge(first, i + 1, second, j, merged, action);
            merged.remove(merged.size() - 1);
        }
        if (j < second.size()) {
            merged.add(second.get(j));
            merge(first, i, second, j + 1, merged, action);
            merged.remove(merged.size() - 1);
        }
    }

    /**
     * The position of a sequence within a main sequence.
     *
     * @param begin the index before which all events except the last are inserted
     * @param end the index before which the last event is inserted
     */
    record Placement<T>(List<T> events, int begin, int end) {}

    /** Inserts {@code others} into {@code main}. Positions past the end append. */
    static <T> List<T> insert(List<T> main, List<Placement<T>> others) {
        List<T> merged = new ArrayList<>();
        for (int i = 0; i <= main.size(); i++) {
            for (Placement<T> other : others) {
                int last = other.events.size() - 1;
                if (Math.min(other.begin, main.size()) == i) {
                    merged.addAll(other.events.subList(0, last));
                }
                if (Math.min(other.end, main.size()) == i) {
                    merged.add(other.events.get(last));
                }
            }
            if (i < main.size()) {
                merged.add(main.get(i));
            }
        }
        return merged;
    }

    /** Returns a uniformly random interleaving. */
    static <T> List<T> random(Random random, List<List<T>> sequences) {
        List<T> merged = new ArrayList<>();
        int[] consumed = new int[sequences.size()];
        int remaining = sequences.stream().mapToInt(List::size).sum();
        for (; remaining > 0; remaining--) {
            int choice = random.nextInt(remaining);
            int source = 0;
            while (choice >= sequences.get(source).size() - consumed[source]) {
                choice -= sequences.get(source).size() - consumed[source];
                source++;
            }
            merged.add(sequences.get(source).get(consumed[source]++));
        }
        return merged;
    }
}
