package org.tarndb.planner.exec.modify;

import org.tarndb.planner.expr.Expr;

/**
 * An expression whose result is stored in a table column.
 *
 * @param hasDomain whether the result already has the column's domain, so that it is not checked again
 */
public record ColumnValue(int ordinal, RowExpr value, boolean hasDomain) {
    public ColumnValue(int ordinal, Expr value) {
        this(ordinal, new RowExpr(value), false);
    }
}
