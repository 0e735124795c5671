package org.tarndb.storage.index;

import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.type.SqlType;

/**
 * The keys that an inverted index stores for the values of a type, and the keys to search for each operator.
 * Implementations are immutable and thread-safe.
 *
 * <p>A key is any sequence of bytes. The index adds delimiters, removes duplicates and shortens long keys.
 */
public interface OperatorClass {

    /**
     * A call of a Boolean operator or function. One argument is the indexed value, and the others are known before the
     * scan starts.
     *
     * @param name the operator symbol or function name
     * @param types the types of all arguments, after implicit casts
     * @param indexed the position of the indexed argument
     */
    record Operator(String name, List<SqlType> types, int indexed) {

        /** Returns whether the call is {@code indexed symbol other}. */
        public boolean is(String symbol) {
            return indexed == 0 && name.equals(symbol);
        }

        /** Returns whether the call is {@code indexed symbol other} or {@code other commutator indexed}. */
        public boolean is(String symbol, String commutator) {
            return types.size() == 2 && name.equals(indexed == 0 ? symbol : commutator);
        }

        /** Returns the position of the first argument that is not indexed. */
        public int other() {
            return indexed == 0 ? 1 : 0;
        }
    }

    /** Returns the SQL name, such as {@code jsonb_ops}. Index definitions store it. */
    String name();

    /** Returns the methods that offer the class. They all create the same structure. */
    default Set<IndexMethod> methods() {
        return Set.of(IndexMethod.GIN);
    }

    /** Returns whether an index that names no class uses this one. */
    default boolean isDefault() {
        return false;
    }

    /** Returns whether the class can index a type. It is also offered {@code text} for a {@code varchar} column. */
    boolean accepts(SqlType type);

    /** Throws an error if the modifier of an accepted type is unsuitable. */
    default void check(SqlType type) {}

    /**
     * Passes the keys of a value to {@code keys}, in any order. The result must depend only on the arguments and can
     * never change, because recovery and replicas derive the keys again. The method can run under the commit latch, so
     * it must not wait. NULL has no keys.
     */
    void keys(SqlType type, Object value, Consumer<byte[]> keys);

    /** Returns whether {@link #query} handles an operator. It must never be true if an argument is NULL. */
    boolean supports(Operator operator);

    /**
     * Returns a query that matches at least the values for which the operator is true.
     *
     * @param arguments the arguments of the call. Only the element for the indexed one is null.
     * @param settings returns the session's value of a configuration parameter
     */
    KeyQuery query(Operator operator, List<@Nullable Object> arguments, UnaryOperator<String> settings);
}
