package org.tarndb.planner.exec;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.vector.Batch;
import org.tarndb.storage.type.SqlType;

/** A node that keeps the input rows for which a condition is TRUE. */
public record Filter(Plan input, CompiledExpr condition, double estimatedRows) implements Plan {
    public static Filter of(Plan input, Expr condition, double estimatedRows) {
        return new Filter(input, ExprCompiler.compile(condition), estimatedRows);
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
        return "Filter " + condition;
    }

    @Override
    public Operator createOperator(ExecutionContext context) {
        return new FilterOperator(
                runsRowByRow(condition, context) ? new SingleRows(input.open(context)) : input.open(context),
                condition,
                context);
    }

    /** Returns whether a condition has side effects, such as taking advisory locks, that must stop at a small LIMIT. */
    public static boolean runsRowByRow(CompiledExpr condition, ExecutionContext context) {
        return context.rowGoal() < Batch.CAPACITY && Exprs.isVolatile(condition.source());
    }

    /** An operator that splits its input into batches of one row. */
    private static final class SingleRows implements Operator {
        private final Operator input;
        private @Nullable Batch batch;
        private int row;

        SingleRows(Operator input) {
            this.input = input;
        }

        @Override
        public @Nullable Batch next() {
            if (batch == null || row == batch.size()) {
                batch = input.next();
                row = 0;
            }
            return batch == null ? null : batch.select(new int[] {batch.position(row++)}, 1);
        }

        @Override
        public void close() {
            input.close();
        }
    }

    private static final class FilterOperator implements Operator {
        private final Operator input;
        private final CompiledExpr condition;
        private final ExecutionContext context;

        FilterOperator(Operator input, CompiledExpr condition, ExecutionContext context) {
            this.input = input;
            this.condition = condition;
            this.context = context;
        }

        @Override
        public @Nullable Batch next() {
            Batch batch;
            while ((batch = input.next()) != null) {
                context.cancellation().throwIfCancelled();
                int[] selection = new int[batch.positions()];
                int count = condition.select(batch, context, selection);
                if (count > 0) {
                    return batch.select(selection, count);
                }
            }
            return null;
        }

        @Override
        public void close() {
            input.close();
        }
    }
}
