package org.tarndb.planner.exec.scan;

import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.storage.catalog.IndexColumn;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.view.RowCursor;
import org.tarndb.txn.view.TableView;

/**
 * A scan of a table in the order of its primary key or of an index.
 *
 * @param index the index to read, or null for the primary key
 * @param indexOnly whether the columns are read from the index entries, without fetching table rows. Each column is
 *     then covered by the index or is {@link TableColumns#UNUSED}.
 * @param columns the output columns, numbered as in {@link TableColumns}
 * @param bounds the key ranges to read
 * @param filter a condition over the output columns, or null
 */
public record TableScan(
        TableDef table,
        @Nullable IndexDef index,
        boolean indexOnly,
        List<Integer> columns,
        KeyBounds bounds,
        boolean descending,
        @Nullable CompiledExpr filter,
        double estimatedRows)
        implements Plan {
    public TableScan {
        columns = List.copyOf(columns);
    }

    @Override
    public List<SqlType> outputTypes() {
        return TableColumns.types(table, columns);
    }

    @Override
    public String describe() {
        String source = "TableScan " + table.name();
        if (index != null) {
            String predicate = index.shape().predicate();
            source = (indexOnly ? "IndexOnlyScan " : "IndexScan ") + table.name() + " by " + index.name()
                    + expressions(index) + (predicate == null ? "" : " of rows with " + predicate);
        }
        return source + " (" + TableColumns.names(table, columns) + ")"
                + (bounds.isAll() ? "" : " key " + bounds) + (descending ? " descending" : "")
                + (filter == null ? "" : " where " + filter);
    }

    /** Formats the key of an expression index. Returns an empty string for other indexes. */
    private String expressions(IndexDef index) {
        if (index.columns().stream().noneMatch(IndexColumn::isExpression)) {
            return "";
        }
        return " on "
                + index.columns().stream()
                        .map(column -> column.expression() != null
                                ? column.expression()
                                : table.columns().get(column.ordinal()).name())
                        .collect(Collectors.joining(", "));
    }

    @Override
    public Operator createOperator(ExecutionContext context) {
        TableView view = context.table(table);
        List<KeyRange> ranges =
                KeyRanges.of(bounds, index == null ? table.keyCodec() : table.indexCodec(index), context);
        return new ScanOperator(
                context,
                descending ? KeyRanges.reversed(ranges) : ranges,
                range -> open(view, range),
                index != null && indexOnly ? new EntryDecoder(table, index, columns) : new RowDecoder(table, view.largeValues(), columns),
                filter);
    }

    private RowCursor open(TableView view, KeyRange range) {
        if (index == null) {
            return view.scan(range, descending);
        }
        return indexOnly ? view.scanEntries(index, range, descending) : view.scan(index, range, descending);
    }
}
