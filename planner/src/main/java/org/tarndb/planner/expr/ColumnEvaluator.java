package org.tarndb.planner.expr;

import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;

final class ColumnEvaluator extends CompiledExpr {
    private final int index;

    ColumnEvaluator(ColumnRef column) {
        super(column);
        this.index = column.index();
    }

    @Override
    public ColumnVector evaluate(Batch input, EvaluationContext context) {
        return input.column(index);
    }
}
