package org.tarndb.planner.constraint;

import java.util.List;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ExprCompiler;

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
}
