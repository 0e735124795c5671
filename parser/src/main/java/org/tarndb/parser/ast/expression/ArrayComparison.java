package org.tarndb.parser.ast.expression;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.expression.QuantifiedComparison.Quantifier;

/** A comparison with the elements of an array, such as {@code left = ANY (array)}. */
public record ArrayComparison(
        String operator, Expression left, Quantifier quantifier, Expression array, Position position)
        implements Expression {
    @Override
    public <R extends @Nullable Object> R accept(ExpressionVisitor<R> visitor) {
        return visitor.visitArrayComparison(this);
    }
}
