package org.tarndb.planner.exec;

import org.jspecify.annotations.Nullable;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.vector.Batch;

/** A node that tests a condition without columns when its first row is needed, and runs its input only if it is TRUE. */
public record OneTimeFilter(Plan input, CompiledExpr condition) implements Plan.Unary {
    @Override
    public String describe(ColumnNames names) {
        return "OneTimeFilter " + names.of(condition);
    }

    @Override
    public Operator createOperator(ExecutionContext context) {
        Operator rows = input.open(context);
        return new Operator() {
            private @Nullable Boolean passes;

            @Override
            public @Nullable Batch next() {
                if (passes == null) {
                    passes = Boolean.TRUE.equals(condition.value(context));
                }
                return passes ? rows.next() : null;
            }

            @Override
            public void close() {
                rows.close();
            }
        };
    }
}
