package org.tarndb.parser.ast;

import org.jspecify.annotations.Nullable;

/** An arithmetic or concatenation operation. Chains are left-deep and can be long, so traverse them iteratively. */
public record BinaryExpression(BinaryOperator operator, Expression left, Expression right, Position position)
        implements Expression {

    @Override
    public <R extends @Nullable Object> R accept(ExpressionVisitor<R> visitor) {
        return visitor.visitBinaryExpression(this);
    }
}
