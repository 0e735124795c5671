package org.tarndb.parser.ast.expression;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Position;

/**
 * A {@code ?} or {@code $n} parameter marker.
 *
 * @param index the zero-based index: the textual position among the {@code ?} markers, or {@code n - 1} for {@code $n}
 */
public record Parameter(int index, Position position) implements Expression {

    @Override
    public <R extends @Nullable Object> R accept(ExpressionVisitor<R> visitor) {
        return visitor.visitParameter(this);
    }
}
