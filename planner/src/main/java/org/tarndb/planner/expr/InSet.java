package org.tarndb.planner.expr;

import java.util.List;
import java.util.stream.Collectors;
import org.tarndb.storage.type.SqlType;

/**
 * {@code operand IN (item, ...)}. The result is TRUE if an item equals the operand. Otherwise it is NULL if the operand
 * or any item is NULL, and FALSE if none is.
 */
public record InSet(Expr operand, List<Expr> items) implements Expr {
    public InSet {
        items = List.copyOf(items);
    }

    @Override
    public SqlType type() {
        return SqlType.BOOLEAN;
    }

    @Override
    public boolean nullable() {
        return operand.nullable() || items.stream().anyMatch(Expr::nullable);
    }

    @Override
    public String toString() {
        return operand + items.stream().map(Expr::toString).collect(Collectors.joining(", ", " IN (", ")"));
    }
}
