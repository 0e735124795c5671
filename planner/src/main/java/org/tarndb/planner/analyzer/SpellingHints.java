package org.tarndb.planner.analyzer;

import java.util.Collection;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Hints for misspelled object names. */
public final class SpellingHints {
    private SpellingHints() {}

    /** Returns a hint that suggests the most similar other name, or null if no name is close enough. */
    public static @Nullable String suggest(String name, Collection<String> names) {
        String best = "";
        int bestDistance = Math.min(name.length(), Math.max(1, name.length() / 3) + 1);
        for (String candidate : names) {
            int distance = distance(name.toUpperCase(Locale.ROOT), candidate.toUpperCase(Locale.ROOT));
            if (distance < bestDistance && !candidate.equals(name)) {
                bestDistance = distance;
                best = candidate;
            }
        }
        return best.isEmpty() ? null : "Did you mean \"" + best + "\"?";
    }

    /** Returns the Levenshtein edit distance between two strings. */
    private static int distance(String a, String b) {
        int[] row = new int[b.length() + 1];
        for (int j = 0; j < row.length; j++) {
            row[j] = j;
        }
        for (int i = 1; i <= a.length(); i++) {
            int diagonal = row[0];
            row[0] = i;
            for (int j = 1; j <= b.length(); j++) {
                int substitution = diagonal + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
                diagonal = row[j];
                row[j] = Math.min(substitution, Math.min(row[j], row[j - 1]) + 1);
            }
        }
        return row[b.length()];
    }
}
