package org.tarndb.parser.ast.expression;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.Position;

/**
 * A simple or searched CASE expression.
 *
 * @param operand the value to compare with each branch, or null if the branches hold conditions
 * @param otherwise the ELSE result, or null
 */
public record CaseExpression(
        @Nullable Expression operand,
        List<WhenClause> branches,
        @Nullable Expression otherwise,
        Position position) implements Expression {
    public CaseExpression {
        branches = List.copyOf(branches);
    }

    @Override
    public <R extends @Nullable Object> R accept(ExpressionVisitor<R> visitor) {
        return visitor.visitCaseExpression(this);
    }

    /** A {@code WHEN ... THEN ...} branch. */
    public record WhenClause(Expression when, Expression then, Position position) implements Node {}
}
