package org.tarndb.planner.exec.scan;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.view.TableView;

/**
 * A scan that reads columns directly from index entries, in index order, without fetching table rows.
 *
 * @param columns the output columns; each is covered by the index or is {@link TableColumns#UNUSED}
 * @param bounds the index key ranges to read
 * @param filter a condition over the output columns, or null
 */
public record IndexOnlyScan(
        TableDef table,
        IndexDef index,
        List<Integer> columns,
        KeyBounds bounds,
        boolean descending,
        @Nullable CompiledExpr filter,
        double estimatedRows)
        implements Plan {
    public IndexOnlyScan {
        columns = List.copyOf(columns);
    }

    public static IndexOnlyScan of(
            TableDef table,
            IndexDef index,
            List<Integer> columns,
            KeyBounds bounds,
            boolean descending,
            @Nullable Expr filter,
            double estimatedRows) {
        return new IndexOnlyScan(
                table,
                index,
                columns,
                bounds,
                descending,
                filter == null ? null : ExprCompiler.compile(filter),
                estimatedRows);
    }

    @Override
    public List<SqlType> outputTypes() {
        return TableColumns.types(table, columns);
    }

    @Override
    public String describe() {
        return "IndexOnlyScan " + IndexScan.describe(table, index, columns, bounds, descending, filter);
    }

    @Override
    public Operator createOperator(ExecutionContext context) {
        TableView view = context.table(table);
        List<KeyRange> ranges = KeyRanges.of(bounds, table.indexCodec(index), context);
        return new ScanOperator(
                context,
                descending ? KeyRanges.reversed(ranges) : ranges,
                range -> view.scanEntries(index, range, descending),
                new EntryDecoder(table, index, columns),
                filter);
    }
}
