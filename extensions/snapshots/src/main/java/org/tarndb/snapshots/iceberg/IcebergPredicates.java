package org.tarndb.snapshots.iceberg;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.iceberg.Table;
import org.apache.iceberg.expressions.Expression;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.types.Types.NestedField;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.schema.ColumnPredicate;
import org.tarndb.snapshots.schema.FileColumn;
import org.tarndb.snapshots.schema.FileType;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.NonFinite;
import org.tarndb.storage.type.SqlType;

/**
 * Conversion of column predicates to Iceberg expressions for file pruning.
 *
 * <p>An expression may match more rows than its predicate, but never fewer. Bounds become inclusive, and a range
 * without an upper bound matches NaN, which SQL orders above all numbers.
 */
public final class IcebergPredicates {

    private IcebergPredicates() {}

    /**
     * Returns the conjunction of the predicates.
     *
     * @param columns the columns of the snapshot being read
     * @param table the latest metadata, to whose schema Iceberg binds expressions even for older snapshots
     */
    public static Expression toExpression(List<ColumnPredicate> predicates, List<FileColumn> columns, Table table) {
        Expression all = Expressions.alwaysTrue();
        for (ColumnPredicate predicate : predicates) {
            for (FileColumn column : columns) {
                NestedField field = table.schema().findField(column.fieldId());
                if (column.fieldId() == predicate.fieldId()
                        && field != null
                        && hasSameTypeAndNullability(field, column)) {
                    all = Expressions.and(all, of(predicate, column, field.name(), table));
                }
            }
        }
        return all;
    }

    /** Returns false if the type or nullability has changed, because Iceberg would prune by the new definition. */
    private static boolean hasSameTypeAndNullability(NestedField field, FileColumn column) {
        return field.isRequired() == column.isRequired() && field.type().equals(IcebergSchemas.type(column));
    }

    private static Expression of(ColumnPredicate predicate, FileColumn column, String name, Table table) {
        Object low = usableBound(predicate.low(), column, false, table);
        Object high = usableBound(predicate.high(), column, true, table);
        return range(new ColumnPredicate(predicate.fieldId(), low, true, high, true), column, name);
    }

    /** Returns the bound, or null if a partition field of any snapshot would map it to the wrong partition. */
    private static @Nullable Object usableBound(@Nullable Object bound, FileColumn column, boolean upper, Table table) {
        Object literal = literal(bound, column, upper);
        if (bound == null || literal == null) {
            return bound;
        }
        Object value = column.fileType() == FileType.DECIMAL ? literal : bound;
        boolean isUsable = table.specs().values().stream()
                .flatMap(spec -> spec.getFieldsBySourceId(column.fieldId()).stream())
                .allMatch(field -> PartitionValues.supportedBy(field, column).test(value));
        return isUsable ? bound : null;
    }

    private static Expression range(ColumnPredicate range, FileColumn column, String name) {
        Object point = pointLiteral(range, column);
        if (point != null) {
            return Expressions.equal(name, point);
        }
        Object low = literal(range.low(), column, false);
        Object high = literal(range.high(), column, true);
        Expression above = low == null ? Expressions.notNull(name) : Expressions.greaterThanOrEqual(name, low);
        if (high != null) {
            return Expressions.and(above, Expressions.lessThanOrEqual(name, high));
        }
        return column.fileType().isFloating() ? Expressions.or(above, Expressions.isNaN(name)) : above;
    }

    /** Returns the value of a single-point range, otherwise null. Only equality can prune bucket partitions. */
    private static @Nullable Object pointLiteral(ColumnPredicate range, FileColumn column) {
        Object low = range.low();
        if (low == null || !low.equals(range.high()) || column.fileType().isFloating()) {
            return null;
        }
        if (column.isPadded() && column.sqlType().precision() != SqlType.UNSPECIFIED) {
            return Casts.cast(low, SqlType.TEXT, column.sqlType());
        }
        if (column.fileType() == FileType.UUID) {
            return low;
        }
        Object literal = literal(low, column, false);
        return literal != null && literal.equals(literal(low, column, true)) ? literal : null;
    }

    /** Converts a bound to an Iceberg literal, or returns null if it cannot be used for pruning. */
    private static @Nullable Object literal(@Nullable Object value, FileColumn column, boolean upper) {
        if (value == null
                || column.isPadded()
                || value instanceof NonFinite
                || (value instanceof Double number && number.isNaN())) {
            return null;
        }
        return switch (column.fileType()) {
            case BOOLEAN, STRING -> value;
            case DECIMAL ->
                ((BigDecimal) value)
                        .setScale(column.sqlType().scale(), upper ? RoundingMode.CEILING : RoundingMode.FLOOR);
            case INTEGER, DATE -> PartitionValues.fitsInt((Long) value) ? (Object) (int) (long) (Long) value : null;
            case BIGINT, TIME, TIMESTAMP, INSTANT -> value;
            case FLOAT -> null;
            case DOUBLE -> (Double) value != 0 ? value : (Object) (upper ? 0.0 : -0.0);
            case BINARY -> ByteBuffer.wrap((byte[]) value);
            case FORMATTED, UUID -> null;
        };
    }
}
