package org.tarndb.snapshots.parquet;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import org.apache.parquet.filter2.compat.FilterCompat;
import org.apache.parquet.filter2.predicate.FilterApi;
import org.apache.parquet.filter2.predicate.FilterPredicate;
import org.apache.parquet.filter2.predicate.Operators.Column;
import org.apache.parquet.filter2.predicate.Operators.SupportsLtGt;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.schema.PrimitiveType;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.schema.ColumnPredicate;
import org.tarndb.snapshots.schema.ColumnPredicate.Range;
import org.tarndb.snapshots.schema.FileColumn;

/**
 * Conversion of column predicates to Parquet filters for skipping row groups and pages. A filter may match more rows
 * than its predicate, but never fewer: bounds become inclusive, and types that SQL and Parquet order differently are
 * not pushed down.
 */
final class ParquetFilters {
    private ParquetFilters() {}

    /**
     * Returns the conjunction of the predicates.
     *
     * @param fields the file's fields by ID; predicates on other fields are ignored
     */
    static FilterCompat.Filter filter(
            List<ColumnPredicate> predicates, Map<Integer, PrimitiveType> fields, Map<Integer, FileColumn> columns) {
        FilterPredicate conjunction = null;
        for (ColumnPredicate predicate : predicates) {
            PrimitiveType field = fields.get(predicate.fieldId());
            FileColumn column = columns.get(predicate.fieldId());
            FilterPredicate term =
                    field != null && column != null && predicate instanceof Range range && isFilterable(field.getName())
                            ? range(range, field, column)
                            : null;
            if (term != null) {
                conjunction = conjunction == null ? term : FilterApi.and(conjunction, term);
            }
        }
        return conjunction == null ? FilterCompat.NOOP : FilterCompat.get(conjunction);
    }

    /** Returns false for dotted names. Parquet would parse them as nested paths and treat the column as all NULL. */
    private static boolean isFilterable(String name) {
        return name.indexOf('.') < 0;
    }

    private static @Nullable FilterPredicate range(Range range, PrimitiveType field, FileColumn column) {
        String name = field.getName();
        return switch (column.fileType()) {
            case INTEGER, BIGINT, DATE, TIMESTAMP, TIME -> integerRange(range, field, column);
            case STRING -> between(FilterApi.binaryColumn(name), text(range.low()), text(range.high()));
            case BINARY -> between(FilterApi.binaryColumn(name), bytes(range.low()), bytes(range.high()));
            case DECIMAL -> decimal(range, field, column);
            default -> null;
        };
    }

    private static @Nullable FilterPredicate integerRange(Range range, PrimitiveType field, FileColumn column) {
        Long low = number(range.low(), column);
        Long high = number(range.high(), column);
        return switch (field.getPrimitiveTypeName()) {
            case INT32 -> between(FilterApi.intColumn(field.getName()), clamp(low), clamp(high));
            case INT64 -> between(FilterApi.longColumn(field.getName()), low, high);
            default -> null;
        };
    }

    private static @Nullable Long number(@Nullable Object value, FileColumn column) {
        boolean isTime = column.fileType() == org.tarndb.snapshots.schema.FileType.TIME;
        return value == null ? null : isTime ? (Long) value / ValueWriter.NANOS_PER_MICRO : (Long) value;
    }

    /** Clamps a bound to the int range, which cannot exclude a matching INT32 value. */
    private static @Nullable Integer clamp(@Nullable Long value) {
        return value == null ? null : (int) Math.max(Integer.MIN_VALUE, Math.min(Integer.MAX_VALUE, value));
    }

    private static @Nullable FilterPredicate decimal(Range range, PrimitiveType field, FileColumn column) {
        BigInteger low = unscaled(range.low(), column, false);
        BigInteger high = unscaled(range.high(), column, true);
        boolean isLong = (low == null || low.bitLength() < Long.SIZE) && (high == null || high.bitLength() < Long.SIZE);
        Long min = low == null || !isLong ? null : (Long) low.longValue();
        Long max = high == null || !isLong ? null : (Long) high.longValue();
        return switch (field.getPrimitiveTypeName()) {
            case INT32 -> between(FilterApi.intColumn(field.getName()), clamp(min), clamp(max));
            case INT64 -> between(FilterApi.longColumn(field.getName()), min, max);
            default -> null;
        };
    }

    private static @Nullable BigInteger unscaled(@Nullable Object value, FileColumn column, boolean up) {
        return value == null
                ? null
                : ((BigDecimal) value)
                        .setScale(
                                column.sqlType().scale(),
                                up ? java.math.RoundingMode.CEILING : java.math.RoundingMode.FLOOR)
                        .unscaledValue();
    }

    private static @Nullable Binary text(@Nullable Object value) {
        return value == null ? null : Binary.fromString((String) value);
    }

    private static @Nullable Binary bytes(@Nullable Object value) {
        return value == null ? null : Binary.fromConstantByteArray((byte[]) value);
    }

    private static <T extends Comparable<T>, C extends Column<T> & SupportsLtGt> @Nullable FilterPredicate between(
            C column, @Nullable T low, @Nullable T high) {
        FilterPredicate above = low == null ? null : FilterApi.gtEq(column, low);
        FilterPredicate below = high == null ? null : FilterApi.ltEq(column, high);
        return above == null ? below : below == null ? above : FilterApi.and(above, below);
    }
}
