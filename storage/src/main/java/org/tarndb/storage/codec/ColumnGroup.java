package org.tarndb.storage.codec;

import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.format.BigEndian;

/**
 * The rows of a columnar block that have the same schema, stored column by column (PAX; A. Ailamaki et al., "Weaving
 * Relations for Cache Performance", VLDB 2001). The group records the widths of its columns, so {@link #row} returns
 * exactly the original bytes without a catalog. A group without a schema holds arbitrary values whole. Thread-safe.
 */
public final class ColumnGroup {
    // The states of a value.
    public static final int PRESENT = 0;
    public static final int NULL = 1;
    public static final int REFERENCE = 2;

    /** The bit of an end offset that marks a reference. */
    static final long REFERENCE_MARK = 1L << 31;

    /** See {@link StoredSchema#shape}. Empty if the group has no schema. */
    final byte[] shape;

    private final int size;
    final @Nullable PackedInts firstBytes;
    private final @Nullable PackedInts[] states;
    private final @Nullable PackedInts[] numbers;
    private final @Nullable PackedStrings[] strings;

    /** The bytes that follow the values of each row: its stamp and fills. */
    final PackedStrings rests;

    final int fixedEnd;
    final int variableColumns;

    public ColumnGroup(PackedInput in) {
        size = in.getInt();
        int shapeStart = in.skip(in.getInt());
        shape = Arrays.copyOfRange(in.bytes, shapeStart, in.position);
        int columns = Math.max(0, shape.length - Short.BYTES);
        firstBytes = shape.length == 0 ? null : new PackedInts(in, size);
        states = new PackedInts[columns];
        numbers = new PackedInts[columns];
        strings = new PackedStrings[columns];
        int fixedBytes = 0;
        int variable = 0;
        for (int column = 0; column < columns; column++) {
            states[column] = PackedInts.readUnlessZero(in, size);
            if (isNumber(width(column))) {
                numbers[column] = new PackedInts(in, size);
            } else {
                strings[column] = new PackedStrings(in, size);
            }
            fixedBytes += width(column);
            variable += width(column) == 0 ? 1 : 0;
        }
        rests = new PackedStrings(in, size);
        fixedEnd = fixedStart() + fixedBytes;
        variableColumns = variable;
        in.heapBytes += 128 + 13L * columns;
    }

    /** Returns whether values of a width are stored as signed integers. */
    static boolean isNumber(int width) {
        return width <= Long.BYTES && Integer.bitCount(width) == 1;
    }

    int columns() {
        return states.length;
    }

    int width(int column) {
        return shape[Short.BYTES + column];
    }

    int fixedStart() {
        return RowFormat.NULLS_OFFSET + (states.length + 7) / 8;
    }

    int size() {
        return size;
    }

    public boolean hasSchema() {
        return shape.length > 0;
    }

    public int schemaId() {
        return BigEndian.getShort(shape, 0) & 0xFFFF;
    }

    /** Returns the states of a column's values, or null if all are {@link #PRESENT}. */
    public @Nullable PackedInts states(int column) {
        return states[column];
    }

    /** Returns the values of a column of 1, 2, 4 or 8 bytes, and otherwise null. Those of NULLs are arbitrary. */
    public @Nullable PackedInts numbers(int column) {
        return numbers[column];
    }

    /** Returns the values of a column that has no {@link #numbers}. */
    public PackedStrings strings(int column) {
        return Objects.requireNonNull(strings[column]);
    }

    /** Reassembles a row. A {@link RowReassembler} is faster for many. */
    public byte[] row(int index) {
        int rest = rests.entry(index);
        if (firstBytes == null) {
            return rests.get(rest);
        }
        int first = (int) firstBytes.get(index);
        int endWidth = first & RowFormat.WIDTH_MASK;
        int variableStart = fixedEnd + endWidth * variableColumns;
        int valuesEnd = variableStart;
        for (int column = 0; column < strings.length; column++) {
            PackedStrings values = strings[column];
            if (values != null && width(column) == 0) {
                valuesEnd += values.length(values.entry(index));
            }
        }
        int restLength = rests.length(rest);
        byte[] row = new byte[valuesEnd + restLength];
        row[RowFormat.WIDTH_OFFSET] = (byte) first;
        row[RowFormat.SCHEMA_OFFSET] = shape[0];
        row[RowFormat.SCHEMA_OFFSET + 1] = shape[1];
        putValues(index, row, endWidth, variableStart);
        rests.copy(rest, restLength, row, valuesEnd);
        return row;
    }

    private void putValues(int index, byte[] row, int endWidth, int variableStart) {
        int fixed = fixedStart();
        int endOffset = fixedEnd;
        int variable = variableStart;
        for (int column = 0; column < states.length; column++) {
            int width = width(column);
            PackedInts columnStates = states[column];
            long state = columnStates == null ? PRESENT : columnStates.get(index);
            PackedInts columnNumbers = numbers[column];
            if (state == NULL) {
                row[RowFormat.NULLS_OFFSET + (column >> 3)] |= (byte) (1 << (column & 7));
            } else if (columnNumbers != null) {
                RowReassembler.putNumber(row, fixed, width, columnNumbers.get(index));
            } else {
                PackedStrings values = strings(column);
                int entry = values.entry(index);
                int length = values.length(entry);
                values.copy(entry, length, row, width == 0 ? variable : fixed);
                variable += width == 0 ? length : 0;
            }
            if (width == 0) {
                RowReassembler.putNumber(
                        row,
                        endOffset,
                        endWidth,
                        (variable - variableStart) | (state == REFERENCE ? REFERENCE_MARK : 0));
                endOffset += endWidth;
            }
            fixed += width;
        }
    }
}
