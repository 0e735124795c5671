package org.tarndb.storage.type;

import com.fasterxml.jackson.core.io.NumberOutput;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.ZoneId;
import java.util.Locale;

/** The REAL and DOUBLE PRECISION types. NaN equals itself and sorts last, and -0 equals 0. */
final class FloatType extends SqlType {
    private static final int MIN_PLAIN_EXPONENT = -4;

    /** The range in which neither Java nor PostgreSQL prints an exponent, for either type. */
    private static final double MIN_JAVA_PLAIN = 1e-3;

    private static final double MAX_PLAIN_REAL = 1e6;

    private final boolean single;

    FloatType(TypeKind kind) {
        super(kind);
        this.single = kind == TypeKind.REAL;
    }

    @Override
    Object input(String text, ZoneId zone) {
        Double special = Numbers.parseNonFinite(text);
        if (special != null) {
            return special;
        }
        double value = round(Numbers.parse(text, this), text);
        return value == 0 && text.trim().startsWith("-") ? -0.0 : value;
    }

    @Override
    public String format(Object value, ZoneId zone) {
        return format(value, zone, TextStyle.DEFAULT);
    }

    @Override
    public String format(Object value, ZoneId zone, TextStyle style) {
        double number = (Double) value;
        if (!Double.isFinite(number)) {
            return value.toString();
        }
        if (value.equals(-0.0)) {
            return "-0";
        }
        if (style.extraFloatDigits() > 0 && Math.abs(number) >= MIN_JAVA_PLAIN && Math.abs(number) < MAX_PLAIN_REAL) {
            String text = javaText(number);
            return text.endsWith(".0") ? text.substring(0, text.length() - 2) : text;
        }
        int precision = Math.max(1, Numbers.significantDigits(this) + Math.min(0, style.extraFloatDigits()));
        BigDecimal digits = style.extraFloatDigits() > 0
                ? shortest(number)
                : new BigDecimal(number)
                        .round(new MathContext(precision, RoundingMode.HALF_EVEN))
                        .stripTrailingZeros();
        int exponent = digits.precision() - digits.scale() - 1;
        if (exponent >= MIN_PLAIN_EXPONENT && exponent < precision) {
            return digits.toPlainString();
        }
        return digits.scaleByPowerOfTen(-exponent).toPlainString() + String.format(Locale.ROOT, "e%+03d", exponent);
    }

    private String javaText(double number) {
        return single ? NumberOutput.toString((float) number, true) : NumberOutput.toString(number, true);
    }

    /** Returns the fewest digits that identify the value. Before Java 19, {@code Double.toString} can be longer. */
    private BigDecimal shortest(double number) {
        BigDecimal digits = new BigDecimal(javaText(number)).stripTrailingZeros();
        if (digits.precision() == 2 && Math.abs(number) < (single ? Float.MIN_NORMAL : Double.MIN_NORMAL)) {
            BigDecimal shorter = digits.round(new MathContext(1)); // Java never prints fewer than two digits.
            digits = (single ? shorter.floatValue() : shorter.doubleValue()) == number ? shorter : digits;
        }
        return digits;
    }

    @Override
    boolean canConvert(SqlType from) {
        return from.kind().isNumeric();
    }

    @Override
    Object convert(Object value, SqlType from, ZoneId zone) {
        return value instanceof BigDecimal number
                ? round(number, number)
                : Numbers.toApproximate(Numbers.toDouble(value), this);
    }

    private double round(BigDecimal number, Object source) {
        double value = single ? number.floatValue() : number.doubleValue();
        if (Double.isInfinite(value) || (value == 0 && number.signum() != 0)) {
            throw Numbers.inputOutOfRange(source.toString(), this);
        }
        return value;
    }

    @Override
    boolean includes(SqlType other) {
        return other.kind().isApproximate() && other.width() <= width();
    }

    @Override
    public int compare(Object a, Object b) {
        return Numbers.compareDoubles((Double) a, (Double) b);
    }

    @Override
    public Object hashKey(Object value) {
        return (Double) value == 0 ? (Object) 0.0 : value;
    }

    @Override
    public int width() {
        return single ? Float.BYTES : Double.BYTES;
    }

    @Override
    public byte[] encode(Object value) {
        double number = (Double) value;
        return Encodings.encodeLong(
                single ? Float.floatToIntBits((float) number) : Double.doubleToLongBits(number), width());
    }

    @Override
    public Object decode(byte[] bytes, int from, int to) {
        long bits = Encodings.decodeLong(bytes, from, to);
        return single ? (double) Float.intBitsToFloat((int) bits) : Double.longBitsToDouble(bits);
    }

    @Override
    public int keyWidth() {
        return Double.BYTES;
    }

    @Override
    public byte[] encodeKey(Object value) {
        long bits = Double.doubleToLongBits((Double) hashKey(value));
        return Encodings.encodeLong(bits < 0 ? ~bits : bits ^ Long.MIN_VALUE, Double.BYTES);
    }

    @Override
    public Object decodeKey(byte[] key) {
        long bits = Encodings.decodeLong(key, 0, key.length);
        return Double.longBitsToDouble(bits < 0 ? bits ^ Long.MIN_VALUE : ~bits);
    }

    @Override
    public boolean hasLosslessKey() {
        return false;
    }
}
