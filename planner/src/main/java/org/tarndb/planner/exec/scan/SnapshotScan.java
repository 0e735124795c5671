package org.tarndb.planner.exec.scan;

import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.SnapshotSource;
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
    public List<Plan> inputs() {
        return List.of();
    }

    @Override
    public List<SqlType> outputTypes() {
        return columns.stream().map(column -> table.get(column).type()).toList();
    }

    @Override
    public String describe() {
        String names = columns.stream().map(this::name).collect(Collectors.joining(", "));
        String ranges = bounds.stream()
                .map(bound -> " " + name(bound.column()) + " " + bound.bounds())
                .collect(Collectors.joining(","));
        return "SnapshotScan " + uri + " version " + version + " (" + names + ")"
                + (ranges.isEmpty() ? "" : " range" + ranges);
    }

    private String name(int column) {
        return table.get(column).name();
    }

    /** Evaluates the bounds while correlation variables are still bound. Rows are not read until first requested. */
    @Override
    public Operator open(ExecutionContext context) {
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
}
