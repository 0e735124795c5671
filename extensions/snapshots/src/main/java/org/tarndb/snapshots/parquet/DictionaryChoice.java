package org.tarndb.snapshots.parquet;

import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tells by the first rows of a file for which columns a dictionary is worth it: those whose values come again. Parquet finds that
 * out as well, after it has made the dictionary, which takes longer than all else that is done to a value.
 */
final class DictionaryChoice {
    /** The number of leading rows sampled to choose encodings. */
    static final int SAMPLE_ROWS = 4096;

    private static final double MAX_DISTINCT_RATIO = 0.95;

    private DictionaryChoice() {}

    /**
     * Returns whether the sampled values repeat enough for dictionary encoding. Parquet would reach the same decision,
     * but only after building the dictionary, which dominates the cost of writing.
     */
    static boolean shouldUseDictionary(List<@Nullable Object[]> rows, int column) {
        Set<Object> distinct = new HashSet<>();
        int values = 0;
        for (@Nullable Object[] row : rows) {
            Object value = row[column];
            if (value != null) {
                values++;
                distinct.add(value instanceof byte[] bytes ? ByteBuffer.wrap(bytes) : value);
            }
        }
        return distinct.size() <= MAX_DISTINCT_RATIO * values;
    }
}
