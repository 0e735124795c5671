package org.tarndb.planner.function;

import static org.tarndb.planner.function.ScalarFunction.argument;

import java.math.BigDecimal;
import java.util.function.DoubleBinaryOperator;
import java.util.function.DoubleUnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;

/** Mathematical functions computed in double precision. Overflow and arguments outside the domain are errors. */
final class MathFunctions {
    private MathFunctions() {}

    static @Nullable ScalarFunction find(Function function) {
        return switch (function) {
            case SQRT -> unary(function, x -> requireDomain(function, x >= 0 || Double.isNaN(x), Math.sqrt(x)));
            case CBRT -> unary(function, Math::cbrt);
            case EXP -> unary(function, Math::exp);
            case LN -> unary(function, x -> logarithm(function, x, Math.log(x)));
            case LOG10 -> unary(function, x -> logarithm(function, x, Math.log10(x)));
            case LOG2 -> unary(function, x -> logarithm(function, x, log2(x)));
            case LOG -> binary(function, MathFunctions::log);
            case POWER -> binary(function, MathFunctions::power);
            case SIN -> unary(function, Math::sin);
            case COS -> unary(function, Math::cos);
            case TAN -> unary(function, Math::tan);
            case COT -> unary(function, MathFunctions::cot);
            case ASIN -> unary(function, x -> requireDomain(function, !(Math.abs(x) > 1), Math.asin(x)));
            case ACOS -> unary(function, x -> requireDomain(function, !(Math.abs(x) > 1), Math.acos(x)));
            case ATAN -> unary(function, Math::atan);
            case ATAN2 -> binary(function, Math::atan2);
            case SINH -> unary(function, Math::sinh);
            case COSH -> unary(function, Math::cosh);
            case TANH -> unary(function, Math::tanh);
            case DEGREES -> unary(function, Math::toDegrees);
            case RADIANS -> unary(function, Math::toRadians);
            case PI -> (arguments, context) -> Math.PI;
            case RANDOM -> (arguments, context) -> (context.entropy().nextLong() >>> 11) * 0x1.0p-53;
            default -> null;
        };
    }

    private static ScalarFunction unary(Function function, DoubleUnaryOperator operator) {
        return (arguments, context) -> {
            double x = toDouble(argument(arguments, 0));
            return checkOverflow(function, operator.applyAsDouble(x), Double.isFinite(x));
        };
    }

    private static ScalarFunction binary(Function function, DoubleBinaryOperator operator) {
        return (arguments, context) -> {
            double x = toDouble(argument(arguments, 0));
            double y = toDouble(argument(arguments, 1));
            return checkOverflow(function, operator.applyAsDouble(x, y), Double.isFinite(x) && Double.isFinite(y));
        };
    }

    private static double toDouble(Object value) {
        return value instanceof BigDecimal decimal ? decimal.doubleValue() : ((Number) value).doubleValue();
    }

    private static double checkOverflow(Function function, double result, boolean argumentsFinite) {
        if (argumentsFinite && Double.isInfinite(result)) {
            throw NumberFunctions.overflow(function.name(), SqlType.DOUBLE);
        }
        return result;
    }

    private static double requireDomain(Function function, boolean inDomain, double result) {
        if (!inDomain) {
            throw new TarnException(
                    ErrorCode.INVALID_ARGUMENT_FOR_FUNCTION, "input is out of range for function " + function);
        }
        return result;
    }

    private static double logarithm(Function function, double x, double result) {
        return requireDomain(function, x > 0 || Double.isNaN(x), result);
    }

    /** Computes the base-2 logarithm, with an exact result for powers of two. */
    private static double log2(double x) {
        int exponent = Math.getExponent(x);
        return x == Math.scalb(1.0, exponent) ? exponent : Math.log(x) / Math.log(2);
    }

    private static double log(double base, double x) {
        logarithm(Function.LOG, base, base);
        logarithm(Function.LOG, x, x);
        if (base == 1) {
            throw NumberFunctions.divisionByZero();
        }
        return base == 10 ? Math.log10(x) : base == 2 ? log2(x) : Math.log(x) / Math.log(base);
    }

    private static double power(double x, double y) {
        boolean inDomain = !(x == 0 && y < 0) && !(x < 0 && Double.isFinite(y) && y != Math.rint(y));
        return requireDomain(Function.POWER, inDomain, Math.pow(x, y));
    }

    private static double cot(double x) {
        if (x == 0) {
            throw NumberFunctions.divisionByZero();
        }
        return 1 / Math.tan(x);
    }
}
