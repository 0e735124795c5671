package org.tarndb.planner.exec.scan;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.ColumnNames;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.sort.ApproximateTopN;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.index.DistanceClass;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.memory.Reservation;
import org.tarndb.txn.view.RowCursor;
import org.tarndb.txn.view.TableView;

/**
 * A scan in nearly ascending order of the distance from a target. It occurs only below an {@link ApproximateTopN}.
 *
 * @param columns the output columns, numbered as in {@link TableColumns}
 * @param cutoffs the parts of the filter that can end the scan
 * @param expectedRows the number of rows that the scan is expected to test
 */
public record NearestScan(
        TableDef table,
        IndexDef index,
        CompiledExpr target,
        List<Integer> columns,
        @Nullable CompiledExpr filter,
        List<Cutoff> cutoffs,
        double expectedRows,
        double estimatedRows,
        @Nullable String alias)
        implements Plan.Scan {

    /** More candidates make a pass over the index slower, and a second pass less likely. */
    private static final int SPARE_CANDIDATES = 12;

    /**
     * A condition on a distance that, once false, stays false for all greater distances.
     *
     * @param target the target of that distance, which may be another parameter with the same value as the scan's
     * @param condition an expression whose only column is the distance
     */
    public record Cutoff(CompiledExpr target, CompiledExpr condition) {
        boolean excludes(double distance, ExecutionContext context) {
            try {
                return Boolean.FALSE.equals(condition.value(new Object[] {distance}, context));
            } catch (TarnException e) {
                return false; // Only the filter knows whether the row reaches the condition, or a policy hides it.
            }
        }
    }

    @Override
    public List<SqlType> outputTypes() {
        return TableColumns.types(table, columns);
    }

    @Override
    public List<String> outputNames(ColumnNames names) {
        return TableColumns.outputNames(table, columns, names);
    }

    @Override
    public String relationName() {
        return table.name().name();
    }

    @Override
    public String describe(ColumnNames names) {
        return "NearestScan " + names.relation(table.name()) + " (" + TableColumns.names(table, columns) + ") using "
                + index.name()
                + (index.shape().centroids().isEmpty() ? "" : " by lists")
                + names.clause(" where ", filter);
    }

    @Override
    public Operator createOperator(ExecutionContext context) {
        TableView view = context.table(table);
        Reservation memory = context.memory().newReservation();
        ScanOperator scan = new ScanOperator(
                context,
                List.of(KeyRange.all()).iterator(),
                all -> openCursor(context, view, memory),
                new RowDecoder(table, view.largeValues(), columns),
                filter,
                (scans, found) -> context.activity().onIndexScan(table, index, scans, found, found));
        scan.readSingleRows();
        return Operator.of(scan::next, () -> {
            scan.close();
            memory.release();
        });
    }

    private RowCursor openCursor(ExecutionContext context, TableView view, Reservation memory) {
        IndexEntries entries = table.entries(index);
        Object value = target.value(context);
        DistanceClass.Search search = value == null
                ? null
                : ((DistanceClass) entries.operatorClass(0))
                        .search(
                                entries.type(0),
                                value,
                                name -> Objects.requireNonNull(
                                        context.session().services().setting(name)));
        if (search == null) {
            throw new ApproximateTopN.Abandoned();
        }
        List<Cutoff> usable = Lists.filter(cutoffs, cutoff -> Objects.equals(value, cutoff.target.value(context)));
        return new NearestCursor(
                view,
                entries,
                search,
                SPARE_CANDIDATES + (long) (search.readsPerResult() * expectedRows),
                distance -> Lists.noneMatch(usable, cutoff -> cutoff.excludes(distance, context)),
                context.cancellation()::throwIfCancelled,
                memory);
    }
}
