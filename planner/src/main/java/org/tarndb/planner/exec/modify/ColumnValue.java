package org.tarndb.planner.exec.modify;

import org.tarndb.planner.expr.Expr;

/** An expression whose result is stored in a table column. */
public record ColumnValue(int ordinal, RowExpr value) {
    public ColumnValue(int ordinal, Expr value) {
        this(ordinal, new RowExpr(value));
    }
}
