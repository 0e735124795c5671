package org.tarndb.parser.ast.expression;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Position;

/**
 * {@code operand[lower:upper]}. An omitted bound is null.
 *
 * @param chained whether the operand is a subscript or a slice without parentheses, so that this is a further dimension
 */
public record Slice(
        Expression operand,
        @Nullable Expression lower,
        @Nullable Expression upper,
        boolean chained,
        Position position) implements Expression {
    public Slice(Expression operand, @Nullable Expression lower, @Nullable Expression upper, Position position) {
        this(operand, lower, upper, false, position);
    }

    @Override
    public <R extends @Nullable Object> R accept(ExpressionVisitor<R> visitor) {
        return visitor.visitSlice(this);
    }
}
