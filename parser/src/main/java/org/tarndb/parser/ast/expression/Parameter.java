package org.tarndb.parser.ast.expression;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Position;

/**
 * A {@code ?} parameter marker.
 *
 * @param index the zero-based index among the statement's parameters, in textual order
 */
public record Parameter(int index, Position position) implements Expression {

    @Override
    public <R extends @Nullable Object> R accept(ExpressionVisitor<R> visitor) {
        return visitor.visitParameter(this);
    }
}
