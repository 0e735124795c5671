package org.tarndb.planner.expr;

import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.ArithmeticErrors;
import org.tarndb.planner.function.Decimals;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.function.Intrinsic;
import org.tarndb.planner.function.ScalarFunction;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.planner.vector.DoubleVector;
import org.tarndb.planner.vector.LongVector;
import org.tarndb.storage.type.NonFinite;
import org.tarndb.storage.type.Numbers;
import org.tarndb.storage.type.TypeKind;

/**
 * The compiler for {@code + - * / %}. The operands already have the representation of the result.
 */
final class Arithmetic {
    private Arithmetic() {}

    static CompiledExpr compile(Call call) {
        return switch (call.type().representation()) {
            case LONG -> new LongArithmetic(call);
            case DOUBLE -> new DoubleArithmetic(call);
            default -> {
                Intrinsic operator = (Intrinsic) call.function();
                ScalarFunction finite = decimal(operator);
                ScalarFunction function =
                        a -> a.hasNonFinite() ? nonFinite(operator, a.value(0), a.value(1)) : finite.apply(a);
                yield DecimalArithmetic.supports(call)
                        ? new DecimalArithmetic(call, function)
                        : new FunctionEvaluator(call, function);
            }
        };
    }

    private static ScalarFunction decimal(Intrinsic function) {
        return switch (function) {
            case ADD -> a -> a.decimal(0).add(a.decimal(1));
            case SUBTRACT -> a -> a.decimal(0).subtract(a.decimal(1));
            case MULTIPLY -> a -> Decimals.multiply(a.decimal(0), a.decimal(1));
            case DIVIDE -> a -> Decimals.divide(a.decimal(0), a.decimal(1));
            default -> a -> Decimals.remainder(a.decimal(0), a.decimal(1));
        };
    }

    private static Object nonFinite(Intrinsic function, Object a, Object b) {
        return switch (function) {
            case ADD -> Decimals.add(a, b);
            case SUBTRACT -> Decimals.ofStandIn(Decimals.standIn(a) - Decimals.standIn(b));
            case MULTIPLY -> Decimals.ofStandIn(Decimals.standIn(a) * Decimals.standIn(b));
            case DIVIDE -> Decimals.divideNonFinite(a, b);
            default -> Decimals.divideNonFinite(a, b) instanceof NonFinite ? NonFinite.NAN : a;
        };
    }

    /** Integer arithmetic with overflow checks for the result type. */
    private static final class LongArithmetic extends CompiledExpr {
        private final Intrinsic function;
        private final CompiledExpr left;
        private final CompiledExpr right;

        LongArithmetic(Call call) {
            super(call);
            this.function = (Intrinsic) call.function();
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
                throw ArithmeticErrors.overflow(source().toString(), source().type());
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
                values[i] = compute(a[i], b[i]);
            }
        }

        private long compute(long a, long b) {
            return switch (function) {
                case ADD -> Math.addExact(a, b);
                case SUBTRACT -> Math.subtractExact(a, b);
                case MULTIPLY -> Math.multiplyExact(a, b);
                case DIVIDE -> divide(a, b);
                default -> remainder(a, b);
            };
        }

        @Override
        @Nullable
        Object scalar(@Nullable Object[] row, EvaluationContext context) {
            Object a = left.scalar(row, context);
            Object b = right.scalar(row, context);
            if (a == null || b == null) {
                return null;
            }
            try {
                long result = compute((Long) a, (Long) b);
                Numbers.checkRange(result, source().type());
                return result;
            } catch (ArithmeticException e) {
                throw ArithmeticErrors.overflow(source().toString(), source().type());
            }
        }

        private static long divide(long a, long b) {
            if (b == 0) {
                throw ArithmeticErrors.divisionByZero();
            }
            return b == -1 ? Math.negateExact(a) : a / b;
        }

        private static long remainder(long a, long b) {
            if (b == 0) {
                throw ArithmeticErrors.divisionByZero();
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

    /** Floating-point arithmetic. Overflow, underflow and division by zero are errors. */
    private static final class DoubleArithmetic extends CompiledExpr {
        private final boolean singlePrecision;

        private final Intrinsic function;
        private final CompiledExpr left;
        private final CompiledExpr right;

        DoubleArithmetic(Call call) {
            super(call);
            this.function = (Intrinsic) call.function();
            this.singlePrecision = call.type().kind() == TypeKind.REAL;
            this.left = ExprCompiler.compile(call.arguments().get(0));
            this.right = ExprCompiler.compile(call.arguments().get(1));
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
                if (!result.isNull(i)) {
                    result.values()[i] = compute(a.values()[i], b.values()[i]);
                }
            }
            return result;
        }

        private double compute(double x, double y) {
            double wide = switch (function) {
                case ADD -> x + y;
                case SUBTRACT -> x - y;
                case MULTIPLY -> x * y;
                default -> {
                    if (y == 0 && !Double.isNaN(x)) {
                        throw ArithmeticErrors.divisionByZero();
                    }
                    yield x / y;
                }
            };
            double value = singlePrecision ? (float) wide : wide;
            boolean underflow =
                    value == 0 && x != 0 && y != 0 && function != Intrinsic.ADD && function != Intrinsic.SUBTRACT;
            if ((underflow || Double.isInfinite(value)) && Double.isFinite(x) && Double.isFinite(y)) {
                throw ArithmeticErrors.overflow(source().toString(), source().type());
            }
            return value;
        }
    }
}
