package org.tarndb.planner.expr;

import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.function.Intrinsic;
import org.tarndb.planner.function.ScalarFunction;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.planner.vector.DecimalVector;
import org.tarndb.storage.type.SqlType;

/**
 * Decimal addition, subtraction and multiplication on unscaled longs. A batch with a value that does not fit falls back
 * to BigDecimal.
 */
final class DecimalArithmetic extends FunctionEvaluator {
    private final Intrinsic operator;

    DecimalArithmetic(Call call, ScalarFunction fallback) {
        super(call, fallback);
        this.operator = (Intrinsic) call.function();
    }

    static boolean supports(Call call) {
        return call.type().equals(SqlType.NUMERIC)
                && call.function() != Intrinsic.DIVIDE
                && call.function() != Intrinsic.MODULO;
    }

    @Override
    ColumnVector compute(ColumnVector[] vectors, Batch input, EvaluationContext context) {
        DecimalVector a = DecimalVector.tryConvert(vectors[0], input);
        DecimalVector b = DecimalVector.tryConvert(vectors[1], input);
        DecimalVector result = a == null || b == null ? null : tryCompute(a, b, input);
        return result != null ? result : super.compute(vectors, input, context);
    }

    private @Nullable DecimalVector tryCompute(DecimalVector a, DecimalVector b, Batch input) {
        boolean multiply = operator == Intrinsic.MULTIPLY;
        int scale = multiply ? a.scale() + b.scale() : Math.max(a.scale(), b.scale());
        if (scale > DecimalVector.MAX_DIGITS) {
            return null;
        }
        DecimalVector result = new DecimalVector(input.positions(), scale);
        unionNulls(input, a, b, result);
        long leftFactor = a.factorTo(scale);
        long rightFactor = operator == Intrinsic.SUBTRACT ? -b.factorTo(scale) : b.factorTo(scale);
        try {
            for (int row = 0; row < input.size(); row++) {
                int i = input.position(row);
                long x = a.values()[i];
                long y = b.values()[i];
                result.values()[i] = multiply
                        ? Math.multiplyExact(x, y)
                        : Math.addExact(Math.multiplyExact(x, leftFactor), Math.multiplyExact(y, rightFactor));
            }
            return result;
        } catch (ArithmeticException e) {
            return null;
        }
    }
}
