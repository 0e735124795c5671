package org.tarndb.snapshots.parquet;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.OffsetDateTime;
import java.util.Arrays;
import java.util.UUID;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.io.api.RecordConsumer;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;
import org.tarndb.snapshots.schema.FileColumn;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.Values;

/**
 * A writer for the non-null values of one column. A value that the file type cannot represent exactly is an internal
 * error.
 */
@FunctionalInterface
interface ValueWriter {
    int NANOS_PER_MICRO = 1000;

    void write(RecordConsumer output, Object value);

    static ValueWriter of(FileColumn column) {
        return switch (column.fileType()) {
            case BOOLEAN -> (output, value) -> output.addBoolean((Boolean) value);
            case INTEGER, DATE -> (output, value) -> output.addInteger(Math.toIntExact((Long) value));
            case BIGINT, TIMESTAMP -> (output, value) -> output.addLong((Long) value);
            case FLOAT -> (output, value) -> output.addFloat((float) (double) (Double) value);
            case DOUBLE -> (output, value) -> output.addDouble((Double) value);
            case DECIMAL -> decimal(column.sqlType());
            case STRING -> (output, value) -> output.addBinary(text((String) value));
            case DECIMAL_TEXT -> (output, value) -> output.addBinary(text(((BigDecimal) value).toPlainString()));
            case BINARY -> (output, value) -> output.addBinary(Binary.fromConstantByteArray((byte[]) value));
            case TIME -> (output, value) -> output.addLong(micros((Long) value, column));
            case INSTANT -> (output, value) -> output.addLong(Values.toMicros(((OffsetDateTime) value).toInstant()));
            case UUID -> (output, value) -> output.addBinary(Binary.fromConstantByteArray(bytes((UUID) value)));
        };
    }

    /** Encodes a string without the intermediate buffer of {@code Binary.fromString}. */
    private static Binary text(String value) {
        return Binary.fromConstantByteArray(value.getBytes(StandardCharsets.UTF_8));
    }

    private static long micros(long nanos, FileColumn column) {
        if (nanos % NANOS_PER_MICRO != 0) {
            throw TarnException.internal("time " + nanos + " ns exceeds the precision of column \"" + column.name()
                    + "\" of type " + column.sqlType());
        }
        return nanos / NANOS_PER_MICRO;
    }

    private static ValueWriter decimal(SqlType type) {
        PrimitiveTypeName storage = ParquetSchemas.decimalStorage(type);
        if (storage == PrimitiveTypeName.INT32) {
            return (output, value) -> output.addInteger(Math.toIntExact(unscaledLong(value, type)));
        }
        if (storage == PrimitiveTypeName.INT64) {
            return (output, value) -> output.addLong(unscaledLong(value, type));
        }
        int length = ParquetSchemas.decimalBytes(type.precision());
        return (output, value) -> output.addBinary(
                Binary.fromConstantByteArray(extend(unscaled(value, type).toByteArray(), length)));
    }

    /** Returns the unscaled value without allocating a BigInteger. */
    private static long unscaledLong(Object value, SqlType type) {
        return ((BigDecimal) value).scaleByPowerOfTen(type.scale()).longValueExact();
    }

    private static BigInteger unscaled(Object value, SqlType type) {
        return ((BigDecimal) value).setScale(type.scale()).unscaledValue();
    }

    /** Sign-extends a two's complement number. */
    private static byte[] extend(byte[] bytes, int length) {
        byte[] extended = new byte[length];
        int pad = length - bytes.length;
        Arrays.fill(extended, 0, pad, (byte) (bytes[0] < 0 ? -1 : 0));
        System.arraycopy(bytes, 0, extended, pad, bytes.length);
        return extended;
    }

    private static byte[] bytes(UUID value) {
        return ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(value.getMostSignificantBits())
                .putLong(value.getLeastSignificantBits())
                .array();
    }
}
