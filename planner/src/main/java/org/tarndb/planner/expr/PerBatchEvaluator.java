package org.tarndb.planner.expr;

import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.type.Representation;

/** An evaluator that computes a row-independent expression once per non-empty batch. */
final class PerBatchEvaluator extends CompiledExpr {
    private static final Batch ONE_ROW = Batch.of(new ColumnVector[0], 1);

    private final CompiledExpr node;

    PerBatchEvaluator(CompiledExpr node) {
        super(node.source());
        this.node = node;
    }

    @Override
    public Representation representation() {
        return node.representation();
    }

    @Override
    public ColumnVector evaluate(Batch input, EvaluationContext context) {
        if (input.size() == 0) {
            return ColumnVector.of(node.representation(), input.positions());
        }
        ColumnVector singleValue = node.evaluate(ONE_ROW, context);
        return input.positions() == 1
                ? singleValue
                : ColumnVector.constant(singleValue.representation(), singleValue.get(0), input.positions());
    }
}
