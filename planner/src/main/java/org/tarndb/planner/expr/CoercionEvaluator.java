package org.tarndb.planner.expr;

import java.time.ZoneId;
import java.time.ZoneOffset;
import org.tarndb.planner.function.ComparisonType;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.planner.vector.DoubleVector;
import org.tarndb.planner.vector.LongVector;
import org.tarndb.storage.type.Representation;
import org.tarndb.storage.type.SqlType;

/** An evaluator that converts an operand to a comparison type. */
final class CoercionEvaluator extends CompiledExpr {
    private final CompiledExpr operand;
    private final ComparisonType commonType;

    private CoercionEvaluator(CompiledExpr operand, ComparisonType commonType) {
        super(operand.source());
        this.operand = operand;
        this.commonType = commonType;
    }

    static CompiledExpr of(Expr expr, ComparisonType commonType) {
        CompiledExpr operand = ExprCompiler.compile(expr);
        return commonType.acceptsUnchanged(expr.type())
                ? operand
                : ExprCompiler.hoist(expr, new CoercionEvaluator(operand, commonType));
    }

    @Override
    public Representation representation() {
        return commonType.representation();
    }

    @Override
    public ColumnVector evaluate(Batch input, EvaluationContext context) {
        ColumnVector values = operand.evaluate(input, context);
        ColumnVector result = ColumnVector.of(commonType.representation(), input.positions());
        if (values instanceof LongVector longs && result instanceof DoubleVector doubles) {
            toDoubles(input, longs, doubles);
            return result;
        }
        SqlType from = source().type();
        ZoneId zone = commonType.dependsOnZone() ? context.session().zone() : ZoneOffset.UTC;
        for (int row = 0; row < input.size(); row++) {
            int position = input.position(row);
            Object value = values.get(position);
            result.set(position, value == null ? null : commonType.convert(value, from, zone));
        }
        return result;
    }

    static void toDoubles(Batch input, LongVector from, DoubleVector to) {
        long[] longs = from.values();
        double[] doubles = to.values();
        for (int row = 0; row < input.size(); row++) {
            int position = input.position(row);
            doubles[position] = longs[position];
        }
        copyNulls(input, from, to);
    }
}
