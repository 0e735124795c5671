package org.tarndb.storage.type;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.ZoneId;

/** The NUMERIC type. Without a precision, each value keeps its own scale. */
final class NumericType extends SqlType {
    /** The maximum precision for which the unscaled value fits in a long. */
    private static final int MAX_COMPACT_DIGITS = 18;

    private final boolean compact;

    NumericType(int precision, int scale) {
        super(TypeKind.DECIMAL, precision, scale);
        if (precision == 0 || precision > MAX_DECIMAL_PRECISION || scale < 0 || scale > Math.max(precision, 0)) {
            throw new IllegalArgumentException("invalid type numeric(" + precision + "," + scale + ")");
        }
        this.compact = precision != UNSPECIFIED && precision <= MAX_COMPACT_DIGITS;
    }

    @Override
    Object input(String text, ZoneId zone) {
        Double special = Numbers.parseNonFinite(text);
        return special != null ? Numbers.toExact(special, DOUBLE) : Numbers.parse(text, this);
    }

    @Override
    public String format(Object value, ZoneId zone) {
        return ((BigDecimal) value).toPlainString();
    }

    @Override
    boolean canConvert(SqlType from) {
        return from.kind().isNumeric();
    }

    @Override
    Object convert(Object value, SqlType from, ZoneId zone) {
        if (value instanceof Long number) {
            return BigDecimal.valueOf(number);
        }
        return value instanceof Double number ? Numbers.toExact(number, from) : value;
    }

    @Override
    Object constrain(Object value, boolean truncate) {
        return Numbers.round((BigDecimal) value, this);
    }

    @Override
    boolean includes(SqlType other) {
        return super.includes(other) && (precision() == UNSPECIFIED || scale() == other.scale());
    }

    @Override
    public int compare(Object a, Object b) {
        return ((BigDecimal) a).compareTo((BigDecimal) b);
    }

    @Override
    public Object hashKey(Object value) {
        return ((BigDecimal) value).stripTrailingZeros();
    }

    @Override
    public long heapBytes(Object value) {
        int digits = ((BigDecimal) value).precision();
        return digits <= MAX_COMPACT_DIGITS ? 2 * OBJECT_BYTES : 4 * OBJECT_BYTES + digits / 2;
    }

    @Override
    public int width() {
        return compact ? Long.BYTES : 0;
    }

    @Override
    public byte[] encode(Object value) {
        BigDecimal number = (BigDecimal) value;
        if (compact) {
            return Encodings.encodeLong(number.scaleByPowerOfTen(scale()).longValueExact(), Long.BYTES);
        }
        number = Numbers.round(number, this);
        byte[] unscaled = number.unscaledValue().toByteArray();
        return ByteBuffer.allocate(Short.BYTES + unscaled.length)
                .putShort((short) number.scale())
                .put(unscaled)
                .array();
    }

    @Override
    public Object decode(byte[] bytes, int from, int to) {
        if (compact) {
            return BigDecimal.valueOf(Encodings.decodeLong(bytes, from, to), scale());
        }
        int start = from + Short.BYTES;
        int valueScale = (int) Encodings.decodeLong(bytes, from, start);
        return to - start <= Long.BYTES
                ? BigDecimal.valueOf(Encodings.decodeLong(bytes, start, to), valueScale)
                : new BigDecimal(new BigInteger(bytes, start, to - start), valueScale);
    }

    @Override
    public byte[] encodeKey(Object value) {
        return compact ? Encodings.flipSign(encode(value)) : Encodings.encodeDecimalKey((BigDecimal) value);
    }

    @Override
    public Object decodeKey(byte[] key) {
        return compact
                ? decode(Encodings.flipSign(key.clone()), 0, key.length)
                : Numbers.round(Encodings.decodeDecimalKey(key), this);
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
