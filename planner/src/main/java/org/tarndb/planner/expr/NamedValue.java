package org.tarndb.planner.expr;

import java.util.List;
import org.tarndb.storage.type.SqlType;

/** The stand-in for a column in an expression that EXPLAIN prints. It cannot be evaluated. */
public record NamedValue(String name, SqlType type) implements CompositeExpr {
    @Override
    public List<Expr> children() {
        return List.of();
    }

    @Override
    public Expr withChildren(List<Expr> children) {
        return this;
    }

    @Override
    public CompiledExpr compile() {
        throw new UnsupportedOperationException(name);
    }

    @Override
    public String toString() {
        return name;
    }
}
