package org.tarndb.planner.expr;

import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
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

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Literal that && type.equals(that.type) && Objects.deepEquals(value, that.value);
    }

    @Override
    public int hashCode() {
        return value instanceof byte[] bytes ? Arrays.hashCode(bytes) : Objects.hashCode(value);
    }
}
