package org.tarndb.snapshots.parquet;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.UUID;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.io.api.RecordConsumer;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;
import org.tarndb.snapshots.schema.FileColumn;
import org.tarndb.storage.type.SqlType;

/**
 * A writer for the non-null values of one column. A value that the file type cannot represent exactly is an internal
 * error.
 */
@FunctionalInterface
interface ValueWriter {

    void write(RecordConsumer output, Object value);

    static ValueWriter of(FileColumn column) {
        return switch (column.fileType()) {
            case BOOLEAN -> (output, value) -> output.addBoolean((Boolean) value);
            case INTEGER, DATE -> (output, value) -> output.addInteger(Math.toIntExact((Long) value));
            case BIGINT, TIME, TIMESTAMP, INSTANT -> (output, value) -> output.addLong((Long) value);
            case FLOAT -> (output, value) -> output.addFloat((float) (double) (Double) value);
            case DOUBLE -> (output, value) -> output.addDouble((Double) value);
            case DECIMAL -> decimal(column);
            case STRING -> (output, value) -> output.addBinary(text((String) value));
            case FORMATTED -> (output, value) -> output.addBinary(text(column.format(value)));
            case BINARY -> (output, value) -> output.addBinary(Binary.fromConstantByteArray((byte[]) value));
            case UUID -> (output, value) -> output.addBinary(Binary.fromConstantByteArray(SqlType.UUID.encode(value)));
        };
    }

    /** Encodes a string without the intermediate buffer of {@code Binary.fromString}. */
    private static Binary text(String value) {
        return Binary.fromConstantByteArray(value.getBytes(StandardCharsets.UTF_8));
    }

    private static ValueWriter decimal(FileColumn column) {
        SqlType type = column.sqlType();
        PrimitiveTypeName storage = ParquetSchemas.decimalStorage(type);
        if (storage == PrimitiveTypeName.INT32) {
            return (output, value) -> output.addInteger(Math.toIntExact(unscaledLong(column.decimal(value))));
        }
        if (storage == PrimitiveTypeName.INT64) {
            return (output, value) -> output.addLong(unscaledLong(column.decimal(value)));
        }
        int length = ParquetSchemas.decimalBytes(type.precision());
        return (output, value) -> output.addBinary(Binary.fromConstantByteArray(
                extend(column.decimal(value).unscaledValue().toByteArray(), length)));
    }

    /** Returns the unscaled value without allocating a BigInteger. */
    private static long unscaledLong(BigDecimal value) {
        return value.scaleByPowerOfTen(value.scale()).longValueExact();
    }

    /** Sign-extends a two's complement number. */
    private static byte[] extend(byte[] bytes, int length) {
        byte[] extended = new byte[length];
        int pad = length - bytes.length;
        Arrays.fill(extended, 0, pad, (byte) (bytes[0] < 0 ? -1 : 0));
        System.arraycopy(bytes, 0, extended, pad, bytes.length);
        return extended;
    }
}
