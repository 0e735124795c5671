package org.tarndb.storage.type;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.ByteBuffer;
import java.time.ZoneId;
import java.time.ZoneOffset;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.pattern.LazyPattern;

/** The SMALLINT, INTEGER and BIGINT types, and OID, which is the only one with a precision. */
final class IntegerType extends LongType {
    static final LazyPattern UNSIGNED = new LazyPattern("\\s*+[-+]?(0[xX]\\p{XDigit}++|0[0-7]*+|[1-9]\\d*+)\\s*+");

    IntegerType(TypeKind kind, int precision) {
        super(
                kind,
                precision,
                switch (kind) {
                    case SMALLINT -> Short.BYTES;
                    case INTEGER -> Integer.BYTES;
                    default -> Long.BYTES;
                });
    }

    @Override
    Object input(String text, ZoneId zone) {
        if (precision() != UNSPECIFIED) {
            return parseUnsigned(text, this);
        }
        BigDecimal number = Numbers.parse(text, this);
        try {
            return round(number);
        } catch (TarnException e) {
            throw Numbers.inputOutOfRange(text, this);
        }
    }

    @Override
    public long parsePlain(String text, int start, int end) {
        long value = Numbers.parseUnscaled(text, start, end, 0);
        int unusedBits = Long.SIZE - Byte.SIZE * width();
        return precision() == UNSPECIFIED && (value << unusedBits) >> unusedBits == value ? value : NOT_PLAIN;
    }

    /** Parses a 32-bit identifier in decimal, octal or hexadecimal. A negative number wraps around. */
    static long parseUnsigned(String text, SqlType type) {
        if (!UNSIGNED.matcher(text).matches()) {
            throw type.invalidInput(text);
        }
        try {
            return (Long) OID.constrain(Long.decode(text.strip()), false);
        } catch (NumberFormatException e) {
            throw Numbers.inputOutOfRange(text, type);
        }
    }

    @Override
    boolean canConvert(SqlType from) {
        return from.kind().isNumeric()
                || from.kind().isNamedOid()
                || from.kind() == TypeKind.BOOLEAN
                || (from.equals(BYTE_CHAR) && kind() == TypeKind.INTEGER)
                || (from.kind() == TypeKind.BIT && kind() != TypeKind.SMALLINT)
                || from.kind() == TypeKind.BYTEA;
    }

    @Override
    Object convert(Object value, SqlType from, ZoneId zone) {
        if (value instanceof Long number) {
            if (kind() == TypeKind.INTEGER && from.equals(OID)) {
                return (long) number.intValue();
            }
            if (number < 0 && equals(OID) && from.equals(BIGINT)) {
                throw Numbers.outOfRange(value, this);
            }
            Numbers.checkRange(number, this);
            return value;
        }
        if (value instanceof Double number) {
            if (number.isNaN() || number < -0x1p63 || number >= 0x1p63) {
                throw Numbers.outOfRange(value, this);
            }
            return Numbers.checkRange((long) Math.rint(number), this);
        }
        if (value instanceof NonFinite special) {
            throw special.cannotConvert(this);
        }
        if (value instanceof NamedOid object) {
            return convert(object.oid(), OID, zone);
        }
        if (from.equals(BYTE_CHAR)) {
            return (long) TextType.firstByte((String) value);
        }
        if (value instanceof String bits) {
            if (bits.length() > width() * Byte.SIZE) {
                throw Numbers.outOfRange(value, this);
            }
            long number = Long.parseUnsignedLong("0" + bits, 2);
            return kind() == TypeKind.INTEGER ? (int) number : number;
        }
        if (value instanceof Boolean bool) {
            return bool ? 1L : 0L;
        }
        return value instanceof byte[] bytes ? fromBytes(bytes) : round((BigDecimal) value);
    }

    private Object fromBytes(byte[] bytes) {
        if (bytes.length > width()) {
            throw Numbers.outOfRange(BYTEA.format(bytes, ZoneOffset.UTC), this);
        }
        return decode(
                ByteBuffer.allocate(width()).put(width() - bytes.length, bytes).array(), 0, width());
    }

    private long round(BigDecimal value) {
        try {
            return Numbers.checkRange(
                    Numbers.round(value, NUMERIC)
                            .setScale(0, RoundingMode.HALF_UP)
                            .longValueExact(),
                    this);
        } catch (ArithmeticException e) {
            throw Numbers.outOfRange(value, this);
        }
    }

    @Override
    boolean includes(SqlType other) {
        return other.kind().isInteger() && other.width() <= width() && hasPrecisionOf(other);
    }

    @Override
    Object constrain(Object value, boolean truncate) {
        if (precision() == UNSPECIFIED) {
            return value;
        }
        long oid = (Long) value;
        if (oid < Integer.MIN_VALUE || oid >= 1L << Integer.SIZE) {
            throw Numbers.outOfRange(value, this);
        }
        return Integer.toUnsignedLong((int) oid);
    }

    @Override
    public SqlType unconstrained() {
        return this;
    }

    @Override
    public String shortName() {
        return precision() == UNSPECIFIED ? super.shortName() : "oid";
    }

    @Override
    public String toString() {
        return precision() == UNSPECIFIED ? super.toString() : "oid";
    }
}
