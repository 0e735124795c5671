package org.tarndb.planner.expr;

import org.tarndb.planner.function.ComparisonType;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.function.Intrinsic;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.BooleanVector;
import org.tarndb.planner.vector.ColumnVector;

/** The evaluator for {@code IS [NOT] DISTINCT FROM}, which treats two NULLs as equal. */
final class DistinctEvaluator extends CompiledExpr {
    private final ComparisonType commonType;
    private final CompiledExpr left;
    private final CompiledExpr right;
    private final boolean whenDistinct;

    DistinctEvaluator(Call call) {
        super(call);
        this.commonType = ComparisonType.of(
                call.arguments().get(0).type(), call.arguments().get(1).type());
        this.left = CoercionEvaluator.of(call.arguments().get(0), commonType);
        this.right = CoercionEvaluator.of(call.arguments().get(1), commonType);
        this.whenDistinct = call.function() == Intrinsic.IS_DISTINCT_FROM;
    }

    @Override
    public ColumnVector evaluate(Batch input, EvaluationContext context) {
        ColumnVector a = left.evaluate(input, context);
        ColumnVector b = right.evaluate(input, context);
        BooleanVector result = new BooleanVector(input.positions());
        for (int row = 0; row < input.size(); row++) {
            int i = input.position(row);
            Object x = a.get(i);
            Object y = b.get(i);
            boolean distinct = x == null || y == null ? x != y : commonType.compare(x, y) != 0;
            result.values()[i] = distinct == whenDistinct;
        }
        return result;
    }
}
