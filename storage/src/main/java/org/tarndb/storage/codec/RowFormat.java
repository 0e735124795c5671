package org.tarndb.storage.codec;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteOrder;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.storage.type.Values;

/**
 * The byte format of rows with one particular list of column types. Any column can be read without decoding the others.
 * {@link RowLayout} selects the format by the row's schema ID.
 *
 * <pre>
 * +--------+-----------+-------------+-------------+--------------+----------------+
 * | w      | schema ID | null bitmap | fixed-width | end offsets  | variable-width |
 * | 1 byte | 2 bytes   |             | values      | w bytes each | values         |
 * +--------+-----------+-------------+-------------+--------------+----------------+
 * </pre>
 *
 * <p>Numbers are big-endian. Each variable-width column has an end offset of {@code w} bytes (1, 2 or 4), relative to
 * the first variable-width value. A NULL value is zero-filled if its width is fixed and empty otherwise. Immutable.
 */
final class RowFormat implements RowReader {
    static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
    static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
    static final VarHandle SHORT = MethodHandles.byteArrayViewVarHandle(short[].class, ByteOrder.BIG_ENDIAN);
    static final int WIDTH_OFFSET = 0;
    static final int SCHEMA_OFFSET = 1;
    static final int NULLS_OFFSET = 3;
    /** The maximum precision of a DECIMAL that is stored as a 64-bit unscaled value. */
    static final int MAX_LONG_DECIMAL_DIGITS = 18;

    private static final byte[] EMPTY = new byte[0];

    private final SqlType[] types;
    /** The byte offset of each fixed-width column, or {@code ~i} for the i-th variable-width column. */
    private final int[] positions;

    private final int variableColumns;
    private final int fixedEnd;

    RowFormat(List<SqlType> types) {
        this.types = types.toArray(new SqlType[0]);
        this.positions = new int[this.types.length];
        int offset = NULLS_OFFSET + (this.types.length + 7) / 8;
        int variable = 0;
        for (int i = 0; i < this.types.length; i++) {
            int width = fixedWidth(this.types[i]);
            if (width > 0) {
                positions[i] = offset;
                offset += width;
            } else {
                positions[i] = ~variable++;
            }
        }
        this.fixedEnd = offset;
        this.variableColumns = variable;
    }

    /** Returns the width of a type in bytes, or 0 if it is variable. */
    private static int fixedWidth(SqlType type) {
        return switch (type.kind()) {
            case BOOLEAN, TINYINT -> 1;
            case SMALLINT -> 2;
            case INTEGER, REAL, DATE -> 4;
            case BIGINT, DOUBLE_PRECISION, TIME, TIMESTAMP, INTERVAL_YEAR_MONTH, INTERVAL_DAY_TIME -> 8;
            case DECIMAL -> type.precision() <= MAX_LONG_DECIMAL_DIGITS ? 8 : 0;
            case TIMESTAMP_WITH_TIME_ZONE -> 12;
            case UUID -> 16;
            case CHAR, VARCHAR, BINARY, VARBINARY -> 0;
            case NULL -> throw new IllegalArgumentException("a column cannot have type NULL");
        };
    }

    int columns() {
        return types.length;
    }

    SqlType type(int column) {
        return types[column];
    }

    @Override
    public boolean isNull(byte[] row, int column) {
        return (row[NULLS_OFFSET + (column >> 3)] >> (column & 7) & 1) != 0;
    }

    @Override
    public long getLong(byte[] row, int column) {
        int offset = positions[column];
        return switch (types[column].kind()) {
            case TINYINT -> row[offset];
            case SMALLINT -> (short) SHORT.get(row, offset);
            case INTEGER, DATE -> (int) INT.get(row, offset);
            default -> (long) LONG.get(row, offset);
        };
    }

    @Override
    public double getDouble(byte[] row, int column) {
        int offset = positions[column];
        return types[column].kind() == TypeKind.REAL
                ? Float.intBitsToFloat((int) INT.get(row, offset))
                : Double.longBitsToDouble((long) LONG.get(row, offset));
    }

    @Override
    public boolean getBoolean(byte[] row, int column) {
        return row[positions[column]] != 0;
    }

    @Override
    public @Nullable Object get(byte[] row, int column) {
        if (isNull(row, column)) {
            return null;
        }
        SqlType type = types[column];
        return switch (type.representation()) {
            case BOOLEAN -> getBoolean(row, column);
            case LONG -> getLong(row, column);
            case DOUBLE -> getDouble(row, column);
            case OBJECT -> getObject(row, column);
        };
    }

    @Override
    public Object getObject(byte[] row, int column) {
        int offset = positions[column];
        SqlType type = types[column];
        switch (type.kind()) {
            case CHAR, VARCHAR -> {
                int start = variableStart(row, column);
                return Utf8.decode(row, start, variableEnd(row, column) - start);
            }
            case BINARY, VARBINARY -> {
                return Arrays.copyOfRange(row, variableStart(row, column), variableEnd(row, column));
            }
            case DECIMAL -> {
                if (offset >= 0) {
                    return BigDecimal.valueOf((long) LONG.get(row, offset), type.scale());
                }
                int start = variableStart(row, column);
                return new BigDecimal(new BigInteger(row, start, variableEnd(row, column) - start), type.scale());
            }
            case TIMESTAMP_WITH_TIME_ZONE -> {
                long micros = (long) LONG.get(row, offset);
                Instant instant = Instant.ofEpochSecond(
                        Math.floorDiv(micros, 1_000_000L), Math.floorMod(micros, 1_000_000L) * 1000);
                return instant.atOffset(ZoneOffset.ofTotalSeconds((int) INT.get(row, offset + 8)));
            }
            case UUID -> {
                return new UUID((long) LONG.get(row, offset), (long) LONG.get(row, offset + 8));
            }
            default -> throw new IllegalArgumentException(type + " is not represented as an object");
        }
    }

    /** Returns the start offset of a variable-width column. */
    int variableStart(byte[] row, int column) {
        int variableIndex = ~positions[column];
        return variablePart(row) + (variableIndex == 0 ? 0 : end(row, variableIndex - 1));
    }

    /** Returns the end offset, exclusive, of a variable-width column. */
    int variableEnd(byte[] row, int column) {
        return variablePart(row) + end(row, ~positions[column]);
    }

    private int variablePart(byte[] row) {
        return fixedEnd + row[WIDTH_OFFSET] * variableColumns;
    }

    private int end(byte[] row, int variableIndex) {
        int width = row[WIDTH_OFFSET];
        int offset = fixedEnd + width * variableIndex;
        return switch (width) {
            case 1 -> row[offset] & 0xFF;
            case 2 -> (short) SHORT.get(row, offset) & 0xFFFF;
            default -> (int) INT.get(row, offset);
        };
    }

    /** Returns whether the row's length and offsets are consistent, so that reads stay in bounds. */
    boolean isWellFormed(byte[] row) {
        if (row.length < fixedEnd) {
            return false;
        }
        int width = row[WIDTH_OFFSET];
        if ((width != 1 && width != 2 && width != 4) || row.length < fixedEnd + width * variableColumns) {
            return false;
        }
        int last = 0;
        for (int i = 0; i < variableColumns; i++) {
            int end = end(row, i);
            if (end < last) {
                return false;
            }
            last = end;
        }
        return variablePart(row) + last == row.length;
    }

    /** Encodes a row. See {@link RowLayout#encode}. */
    byte[] encode(int schemaId, @Nullable Object[] values) {
        byte[][] variable = new byte[variableColumns][];
        long variableBytes = 0;
        for (int i = 0; i < types.length; i++) {
            if (positions[i] < 0) {
                byte[] bytes = variableBytes(types[i], values[i]);
                variable[~positions[i]] = bytes;
                variableBytes += bytes.length;
            }
        }
        if (variableBytes > SqlType.MAX_LENGTH) {
            throw new TarnException(
                    ErrorCode.LIMIT_EXCEEDED,
                    "row is too big: size " + variableBytes + ", maximum size " + SqlType.MAX_LENGTH);
        }
        int width = variableBytes < 1 << 8 ? 1 : variableBytes < 1 << 16 ? 2 : 4;
        byte[] row = new byte[fixedEnd + width * variable.length + (int) variableBytes];
        row[WIDTH_OFFSET] = (byte) width;
        SHORT.set(row, SCHEMA_OFFSET, (short) schemaId);
        for (int i = 0; i < types.length; i++) {
            Object value = values[i];
            if (value == null) {
                row[NULLS_OFFSET + (i >> 3)] |= (byte) (1 << (i & 7));
            } else if (positions[i] >= 0) {
                putFixed(row, positions[i], types[i], value);
            }
        }
        putVariable(row, fixedEnd, width, variable);
        return row;
    }

    private static void putVariable(byte[] row, int fixedEnd, int width, byte[][] variable) {
        int start = fixedEnd + width * variable.length;
        int end = 0;
        for (int i = 0; i < variable.length; i++) {
            System.arraycopy(variable[i], 0, row, start + end, variable[i].length);
            end += variable[i].length;
            int offset = fixedEnd + width * i;
            if (width == 1) {
                row[offset] = (byte) end;
            } else if (width == 2) {
                SHORT.set(row, offset, (short) end);
            } else {
                INT.set(row, offset, end);
            }
        }
    }

    private static byte[] variableBytes(SqlType type, @Nullable Object value) {
        if (value == null) {
            return EMPTY;
        }
        return switch (type.kind()) {
            case CHAR, VARCHAR -> Utf8.encode((String) value);
            case BINARY, VARBINARY -> (byte[]) value;
            case DECIMAL ->
                ((BigDecimal) value).setScale(type.scale()).unscaledValue().toByteArray();
            default -> throw new IllegalArgumentException(type + " is a fixed-width type");
        };
    }

    private static void putFixed(byte[] row, int offset, SqlType type, Object value) {
        switch (type.kind()) {
            case BOOLEAN -> row[offset] = (byte) ((Boolean) value ? 1 : 0);
            case TINYINT -> row[offset] = (byte) (long) (Long) value;
            case SMALLINT -> SHORT.set(row, offset, (short) (long) (Long) value);
            case INTEGER, DATE -> INT.set(row, offset, (int) (long) (Long) value);
            case REAL -> INT.set(row, offset, Float.floatToIntBits((float) (double) (Double) value));
            case DOUBLE_PRECISION -> LONG.set(row, offset, Double.doubleToLongBits((Double) value));
            case DECIMAL ->
                LONG.set(
                        row,
                        offset,
                        ((BigDecimal) value)
                                .setScale(type.scale())
                                .unscaledValue()
                                .longValueExact());
            case TIMESTAMP_WITH_TIME_ZONE -> {
                OffsetDateTime time = (OffsetDateTime) value;
                LONG.set(row, offset, Values.toMicros(time.toInstant()));
                INT.set(row, offset + 8, time.getOffset().getTotalSeconds());
            }
            case UUID -> {
                LONG.set(row, offset, ((UUID) value).getMostSignificantBits());
                LONG.set(row, offset + 8, ((UUID) value).getLeastSignificantBits());
            }
            default -> LONG.set(row, offset, (long) (Long) value);
        }
    }
}
