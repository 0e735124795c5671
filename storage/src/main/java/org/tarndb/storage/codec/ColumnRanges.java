package org.tarndb.storage.codec;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.format.Crc32c;
import org.tarndb.storage.type.Representation;
import org.tarndb.storage.type.SqlType;

/**
 * A test of the minimum and maximum that a run's index records for each column of a columnar block. They bound the
 * <em>summaries</em> of the values other than NULL. A value of 1, 2, 4 or 8 bytes is its own summary, as a signed
 * integer. The summary of any other value is its first seven bytes. Immutable.
 */
public final class ColumnRanges {
    static final long MAX_SUMMARY = -1L >>> Byte.SIZE;

    /** A condition that a current column is not NULL, and has a summary between inclusive bounds. */
    public record Range(int column, long min, long max) {}

    private final RowLayout layout;
    private final Range[] required;

    /** Creates a test for the rows that satisfy all of the conditions. */
    public ColumnRanges(RowLayout layout, List<Range> required) {
        this.layout = layout;
        this.required = required.toArray(new Range[0]);
    }

    /** Returns the summary of an encoded value that is not stored as an integer. */
    public static long summary(byte[] bytes, int start, int end) {
        return PackedStrings.leadingWord(bytes, start, end - start) >>> Byte.SIZE;
    }

    static void writeHeader(StoredSchema schema, int columns, PackedOutput out) {
        out.putVarint(RowLayout.schemaId(schema.shape[0], schema.shape[1]));
        out.putVarint(Integer.toUnsignedLong(schema.shapeChecksum));
        out.putVarint(columns);
    }

    /** Writes the range of a column. The minimum exceeds the maximum if the column has only NULLs. */
    static void writeRange(long min, long max, PackedOutput out) {
        out.putSigned(min > max ? 0 : min);
        out.putSigned(min > max ? -1 : max - min);
    }

    /** Returns true if the ranges in a part of an array show that no row of their block satisfies the conditions. */
    public boolean excludes(byte[] bytes, int start, int end) {
        PackedInput in = new PackedInput(bytes, start);
        while (in.position < end) {
            StoredSchema schema = layout.storedSchema(in.getInt());
            if (schema == null || schema.shapeChecksum != in.getInt() || !excludes(schema, in)) {
                return false;
            }
        }
        return start < end;
    }

    private boolean excludes(StoredSchema schema, PackedInput in) {
        boolean excluded = false;
        for (Range range : required) {
            excluded |= schema.position(range.column) < 0 && schema.missingValue(range.column) == null;
        }
        for (int position = 0, columns = in.getInt(); position < columns; position++) {
            long min = in.getSigned();
            long max = min + in.getSigned();
            for (int i = 0; i < required.length && !excluded; i++) {
                Range range = required[i];
                excluded = schema.position(range.column) == position
                        && Math.max(min, range.min) > Math.min(max, range.max)
                        && haveSameSummaries(schema.type(position), layout.type(range.column));
            }
        }
        return excluded;
    }

    /** Widening a column's type leaves old rows as they are, but can change the encoding of new values. */
    private static boolean haveSameSummaries(SqlType stored, SqlType current) {
        return stored.representation() == Representation.LONG
                || (stored.width() == current.width() && stored.scale() == current.scale());
    }

    /** Returns whether the ranges in a part of an array are absent, or contain all values of a block's groups. */
    public static boolean areCorrect(byte[] bytes, int start, int end, ColumnGroup[] groups) {
        PackedInput in = new PackedInput(bytes, start);
        for (int i = 0; i < groups.length && start < end; i++) {
            ColumnGroup group = groups[i];
            if (in.position >= end
                    || !group.hasSchema()
                    || in.getInt() != group.schemaId()
                    || in.getInt() != Crc32c.of(group.shape, 0, group.shape.length)) {
                return false;
            }
            for (int column = 0, columns = in.getInt(); column < columns; column++) {
                long min = in.getSigned();
                if (!isWithin(group, column, min, min + in.getSigned())) {
                    return false;
                }
            }
        }
        return in.position == end;
    }

    private static boolean isWithin(ColumnGroup group, int column, long min, long max) {
        @Nullable PackedInts states = group.states(column);
        @Nullable PackedInts numbers = group.numbers(column);
        for (int i = 0; i < group.size(); i++) {
            long state = states == null ? ColumnGroup.PRESENT : states.get(i);
            if (state == ColumnGroup.REFERENCE && (min > 0 || max < MAX_SUMMARY)) {
                return false;
            } else if (state == ColumnGroup.PRESENT) {
                long summary = numbers == null ? summary(group.strings(column), i) : numbers.get(i);
                if (summary < min || summary > max) {
                    return false;
                }
            }
        }
        return true;
    }

    private static long summary(PackedStrings strings, int index) {
        byte[] value = strings.get(strings.entry(index));
        return summary(value, 0, value.length);
    }
}
