package org.tarndb.planner.expr;

import org.tarndb.storage.type.SqlType;

/** A reference to an input column by its zero-based index. */
public record ColumnRef(int index, SqlType type, boolean nullable) implements Expr {
    @Override
    public String toString() {
        return "$" + index;
    }
}
