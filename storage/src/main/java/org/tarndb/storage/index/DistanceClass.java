package org.tarndb.storage.index;

import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.type.SqlType;

/**
 * An operator class that orders rows by their distance from a target. A value has at most one key, its <em>sketch</em>,
 * from which a search estimates the distance without reading the row.
 *
 * <p>A sketch must not contain a zero byte, so that an entry can hold it unescaped. It is never shortened. A value
 * without a sketch must have a distance that sorts last, which is NULL or NaN.
 *
 * <p>An index can group similar sketches into <em>lists</em>, so that a search reads only the nearest lists. Their
 * <em>centroids</em> are computed when the index is created or rebuilt. Without centroids, there is one list.
 */
public interface DistanceClass extends OperatorClass {

    /** The state of one search. Not thread-safe. */
    interface Search {
        /** Returns the keys of a list. The one that is nearest to the target has rank 0. */
        KeyRange list(int rank);

        /**
         * Returns the number of lists that must be scanned before a row of the list with this rank is read. The result
         * never exceeds the number of lists.
         */
        int listsToScan(int rank);

        /**
         * Returns a lower bound of a value's distance that holds with high probability. If the bound is wrong, the
         * search may miss the value.
         *
         * @param offset the position of the sketch in {@code bytes}
         */
        double lowerBound(byte[] bytes, int offset);

        /** Sets the limit for {@link #mayBeWithin}. */
        void restrict(double limit);

        /** Returns false only if {@link #lowerBound} is at least the limit. Must be fast: it runs for every entry. */
        boolean mayBeWithin(byte[] bytes, int offset);

        /** Returns the number of rows that a search rarely exceeds in reading, for each row that it returns. */
        double readsPerResult();

        /** Returns a search for the same target that scans all lists, with bounds that hardly ever fail. */
        Search thorough();

        /** Returns the result of the operator for an indexed value. */
        double distance(Object value);
    }

    /** Returns the number of sketches that {@link #train} should get for a table, or 0 if one list is enough. */
    int sampleSize(long rows);

    /** Returns the centroids for a sample of sketches as text, which is empty if the sample is too small. */
    String train(List<byte[]> sample, Runnable cancellationCheck);

    /** Returns the class whose keys start with their list, given a result of {@link #train}. */
    DistanceClass withCentroids(String centroids);

    /** Returns whether the class can search by a symmetric operator whose result is {@code double precision}. */
    boolean ordersBy(String operator);

    /**
     * Starts a search, or returns null if the index cannot help with this target.
     *
     * @param type the type of the indexed values
     * @param settings returns the session's value of a configuration parameter
     */
    @Nullable
    Search search(SqlType type, Object target, UnaryOperator<String> settings);

    @Override
    default boolean supports(Operator operator) {
        return false;
    }

    @Override
    default KeyQuery query(Operator operator, List<@Nullable Object> arguments, UnaryOperator<String> settings) {
        return KeyQuery.ALL;
    }
}
