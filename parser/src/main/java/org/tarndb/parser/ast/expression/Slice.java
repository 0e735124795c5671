package org.tarndb.parser.ast.expression;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Position;

/** {@code operand[lower:upper]}. An omitted bound is null. */
public record Slice(
        Expression operand,
        @Nullable Expression lower,
        @Nullable Expression upper,
        Position position) implements Expression {
    @Override
    public <R extends @Nullable Object> R accept(ExpressionVisitor<R> visitor) {
        return visitor.visitSlice(this);
    }
}
