package org.tarndb.planner.api;

import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.DomainDef;
import org.tarndb.storage.type.ArrayShape;
import org.tarndb.storage.type.DateTimes;
import org.tarndb.storage.type.Interval;
import org.tarndb.storage.type.Multirange;
import org.tarndb.storage.type.NamedOid;
import org.tarndb.storage.type.NonFinite;
import org.tarndb.storage.type.RangeType;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.SystemType;
import org.tarndb.storage.type.TextStyle;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.storage.type.TypeOids;
import org.tarndb.storage.type.TypedElement;

/** The encoder of values for the PostgreSQL protocol. The binary formats are those of PostgreSQL's {@code send} functions. */
public final class ValueEncoder {
    /** PostgreSQL's epoch, 2000-01-01. */
    public static final long EPOCH_DAY = 10_957;

    public static final long EPOCH_MICROS = EPOCH_DAY * DateTimes.MICROS_PER_DAY;
    /** The decimal digits in each 16-bit group of a NUMERIC. */
    public static final int GROUP_DIGITS = 4;

    public static final int NUMERIC_NEGATIVE = 0x4000;
    public static final int JSONB_VERSION = 1;

    // The flags of a range
    public static final int RANGE_EMPTY = 1;
    public static final int LOWER_INCLUSIVE = 2;
    public static final int UPPER_INCLUSIVE = 4;
    public static final int LOWER_INFINITE = 8;
    public static final int UPPER_INFINITE = 16;

    /** The meaningless scale that PostgreSQL sends with an infinite NUMERIC. */
    private static final int INFINITY_SCALE = 32;

    /** A destination of big-endian numbers and bytes. */
    public interface Output {
        Output int8(int value);

        Output bytes(byte[] value);

        /** Leaves room for the length of a value, and returns the argument for {@link #endValue}. */
        int beginValue();

        void endValue(int start);

        default Output int16(int value) {
            return int8(value >> Byte.SIZE).int8(value);
        }

        default Output int32(int value) {
            return int16(value >> Short.SIZE).int16(value);
        }

        default Output int64(long value) {
            return int32((int) (value >> Integer.SIZE)).int32((int) value);
        }

        /** Writes a string without a terminator. */
        default Output text(String value) {
            return bytes(value.getBytes(StandardCharsets.UTF_8));
        }
    }

    /** An output in memory. */
    public static final class ArrayOutput extends ByteArrayOutputStream implements Output {
        @Override
        public Output int8(int value) {
            write(value);
            return this;
        }

        @Override
        public Output bytes(byte[] value) {
            writeBytes(value);
            return this;
        }

        @Override
        public int beginValue() {
            int32(0);
            return count;
        }

        @Override
        public void endValue(int start) {
            ByteBuffer.wrap(buf).putInt(start - Integer.BYTES, count - start);
        }
    }

    private ValueEncoder() {}

    /** Returns the binary form of a value. */
    public static byte[] toBinary(SqlType type, Object value, ZoneId zone) {
        ArrayOutput out = new ArrayOutput();
        writeBinary(out, type, null, value, zone);
        return out.toByteArray();
    }

    /** Returns the OID that describes a result. It is that of the base type for a domain, but not for an array of one. */
    public static int typeOid(SqlType type, DomainDef.@Nullable Use domain) {
        DomainDef.Use array = arrayOfDomain(domain);
        return array == null ? TypeOids.of(type) : (int) array.oid();
    }

    private static DomainDef.@Nullable Use arrayOfDomain(DomainDef.@Nullable Use domain) {
        return domain == null || domain.array()
                ? domain
                : arrayOfDomain(domain.definition().value().domain());
    }

    /** Writes the length and the bytes of a value. */
    public static void write(
            Output out,
            SqlType type,
            DomainDef.@Nullable Use domain,
            @Nullable Object value,
            boolean binary,
            ZoneId zone,
            TextStyle style) {
        if (value == null) {
            out.int32(-1);
            return;
        }
        int start = out.beginValue();
        if (binary) {
            writeBinary(out, type, domain, value, zone);
        } else {
            out.text(type.format(value, zone, style));
        }
        out.endValue(start);
    }

    private static void writeBinary(
            Output out, SqlType type, DomainDef.@Nullable Use domain, Object value, ZoneId zone) {
        long number = value instanceof Long boxed ? boxed : 0;
        if (type.equals(SqlType.BYTE_CHAR)) {
            out.bytes(type.send(value));
            return;
        }
        switch (type.equals(SqlType.OID) ? TypeKind.INTEGER : type.kind()) {
            case BOOLEAN -> out.int8((Boolean) value ? 1 : 0);
            case SMALLINT -> out.int16((int) number);
            case INTEGER -> out.int32((int) number);
            case BIGINT, TIME -> out.int64(number);
            case REAL -> out.int32(Float.floatToIntBits(((Double) value).floatValue()));
            case DOUBLE_PRECISION -> out.int64(Double.doubleToLongBits((Double) value));
            case DECIMAL -> {
                if (value instanceof NonFinite special) {
                    out.int32(0).int16(signOf(special)).int16(special == NonFinite.NAN ? 0 : INFINITY_SCALE);
                } else {
                    writeNumeric(out, (BigDecimal) value);
                }
            }
            case BYTEA -> out.bytes((byte[]) value);
            case DATE -> out.int32((int) (DateTimes.isFiniteDate(number) ? number - EPOCH_DAY : number));
            case TIMESTAMP, TIMESTAMP_WITH_TIME_ZONE ->
                out.int64(DateTimes.isFinite(number) ? number - EPOCH_MICROS : number);
            case INTERVAL -> {
                Interval interval = (Interval) value;
                out.int64(interval.micros()).int32(interval.days()).int32(interval.months());
            }
            case JSONB -> out.int8(JSONB_VERSION).text(type.format(value, zone));
            case OID_ALIAS -> out.int32((int) ((NamedOid) value).oid());
            case ARRAY -> writeArray(out, type.element(), arrayOfDomain(domain), SqlType.elements(value), zone);
            case ROW -> writeRow(out, type.fields(), SqlType.elements(value), zone);
            case CHAR, VARCHAR, TEXT, JSON, ENUM, UNKNOWN -> out.text(type.format(value, zone));
            default -> {
                if (type instanceof RangeType range) {
                    writeRange(out, range, (Multirange) value, zone);
                } else {
                    out.bytes(type.send(value));
                }
            }
        }
    }

    private static void writeRange(Output out, RangeType type, Multirange value, ZoneId zone) {
        if (type.isMultirange()) {
            out.int32(value.size());
            for (int i = 0; i < value.size(); i++) {
                write(out, type.rangeType(), null, value.range(i), true, zone, TextStyle.DEFAULT);
            }
        } else if (value.isEmpty()) {
            out.int8(RANGE_EMPTY);
        } else {
            out.int8((value.lower().value() == null
                            ? LOWER_INFINITE
                            : value.lower().after() ? 0 : LOWER_INCLUSIVE)
                    | (value.upper().value() == null
                            ? UPPER_INFINITE
                            : value.upper().after() ? UPPER_INCLUSIVE : 0));
            for (Multirange.Cut bound : value.cuts()) {
                if (bound.value() != null) {
                    write(out, type.subtype(), null, bound.value(), true, zone, TextStyle.DEFAULT);
                }
            }
        }
    }

    /** Returns the code that takes the place of the sign of a NUMERIC. */
    public static int signOf(NonFinite value) {
        return switch (value) {
            case NAN -> 0xC000;
            case INFINITY -> 0xD000;
            case NEGATIVE_INFINITY -> 0xF000;
        };
    }

    private static void writeNumeric(Output out, BigDecimal value) {
        int scale = Math.max(0, value.scale());
        int fractionGroups = (scale + GROUP_DIGITS - 1) / GROUP_DIGITS;
        String unpadded = value.abs()
                .setScale(fractionGroups * GROUP_DIGITS)
                .unscaledValue()
                .toString();
        String digits = "0".repeat(Math.floorMod(-unpadded.length(), GROUP_DIGITS)) + unpadded;
        int groups = digits.length() / GROUP_DIGITS;
        int weight = value.signum() == 0 ? 0 : groups - fractionGroups - 1;
        while (groups > 0 && digits.startsWith("0000", (groups - 1) * GROUP_DIGITS)) {
            groups--;
        }
        out.int16(groups)
                .int16(weight)
                .int16(value.signum() < 0 ? NUMERIC_NEGATIVE : 0)
                .int16(scale);
        for (int i = 0; i < groups; i++) {
            out.int16(Integer.parseInt(digits, i * GROUP_DIGITS, (i + 1) * GROUP_DIGITS, 10));
        }
    }

    private static void writeArray(
            Output out, SqlType element, DomainDef.@Nullable Use domain, List<@Nullable Object> values, ZoneId zone) {
        if (element.equals(SystemType.ANYELEMENT) && values.size() == 1 && values.get(0) instanceof String packed) {
            TypedElement only = TypedElement.unpack(packed);
            DomainDef.Use use = (DomainDef.Use) only.domain();
            writeArrayHeader(out, use == null ? TypeOids.of(only.type()) : use.oid(), values);
            write(out, only.type(), use, only.value(), true, zone, TextStyle.DEFAULT);
            return;
        }
        writeArrayHeader(
                out,
                domain == null
                        ? TypeOids.of(element)
                        : TypeOids.ofObject(domain.definition().id()),
                values);
        for (Object value : values) {
            write(out, element, null, value, true, zone, TextStyle.DEFAULT);
        }
    }

    private static void writeArrayHeader(Output out, long elementOid, List<@Nullable Object> values) {
        ArrayShape shape = ArrayShape.of(values);
        out.int32(shape.dimensions())
                .int32(values.stream().anyMatch(Objects::isNull) ? 1 : 0)
                .int32((int) elementOid);
        for (int i = 0; i < shape.dimensions(); i++) {
            out.int32(shape.length(i)).int32(shape.lower(i));
        }
    }

    private static void writeRow(Output out, List<SqlType.Field> fields, List<@Nullable Object> values, ZoneId zone) {
        out.int32(fields.size());
        for (int i = 0; i < fields.size(); i++) {
            SqlType type = fields.get(i).type();
            DomainDef.Use domain = (DomainDef.Use) fields.get(i).domain();
            write(
                    out.int32(domain == null ? TypeOids.of(type) : (int) domain.oid()),
                    type,
                    domain,
                    values.get(i),
                    true,
                    zone,
                    TextStyle.DEFAULT);
        }
    }
}
