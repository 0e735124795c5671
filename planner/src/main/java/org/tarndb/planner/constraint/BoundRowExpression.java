package org.tarndb.planner.constraint;

import java.util.List;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.planner.expr.Exprs;

/**
 * A bound expression over one table row. Immutable.
 *
 * @param expr the expression, whose column references are indexes into {@code columns}
 * @param columns the table ordinals of the input columns
 */
public record BoundRowExpression(Expr expr, List<Integer> columns) {
    public BoundRowExpression {
        columns = List.copyOf(columns);
    }

    public CompiledRowExpression compile() {
        return new CompiledRowExpression(this, ExprCompiler.compile(expr));
    }

    /** Returns the expression with its column references expressed as table ordinals. */
    public Expr withTableOrdinals() {
        return Exprs.remapColumns(expr, columns::get);
    }
}
