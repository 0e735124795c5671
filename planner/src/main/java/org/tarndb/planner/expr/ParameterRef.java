package org.tarndb.planner.expr;

import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.SqlType;

/**
 * A statement parameter ({@code ?} or {@code $1}). A bound value of a different type is cast to {@code type}.
 *
 * @param index the zero-based parameter index
 */
public record ParameterRef(int index, SqlType type) implements Expr {
    @Override
    public boolean nullable() {
        return true;
    }

    /** Omits the type, which is expensive to hash. */
    @Override
    public int hashCode() {
        return ~index;
    }

    @Override
    public String toString() {
        return "?" + (index + 1);
    }

    @Nullable
    Object value(EvaluationContext context) {
        SqlType boundType =
                index < context.parameters().count() ? context.parameters().type(index) : null;
        if (boundType == null) {
            throw new TarnException(ErrorCode.PARAMETER_COUNT, "no value specified for parameter " + (index + 1));
        }
        Object value = context.parameters().value(index);
        return value == null || boundType.equals(type)
                ? value
                : Casts.cast(
                        value,
                        boundType,
                        type,
                        context.session().zone(),
                        context.session().style());
    }
}
