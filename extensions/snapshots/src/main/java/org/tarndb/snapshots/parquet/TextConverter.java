package org.tarndb.snapshots.parquet;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.ZoneId;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.apache.parquet.io.ParquetDecodingException;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.io.api.PrimitiveConverter;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.DecimalLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.IntLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.TimeLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.TimeUnit;
import org.apache.parquet.schema.LogicalTypeAnnotation.TimestampLogicalTypeAnnotation;
import org.apache.parquet.schema.PrimitiveType;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.DateTimes;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.Utf8;

/** A converter from the values of a primitive Parquet field to PostgreSQL's text format. */
final class TextConverter extends PrimitiveConverter {
    private static final long JULIAN_DAY_OF_EPOCH = 2_440_588;
    private static final long MICROS_PER_DAY = 86_400_000_000L;
    private static final long NANOS_PER_SECOND = 1_000_000_000;
    private static final Pattern SECONDS = Pattern.compile("(:\\d\\d:\\d\\d)(\\.\\d+)?");

    private final SqlType type;
    private final @Nullable LogicalTypeAnnotation annotation;
    private final boolean unsigned;
    private final ZoneId zone;
    private final Consumer<String> sink;

    TextConverter(PrimitiveType field, ZoneId zone, Consumer<String> sink) {
        this.type = typeOf(field);
        this.annotation = field.getLogicalTypeAnnotation();
        this.unsigned = annotation instanceof IntLogicalTypeAnnotation integer && !integer.isSigned();
        this.zone = zone;
        this.sink = sink;
    }

    /** Returns the SQL type that holds the values of a field. */
    static SqlType typeOf(PrimitiveType field) {
        LogicalTypeAnnotation annotation = field.getLogicalTypeAnnotation();
        if (annotation == null) {
            return switch (field.getPrimitiveTypeName()) {
                case BOOLEAN -> SqlType.BOOLEAN;
                case INT32 -> SqlType.INTEGER;
                case INT64 -> SqlType.BIGINT;
                case INT96 -> SqlType.TIMESTAMP;
                case FLOAT -> SqlType.REAL;
                case DOUBLE -> SqlType.DOUBLE;
                case BINARY, FIXED_LEN_BYTE_ARRAY -> SqlType.BYTEA;
            };
        } else if (annotation instanceof IntLogicalTypeAnnotation integer) {
            int bits = integer.getBitWidth() + (integer.isSigned() ? 0 : 1);
            return bits <= 16
                    ? SqlType.SMALLINT
                    : bits <= 32 ? SqlType.INTEGER : bits <= 64 ? SqlType.BIGINT : SqlType.decimal(20, 0);
        } else if (annotation instanceof DecimalLogicalTypeAnnotation decimal) {
            return SqlType.decimal(decimal.getPrecision(), decimal.getScale());
        } else if (annotation instanceof TimestampLogicalTypeAnnotation timestamp) {
            return timestamp.isAdjustedToUTC() ? SqlType.TIMESTAMP_TZ : SqlType.TIMESTAMP;
        } else if (annotation instanceof TimeLogicalTypeAnnotation) {
            return SqlType.TIME;
        }
        return switch (annotation.toString()) {
            case "STRING", "ENUM", "UNKNOWN" -> SqlType.TEXT;
            case "JSON" -> SqlType.JSONB;
            case "DATE" -> SqlType.DATE;
            case "UUID" -> SqlType.UUID;
            case "INTERVAL" -> SqlType.INTERVAL;
            default -> throw unsupported(field.getName(), annotation);
        };
    }

    static TarnException unsupported(String field, LogicalTypeAnnotation annotation) {
        return new TarnException(
                ErrorCode.FEATURE_NOT_SUPPORTED,
                "Parquet type " + annotation + " of column \"" + field + "\" is not supported");
    }

    @Override
    public void addBoolean(boolean value) {
        sink.accept(Boolean.toString(value));
    }

    @Override
    public void addFloat(float value) {
        format((double) value);
    }

    @Override
    public void addDouble(double value) {
        format(value);
    }

    @Override
    public void addInt(int value) {
        addLong(unsigned ? Integer.toUnsignedLong(value) : value);
    }

    @Override
    public void addLong(long value) {
        if (annotation instanceof DecimalLogicalTypeAnnotation) {
            sink.accept(BigDecimal.valueOf(value, type.scale()).toPlainString());
        } else if (annotation instanceof TimeLogicalTypeAnnotation time) {
            long micros = micros(value, time.getUnit());
            if (micros < 0 || micros > MICROS_PER_DAY) {
                throw new ParquetDecodingException("time is out of range");
            }
            formatTime(micros, value, time.getUnit());
        } else if (annotation instanceof TimestampLogicalTypeAnnotation timestamp) {
            // DuckDB represents -infinity as the negated maximum.
            if (value == Long.MAX_VALUE || value <= -Long.MAX_VALUE) {
                format(value > 0 ? DateTimes.INFINITY : DateTimes.NEGATIVE_INFINITY);
            } else {
                formatTime(micros(value, timestamp.getUnit()), value, timestamp.getUnit());
            }
        } else if (type.equals(SqlType.DATE)) {
            format(value == -DateTimes.DATE_INFINITY ? DateTimes.DATE_NEGATIVE_INFINITY : value);
        } else {
            sink.accept(unsigned ? Long.toUnsignedString(value) : Long.toString(value));
        }
    }

    /** Converts to whole microseconds, rounding down. */
    private static long micros(long value, TimeUnit unit) {
        return switch (unit) {
            case MILLIS -> Math.multiplyExact(value, 1000L);
            case MICROS -> value;
            case NANOS -> Math.floorDiv(value, 1000);
        };
    }

    @Override
    public void addBinary(Binary value) {
        ByteBuffer bytes = value.toByteBuffer().slice();
        switch (type.kind()) {
            case DECIMAL -> sink.accept(new BigDecimal(new BigInteger(value.getBytes()), type.scale()).toPlainString());
            case BYTEA -> format(value.getBytes());
            case UUID -> format(new UUID(bytes.getLong(), bytes.getLong()));
            case TIMESTAMP ->
                formatTime(int96Micros(bytes.order(ByteOrder.LITTLE_ENDIAN)), bytes.getLong(0), TimeUnit.NANOS);
            case INTERVAL -> {
                bytes.order(ByteOrder.LITTLE_ENDIAN);
                sink.accept(
                        Integer.toUnsignedString(bytes.getInt()) + " months " + Integer.toUnsignedString(bytes.getInt())
                                + " days " + Integer.toUnsignedString(bytes.getInt()) + " milliseconds");
            }
            default -> sink.accept(Utf8.decodeStrictly(bytes));
        }
    }

    /** Decodes nanoseconds and a Julian day. Spark lets the distance to day 0 overflow, and wrapping here undoes that. */
    private static long int96Micros(ByteBuffer bytes) {
        long time = micros(bytes.getLong(), TimeUnit.NANOS);
        long day = bytes.getInt();
        if (Math.abs(day) > Long.MAX_VALUE / MICROS_PER_DAY || Math.abs(time) > MICROS_PER_DAY) {
            throw new ParquetDecodingException("INT96 timestamp is out of range");
        }
        return (day - JULIAN_DAY_OF_EPOCH) * MICROS_PER_DAY + time;
    }

    /** Formats a time with any nanoseconds of its stored value, so that the receiver can round or reject them. */
    private void formatTime(long micros, long stored, TimeUnit unit) {
        String text = type.format(micros, zone);
        if (unit == TimeUnit.NANOS && stored % 1000 != 0) {
            String nanos = Long.toString(NANOS_PER_SECOND + Math.floorMod(stored, NANOS_PER_SECOND))
                    .substring(1);
            text = SECONDS.matcher(text).replaceFirst("$1." + nanos);
        }
        sink.accept(text);
    }

    private void format(Object value) {
        sink.accept(type.format(value, zone));
    }
}
