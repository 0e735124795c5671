package org.tarndb.planner.expr;

import java.math.BigDecimal;
import org.tarndb.planner.function.Function;
import org.tarndb.planner.function.NumberFunctions;
import org.tarndb.planner.function.ScalarFunction;
import org.tarndb.planner.function.TemporalArithmetic;
import org.tarndb.storage.type.Numbers;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/**
 * The compiler for {@code + - * / %}. It uses doubles if an operand or the result is approximate, BigDecimal if one is
 * DECIMAL, and longs otherwise. The result is rounded to the type of the call and checked for overflow.
 */
final class Arithmetic {
    private Arithmetic() {}

    static CompiledExpr compile(Call call) {
        SqlType left = call.arguments().get(0).type();
        SqlType right = call.arguments().get(1).type();
        SqlType type = call.type();
        if (left.kind() == TypeKind.NULL || right.kind() == TypeKind.NULL) {
            return ExprCompiler.compile(Literal.ofNull(type));
        }
        if (!left.kind().isNumeric() || !right.kind().isNumeric()) {
            return new FunctionEvaluator(call, TemporalArithmetic.find(call.function(), left, right, type));
        }
        if (left.kind().isApproximate()
                || right.kind().isApproximate()
                || type.kind().isApproximate()) {
            return resultAs(call, SqlType.DOUBLE, DoubleArithmetic::new);
        }
        if (left.kind().isInteger() && right.kind().isInteger() && type.kind().isInteger()) {
            return new LongArithmetic(call);
        }
        if (type.kind() == TypeKind.DECIMAL) {
            return new FunctionEvaluator(call, decimal(call.function(), type));
        }
        return resultAs(call, SqlType.decimal(SqlType.MAX_DECIMAL_PRECISION, 20), wide -> {
            return new FunctionEvaluator(wide, decimal(wide.function(), wide.type()));
        });
    }

    /** Compiles a call with an intermediate result type, followed by a cast to its declared type. */
    private static CompiledExpr resultAs(
            Call call, SqlType type, java.util.function.Function<Call, CompiledExpr> compiler) {
        if (call.type().equals(type)) {
            return compiler.apply(call);
        }
        Call computed = new Call(call.function(), call.arguments(), type, call.nullable());
        return new CastEvaluator(new CastExpr(computed, call.type()), compiler.apply(computed));
    }

    private static ScalarFunction decimal(Function function, SqlType type) {
        return ScalarFunction.of((a, b) -> {
            BigDecimal x = NumberFunctions.toDecimal(a);
            BigDecimal y = NumberFunctions.toDecimal(b);
            return switch (function) {
                case ADD -> Numbers.round(x.add(y), type);
                case SUBTRACT -> Numbers.round(x.subtract(y), type);
                case MULTIPLY -> Numbers.round(x.multiply(y), type);
                case DIVIDE -> Numbers.round(NumberFunctions.divide(x, y, type.scale()), type);
                default -> Numbers.round(NumberFunctions.remainder(x, y), type);
            };
        });
    }
}
