package org.tarndb.planner.exec;

import org.jspecify.annotations.Nullable;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.vector.Batch;

final class FilterOperator implements Operator {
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
