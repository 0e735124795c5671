package org.tarndb.planner.analyzer;

import java.util.Collection;
import java.util.Locale;
import org.apache.commons.text.similarity.LevenshteinDistance;
import org.jspecify.annotations.Nullable;

/** Hints for misspelled object names. */
public final class SpellingHints {
    private SpellingHints() {}

    /** Returns a hint that suggests the most similar other name, or null if no name is close enough. */
    public static @Nullable String suggest(String name, Collection<String> names) {
        String best = "";
        int bestDistance = Math.min(name.length(), Math.max(1, name.length() / 3) + 1);
        for (String candidate : names) {
            int distance = LevenshteinDistance.getDefaultInstance()
                    .apply(name.toUpperCase(Locale.ROOT), candidate.toUpperCase(Locale.ROOT));
            if (distance < bestDistance && !candidate.equals(name)) {
                bestDistance = distance;
                best = candidate;
            }
        }
        return best.isEmpty() ? null : "Did you mean \"" + best + "\"?";
    }
}
