package org.tarndb.planner.exec.sort;

import java.math.BigDecimal;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.ColumnNames;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.planner.vector.Batch;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.SqlType;

/**
 * A node that applies OFFSET and LIMIT. Neither expression may refer to columns.
 *
 * @param offset the number of rows to skip; absent or NULL means 0
 * @param fetch the maximum number of rows to return; absent or NULL means no limit
 */
public record Limit(
        Plan input, @Nullable CompiledExpr offset, @Nullable CompiledExpr fetch, double estimatedRows)
        implements Plan.Unary {
    public static Limit of(Plan input, @Nullable Expr offset, @Nullable Expr fetch, double estimatedRows) {
        return new Limit(
                input, ExprCompiler.compileOptional(offset), ExprCompiler.compileOptional(fetch), estimatedRows);
    }

    @Override
    public String describe(ColumnNames names) {
        return "Limit" + names.clause(" ", fetch) + names.clause(" offset ", offset);
    }

    @Override
    public Operator createOperator(ExecutionContext context) {
        long skipped = evaluateOffset(offset, context);
        long limit = evaluateFetch(fetch, context);
        if (limit == 0) {
            return Operator.of(() -> null, () -> {}); // Opening a scan evaluates its bounds, which can fail.
        }
        return new LimitOperator(input.openFor(saturatedAdd(skipped, limit), context), skipped, limit);
    }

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
            throw new TarnException(
                    clause.equals("LIMIT") ? ErrorCode.INVALID_LIMIT : ErrorCode.INVALID_OFFSET,
                    clause + " must not be negative");
        }
        return count;
    }

    /** Adds two non-negative counts, saturating at {@code Long.MAX_VALUE}. */
    public static long saturatedAdd(long a, long b) {
        return a > Long.MAX_VALUE - b ? Long.MAX_VALUE : a + b;
    }

    static final class LimitOperator implements Operator {
        private final Operator input;
        private long toSkip;
        private long remaining;

        LimitOperator(Operator input, long offset, long fetch) {
            this.input = input;
            this.toSkip = offset;
            this.remaining = fetch;
        }

        @Override
        public @Nullable Batch next() {
            while (remaining > 0) {
                toSkip -= toSkip == 0 ? 0 : input.skip(toSkip);
                Batch batch = input.next();
                if (batch == null) {
                    remaining = 0;
                    return null;
                }
                if (toSkip >= batch.size()) {
                    toSkip -= batch.size();
                    continue;
                }
                int from = (int) toSkip;
                int count = (int) Math.min(batch.size() - from, remaining);
                toSkip = 0;
                remaining -= count;
                return batch.slice(from, count);
            }
            return null;
        }

        @Override
        public void close() {
            input.close();
        }
    }
}
