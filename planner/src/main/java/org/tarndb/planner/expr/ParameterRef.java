package org.tarndb.planner.expr;

import org.tarndb.storage.type.SqlType;

/**
 * A statement parameter ({@code ?}). A bound value of a different type is cast to {@code type}.
 *
 * @param index the zero-based parameter index
 */
public record ParameterRef(int index, SqlType type) implements Expr {
    @Override
    public boolean nullable() {
        return true;
    }

    @Override
    public String toString() {
        return "?" + (index + 1);
    }
}
