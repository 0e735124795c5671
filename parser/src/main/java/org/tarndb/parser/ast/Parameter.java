package org.tarndb.parser.ast;

import org.jspecify.annotations.Nullable;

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
