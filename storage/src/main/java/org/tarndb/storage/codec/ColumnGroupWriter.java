package org.tarndb.storage.codec;

import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A reusable encoder for the {@link ColumnGroup} of one schema, and for its {@link ColumnRanges}. Not thread-safe. */
public final class ColumnGroupWriter {
    /** Further columns get no range in a group with few rows, where it would be as large as the values. */
    private static final int MIN_RANGES = 32;

    private final @Nullable StoredSchema schema;

    /** One for each column that needs it, and the last for the rests of the rows. */
    private final @Nullable PackedStringsWriter[] strings;

    private byte[][] rows = new byte[16][];
    private long[] numbers = new long[16];
    private int size;

    /** The smallest and largest summary in the column that was written last. */
    private long min;

    private long max;

    /** @param schema the schema of the rows, or null to store values whole */
    public ColumnGroupWriter(@Nullable StoredSchema schema) {
        this.schema = schema;
        this.strings = new PackedStringsWriter[schema == null ? 1 : schema.format.columns() + 1];
    }

    /** Returns the schema ID of a value that may be a row, or -1. */
    public static int schemaId(byte[] value) {
        return value.length < RowFormat.NULLS_OFFSET ? -1 : RowLayout.schemaId(value);
    }

    /**
     * Adds a value with this schema's ID, unless {@link ColumnGroup#row} could not restore its bytes. The value must not
     * be modified afterward.
     */
    public boolean tryAdd(byte[] row) {
        if (schema != null && !schema.format.isCanonical(row)) {
            return false;
        }
        if (size == rows.length) {
            rows = Arrays.copyOf(rows, 2 * size);
            numbers = new long[2 * size];
        }
        rows[size++] = row;
        return true;
    }

    public int size() {
        return size;
    }

    /** Discards the rows. */
    public void clear() {
        // Arrays.fill has one type profile for all callers, which would make the compiler discard the encoder's code.
        while (size > 0) {
            rows[--size] = null;
        }
    }

    /** Writes the rows, of which there must be some, and the ranges of their columns if they have a schema. */
    public void write(PackedOutput out, PackedOutput ranges) {
        out.putVarint(size);
        out.putVarint(schema == null ? 0 : schema.shape.length);
        long stringBytes = 0;
        if (schema != null) {
            out.putRaw(schema.shape, 0, schema.shape.length);
            stringBytes = collectFirstBytes(schema.format);
            PackedInts.write(numbers, size, out);
            writeColumns(schema, stringBytes, out, ranges);
        }
        collectRests().write(true, stringBytes, out);
    }

    // Each loop over the rows has a method of its own. Otherwise its compilation would include the whole encoder.

    /** Puts the first byte of each row in {@link #numbers}, and returns the size of all variable-width values. */
    private long collectFirstBytes(RowFormat format) {
        long stringBytes = 0;
        for (int i = 0; i < size; i++) {
            numbers[i] = rows[i][RowFormat.WIDTH_OFFSET];
            stringBytes += format.variableBytes(rows[i]);
        }
        return stringBytes;
    }

    private PackedStringsWriter collectRests() {
        PackedStringsWriter rests = strings(strings.length - 1);
        for (int i = 0; i < size; i++) {
            rests.add(rows[i], schema == null ? 0 : schema.format.valuesEnd(rows[i]), rows[i].length);
        }
        return rests;
    }

    private void writeColumns(StoredSchema stored, long stringBytes, PackedOutput out, PackedOutput ranges) {
        RowFormat format = stored.format;
        byte[] flags = unionOfHeaders(format);
        int rangeCount = Math.min(format.columns(), Math.max(MIN_RANGES, size));
        ColumnRanges.writeHeader(stored, rangeCount, ranges);
        for (int column = 0; column < format.columns(); column++) {
            boolean hasStates = format.isNull(flags, column)
                    || (format.width(column) == 0 && (flags[RowFormat.WIDTH_OFFSET] & RowFormat.HAS_REFERENCES) != 0);
            if (hasStates) {
                writeStates(format, column, out);
            } else {
                PackedInts.writeZeros(out);
            }
            if (ColumnGroup.isNumber(format.width(column))) {
                writeNumbers(format, column, hasStates, out);
            } else {
                addStrings(format, column, hasStates);
                strings(column).write(true, stringBytes, out);
            }
            if (column < rangeCount) {
                ColumnRanges.writeRange(min, max, ranges);
            }
        }
    }

    /** Returns the bitwise or of the flags and null bitmaps of all rows. */
    private byte[] unionOfHeaders(RowFormat format) {
        byte[] union = new byte[RowFormat.NULLS_OFFSET + (format.columns() + 7) / 8];
        for (int i = 0; i < size; i++) {
            for (int offset = 0; offset < union.length; offset++) {
                union[offset] |= rows[i][offset];
            }
        }
        return union;
    }

    private void writeStates(RowFormat format, int column, PackedOutput out) {
        for (int i = 0; i < size; i++) {
            numbers[i] = format.isNull(rows[i], column)
                    ? ColumnGroup.NULL
                    : format.isReference(rows[i], column) ? ColumnGroup.REFERENCE : ColumnGroup.PRESENT;
        }
        PackedInts.write(numbers, size, out);
    }

    private void writeNumbers(RowFormat format, int column, boolean hasNulls, PackedOutput out) {
        int offset = format.fixedStart(column);
        int width = format.width(column);
        long low = Long.MAX_VALUE;
        long high = Long.MIN_VALUE;
        for (int i = 0; i < size; i++) {
            if (!hasNulls || !format.isNull(rows[i], column)) {
                long value = RowFormat.getNumber(rows[i], offset, width);
                numbers[i] = value;
                low = Math.min(low, value);
                high = Math.max(high, value);
            }
        }
        min = low;
        max = high;
        if (low > high) {
            PackedInts.writeZeros(out);
            return;
        }
        for (int i = 0; hasNulls && i < size; i++) {
            numbers[i] = format.isNull(rows[i], column) ? low : numbers[i];
        }
        PackedInts.write(numbers, size, low, high, out);
    }

    private void addStrings(RowFormat format, int column, boolean hasStates) {
        PackedStringsWriter values = strings(column);
        int width = format.width(column);
        long low = Long.MAX_VALUE;
        long high = Long.MIN_VALUE;
        for (int i = 0; i < size; i++) {
            byte[] row = rows[i];
            if (hasStates && format.isNull(row, column)) {
                values.add(row, 0, 0);
                continue;
            }
            int start = width == 0 ? format.variableStart(row, column) : format.fixedStart(column);
            int end = width == 0 ? format.variableEnd(row, column) : start + width;
            values.add(row, start, end);
            long summary = ColumnRanges.summary(row, start, end);
            boolean isUnknown = hasStates && format.isReference(row, column);
            low = Math.min(low, isUnknown ? 0 : summary);
            high = Math.max(high, isUnknown ? ColumnRanges.MAX_SUMMARY : summary);
        }
        min = low;
        max = high;
    }

    private PackedStringsWriter strings(int column) {
        if (strings[column] == null) {
            strings[column] = new PackedStringsWriter();
        }
        return Objects.requireNonNull(strings[column]);
    }
}
