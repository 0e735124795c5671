package org.tarndb.planner.expr;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;

/** An evaluator that passes the values of an expression's children to a function, one row at a time. */
final class RowWiseEvaluator extends CompiledExpr {
    /** A function that may retain its argument array. */
    interface RowFunction {
        @Nullable
        Object apply(@Nullable Object[] values, EvaluationContext context);
    }

    private final List<CompiledExpr> children;
    private final RowFunction function;

    RowWiseEvaluator(CompositeExpr source, RowFunction function) {
        super(source);
        this.children = ExprCompiler.compileAll(source.children());
        this.function = function;
    }

    @Override
    public ColumnVector evaluate(Batch input, EvaluationContext context) {
        ColumnVector[] vectors = new ColumnVector[children.size()];
        Arrays.setAll(vectors, i -> children.get(i).evaluate(input, context));
        Batch values = input.withColumns(vectors);
        ColumnVector result = ColumnVector.of(representation(), input.positions());
        for (int row = 0; row < input.size(); row++) {
            store(result, input.position(row), function.apply(values.row(row), context), context);
        }
        return result;
    }
}
