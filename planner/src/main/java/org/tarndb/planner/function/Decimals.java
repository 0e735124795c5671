package org.tarndb.planner.function;

import ch.obermuhlner.math.big.BigDecimalMath;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.NonFinite;
import org.tarndb.storage.type.Numbers;
import org.tarndb.storage.type.SqlType;

/**
 * NUMERIC operations whose results are inexact. They choose the same scale as PostgreSQL: enough for 16 significant
 * digits according to an estimate of the result, and no less than the scale of any input.
 */
public final class Decimals {
    private static final int SIGNIFICANT_DIGITS = 16;
    private static final int GUARD_DIGITS = 12;
    private static final int MAX_CHOSEN_SCALE = 1000;
    private static final int MAX_SCALE = 16_383;
    private static final int MAX_INTEGER_DIGITS = 131_072;
    private static final int MAX_EXP_ARGUMENT = 6000;
    /** Series expansions cannot be canceled, so their precision is limited. */
    private static final int MAX_SERIES_DIGITS = 1100;
    /** PostgreSQL stores digits in groups of four, which affects its estimates. */
    private static final int GROUP_DIGITS = 4;

    private static final double LN_10 = Math.log(10);

    private Decimals() {}

    /** Adds two NUMERIC values, which need not be finite. */
    public static Object add(Object a, Object b) {
        return a instanceof BigDecimal x && b instanceof BigDecimal y ? x.add(y) : ofStandIn(standIn(a) + standIn(b));
    }

    /**
     * Returns a double that can replace a NUMERIC in an operation with a {@link NonFinite} operand. Such an operation
     * depends only on the sign of a finite value and on how its magnitude compares with 1.
     */
    public static double standIn(Object value) {
        return value instanceof BigDecimal x
                ? x.signum() * Math.scalb(1.0, x.abs().compareTo(BigDecimal.ONE))
                : ((NonFinite) value).toDouble();
    }

    /** Converts the result of an operation on {@linkplain #standIn stand-ins}: -1, 0, 1 or a value that is not finite. */
    public static Object ofStandIn(double result) {
        return Double.isFinite(result) ? BigDecimal.valueOf((long) result) : NonFinite.of(result);
    }

    /** Divides two values of which at least one is {@link NonFinite}. */
    public static Object divideNonFinite(Object a, Object b) {
        if (a != NonFinite.NAN && standIn(b) == 0) {
            throw ArithmeticErrors.divisionByZero();
        }
        return ofStandIn(standIn(a) / standIn(b));
    }

    public static BigDecimal multiply(BigDecimal a, BigDecimal b) {
        BigDecimal product = a.multiply(b);
        return product.scale() > MAX_SCALE ? round(product, MAX_SCALE) : product;
    }

    public static BigDecimal divide(BigDecimal a, BigDecimal b) {
        int groups = groupWeight(a) - groupWeight(b) - (firstGroup(a) <= firstGroup(b) ? 1 : 0);
        return a.divide(nonzero(b), chooseScale(groups * GROUP_DIGITS, a, b), RoundingMode.HALF_UP);
    }

    public static BigDecimal quotient(BigDecimal a, BigDecimal b) {
        return a.divide(nonzero(b), 0, RoundingMode.DOWN);
    }

    public static BigDecimal remainder(BigDecimal a, BigDecimal b) {
        return a.subtract(quotient(a, b).multiply(b));
    }

    private static BigDecimal nonzero(BigDecimal divisor) {
        if (divisor.signum() == 0) {
            throw ArithmeticErrors.divisionByZero();
        }
        return divisor;
    }

    /** Rounds to a number of decimal places. A negative number rounds to the left of the decimal point. */
    public static BigDecimal round(BigDecimal x, long places, RoundingMode mode) {
        return places < -weight(x) - 2 && places < 0
                ? BigDecimal.ZERO
                : x.setScale((int) Math.min(places, MAX_SCALE), mode);
    }

    private static BigDecimal round(BigDecimal x, int scale) {
        return x.setScale(scale, RoundingMode.HALF_UP);
    }

    /** Returns the smallest scale that represents a value exactly. */
    public static int minScale(BigDecimal x) {
        return Math.max(0, Numbers.stripTrailingZeros(x).scale());
    }

    public static BigDecimal sqrt(BigDecimal x) {
        return sqrt(x, chooseScale(groupWeight(x) * GROUP_DIGITS / 2 + 1, x, x));
    }

    /** Returns the square root, rounded to the specified scale. */
    public static BigDecimal sqrt(BigDecimal x, int scale) {
        ArithmeticErrors.checkSquareRoot(x.signum());
        checkDigits(weight(x) / 2);
        BigInteger root = x.movePointRight(2 * (scale + 1)).toBigInteger().sqrt();
        return round(new BigDecimal(root, scale + 1), scale);
    }

    public static BigDecimal exp(BigDecimal x) {
        if (x.doubleValue() >= MAX_EXP_ARGUMENT) {
            throw ArithmeticErrors.overflow("exp", SqlType.NUMERIC);
        }
        int weight = (int) (x.doubleValue() / LN_10);
        if (weight < -MAX_CHOSEN_SCALE) {
            return round(BigDecimal.ZERO, MAX_CHOSEN_SCALE);
        }
        int scale = chooseScale(weight, x, x);
        MathContext precision = precision(weight + scale);
        return round(BigDecimalMath.exp(x.round(precision), precision), scale);
    }

    public static BigDecimal ln(BigDecimal x) {
        int scale = chooseScale(lnWeight(x), x, x);
        return round(ln(x, precision(scale)), scale);
    }

    private static BigDecimal ln(BigDecimal x, MathContext precision) {
        // Near 1, the leading digits cancel out.
        MathContext extended = precision(precision.getPrecision() - Math.min(0, lnWeight(x)));
        BigDecimal rounded = x.round(extended);
        // The library splits off the exponent only of large arguments, and converges very slowly for tiny ones.
        return weight(x) < -1
                ? BigDecimalMath.log(BigDecimal.ONE.divide(rounded, extended), extended)
                        .negate()
                : BigDecimalMath.log(rounded, extended);
    }

    public static BigDecimal log(BigDecimal base, BigDecimal x) {
        int weight = lnWeight(x) - lnWeight(base);
        int scale = chooseScale(weight, base, x);
        MathContext precision = precision(weight + scale);
        return ln(x, precision).divide(nonzero(ln(base, precision)), scale, RoundingMode.HALF_UP);
    }

    public static BigDecimal power(BigDecimal base, BigDecimal exponent) {
        boolean integral = minScale(exponent) == 0;
        ArithmeticErrors.checkPower(base.signum(), exponent.signum(), integral);
        if (base.signum() == 0) {
            return round(exponent.signum() == 0 ? BigDecimal.ONE : base, chooseScale(0, base, exponent));
        }
        int weight = (int) (exponent.doubleValue() * log10(base.abs()));
        if (weight > MAX_INTEGER_DIGITS) {
            throw ArithmeticErrors.overflow("power", SqlType.NUMERIC);
        }
        if (weight < -MAX_CHOSEN_SCALE) {
            return round(BigDecimal.ZERO, MAX_CHOSEN_SCALE);
        }
        int scale = chooseScale(weight, base, exponent);
        if (integral && weight(exponent) < 9) {
            return round(base.pow(exponent.intValue(), new MathContext(weight + scale + GUARD_DIGITS)), scale);
        }
        MathContext precision = precision(weight + scale);
        BigDecimal logarithm = ln(base.abs(), precision).multiply(exponent, precision);
        if (logarithm.abs().doubleValue() > MAX_EXP_ARGUMENT) {
            throw ArithmeticErrors.overflow("power", SqlType.NUMERIC);
        }
        BigDecimal magnitude = round(BigDecimalMath.exp(logarithm, precision), scale);
        return base.signum() < 0 && exponent.toBigInteger().testBit(0) ? magnitude.negate() : magnitude;
    }

    private static MathContext precision(int digits) {
        checkDigits(digits);
        return new MathContext(Math.max(digits, 0) + GUARD_DIGITS);
    }

    private static void checkDigits(int digits) {
        if (digits > MAX_SERIES_DIGITS) {
            throw new TarnException(
                    ErrorCode.LIMIT_EXCEEDED,
                    "cannot compute more than " + MAX_SERIES_DIGITS + " digits of an inexact result");
        }
    }

    private static int chooseScale(int resultWeight, BigDecimal a, BigDecimal b) {
        int inputScale = Math.max(0, Math.max(a.scale(), b.scale()));
        return Math.min(Math.max(SIGNIFICANT_DIGITS - resultWeight, inputScale), MAX_CHOSEN_SCALE);
    }

    /** Estimates the weight of the natural logarithm. */
    private static int lnWeight(BigDecimal x) {
        ArithmeticErrors.checkLogarithm(x.signum());
        BigDecimal distance = x.subtract(BigDecimal.ONE).abs();
        return distance.doubleValue() <= 0.1 ? weight(distance) : (int) Math.log10(Math.abs(log10(x) * LN_10));
    }

    private static double log10(BigDecimal x) {
        double distance =
                x.subtract(BigDecimal.ONE).round(MathContext.DECIMAL64).doubleValue();
        return Math.abs(distance) < 0.1
                ? Math.log1p(distance) / LN_10
                : weight(x)
                        + Math.log10(x.scaleByPowerOfTen(-weight(x))
                                .round(MathContext.DECIMAL64)
                                .doubleValue());
    }

    /** Returns the power of ten of the first significant digit. */
    private static int weight(BigDecimal x) {
        return x.signum() == 0 ? 0 : x.precision() - x.scale() - 1;
    }

    private static int groupWeight(BigDecimal x) {
        return Math.floorDiv(weight(x), GROUP_DIGITS);
    }

    private static int firstGroup(BigDecimal x) {
        return x.abs().scaleByPowerOfTen(-GROUP_DIGITS * groupWeight(x)).intValue();
    }
}
