package org.tarndb.planner.exec;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ExprCompiler;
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
        return new FilterOperator(input.open(context), condition, context);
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
