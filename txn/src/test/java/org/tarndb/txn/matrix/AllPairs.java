package org.tarndb.txn.matrix;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * A generator of pairwise test cases: every pair of values from two different axes occurs in at least one case. The
 * greedy algorithm starts each case from an uncovered pair and fills the other axes with the values that cover the most
 * new pairs.
 */
final class AllPairs {
    private record Pair(int axis, int value, int otherAxis, int otherValue) {}

    private final int[] sizes;
    private final Set<Pair> uncovered = new HashSet<>();
    private final List<Pair> allPairs = new ArrayList<>();

    private AllPairs(int[] sizes) {
        this.sizes = sizes;
        for (int axis = 0; axis < sizes.length; axis++) {
            for (int other = axis + 1; other < sizes.length; other++) {
                for (int i = 0; i < sizes[axis] * sizes[other]; i++) {
                    allPairs.add(new Pair(axis, i / sizes[other], other, i % sizes[other]));
                }
            }
        }
        uncovered.addAll(allPairs);
    }

    /** Returns test cases as one value index per axis, given the sizes of two or more axes. */
    static List<int[]> of(int... sizes) {
        return new AllPairs(sizes).choices();
    }

    private List<int[]> choices() {
        List<int[]> choices = new ArrayList<>();
        for (Pair pair : allPairs) {
            if (uncovered.contains(pair)) {
                choices.add(choiceWith(pair));
            }
        }
        return choices;
    }

    private int[] choiceWith(Pair pair) {
        int[] choice = new int[sizes.length];
        Arrays.fill(choice, -1);
        choice[pair.axis] = pair.value;
        choice[pair.otherAxis] = pair.otherValue;
        for (int axis = 0; axis < sizes.length; axis++) {
            if (choice[axis] < 0) {
                choice[axis] = bestValue(choice, axis);
            }
        }
        for (int axis = 0; axis < sizes.length; axis++) {
            for (int other = axis + 1; other < sizes.length; other++) {
                uncovered.remove(new Pair(axis, choice[axis], other, choice[other]));
            }
        }
        return choice;
    }

    private int bestValue(int[] choice, int axis) {
        int best = 0;
        long bestCount = -1;
        for (int value = 0; value < sizes[axis]; value++) {
            long newPairs = newPairs(choice, axis, value);
            if (newPairs > bestCount) {
                bestCount = newPairs;
                best = value;
            }
        }
        return best;
    }

    private long newPairs(int[] choice, int axis, int value) {
        long newPairs = 0;
        for (int other = 0; other < choice.length; other++) {
            if (choice[other] >= 0 && other != axis) {
                Pair pair = other < axis
                        ? new Pair(other, choice[other], axis, value)
                        : new Pair(axis, value, other, choice[other]);
                newPairs += uncovered.contains(pair) ? 1 : 0;
            }
        }
        return newPairs;
    }
}
