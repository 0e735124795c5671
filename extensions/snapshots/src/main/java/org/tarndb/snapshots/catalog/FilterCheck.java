package org.tarndb.snapshots.catalog;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import org.apache.iceberg.PartitionField;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Schema;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableOperations;
import org.apache.iceberg.events.IncrementalScanEvent;
import org.apache.iceberg.events.Listeners;
import org.apache.iceberg.events.ScanEvent;
import org.apache.iceberg.expressions.And;
import org.apache.iceberg.expressions.Expression;
import org.apache.iceberg.expressions.Literal;
import org.apache.iceberg.expressions.Not;
import org.apache.iceberg.expressions.Or;
import org.apache.iceberg.expressions.UnboundPredicate;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;
import org.tarndb.snapshots.iceberg.PartitionValues;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * The rejection of range filters for which Iceberg would skip matching partitions, because the partition transform
 * {@linkplain PartitionValues#wrapsAround wraps around} for the bound. Spark creates its own scans, so Iceberg's global
 * scan events are the only place where a catalog sees the filter. Thread-safe.
 */
final class FilterCheck {
    /** The names of the loaded tables. A scan keeps its table's operations reachable. */
    private static final Map<TableOperations, String> TABLES = Collections.synchronizedMap(new WeakHashMap<>());

    private static final Set<Expression.Operation> RANGES = Set.of(
            Expression.Operation.LT, Expression.Operation.LT_EQ, Expression.Operation.GT, Expression.Operation.GT_EQ);

    static {
        Listeners.register(scan -> checkScan(scan.tableName(), scan.filter()), ScanEvent.class);
        Listeners.register(scan -> checkScan(scan.tableName(), scan.filter()), IncrementalScanEvent.class);
    }

    private FilterCheck() {}

    /** Checks all later scans of a table. */
    static void watch(String name, TableOperations table) {
        TABLES.put(table, name);
    }

    private static void checkScan(String name, Expression filter) {
        Map<TableOperations, String> tables = new HashMap<>();
        TABLES.forEach(tables::put);
        tables.forEach((table, tableName) -> {
            TableMetadata metadata = table.current();
            if (tableName.equals(name) && metadata != null) {
                check(filter, metadata);
            }
        });
    }

    private static void check(Expression filter, TableMetadata table) {
        if (filter instanceof And and) {
            check(and.left(), table);
            check(and.right(), table);
        } else if (filter instanceof Or or) {
            check(or.left(), table);
            check(or.right(), table);
        } else if (filter instanceof Not not) {
            check(not.child(), table);
        } else if (filter instanceof UnboundPredicate<?> range && RANGES.contains(range.op())) {
            // A scan of an earlier version uses the column names of that version.
            for (Schema schema : table.schemas()) {
                for (Types.NestedField column : schema.columns()) {
                    if (column.name().equalsIgnoreCase(range.ref().name())) {
                        checkBound(column, range.literal(), table);
                    }
                }
            }
        }
    }

    private static void checkBound(Types.NestedField column, Literal<?> bound, TableMetadata table) {
        for (PartitionSpec spec : table.specs()) {
            for (PartitionField field : spec.getFieldsBySourceId(column.fieldId())) {
                if (wrapsAround(field, column.type(), bound)) {
                    throw new TarnException(
                                    ErrorCode.FEATURE_NOT_SUPPORTED,
                                    "range filter on column \"" + column.name()
                                            + "\" has a bound that partition transform " + field.transform()
                                            + " cannot represent")
                            .withDetail("Iceberg would skip partitions that contain matching rows.")
                            .withHint("Use a less extreme bound, or compare with = or <>.");
                }
            }
        }
    }

    private static boolean wrapsAround(PartitionField field, Type type, Literal<?> bound) {
        if (!(bound.value() instanceof Integer || bound.value() instanceof Long)) {
            return false;
        }
        long value = ((Number) bound.value()).longValue();
        if (type.typeId() == Type.TypeID.INTEGER) {
            // Iceberg decides a comparison with a value outside the type's range without the transform.
            return value == (int) value && PartitionValues.wrapsAround(field, type, (int) value);
        }
        return type.typeId().javaClass() == Long.class && PartitionValues.wrapsAround(field, type, value);
    }
}
