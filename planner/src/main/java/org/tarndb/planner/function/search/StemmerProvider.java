package org.tarndb.planner.function.search;

import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * The stemmers and stop words of the languages that text search supports. {@code tarn-snowball} registers an
 * implementation with {@link java.util.ServiceLoader}. Indexes contain the results, so they must never vary.
 */
public interface StemmerProvider {
    /**
     * Returns a thread-safe function from a word in lower case to its stem.
     *
     * @param language the name of a configuration other than {@code simple}
     * @throws org.tarndb.storage.error.TarnException FEATURE_NOT_SUPPORTED if the language is not available
     */
    UnaryOperator<String> stemmer(String language);

    /** Returns the words that are not indexed, in lower case. */
    Set<String> stopWords(String language);
}
