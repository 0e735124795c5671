package org.tarndb.storage.type;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.regex.Matcher;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.pattern.LazyPattern;

/** Range checks, rounding and parsing of numbers. Range errors have the code NUMERIC_OUT_OF_RANGE. */
public final class Numbers {
    /** The maximum number of digits before the decimal point of a NUMERIC. */
    public static final int MAX_INTEGER_DIGITS = 131_072;
    /** The maximum number of digits after the decimal point of a NUMERIC. */
    public static final int MAX_SCALE = 16_383;

    /** The unscaled value that stands for NaN in a NUMERIC of fixed width, which has at most 18 digits. */
    public static final long UNSCALED_NAN = Long.MAX_VALUE;

    /** Any number with this many digits fits in a long. */
    private static final int MAX_LONG_DIGITS = 18;

    private static final String DIGITS = "\\d++(?:_\\d++)*+";
    private static final LazyPattern INTEGER = new LazyPattern("[+-]?" + DIGITS);
    private static final LazyPattern DECIMAL =
            new LazyPattern("[+-]?(?:D(?:\\.(?:D)?)?|\\.D)(?:[eE][+-]?D)?".replace("D", DIGITS));
    private static final LazyPattern NON_DECIMAL =
            new LazyPattern("(?i)([+-]?)0(?:x((?:_?[0-9a-f])++)|o((?:_?[0-7])++)|b((?:_?[01])++))");

    private Numbers() {}

    /** Returns the minimum value of an integer type. */
    public static long min(TypeKind kind) {
        return -max(kind) - 1;
    }

    /** Returns the maximum value of an integer type. */
    public static long max(TypeKind kind) {
        return switch (kind) {
            case SMALLINT -> Short.MAX_VALUE;
            case INTEGER -> Integer.MAX_VALUE;
            default -> Long.MAX_VALUE;
        };
    }

    /** Returns the value if it fits the integer type. */
    public static long checkRange(long value, SqlType type) {
        if (value < min(type.kind()) || value > max(type.kind())) {
            throw outOfRange(value, type);
        }
        return value;
    }

    /**
     * Rounds half away from zero to the scale of a NUMERIC type, and checks its precision. An unconstrained NUMERIC
     * keeps any scale from 0 to {@link #MAX_SCALE}.
     */
    public static BigDecimal round(BigDecimal value, SqlType type) {
        boolean constrained = type.precision() != SqlType.UNSPECIFIED;
        int scale = constrained ? type.scale() : Math.max(0, Math.min(value.scale(), MAX_SCALE));
        int precision = constrained ? type.precision() : MAX_INTEGER_DIGITS + scale;
        // Check the magnitude first, because rescaling a value with a huge exponent takes very long.
        long digits = (long) value.precision() - value.scale() + scale;
        if (value.signum() == 0 || digits < 0) {
            return BigDecimal.valueOf(0, Math.max(0, scale));
        }
        if (digits > precision) {
            throw outOfRange(value, type);
        }
        BigDecimal rounded = value.setScale(scale, RoundingMode.HALF_UP);
        if (rounded.precision() > precision) {
            throw outOfRange(value, type);
        }
        return scale < 0 ? rounded.setScale(0) : rounded;
    }

    /** Returns the same as {@link BigDecimal#stripTrailingZeros}, which takes quadratic time for long numbers. */
    public static BigDecimal stripTrailingZeros(BigDecimal value) {
        BigDecimal result = value;
        for (int zeros = Integer.highestOneBit(value.precision()); value.precision() > 32 && zeros > 0; zeros /= 2) {
            BigInteger[] parts = result.unscaledValue().divideAndRemainder(BigInteger.TEN.pow(zeros));
            result = parts[1].signum() == 0 ? new BigDecimal(parts[0], result.scale() - zeros) : result;
        }
        return result.stripTrailingZeros();
    }

    /** Rounds to single precision if the type is REAL, and rejects overflow and underflow. */
    public static double toApproximate(double value, SqlType type) {
        double narrowed = type.kind() == TypeKind.REAL ? (float) value : value;
        if (narrowed != value && (Double.isInfinite(narrowed) || narrowed == 0)) {
            throw narrowed == 0
                    ? new TarnException(ErrorCode.NUMERIC_OUT_OF_RANGE, "value out of range: underflow")
                    : overflow(type);
        }
        return narrowed;
    }

    /** Returns false for NaN and the infinities of any numeric type. */
    public static boolean isFinite(Object number) {
        return number instanceof Double real ? Double.isFinite(real) : !(number instanceof NonFinite);
    }

    /** Returns the double that is nearest to a value of any numeric type. */
    public static double toDouble(Object number) {
        return number instanceof NonFinite special ? special.toDouble() : ((Number) number).doubleValue();
    }

    /** Converts a finite floating-point value to a NUMERIC with the 6 or 15 digits that its type guarantees. */
    public static BigDecimal toExact(double value, SqlType from) {
        return round(
                new BigDecimal(value, new MathContext(significantDigits(from), RoundingMode.HALF_EVEN))
                        .stripTrailingZeros(),
                SqlType.NUMERIC);
    }

    static int significantDigits(SqlType type) {
        return type.kind() == TypeKind.REAL ? 6 : 15;
    }

    /** Compares like {@link Double#compare}, except that -0.0 equals 0.0. */
    public static int compareDoubles(double a, double b) {
        return a == b ? 0 : Double.compare(a, b);
    }

    /** Parses a finite number in the syntax of a numeric type, without checking the type's range. */
    static BigDecimal parse(String text, SqlType type) {
        int point = type.kind().isInteger() ? -1 : text.indexOf('.');
        int scale = point < 0 ? 0 : text.length() - point - 1;
        long plain = parseUnscaled(text, 0, text.length(), scale);
        if (plain != SqlType.NOT_PLAIN) {
            return BigDecimal.valueOf(plain, scale);
        }
        String number = text.trim();
        if (number.length() > MAX_INTEGER_DIGITS + MAX_SCALE + "-.".length()) {
            throw inputOutOfRange(text, type);
        }
        if (type.kind().isApproximate() && number.contains("_")) {
            throw type.invalidInput(text);
        }
        if (!(type.kind().isInteger() ? INTEGER : DECIMAL).matcher(number).matches()) {
            return parseNonDecimal(text, type);
        }
        try {
            return new BigDecimal(number.replace("_", ""));
        } catch (NumberFormatException e) {
            throw inputOutOfRange(text, type);
        }
    }

    /**
     * Parses a short number such as {@code -12.5} in {@code text[start, end)} quickly, and multiplies it by ten to the
     * power of {@code scale}. Returns {@link SqlType#NOT_PLAIN} for any other text, or if the result would need rounding.
     */
    static long parseUnscaled(String text, int start, int end, int scale) {
        int first = start < end && text.charAt(start) == '-' ? start + 1 : start;
        int padding = scale;
        long digits = 0;
        for (int i = first, point = -1; i < end; i++) {
            char c = text.charAt(i);
            if (c >= '0' && c <= '9') {
                digits = digits * 10 + (c - '0');
            } else if (c == '.' && point < 0 && i < end - 1) {
                point = i;
                padding -= end - i - 1;
            } else {
                return SqlType.NOT_PLAIN;
            }
        }
        if (first == end || padding < 0 || end - first + padding > MAX_LONG_DIGITS) {
            return SqlType.NOT_PLAIN;
        }
        for (; padding > 0; padding--) {
            digits *= 10;
        }
        return first == start ? digits : -digits;
    }

    private static BigDecimal parseNonDecimal(String text, SqlType type) {
        Matcher matcher = NON_DECIMAL.matcher(text.trim());
        if (!matcher.matches()) {
            throw type.invalidInput(text);
        }
        int radix = matcher.group(2) != null ? 16 : matcher.group(3) != null ? 8 : 2;
        return new BigDecimal(new BigInteger(matcher.replaceFirst("$1$2$3$4").replace("_", ""), radix));
    }

    /** Parses NaN or an infinity. Returns null for any other text. */
    static @Nullable Double parseNonFinite(String text) {
        if (!text.isEmpty() && Character.isDigit(text.charAt(0))) {
            return null;
        }
        return switch (text.trim().toLowerCase(Locale.ROOT)) {
            case "nan" -> Double.NaN;
            case "infinity", "+infinity", "inf", "+inf" -> Double.POSITIVE_INFINITY;
            case "-infinity", "-inf" -> Double.NEGATIVE_INFINITY;
            default -> null;
        };
    }

    /** Creates the error for a result that does not fit a numeric type. */
    public static TarnException overflow(SqlType type) {
        String message = type.kind().isApproximate()
                ? "value out of range: overflow"
                : type.kind() != TypeKind.DECIMAL
                        ? type + " out of range"
                        : type.precision() == SqlType.UNSPECIFIED
                                ? "value overflows numeric format"
                                : "numeric field overflow";
        return new TarnException(ErrorCode.NUMERIC_OUT_OF_RANGE, message);
    }

    public static TarnException outOfRange(Object value, SqlType type) {
        int digits = type.precision() - type.scale();
        return overflow(type)
                .withDetail(
                        type.kind() == TypeKind.DECIMAL && type.precision() != SqlType.UNSPECIFIED
                                ? "A field with precision " + type.precision() + ", scale " + type.scale()
                                        + " must round to an absolute value less than "
                                        + (digits == 0 ? "1" : "10^" + digits) + "."
                                : "The value is " + Casts.quote(value.toString()) + ".");
    }

    static TarnException inputOutOfRange(String text, SqlType type) {
        return type.kind() == TypeKind.DECIMAL
                ? overflow(SqlType.NUMERIC)
                : new TarnException(
                        ErrorCode.NUMERIC_OUT_OF_RANGE,
                        (type.kind().isInteger() ? "value " : "") + Casts.quote(text) + " is out of range for type "
                                + type);
    }
}
