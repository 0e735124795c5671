package org.tarndb.parser.ast.expression;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Position;

/** The keyword DEFAULT used as a value in INSERT, UPDATE, SET or an option list. */
public record DefaultValue(Position position) implements Expression {

    @Override
    public <R extends @Nullable Object> R accept(ExpressionVisitor<R> visitor) {
        return visitor.visitDefaultValue(this);
    }
}
