package org.tarndb.storage.codec;

import java.util.Arrays;
import java.util.Objects;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.format.BigEndian;

/**
 * A reusable decoder for several rows of a {@link ColumnGroup}. It returns the same bytes as {@link ColumnGroup#row},
 * but goes column by column, in short loops that the JVM compiles early. Not thread-safe.
 */
public final class RowReassembler {
    /** The most rows of one call. */
    public static final int CAPACITY = 256;

    private static final byte[][] NO_ROWS = {};

    /** The columns that a reader needs, by their ordinals in a layout. */
    public record Projection(RowLayout layout, IntPredicate columns) {}

    private final @Nullable Projection projection;

    /** The schema of the latest group, and the stored columns that the projection needs of it. */
    private @Nullable StoredSchema schema;

    private boolean[] needed = {};

    // These have one element for each row of the current call.
    private final int[] indexes = new int[CAPACITY];
    private final int[] entries = new int[CAPACITY];
    private final long[] numbers = new long[CAPACITY];
    private final long[] starts = new long[CAPACITY];
    private final long[] ends = new long[CAPACITY];
    private final long[] states = new long[CAPACITY];
    private final long[] firstBytes = new long[CAPACITY];
    private final int[] variableStarts = new int[CAPACITY];
    private final int[] positions = new int[CAPACITY];
    private final int[] fixedPositions = new int[CAPACITY];
    private int count;

    /** @param projection if not null, the rows may lack their stamps and fills, and have zero or empty other columns */
    public RowReassembler(@Nullable Projection projection) {
        this.projection = projection;
    }

    /** Selects a row of the group for the next call of {@link #assemble}. */
    public void add(int index) {
        indexes[count++] = index;
    }

    /** Returns the selected rows of a group that has a schema, and clears the selection. */
    public byte[][] assemble(ColumnGroup group) {
        boolean[] columns = neededColumns(group);
        Objects.requireNonNull(group.firstBytes).gather(indexes, 0, count, firstBytes);
        startRows(group.fixedEnd, group.variableColumns);
        for (int column = 0; column < group.columns(); column++) {
            if (group.width(column) == 0 && (columns == null || columns[column])) {
                addLengths(group.strings(column));
            }
        }
        if (columns == null) {
            addLengths(group.rests);
        }
        byte[][] rows = allocate(group.shape[0], group.shape[1]);
        for (int column = 0, fixed = group.fixedStart(), variable = 0; column < group.columns(); column++) {
            boolean isNeeded = columns == null || columns[column];
            int width = group.width(column);
            PackedInts columnNumbers = isNeeded ? group.numbers(column) : null;
            PackedInts columnStates = isNeeded ? group.states(column) : null;
            if (columnNumbers != null) {
                columnNumbers.gather(indexes, 0, count, numbers);
            } else if (isNeeded && width == 0) {
                putStrings(group.strings(column), rows, positions);
            } else if (isNeeded) {
                Arrays.fill(fixedPositions, 0, count, fixed);
                putStrings(group.strings(column), rows, fixedPositions);
            }
            if (columnStates != null) {
                columnStates.gather(indexes, 0, count, states);
                putNulls(rows, column);
            }
            if (columnNumbers != null) {
                putNumbers(rows, fixed, width);
            } else if (width == 0) {
                putEnds(rows, group.fixedEnd, variable++, columnStates != null);
            }
            fixed += width;
        }
        if (columns == null) {
            putStrings(group.rests, rows, positions);
        }
        count = 0;
        return rows;
    }

    /** Behaves like {@link #assemble}, but stores the rows at some positions of an array. */
    public void assembleInto(ColumnGroup group, int[] targetPositions, byte[][] target) {
        byte[][] rows = count == 0 ? NO_ROWS : assemble(group);
        for (int i = 0; i < rows.length; i++) {
            target[targetPositions[i]] = rows[i];
        }
    }

    /** Returns whether each stored column is needed, or null for whole rows. */
    private boolean @Nullable [] neededColumns(ColumnGroup group) {
        StoredSchema stored = projection == null ? null : projection.layout.storedSchema(group.schemaId());
        if (projection == null || stored == null || !stored.describes(group)) {
            return null;
        }
        if (stored != schema) {
            needed = new boolean[group.columns()];
            for (int column = 0; column < projection.layout.columns(); column++) {
                if (stored.position(column) >= 0) {
                    needed[stored.position(column)] = projection.columns.test(column);
                }
            }
            schema = stored;
        }
        return needed;
    }

    private void startRows(int fixedEnd, int variableColumns) {
        for (int i = 0; i < count; i++) {
            variableStarts[i] = fixedEnd + endWidth(i) * variableColumns;
            positions[i] = variableStarts[i];
        }
    }

    private int endWidth(int row) {
        return (int) firstBytes[row] & RowFormat.WIDTH_MASK;
    }

    private void addLengths(PackedStrings values) {
        locate(values);
        int prefixLength = values.prefixLength;
        for (int i = 0; i < count; i++) {
            positions[i] += prefixLength + (int) (ends[i] - starts[i]);
        }
    }

    /** Finds the entry of each row, and its offsets. */
    private void locate(PackedStrings values) {
        if (values.codes == null) {
            System.arraycopy(indexes, 0, entries, 0, count);
        } else {
            values.codes.gather(indexes, 0, count, numbers);
            for (int i = 0; i < count; i++) {
                entries[i] = (int) numbers[i];
            }
        }
        values.offsets.gather(entries, 0, count, starts);
        values.offsets.gather(entries, 1, count, ends);
    }

    private byte[][] allocate(byte schemaHigh, byte schemaLow) {
        byte[][] rows = new byte[count][];
        for (int i = 0; i < count; i++) {
            byte[] row = new byte[positions[i]];
            row[RowFormat.WIDTH_OFFSET] = (byte) firstBytes[i];
            row[RowFormat.SCHEMA_OFFSET] = schemaHigh;
            row[RowFormat.SCHEMA_OFFSET + 1] = schemaLow;
            rows[i] = row;
            positions[i] = variableStarts[i];
        }
        return rows;
    }

    private void putStrings(PackedStrings values, byte[][] rows, int[] targetPositions) {
        locate(values);
        values.copyAll(entries, starts, ends, rows, targetPositions);
    }

    /** Marks the NULLs of a column. Their strings are already empty, but their numbers are arbitrary. */
    private void putNulls(byte[][] rows, int column) {
        for (int i = 0; i < count; i++) {
            if (states[i] == ColumnGroup.NULL) {
                rows[i][RowFormat.NULLS_OFFSET + (column >> 3)] |= (byte) (1 << (column & 7));
                numbers[i] = 0;
            }
        }
    }

    private void putNumbers(byte[][] rows, int offset, int width) {
        for (int i = 0; i < count; i++) {
            putNumber(rows[i], offset, width, numbers[i]);
        }
    }

    /** Writes the end offsets of the variable-width column with a number. */
    private void putEnds(byte[][] rows, int fixedEnd, int number, boolean hasStates) {
        for (int i = 0; i < count; i++) {
            long mark = hasStates && states[i] == ColumnGroup.REFERENCE ? ColumnGroup.REFERENCE_MARK : 0;
            putNumber(rows[i], fixedEnd + number * endWidth(i), endWidth(i), (positions[i] - variableStarts[i]) | mark);
        }
    }

    static void putNumber(byte[] row, int offset, int width, long value) {
        if (width == Long.BYTES) {
            RowFormat.LONG.set(row, offset, value);
        } else if (width == Integer.BYTES) {
            RowFormat.INT.set(row, offset, (int) value);
        } else if (width == Short.BYTES) {
            BigEndian.putShort(row, offset, (short) value);
        } else {
            row[offset] = (byte) value;
        }
    }
}
