package org.tarndb.planner.expr;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.tarndb.storage.type.SqlType;

/** A row constructor or a reference to a whole row. */
public record RowValue(List<Expr> children, SqlType type) implements CompositeExpr {
    public RowValue {
        children = List.copyOf(children);
    }

    @Override
    public Expr withChildren(List<Expr> fields) {
        return new RowValue(fields, type);
    }

    @Override
    public CompiledExpr compile() {
        return new RowWiseEvaluator(this, (values, context) -> Arrays.asList(values));
    }

    @Override
    public String toString() {
        return children.stream().map(Expr::toString).collect(Collectors.joining(", ", "ROW(", ")"));
    }
}
