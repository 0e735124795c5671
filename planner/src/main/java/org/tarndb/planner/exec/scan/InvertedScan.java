package org.tarndb.planner.exec.scan;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.ColumnNames;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.RuntimeFilter;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.vector.Batch;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.sort.EntrySorter;
import org.tarndb.storage.sort.SortOptions;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.memory.Reservation;
import org.tarndb.txn.view.IndexSearch;
import org.tarndb.txn.view.TableView;

/**
 * A scan of the rows that inverted indexes find, in the order of the primary key.
 *
 * @param recheck how to read a row if the index keys only approximate the condition; this is decided at execution
 * @param exact how to read a row otherwise. The output differs only in columns that the parent does not use.
 */
public record InvertedScan(
        TableDef table,
        InvertedCondition condition,
        boolean descending,
        Rows recheck,
        Rows exact,
        double estimatedRows,
        @Nullable String alias)
        implements Plan.Scan {

    private static final long MAX_SORT_BYTES = 4 << 20;
    private static final long MIN_SORT_BYTES = 16 << 10;
    private static final long SORT_BYTES_PER_ROW = 64;

    /** The output columns, numbered as in {@link TableColumns}, and a condition over them. */
    public record Rows(List<Integer> columns, @Nullable CompiledExpr filter) {}

    @Override
    public List<SqlType> outputTypes() {
        return TableColumns.types(table, recheck.columns);
    }

    @Override
    public List<String> outputNames(ColumnNames names) {
        return TableColumns.outputNames(table, recheck.columns, names);
    }

    @Override
    public String relationName() {
        return table.name().name();
    }

    @Override
    public String describe(ColumnNames names) {
        return "InvertedScan " + names.relation(table.name()) + " (" + TableColumns.names(table, recheck.columns)
                + ") keys "
                + condition.describe(names) + (descending ? " descending" : "")
                + names.clause(" where ", recheck.filter);
    }

    @Override
    public Operator createOperator(ExecutionContext context) {
        TableView view = context.table(table);
        IndexSearch search = condition.resolve(context).withoutWideRanges(view);
        Rows rows = search.exact() ? exact : recheck;
        List<IndexDef> indexes = search.indexes();
        Runnable check = context.cancellation()::throwIfCancelled;
        List<EntrySorter> sorters = new ArrayList<>();
        Reservation memory = context.memory().newReservation();
        ScanOperator scan = new ScanOperator(
                context,
                List.of(KeyRange.all()).iterator(),
                all -> view.search(
                        search,
                        descending,
                        keys -> {
                            long limit =
                                    Math.min(MAX_SORT_BYTES, context.memory().operatorLimitBytes() / 4);
                            long bytes = MIN_SORT_BYTES
                                    + Math.min(
                                            Math.min(keys, limit) * SORT_BYTES_PER_ROW, limit / (1 + sorters.size()));
                            memory.add(bytes);
                            EntrySorter sorter = new EntrySorter(
                                    new SortOptions(bytes, context.memory().files(), check, spilled -> {}),
                                    keys + 1,
                                    false);
                            sorters.add(sorter);
                            return sorter;
                        },
                        check),
                new RowDecoder(table, view.largeValues(), rows.columns),
                rows.filter,
                (scans, found) -> {
                    if (search == IndexSearch.ALL) {
                        context.activity().onSequentialScan(table, scans, found);
                    }
                    for (int i = 0; i < indexes.size(); i++) {
                        context.activity().onIndexScan(table, indexes.get(i), scans, found, i == 0 ? found : 0);
                    }
                });
        List<SqlType> actual = TableColumns.types(table, rows.columns);
        List<SqlType> declared = outputTypes();
        return new Operator() {
            @Override
            public @Nullable Batch next() {
                Batch batch = scan.next();
                return batch == null ? null : batch.asDeclared(actual, declared);
            }

            @Override
            public void offerFilter(int column, RuntimeFilter filter) {
                scan.offerFilter(column, filter);
            }

            @Override
            public long skip(long count) {
                return scan.skip(count);
            }

            @Override
            public void close() {
                scan.close();
                sorters.forEach(EntrySorter::close);
                memory.release();
            }
        };
    }
}
