package org.tarndb.planner.expr;

import org.tarndb.planner.function.ComparisonType;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.function.Function;
import org.tarndb.planner.function.NumberFunctions;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.planner.vector.DoubleVector;
import org.tarndb.storage.type.SqlType;

/** Floating-point arithmetic. Overflow and division by zero are errors. */
final class DoubleArithmetic extends CompiledExpr {
    private static final ComparisonType FORM = new ComparisonType(ComparisonType.Kind.DOUBLE, SqlType.DOUBLE);

    private final Function function;
    private final CompiledExpr left;
    private final CompiledExpr right;

    DoubleArithmetic(Call call) {
        super(call);
        this.function = call.function();
        this.left = CoercionEvaluator.of(call.arguments().get(0), FORM);
        this.right = CoercionEvaluator.of(call.arguments().get(1), FORM);
    }

    @Override
    public ColumnVector evaluate(Batch input, EvaluationContext context) {
        DoubleVector a = (DoubleVector) left.evaluate(input, context);
        DoubleVector b = (DoubleVector) right.evaluate(input, context);
        DoubleVector result = new DoubleVector(input.positions());
        Nulls.unionNulls(input, a, b, result);
        int size = input.size();
        for (int row = 0; row < size; row++) {
            int i = input.position(row);
            double x = a.values()[i];
            double y = b.values()[i];
            double value = compute(x, y, !result.isNull(i));
            result.values()[i] = value;
            if (Double.isInfinite(value) && Double.isFinite(x) && Double.isFinite(y) && !result.isNull(i)) {
                throw NumberFunctions.overflow(source().toString(), source().type());
            }
        }
        return result;
    }

    private double compute(double x, double y, boolean checked) {
        return switch (function) {
            case ADD -> x + y;
            case SUBTRACT -> x - y;
            case MULTIPLY -> x * y;
            default -> {
                if (y == 0 && checked) {
                    throw NumberFunctions.divisionByZero();
                }
                yield function == Function.DIVIDE ? x / y : x % y;
            }
        };
    }
}
