package org.tarndb.storage.codec;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.BigEndian;
import org.tarndb.storage.format.Varint;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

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
 * the first variable-width value. A NULL value is zero-filled if its width is fixed and empty otherwise. A stored
 * row ends with a {@linkplain RowLayout#stamp stamp} and any {@linkplain RowLayout#withFill fills}.
 *
 * <p>In a row with {@linkplain LargeValue large values}, the first byte has flags, {@code w} is 4, and the top bit of an
 * end offset marks a reference. Immutable.
 */
final class RowFormat implements RowReader {
    static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
    static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
    static final int WIDTH_OFFSET = 0;
    static final int SCHEMA_OFFSET = 1;
    static final int NULLS_OFFSET = 3;

    // The parts of the byte at WIDTH_OFFSET.
    static final int WIDTH_MASK = 7;
    static final byte HAS_REFERENCES = 8;
    static final byte HAS_ATTACHMENTS = 16;

    /** The bit in the first byte of an end offset that marks a reference. */
    private static final byte IS_REFERENCE = Byte.MIN_VALUE;

    /** The start of a fill. It cannot occur in a stamp, because no varint of several bytes ends with zero. */
    static final short FILL_MARKER = (short) 0x8000;

    /** The size of the marker, the fill's ID and the length of its value. */
    static final int FILL_HEADER_BYTES = Short.BYTES + Long.BYTES + Integer.BYTES;

    private static final byte[] EMPTY = new byte[0];

    private static final int[] NO_COLUMNS = {};

    private final SqlType[] types;
    /** The byte offset of each fixed-width column, or {@code ~i} for the i-th variable-width column. */
    private final int[] positions;

    private final int[] widths;
    private final int variableColumns;
    private final int fixedEnd;

    RowFormat(List<SqlType> types) {
        this.types = types.toArray(new SqlType[0]);
        this.positions = new int[this.types.length];
        this.widths = new int[this.types.length];
        int offset = NULLS_OFFSET + (this.types.length + 7) / 8;
        int variable = 0;
        for (int i = 0; i < this.types.length; i++) {
            if (this.types[i].isPseudoType()) {
                throw new IllegalArgumentException("a column cannot have type " + this.types[i]);
            }
            int width = this.types[i].width();
            widths[i] = width;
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

    int columns() {
        return types.length;
    }

    SqlType type(int column) {
        return types[column];
    }

    /** Returns the width of a column's values, or 0 if it is variable. */
    int width(int column) {
        return widths[column];
    }

    /** Returns the start offset of a fixed-width column. */
    int fixedStart(int column) {
        return positions[column];
    }

    /** Returns the total size of a row's variable-width values. */
    int variableBytes(byte[] row) {
        return valuesEnd(row) - variablePart(row);
    }

    /** Returns whether a row is {@linkplain #isWellFormed well-formed}, and its NULLs are zero-filled or empty. */
    boolean isCanonical(byte[] row) {
        if (!isWellFormed(row)) {
            return false;
        }
        for (int first = 0; first < types.length; first += Byte.SIZE) {
            for (int nulls = row[NULLS_OFFSET + (first >> 3)] & 0xFF; nulls != 0; nulls &= nulls - 1) {
                int column = first + Integer.numberOfTrailingZeros(nulls);
                if (column >= types.length || !isBlank(row, column)) {
                    return false;
                }
            }
        }
        return true;
    }

    private boolean isBlank(byte[] row, int column) {
        int bits = positions[column] < 0 ? variableEnd(row, column) - variableStart(row, column) : 0;
        for (int i = 0; i < widths[column]; i++) {
            bits |= row[positions[column] + i];
        }
        return bits == 0;
    }

    @Override
    public boolean isNull(byte[] row, int column) {
        return (row[NULLS_OFFSET + (column >> 3)] >> (column & 7) & 1) != 0;
    }

    @Override
    public long getLong(byte[] row, int column) {
        return getNumber(row, positions[column], widths[column]);
    }

    /** Reads a signed integer of 1, 2, 4 or 8 bytes. */
    static long getNumber(byte[] row, int offset, int width) {
        return switch (width) {
            case Byte.BYTES -> row[offset];
            case Short.BYTES -> BigEndian.getShort(row, offset);
            case Integer.BYTES -> (int) INT.get(row, offset);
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
        if (offset >= 0) {
            return types[column].decode(row, offset, offset + widths[column]);
        }
        LargeValue large = largeValue(row, column);
        return large == null
                ? types[column].decode(row, variableStart(row, column), variableEnd(row, column))
                : large.decode(types[column]);
    }

    @Override
    public @Nullable LargeValue largeValue(byte[] row, int column) {
        return isReference(row, column)
                ? LargeValue.read(row, variableStart(row, column), variableEnd(row, column))
                : null;
    }

    boolean isReference(byte[] row, int column) {
        return row[WIDTH_OFFSET] > WIDTH_MASK
                && positions[column] < 0
                && row[fixedEnd + Integer.BYTES * ~positions[column]] < 0;
    }

    /** Returns the size of a variable-width value that is not a reference, and otherwise 0. */
    int inlineBytes(byte[] row, int column) {
        return positions[column] >= 0 || isReference(row, column)
                ? 0
                : variableEnd(row, column) - variableStart(row, column);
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

    boolean sameValue(byte[] row, byte[] other, int column) {
        if (isNull(row, column) || isNull(other, column)) {
            return isNull(row, column) == isNull(other, column);
        }
        int offset = positions[column];
        if (offset >= 0) {
            // For so few bytes, Arrays.equals is slower until it is fully compiled.
            int end = offset + widths[column];
            while (offset < end && row[offset] == other[offset]) {
                offset++;
            }
            return offset == end;
        }
        return sameVariableValue(row, other, column);
    }

    private boolean sameVariableValue(byte[] row, byte[] other, int column) {
        LargeValue large = largeValue(row, column);
        LargeValue otherLarge = largeValue(other, column);
        if (large != null && otherLarge != null) {
            // A transaction uses one key for all values that it writes to a row.
            return large.isAttached() && otherLarge.isAttached()
                    ? large.hasSameBytes(otherLarge)
                    : large.equals(otherLarge);
        }
        return large == null
                && otherLarge == null
                && Arrays.equals(
                        row,
                        variableStart(row, column),
                        variableEnd(row, column),
                        other,
                        variableStart(other, column),
                        variableEnd(other, column));
    }

    private int variablePart(byte[] row) {
        return fixedEnd + (row[WIDTH_OFFSET] & WIDTH_MASK) * variableColumns;
    }

    private int end(byte[] row, int variableIndex) {
        int width = row[WIDTH_OFFSET] & WIDTH_MASK;
        int offset = fixedEnd + width * variableIndex;
        return switch (width) {
            case 1 -> row[offset] & 0xFF;
            case 2 -> BigEndian.getShort(row, offset) & 0xFFFF;
            default -> (int) INT.get(row, offset) & Integer.MAX_VALUE;
        };
    }

    /** Returns whether a row without attachments has a consistent length and offsets, so that reads stay in bounds. */
    boolean isWellFormed(byte[] row) {
        if (row.length < fixedEnd) {
            return false;
        }
        int width = row[WIDTH_OFFSET] == (HAS_REFERENCES | Integer.BYTES) ? Integer.BYTES : row[WIDTH_OFFSET];
        if ((width != 1 && width != 2 && width != 4) || row.length < fixedEnd + width * variableColumns) {
            return false;
        }
        int last = 0;
        for (int i = 0; i < variableColumns; i++) {
            int end = end(row, i);
            boolean marked = width == Integer.BYTES && row[fixedEnd + width * i] < 0;
            if (end < last || (marked && (row[WIDTH_OFFSET] == width || end - last < LargeValue.KEY_OFFSET))) {
                return false;
            }
            last = end;
        }
        if (last > row.length - variablePart(row)) {
            return false;
        }
        int valuesEnd = variablePart(row) + last;
        int stampEnd = stampEnd(row, valuesEnd);
        long end = stampEnd;
        while (end < row.length && isFill(row, (int) end)) {
            end = fillEnd(row, (int) end);
        }
        return end == row.length && stampEnd - valuesEnd <= 2 * Varint.MAX_LONG_BYTES;
    }

    static boolean isFill(byte[] row, int start) {
        return row.length - start >= FILL_HEADER_BYTES && BigEndian.getShort(row, start) == FILL_MARKER;
    }

    static int stampEnd(byte[] row, int valuesEnd) {
        int end = valuesEnd;
        while (end < row.length && !isFill(row, end)) {
            end++;
        }
        return end;
    }

    static long fillEnd(byte[] row, int start) {
        int valueStart = start + FILL_HEADER_BYTES;
        return valueStart + Integer.toUnsignedLong((int) INT.get(row, valueStart - Integer.BYTES));
    }

    /** Returns the offset at which the values end and the stamp, if any, begins. */
    int valuesEnd(byte[] row) {
        return variablePart(row) + (variableColumns == 0 ? 0 : end(row, variableColumns - 1));
    }

    /** Returns a copy of a row in which some columns are NULL, or the row itself if they already are. */
    byte[] withNulls(byte[] row, int[] columns) {
        byte[] result = row;
        for (int column : columns) {
            if (!isNull(row, column)) {
                result = positions[column] < 0 ? withoutValue(result, column) : result.clone();
                result[NULLS_OFFSET + (column >> 3)] |= (byte) (1 << (column & 7));
                if (positions[column] >= 0) {
                    Arrays.fill(result, positions[column], positions[column] + widths[column], (byte) 0);
                }
            }
        }
        return result;
    }

    private byte[] withoutValue(byte[] row, int column) {
        int start = variableStart(row, column);
        int length = variableEnd(row, column) - start;
        byte[] result = Arrays.copyOf(row, row.length - length);
        System.arraycopy(row, start + length, result, start, result.length - start);
        int width = row[WIDTH_OFFSET] & WIDTH_MASK;
        for (int i = ~positions[column]; i < variableColumns; i++) {
            int offset = fixedEnd + width * i;
            putEnd(result, offset, width, end(row, i) - length);
            if (width == Integer.BYTES && i != ~positions[column]) {
                result[offset] |= (byte) (row[offset] & IS_REFERENCE);
            }
        }
        return result;
    }

    /** Returns whether another format differs at most in the type of one column, which has a fixed width in both. */
    boolean canSplice(RowFormat source, int column) {
        return widths[column] > 0
                && source.widths[column] > 0
                && Arrays.equals(types, 0, column, source.types, 0, column)
                && Arrays.equals(types, column + 1, types.length, source.types, column + 1, source.types.length);
    }

    /** Converts a row without large values by replacing the bytes of one column. Requires {@link #canSplice}. */
    byte[] splice(int schemaId, RowFormat source, byte[] row, int column, Object value) {
        int tail = positions[column] + source.widths[column];
        int tailBytes = source.valuesEnd(row) - tail;
        byte[] result = Arrays.copyOf(row, positions[column] + widths[column] + tailBytes);
        System.arraycopy(row, tail, result, result.length - tailBytes, tailBytes);
        result[SCHEMA_OFFSET] = (byte) (schemaId >> 8);
        result[SCHEMA_OFFSET + 1] = (byte) schemaId;
        result[NULLS_OFFSET + (column >> 3)] &= (byte) ~(1 << (column & 7));
        putFixed(result, column, value);
        return result;
    }

    /** Encodes a row. See {@link RowLayout#encode}. */
    byte[] encode(int schemaId, @Nullable Object[] values, int stampBytes) {
        return encode(schemaId, values, stampBytes, this, EMPTY, NO_COLUMNS);
    }

    /**
     * Encodes a row that takes its {@link RowLayout#UNCHANGED} values from a source row.
     *
     * @param sources for each such value, a column of the source that has the same type and is not a reference
     */
    byte[] encode(
            int schemaId, @Nullable Object[] values, int stampBytes, RowFormat from, byte[] source, int[] sources) {
        byte[][] variable = new byte[variableColumns][];
        long variableBytes = 0;
        long largeBytes = 0;
        for (int i = 0; i < types.length; i++) {
            Object value = values[i];
            if (positions[i] >= 0 || value == null) {
                continue;
            }
            if (value == RowLayout.UNCHANGED) {
                variableBytes += from.inlineBytes(source, sources[i]);
                continue;
            }
            if (value instanceof PlainValue plain) {
                variableBytes += plain.length;
                continue;
            }
            byte[] bytes;
            if (value instanceof LargeValue large) {
                bytes = large.reference;
                largeBytes += large.sizeBytes();
            } else {
                bytes = types[i].encode(value);
            }
            variable[~positions[i]] = bytes;
            variableBytes += bytes.length;
        }
        if (variableBytes + largeBytes > SqlType.MAX_LENGTH) {
            throw new TarnException(
                    ErrorCode.LIMIT_EXCEEDED,
                    "row is too big: size " + (variableBytes + largeBytes) + ", maximum size " + SqlType.MAX_LENGTH);
        }
        int width = largeBytes > 0 || variableBytes >= 1 << 16 ? 4 : variableBytes >= 1 << 8 ? 2 : 1;
        int start = fixedEnd + width * variableColumns;
        byte[] row = new byte[start + (int) variableBytes + stampBytes];
        row[WIDTH_OFFSET] = (byte) width;
        BigEndian.putShort(row, SCHEMA_OFFSET, (short) schemaId);
        for (int i = 0, end = 0; i < types.length; i++) {
            Object value = values[i];
            int position = positions[i];
            if (value == null) {
                row[NULLS_OFFSET + (i >> 3)] |= (byte) (1 << (i & 7));
            } else if (position >= 0 && value == RowLayout.UNCHANGED) {
                System.arraycopy(source, from.positions[sources[i]], row, position, widths[i]);
            } else if (position >= 0) {
                putFixed(row, i, value);
            } else if (value == RowLayout.UNCHANGED) {
                int length = from.inlineBytes(source, sources[i]);
                System.arraycopy(source, from.variableStart(source, sources[i]), row, start + end, length);
                end += length;
            } else if (value instanceof PlainValue plain) {
                plain.copyTo(row, start + end);
                end += plain.length;
            } else {
                byte[] bytes = variable[~position];
                System.arraycopy(bytes, 0, row, start + end, bytes.length);
                end += bytes.length;
            }
            if (position < 0) {
                putEnd(row, fixedEnd + width * ~position, width, end);
            }
        }
        return largeBytes == 0 ? row : markReferences(row, values);
    }

    /**
     * Returns a copy of a row without large values in which some values are replaced, or null unless all of these have a
     * fixed width. The others are {@link RowLayout#UNCHANGED}, or null if they remain NULL.
     */
    byte @Nullable [] patch(int schemaId, byte[] row, @Nullable Object[] values, int stampBytes) {
        for (int i = 0; i < types.length; i++) {
            Object value = values[i];
            if (value == null ? !isNull(row, i) : value != RowLayout.UNCHANGED && positions[i] < 0) {
                return null;
            }
        }
        byte[] patched = new byte[valuesEnd(row) + stampBytes];
        System.arraycopy(row, 0, patched, 0, patched.length - stampBytes);
        BigEndian.putShort(patched, SCHEMA_OFFSET, (short) schemaId);
        for (int i = 0; i < types.length; i++) {
            Object value = values[i];
            if (value != null && value != RowLayout.UNCHANGED) {
                patched[NULLS_OFFSET + (i >> 3)] &= (byte) ~(1 << (i & 7));
                putFixed(patched, i, value);
            }
        }
        return patched;
    }

    private byte[] markReferences(byte[] row, @Nullable Object[] values) {
        List<LargeValue> attached = new ArrayList<>();
        row[WIDTH_OFFSET] |= HAS_REFERENCES;
        for (int i = 0; i < types.length; i++) {
            if (values[i] instanceof LargeValue large) {
                row[fixedEnd + Integer.BYTES * ~positions[i]] |= IS_REFERENCE;
                if (large.isAttached()) {
                    attached.add(large);
                }
            }
        }
        return LargeValue.attachAll(row, attached);
    }

    private static void putEnd(byte[] row, int offset, int width, int end) {
        if (width == 1) {
            row[offset] = (byte) end;
        } else if (width == 2) {
            BigEndian.putShort(row, offset, (short) end);
        } else {
            BigEndian.putInt(row, offset, end);
        }
    }

    /** Writes a fixed-width value. The most common types bypass {@link SqlType#encode}, which allocates. */
    private void putFixed(byte[] row, int column, Object value) {
        int offset = positions[column];
        int width = widths[column];
        if (value instanceof Long number && width == Long.BYTES) {
            BigEndian.putLong(row, offset, number.longValue());
        } else if (value instanceof Long number && width == Integer.BYTES) {
            BigEndian.putInt(row, offset, number.intValue());
        } else if (value instanceof PlainValue plain) {
            putNumber(row, offset, width, plain.number);
        } else {
            System.arraycopy(types[column].encode(value), 0, row, offset, width);
        }
    }

    private static void putNumber(byte[] row, int offset, int width, long number) {
        if (width == Long.BYTES) {
            LONG.set(row, offset, number);
        } else {
            putEnd(row, offset, width, (int) number);
        }
    }
}
