package org.tarndb.planner.exec.sort;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.storage.type.SqlType;

/**
 * A node that applies OFFSET and LIMIT. Neither expression may refer to columns.
 *
 * @param offset the number of rows to skip; absent or NULL means 0
 * @param fetch the maximum number of rows to return; absent or NULL means no limit
 */
public record Limit(
        Plan input, @Nullable CompiledExpr offset, @Nullable CompiledExpr fetch, double estimatedRows) implements Plan {
    public static Limit of(Plan input, @Nullable Expr offset, @Nullable Expr fetch, double estimatedRows) {
        return new Limit(
                input,
                offset == null ? null : ExprCompiler.compile(offset),
                fetch == null ? null : ExprCompiler.compile(fetch),
                estimatedRows);
    }

    @Override
    public List<Plan> inputs() {
        return List.of(input);
    }

    @Override
    public List<SqlType> outputTypes() {
        return input.outputTypes();
    }

    @Override
    public String describe() {
        return "Limit" + (fetch == null ? "" : " " + fetch) + (offset == null ? "" : " offset " + offset);
    }

    @Override
    public Operator open(ExecutionContext context) {
        long skipped = RowCount.evaluateOffset(offset, context);
        long limit = RowCount.evaluateFetch(fetch, context);
        long outerGoal = context.rowGoal();
        context.setRowGoal(RowCount.saturatedAdd(skipped, limit));
        try {
            return new LimitOperator(input.open(context), skipped, limit);
        } finally {
            context.setRowGoal(outerGoal);
        }
    }
}
