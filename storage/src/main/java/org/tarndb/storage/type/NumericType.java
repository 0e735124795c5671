package org.tarndb.storage.type;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.ZoneId;

/** The NUMERIC type. Without a precision, each value keeps its own scale, and can be infinite. Any can be NaN. */
final class NumericType extends SqlType {
    /** The maximum precision for which the unscaled value fits in a long. */
    private static final int MAX_COMPACT_DIGITS = 18;

    private final boolean compact;

    /** Ten to the power of the precision, if the type is compact. */
    private final long unscaledLimit;

    NumericType(int precision, int scale) {
        super(TypeKind.DECIMAL, precision, scale);
        if (precision == 0
                || precision > MAX_DECIMAL_PRECISION
                || Math.abs(scale) > (precision == UNSPECIFIED ? 0 : MAX_DECIMAL_PRECISION)) {
            throw new IllegalArgumentException("invalid type numeric(" + precision + "," + scale + ")");
        }
        this.compact = precision != UNSPECIFIED && precision <= MAX_COMPACT_DIGITS && scale >= 0 && scale <= precision;
        this.unscaledLimit = compact ? (long) Math.pow(10, precision) : 0; // The result is exact.
    }

    @Override
    Object input(String text, ZoneId zone) {
        Double special = Numbers.parseNonFinite(text);
        return special != null ? NonFinite.of(special) : Numbers.parse(text, this);
    }

    @Override
    public long parsePlain(String text, int start, int end) {
        long unscaled = compact ? Numbers.parseUnscaled(text, start, end, scale()) : NOT_PLAIN;
        return unscaled > -unscaledLimit && unscaled < unscaledLimit ? unscaled : NOT_PLAIN;
    }

    @Override
    public String format(Object value, ZoneId zone) {
        return value instanceof BigDecimal number ? number.toPlainString() : value.toString();
    }

    @Override
    boolean canConvert(SqlType from) {
        return from.kind().isNumeric() || from.kind() == TypeKind.MONEY;
    }

    @Override
    Object convert(Object value, SqlType from, ZoneId zone) {
        if (value instanceof Long number) {
            return from.kind() == TypeKind.MONEY ? MoneyType.toDecimal(number) : BigDecimal.valueOf(number);
        }
        if (value instanceof Double number) {
            return Double.isFinite(number) ? Numbers.toExact(number, from) : NonFinite.of(number);
        }
        return value;
    }

    @Override
    Object constrain(Object value, boolean truncate) {
        if (value instanceof BigDecimal number) {
            return Numbers.round(number, this);
        }
        if (value != NonFinite.NAN && precision() != UNSPECIFIED) {
            throw Numbers.outOfRange(value, this);
        }
        return value;
    }

    @Override
    boolean includes(SqlType other) {
        return super.includes(other) && (precision() == UNSPECIFIED || scale() == other.scale());
    }

    @Override
    public int compare(Object a, Object b) {
        return a instanceof BigDecimal x && b instanceof BigDecimal y
                ? x.compareTo(y)
                : Double.compare(rank(a), rank(b));
    }

    private static double rank(Object value) {
        return value instanceof NonFinite special ? special.toDouble() : 0;
    }

    @Override
    public Object hashKey(Object value) {
        return value instanceof BigDecimal number
                ? Numbers.stripTrailingZeros(number)
                : (Object) Numbers.toDouble(value);
    }

    @Override
    public long heapBytes(Object value) {
        int digits = value instanceof BigDecimal number ? number.precision() : 0;
        return digits <= MAX_COMPACT_DIGITS ? 2 * OBJECT_BYTES : 4 * OBJECT_BYTES + digits / 2;
    }

    @Override
    public int width() {
        return compact ? Long.BYTES : 0;
    }

    @Override
    public byte[] encode(Object value) {
        if (!(value instanceof BigDecimal number)) {
            byte ordinal = (byte) ((NonFinite) constrain(value, false)).ordinal();
            return compact ? Encodings.encodeLong(Numbers.UNSCALED_NAN, Long.BYTES) : new byte[] {ordinal};
        }
        if (compact) {
            return Encodings.encodeLong(number.scaleByPowerOfTen(scale()).longValueExact(), Long.BYTES);
        }
        BigDecimal rounded = Numbers.round(number, this);
        byte[] unscaled = rounded.unscaledValue().toByteArray();
        return ByteBuffer.allocate(Short.BYTES + unscaled.length)
                .putShort((short) rounded.scale())
                .put(unscaled)
                .array();
    }

    @Override
    public Object decode(byte[] bytes, int from, int to) {
        if (compact) {
            long unscaled = Encodings.decodeLong(bytes, from, to);
            return unscaled == Numbers.UNSCALED_NAN ? NonFinite.NAN : BigDecimal.valueOf(unscaled, scale());
        }
        if (to - from == 1) {
            return NonFinite.values()[bytes[from]];
        }
        int start = from + Short.BYTES;
        int valueScale = (int) Encodings.decodeLong(bytes, from, start);
        return to - start <= Long.BYTES
                ? BigDecimal.valueOf(Encodings.decodeLong(bytes, start, to), valueScale)
                : new BigDecimal(new BigInteger(bytes, start, to - start), valueScale);
    }

    @Override
    public byte[] encodeKey(Object value) {
        return compact ? Encodings.flipSign(encode(value)) : Encodings.encodeNumericKey(value);
    }

    @Override
    public Object decodeKey(byte[] key) {
        return compact
                ? decode(Encodings.flipSign(key.clone()), 0, key.length)
                : constrain(Encodings.decodeNumericKey(key), false);
    }

    @Override
    public boolean hasLosslessKey() {
        return precision() != UNSPECIFIED;
    }

    @Override
    public String toString() {
        return precision() == UNSPECIFIED ? "numeric" : "numeric(" + precision() + "," + scale() + ")";
    }
}
