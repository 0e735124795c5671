package org.tarndb.parser.ast;

import org.jspecify.annotations.Nullable;

/** A comparison of two values or two rows. */
public record Comparison(ComparisonOperator operator, Expression left, Expression right, Position position)
        implements Expression {

    @Override
    public <R extends @Nullable Object> R accept(ExpressionVisitor<R> visitor) {
        return visitor.visitComparison(this);
    }
}
