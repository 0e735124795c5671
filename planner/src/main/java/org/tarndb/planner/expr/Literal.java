package org.tarndb.planner.expr;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.type.Json;
import org.tarndb.storage.type.SqlType;

/**
 * A constant.
 *
 * @param value the value in the internal representation of the type, or null for SQL NULL
 */
public record Literal(SqlType type, @Nullable Object value) implements Expr {
    public static final Literal TRUE = new Literal(SqlType.BOOLEAN, true);
    public static final Literal FALSE = new Literal(SqlType.BOOLEAN, false);

    public static Literal ofNull(SqlType type) {
        return new Literal(type, null);
    }

    @Override
    public boolean nullable() {
        return value == null;
    }

    @Override
    public String toString() {
        return type.literal(value);
    }

    /** Returns whether two values are interchangeable. The JSON numbers 1.0 and 1.00 are equal, but print differently. */
    public static boolean isSameValue(@Nullable Object a, @Nullable Object b) {
        return a == b
                || (Objects.deepEquals(a, b)
                        && (!(a instanceof Json || a instanceof List)
                                || a.toString().equals(String.valueOf(b))));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Literal that && type.equals(that.type) && isSameValue(value, that.value);
    }

    @Override
    public int hashCode() {
        return value instanceof byte[] bytes ? Arrays.hashCode(bytes) : Objects.hashCode(value);
    }
}
