package org.tarndb.planner.expr;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.vector.Batch;
import org.tarndb.storage.codec.ColumnRanges;
import org.tarndb.storage.type.Representation;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/**
 * A range of longs with inclusive bounds, which is empty if they are reversed. It bounds integers, unscaled decimals or
 * the {@linkplain ColumnRanges summaries} of stored values.
 */
public record ValueRange(long min, long max) {
    static final ValueRange EMPTY = new ValueRange(Long.MAX_VALUE, Long.MIN_VALUE);

    /** Converting a decimal with a larger exponent would take long. */
    private static final int MAX_SCALE = 100;

    /** Returns the smallest range that contains the first values of an array. */
    public static ValueRange of(long[] values, int count) {
        long min = EMPTY.min;
        long max = EMPTY.max;
        for (int i = 0; i < count; i++) {
            min = Math.min(min, values[i]);
            max = Math.max(max, values[i]);
        }
        return new ValueRange(min, max);
    }

    /**
     * Returns the summaries of the values in a column that can equal a value, or null if they are unknown. The range is
     * empty if the value lies between two summaries. Larger values have at least its minimum, and smaller values at
     * most its maximum.
     *
     * @param comparedAs the type of the value, to which the column's type converts without change
     */
    static @Nullable ValueRange summariesOf(Object value, SqlType column, SqlType comparedAs) {
        if (column.representation() == Representation.LONG && value instanceof Long number) {
            return new ValueRange(number, number);
        } else if (column.kind() == TypeKind.DECIMAL && column.width() == Long.BYTES) {
            return ofDecimal(value, column.scale());
        } else if (comparedAs.equals(SqlType.TEXT) && value instanceof String text) {
            byte[] bytes = text.getBytes(StandardCharsets.UTF_8); // They sort like code points.
            long summary = ColumnRanges.summary(bytes, 0, bytes.length);
            boolean isText = column.kind() == TypeKind.TEXT || column.kind() == TypeKind.VARCHAR;
            return isText ? new ValueRange(summary, summary) : null;
        }
        return null;
    }

    /** Returns a decimal's unscaled value, rounded up and rounded down, or null if it is not finite or too large. */
    static @Nullable ValueRange ofDecimal(Object value, int scale) {
        if (!(value instanceof BigDecimal decimal) || Math.abs(decimal.scale()) > MAX_SCALE) {
            return null;
        }
        BigDecimal unscaled = decimal.scaleByPowerOfTen(scale);
        return unscaled.precision() - unscaled.scale() > 18
                ? null
                : new ValueRange(
                        unscaled.setScale(0, RoundingMode.CEILING).longValueExact(),
                        unscaled.setScale(0, RoundingMode.FLOOR).longValueExact());
    }

    /** Returns the smallest range that contains both. */
    ValueRange span(ValueRange other) {
        return new ValueRange(Math.min(min, other.min), Math.max(max, other.max));
    }

    /** Behaves like {@link CompiledExpr#select} for the condition that a value lies in this range. */
    int select(long[] values, boolean @Nullable [] nulls, Batch input, int[] selection) {
        int size = min > max ? 0 : input.size();
        long width = max - min;
        int count = 0;
        for (int row = 0; row < size; row++) {
            int position = input.position(row);
            // Computes the borrow of an unsigned subtraction, because a branch would often be mispredicted.
            long distance = values[position] - min;
            long isOutside = ((~width & distance) | (~(width ^ distance) & (width - distance))) >>> (Long.SIZE - 1);
            selection[count] = position;
            count += nulls != null && nulls[position] ? 0 : 1 - (int) isOutside;
        }
        return count;
    }
}
