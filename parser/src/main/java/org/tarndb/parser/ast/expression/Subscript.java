package org.tarndb.parser.ast.expression;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Position;

/**
 * {@code operand[index]}.
 *
 * @param chained whether the operand is a subscript or a slice without parentheses. For an array, this names a further dimension.
 */
public record Subscript(Expression operand, Expression index, boolean chained, Position position)
        implements Expression {
    public Subscript(Expression operand, Expression index, Position position) {
        this(operand, index, false, position);
    }

    @Override
    public <R extends @Nullable Object> R accept(ExpressionVisitor<R> visitor) {
        return visitor.visitSubscript(this);
    }
}
