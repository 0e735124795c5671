package org.tarndb.planner.exec.scan;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.view.TableView;

/**
 * A scan of a table in primary key order.
 *
 * @param columns the output columns, numbered as in {@link TableColumns}
 * @param filter a condition over the output columns, or null
 */
public record TableScan(
        TableDef table,
        List<Integer> columns,
        KeyBounds bounds,
        boolean descending,
        @Nullable CompiledExpr filter,
        double estimatedRows)
        implements Plan {
    public TableScan {
        columns = List.copyOf(columns);
    }

    public static TableScan of(
            TableDef table,
            List<Integer> columns,
            KeyBounds bounds,
            boolean descending,
            @Nullable Expr filter,
            double estimatedRows) {
        return new TableScan(
                table,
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
        return "TableScan " + table.name() + " (" + TableColumns.names(table, columns) + ")"
                + (bounds.isAll() ? "" : " key " + bounds) + (descending ? " descending" : "")
                + (filter == null ? "" : " where " + filter);
    }

    @Override
    public Operator createOperator(ExecutionContext context) {
        TableView view = context.table(table);
        List<KeyRange> ranges = KeyRanges.of(bounds, table.keyCodec(), context);
        return new ScanOperator(
                context,
                descending ? KeyRanges.reversed(ranges) : ranges,
                range -> view.scan(range, descending),
                new RowDecoder(table, columns),
                filter);
    }
}
