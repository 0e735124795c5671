package org.tarndb.planner.exec.scan;

import java.util.List;
import org.tarndb.planner.exec.ColumnNames;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;

/**
 * The scan for WHERE CURRENT OF, which returns the newest visible version of the row that a cursor is positioned on.
 *
 * @param cursor the name of the cursor
 * @param columns the output columns, numbered as in {@link TableColumns}
 */
public record CursorLookup(TableDef table, CompiledExpr cursor, List<Integer> columns) implements Plan {
    public static CursorLookup of(TableDef table, Expr cursor, List<Integer> columns) {
        return new CursorLookup(table, ExprCompiler.compile(cursor), List.copyOf(columns));
    }

    @Override
    public double estimatedRows() {
        return 1;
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
    public String describe(ColumnNames names) {
        return "CursorLookup " + table.name() + " (" + TableColumns.names(table, columns) + ") cursor = "
                + names.of(cursor);
    }

    @Override
    public Operator createOperator(ExecutionContext context) {
        String name = (String) cursor.value(context);
        if (name == null) {
            throw new TarnException(ErrorCode.UNDEFINED_OBJECT, "cursor variable of WHERE CURRENT OF is null");
        }
        byte[] key = context.statements().cursor(name).currentKey(table, context.view());
        return new SingleBatchOperator(() -> KeyLookup.read(table, key, columns, context));
    }
}
