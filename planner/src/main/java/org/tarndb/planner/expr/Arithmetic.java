package org.tarndb.planner.expr;

import java.math.BigDecimal;
import org.tarndb.planner.function.ComparisonType;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.function.Function;
import org.tarndb.planner.function.NumberFunctions;
import org.tarndb.planner.function.ScalarFunction;
import org.tarndb.planner.function.TemporalArithmetic;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.planner.vector.DoubleVector;
import org.tarndb.planner.vector.LongVector;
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
        if (left.kind() == TypeKind.UNKNOWN || right.kind() == TypeKind.UNKNOWN) {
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
        return new CastExpr.CastEvaluator(new CastExpr(computed, call.type()), compiler.apply(computed));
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

    /** Integer arithmetic with overflow checks for the result type. */
    private static final class LongArithmetic extends CompiledExpr {
        private final Function function;
        private final CompiledExpr left;
        private final CompiledExpr right;

        LongArithmetic(Call call) {
            super(call);
            this.function = call.function();
            this.left = ExprCompiler.compile(call.arguments().get(0));
            this.right = ExprCompiler.compile(call.arguments().get(1));
        }

        @Override
        public ColumnVector evaluate(Batch input, EvaluationContext context) {
            LongVector a = (LongVector) left.evaluate(input, context);
            LongVector b = (LongVector) right.evaluate(input, context);
            LongVector result = new LongVector(input.positions());
            unionNulls(input, a, b, result);
            try {
                compute(input, a.values(), b.values(), result);
            } catch (ArithmeticException e) {
                throw NumberFunctions.overflow(source().toString(), source().type());
            }
            if (source().type().kind() != TypeKind.BIGINT) {
                checkRange(input, result);
            }
            return result;
        }

        private void compute(Batch input, long[] a, long[] b, LongVector result) {
            long[] values = result.values();
            int size = input.size();
            boolean nullable = result.mayHaveNulls();
            for (int row = 0; row < size; row++) {
                int i = input.position(row);
                if (nullable && result.isNull(i)) {
                    continue;
                }
                values[i] = switch (function) {
                    case ADD -> Math.addExact(a[i], b[i]);
                    case SUBTRACT -> Math.subtractExact(a[i], b[i]);
                    case MULTIPLY -> Math.multiplyExact(a[i], b[i]);
                    case DIVIDE -> divide(a[i], b[i]);
                    default -> remainder(a[i], b[i]);
                };
            }
        }

        private static long divide(long a, long b) {
            if (b == 0) {
                throw NumberFunctions.divisionByZero();
            }
            return b == -1 ? Math.negateExact(a) : a / b;
        }

        private static long remainder(long a, long b) {
            if (b == 0) {
                throw NumberFunctions.divisionByZero();
            }
            return b == -1 ? 0 : a % b;
        }

        private void checkRange(Batch input, LongVector result) {
            long min = Numbers.min(source().type().kind());
            long max = Numbers.max(source().type().kind());
            for (int row = 0; row < input.size(); row++) {
                int i = input.position(row);
                long value = result.values()[i];
                if ((value < min || value > max) && !result.isNull(i)) {
                    throw Numbers.outOfRange(value, source().type());
                }
            }
        }
    }

    /** Floating-point arithmetic. Overflow and division by zero are errors. */
    private static final class DoubleArithmetic extends CompiledExpr {
        private static final ComparisonType FORM = new ComparisonType(SqlType.DOUBLE);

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
            unionNulls(input, a, b, result);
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
}
