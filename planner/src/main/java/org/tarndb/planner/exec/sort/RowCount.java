package org.tarndb.planner.exec.sort;

import java.math.BigDecimal;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.SqlType;

/** The evaluation of LIMIT, FETCH and OFFSET expressions. */
public final class RowCount {
    private RowCount() {}

    public static long evaluateOffset(@Nullable CompiledExpr expr, ExecutionContext context) {
        return evaluateCount(expr, 0, "OFFSET", context);
    }

    public static long evaluateFetch(@Nullable CompiledExpr expr, ExecutionContext context) {
        return evaluateCount(expr, Long.MAX_VALUE, "LIMIT", context);
    }

    private static long evaluateCount(
            @Nullable CompiledExpr expr, long defaultValue, String clause, ExecutionContext context) {
        Object value = expr == null ? null : expr.value(context);
        if (expr == null || value == null) {
            return defaultValue;
        }
        SqlType type = expr.source().type();
        long count = value instanceof BigDecimal decimal
                        && decimal.signum() > 0
                        && decimal.precision() - decimal.scale() > 18
                ? Long.MAX_VALUE
                : (Long) Objects.requireNonNull(Casts.cast(value, type, SqlType.BIGINT));
        if (count < 0) {
            throw new TarnException(ErrorCode.INVALID_LIMIT, clause + " must not be negative");
        }
        return count;
    }

    /** Adds two non-negative counts, saturating at {@code Long.MAX_VALUE}. */
    public static long saturatedAdd(long a, long b) {
        return a > Long.MAX_VALUE - b ? Long.MAX_VALUE : a + b;
    }
}
