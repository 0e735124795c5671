package org.tarndb.snapshots.parquet;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Comparator;
import org.apache.parquet.column.statistics.Statistics;
import org.apache.parquet.format.ColumnIndex;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.schema.PrimitiveType;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.schema.ColumnPredicate;
import org.tarndb.snapshots.schema.FileColumn;
import org.tarndb.storage.type.NonFinite;

/**
 * A range predicate in a column's physical Parquet type, used to skip row groups and pages. Both bounds are inclusive,
 * so the filter may match more rows than its predicate, but never fewer.
 *
 * @param low the lower bound, or null if unbounded
 * @param high the upper bound, or null if unbounded
 */
record RangeFilter(
        PrimitiveType field, @Nullable Object low, @Nullable Object high) {
    static RangeFilter of(ColumnPredicate range, PrimitiveType field, FileColumn column) {
        return new RangeFilter(field, bound(range.low(), field, column), bound(range.high(), field, column));
    }

    /** Converts a bound. Returns null for types that SQL and Parquet may order differently. */
    private static @Nullable Object bound(@Nullable Object value, PrimitiveType field, FileColumn column) {
        if (value == null || value instanceof NonFinite || column.isPadded()) {
            return null;
        }
        // Dropping a fraction is safe in either direction because the stored values are integers.
        return switch (column.fileType()) {
            case INTEGER, BIGINT, DATE, TIME, TIMESTAMP, INSTANT -> integer((Long) value, field);
            case DECIMAL -> {
                BigInteger unscaled = ((BigDecimal) value)
                        .movePointRight(column.sqlType().scale())
                        .toBigInteger();
                yield unscaled.bitLength() < Long.SIZE ? integer(unscaled.longValue(), field) : null;
            }
            case STRING -> Binary.fromString((String) value);
            case BINARY -> Binary.fromConstantByteArray((byte[]) value);
            default -> null;
        };
    }

    private static @Nullable Object integer(long value, PrimitiveType field) {
        return switch (field.getPrimitiveTypeName()) {
            case INT32 -> (int) Math.max(Integer.MIN_VALUE, Math.min(Integer.MAX_VALUE, value));
            case INT64 -> value;
            default -> null;
        };
    }

    /** Returns false if the minimum and maximum prove that no value matches. */
    boolean mayMatch(Statistics<?> statistics) {
        Comparator<Object> order = field.comparator();
        return !statistics.hasNonNullValue()
                || ((low == null || order.compare(statistics.genericGetMax(), low) >= 0)
                        && (high == null || order.compare(statistics.genericGetMin(), high) <= 0));
    }

    /** Returns false if the column index proves that no value of a page matches. */
    boolean mayMatch(ColumnIndex index, int page) {
        return !index.getNull_pages().get(page)
                && mayMatch(Statistics.getBuilderForReading(field)
                        .withMin(Binary.fromConstantByteBuffer(
                                        index.getMin_values().get(page))
                                .getBytes())
                        .withMax(Binary.fromConstantByteBuffer(
                                        index.getMax_values().get(page))
                                .getBytes())
                        .build());
    }
}
