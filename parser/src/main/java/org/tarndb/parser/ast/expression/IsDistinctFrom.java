package org.tarndb.parser.ast.expression;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Position;

/** {@code left IS [NOT] DISTINCT FROM right}. */
public record IsDistinctFrom(Expression left, Expression right, boolean negated, Position position)
        implements Expression {

    @Override
    public <R extends @Nullable Object> R accept(ExpressionVisitor<R> visitor) {
        return visitor.visitIsDistinctFrom(this);
    }
}
