package org.tarndb.parser.ast.expression;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Position;

/**
 * {@code TRIM([side] [characters] FROM source)}.
 *
 * @param characters the characters to remove, or null for spaces
 */
public record Trim(TrimSide side, @Nullable Expression characters, Expression source, Position position)
        implements Expression {

    @Override
    public <R extends @Nullable Object> R accept(ExpressionVisitor<R> visitor) {
        return visitor.visitTrim(this);
    }

    public enum TrimSide {
        BOTH,
        LEADING,
        TRAILING
    }
}
