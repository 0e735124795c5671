package org.tarndb.parser.error;

import java.util.Collection;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Spelling suggestions for keywords and for the names of types, functions and settings. */
public final class Suggestions {

    private static final int MIN_LENGTH = 4;

    private Suggestions() {}

    /** Returns a hint that suggests the closest candidate, or null if none is close. */
    public static @Nullable String didYouMean(String input, Collection<String> candidates) {
        String nearest = nearest(input, candidates);
        return nearest == null ? null : "Did you mean " + nearest + "?";
    }

    /**
     * Returns the upper-case candidate with the smallest edit distance to the input, or null if none is close. One edit
     * is allowed per three characters, and none for inputs shorter than four. Ties prefer candidates of the same
     * length.
     */
    public static @Nullable String nearest(String input, Collection<String> candidates) {
        String upper = input.toUpperCase(Locale.ROOT);
        int maxEdits = upper.length() < MIN_LENGTH ? 0 : upper.length() / 3;
        String best = null;
        int bestCost = Integer.MAX_VALUE;
        for (String word : candidates) {
            if (Math.abs(word.length() - upper.length()) > maxEdits) {
                continue;
            }
            int distance = distance(upper, word);
            int cost = 2 * distance + (word.length() == upper.length() ? 0 : 1);
            if (distance <= maxEdits && cost < bestCost) {
                best = word;
                bestCost = cost;
            }
        }
        return best;
    }

    /**
     * Returns the optimal string alignment distance, which counts insertions, deletions, substitutions and adjacent
     * transpositions.
     */
    private static int distance(String left, String right) {
        int[][] table = new int[left.length() + 1][right.length() + 1];
        for (int i = 0; i <= left.length(); i++) {
            for (int j = 0; j <= right.length(); j++) {
                table[i][j] = i == 0 || j == 0 ? i + j : minimumCost(table, left, right, i, j);
            }
        }
        return table[left.length()][right.length()];
    }

    private static int minimumCost(int[][] table, String left, String right, int i, int j) {
        int replaced = table[i - 1][j - 1] + (left.charAt(i - 1) == right.charAt(j - 1) ? 0 : 1);
        int cost = Math.min(replaced, Math.min(table[i - 1][j], table[i][j - 1]) + 1);
        boolean swapped = i > 1
                && j > 1
                && left.charAt(i - 1) == right.charAt(j - 2)
                && left.charAt(i - 2) == right.charAt(j - 1);
        return swapped ? Math.min(cost, table[i - 2][j - 2] + 1) : cost;
    }
}
