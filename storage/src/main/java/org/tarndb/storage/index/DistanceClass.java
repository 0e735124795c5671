package org.tarndb.storage.index;

import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.type.SqlType;

/**
 * An operator class that orders rows by their distance from a target. A value has at most one key, its <em>sketch</em>,
 * from which a search estimates the distance without reading the row.
 *
 * <p>A sketch must not contain a zero byte, so that an entry can hold it unescaped. It is never shortened. A value
 * without a sketch must have a distance that sorts last, which is NULL or NaN.
 */
public interface DistanceClass extends OperatorClass {

    /** The state of one search. Not thread-safe. */
    interface Search {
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

        /** Returns a search for the same target whose bounds are so low that they hardly ever fail. */
        Search thorough();

        /** Returns the result of the operator for an indexed value. */
        double distance(Object value);
    }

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
