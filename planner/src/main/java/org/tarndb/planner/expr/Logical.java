package org.tarndb.planner.expr;

import java.util.List;
import java.util.stream.Collectors;
import org.tarndb.storage.type.SqlType;

/** AND or OR with three-valued logic. Each operand is evaluated only for rows whose result is still undecided. */
public record Logical(Kind kind, List<Expr> operands) implements Expr {
    /** The logical operator. */
    public enum Kind {
        AND,
        OR
    }

    public Logical {
        operands = List.copyOf(operands);
    }

    /** Returns the conjunction of the operands, or TRUE if there are none. */
    public static Expr and(List<? extends Expr> operands) {
        return operands.isEmpty()
                ? Literal.TRUE
                : operands.size() == 1 ? operands.get(0) : new Logical(Kind.AND, List.copyOf(operands));
    }

    /** Returns the disjunction of the operands, or FALSE if there are none. */
    public static Expr or(List<? extends Expr> operands) {
        return operands.isEmpty()
                ? Literal.FALSE
                : operands.size() == 1 ? operands.get(0) : new Logical(Kind.OR, List.copyOf(operands));
    }

    @Override
    public SqlType type() {
        return SqlType.BOOLEAN;
    }

    @Override
    public boolean nullable() {
        return operands.stream().anyMatch(Expr::nullable);
    }

    @Override
    public String toString() {
        return operands.stream().map(Expr::toString).collect(Collectors.joining(" " + kind + " ", "(", ")"));
    }
}
