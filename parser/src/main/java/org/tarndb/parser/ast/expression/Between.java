package org.tarndb.parser.ast.expression;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Position;

/** {@code operand [NOT] BETWEEN [SYMMETRIC] low AND high}. */
public record Between(
        Expression operand, Expression low, Expression high, boolean symmetric, boolean negated, Position position)
        implements Expression {

    @Override
    public <R extends @Nullable Object> R accept(ExpressionVisitor<R> visitor) {
        return visitor.visitBetween(this);
    }
}
