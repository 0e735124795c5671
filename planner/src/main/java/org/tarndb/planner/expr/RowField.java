package org.tarndb.planner.expr;

import java.util.List;
import java.util.stream.IntStream;
import org.tarndb.storage.type.SqlType;

/** A field of a row value, or NULL if the row is NULL. */
public record RowField(Expr row, int index) implements CompositeExpr {
    @Override
    public SqlType type() {
        return row.type().fields().get(index).type();
    }

    @Override
    public List<Expr> children() {
        return List.of(row);
    }

    @Override
    public Expr withChildren(List<Expr> children) {
        return new RowField(children.get(0), index);
    }

    @Override
    public CompiledExpr compile() {
        return new RowWiseEvaluator(
                this, (values, context) -> values[0] instanceof List<?> fields ? fields.get(index) : null);
    }

    /** Returns all fields of a row. */
    public static List<Expr> all(Expr row) {
        return row instanceof RowValue value
                ? value.children()
                : IntStream.range(0, row.type().fields().size())
                        .<Expr>mapToObj(i -> new RowField(row, i))
                        .toList();
    }

    @Override
    public String toString() {
        return row + "." + row.type().fields().get(index).name();
    }
}
