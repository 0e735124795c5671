package org.tarndb.planner.exec.scan;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.ColumnNames;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.SnapshotSource;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.snapshot.ColumnRange;
import org.tarndb.txn.snapshot.SnapshotColumn;
import org.tarndb.txn.snapshot.SnapshotTable;

/**
 * An unordered scan of a published table snapshot. The statement must be replanned to read a different version.
 *
 * @param uri the full location of the table
 * @param version the snapshot version used for planning
 * @param table all columns of that version
 * @param columns the ordinals of the output columns
 * @param bounds pruning hints; the scan may still return rows outside them
 */
public record SnapshotScan(
        SnapshotSource source,
        String uri,
        long version,
        List<SnapshotColumn> table,
        List<Integer> columns,
        List<ColumnBounds> bounds,
        double estimatedRows)
        implements Plan {
    /**
     * A restriction on the values of one column.
     *
     * @param bounds the allowed values, expressed as bounds on a single-column key
     */
    public record ColumnBounds(int column, KeyBounds bounds) {}

    public SnapshotScan {
        table = List.copyOf(table);
        columns = List.copyOf(columns);
        bounds = List.copyOf(bounds);
    }

    /**
     * Returns whether this plan is valid for an opened snapshot. The columns are compared too, because version numbers
     * restart at 1 when a table is dropped and recreated.
     */
    public boolean matches(SnapshotTable snapshot) {
        return snapshot.version() == version && snapshot.columns().equals(table);
    }

    @Override
    public List<SqlType> outputTypes() {
        return columns.stream().map(column -> table.get(column).type()).toList();
    }

    @Override
    public List<String> outputNames(ColumnNames names) {
        return Lists.map(columns, this::name);
    }

    @Override
    public String describe(ColumnNames names) {
        String selected = columns.stream().map(this::name).collect(Collectors.joining(", "));
        String ranges = bounds.stream()
                .map(bound -> " " + name(bound.column()) + " " + bound.bounds().describe(names))
                .collect(Collectors.joining(","));
        return "SnapshotScan " + uri + " version " + version + " (" + selected + ")"
                + (ranges.isEmpty() ? "" : " range" + ranges);
    }

    private String name(int column) {
        return table.get(column).name();
    }

    /** Evaluates the bounds while correlation variables are still bound. Rows are not read until first requested. */
    @Override
    public Operator createOperator(ExecutionContext context) {
        SnapshotTable snapshot = context.tableSnapshot(source);
        if (!matches(snapshot)) {
            throw new TarnException(
                            ErrorCode.SCHEMA_CHANGED,
                            "table snapshot \"" + uri + "\" changed after the statement was planned")
                    .withHint("Run the statement again.");
        }
        @Nullable List<ColumnRange> ranges = SnapshotRanges.of(bounds, table, context);
        return new SnapshotScanOperator(
                ranges == null ? null : () -> snapshot.scan(columns, ranges),
                columns.stream().map(table::get).toList(),
                uri,
                context);
    }

    /**
     * The conversion of column bounds to ranges for pruning a table snapshot scan. Multiple points and intervals on a
     * column are widened to the smallest single range that contains them all.
     */
    private static final class SnapshotRanges {
        private final SqlType type;
        private final EvaluationContext context;
        private boolean allowsNull;
        /** Both bounds are null while the range is empty. */
        private @Nullable Bound lower;

        private @Nullable Bound upper;

        private SnapshotRanges(SqlType type, EvaluationContext context) {
            this.type = type;
            this.context = context;
        }

        /**
         * Returns a range for each restricted column, or null if no row can match.
         *
         * @param table all columns of the table
         */
        static @Nullable List<ColumnRange> of(
                List<ColumnBounds> bounds, List<SnapshotColumn> table, EvaluationContext context) {
            List<ColumnRange> ranges = new ArrayList<>();
            for (ColumnBounds columnBounds : bounds) {
                SnapshotRanges hull =
                        new SnapshotRanges(table.get(columnBounds.column()).type(), context);
                hull.add(columnBounds.bounds());
                Bound low = hull.lower;
                Bound high = hull.upper;
                if (hull.allowsNull) {
                    continue;
                }
                if (low == null || high == null) {
                    return null;
                }
                if (low.value() != null || high.value() != null) {
                    ranges.add(new ColumnRange(
                            columnBounds.column(), low.value(), low.inclusive(), high.value(), high.inclusive()));
                }
            }
            return ranges;
        }

        private void add(KeyBounds bounds) {
            bounds.points().forEach(alternatives -> alternatives.forEach(this::add));
            bounds.intervals().forEach(this::add);
        }

        private void add(KeyBounds.Point point) {
            for (Object value : point.keys(type, context)) {
                if (value == null) {
                    allowsNull = true;
                } else {
                    add(Bound.at(value, true), Bound.at(value, true));
                }
            }
        }

        private void add(KeyBounds.Interval interval) {
            add(
                    Bound.evaluate(type, interval.lower(), interval.lowerInclusive(), true, context),
                    Bound.evaluate(type, interval.upper(), interval.upperInclusive(), false, context));
        }

        private void add(Bound low, Bound high) {
            if (isEmpty(low, high)) {
                return;
            }
            lower = lower == null ? low : widest(lower, low, -1);
            upper = upper == null ? high : widest(upper, high, 1);
        }

        private boolean isEmpty(Bound low, Bound high) {
            if (low.kind() == Bound.Kind.EMPTY || high.kind() == Bound.Kind.EMPTY) {
                return true;
            }
            if (low.value() == null || high.value() == null) {
                return false;
            }
            int order = type.compare(low.value(), high.value());
            return order > 0 || (order == 0 && !(low.inclusive() && high.inclusive()));
        }

        /** Returns the less restrictive bound. {@code side} is -1 for lower bounds and 1 for upper bounds. */
        private Bound widest(Bound a, Bound b, int side) {
            if (a.value() == null || b.value() == null) {
                return Bound.OPEN;
            }
            int order = type.compare(a.value(), b.value()) * side;
            if (order == 0) {
                return a.inclusive() ? a : b;
            }
            return order > 0 ? a : b;
        }
    }
}
