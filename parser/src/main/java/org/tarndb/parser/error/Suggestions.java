package org.tarndb.parser.error;

import java.util.Collection;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Spelling suggestions for keywords and names. Case is ignored, and one edit is allowed per three characters. */
public final class Suggestions {
    /** Shorter words resemble too many keywords. */
    private static final int MIN_KEYWORD_LENGTH = 4;

    private Suggestions() {}

    /** Returns a hint that suggests the most similar other name, or null if none is close. */
    public static @Nullable String didYouMean(String name, Collection<String> names) {
        String nearest = nearest(
                name,
                names.stream().filter(other -> !other.equals(name)).toList(),
                Math.min(name.length() - 1, Math.max(1, name.length() / 3)));
        return nearest == null ? null : "Did you mean \"" + nearest + "\"?";
    }

    /** Returns the keyword that is most similar to a word, or null if none is close. */
    public static @Nullable String nearestKeyword(String word, Collection<String> keywords) {
        return nearest(word, keywords, word.length() < MIN_KEYWORD_LENGTH ? 0 : word.length() / 3);
    }

    /** Returns the candidate with the smallest edit distance, or null. Ties prefer candidates of the same length. */
    public static @Nullable String nearest(String input, Collection<String> candidates, int maxEdits) {
        String upper = input.toUpperCase(Locale.ROOT);
        String best = null;
        int bestCost = Integer.MAX_VALUE;
        for (String word : candidates) {
            if (Math.abs(word.length() - upper.length()) > maxEdits) {
                continue;
            }
            int distance = distance(upper, word.toUpperCase(Locale.ROOT));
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
