package org.tarndb.parser.ast.expression;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Position;

/**
 * {@code operand [NOT] {LIKE | ILIKE} pattern [ESCAPE escape]}.
 *
 * @param ignoreCase true for ILIKE
 */
public record Like(
        Expression operand,
        Expression pattern,
        @Nullable Expression escape,
        boolean ignoreCase,
        boolean negated,
        Position position)
        implements Expression {

    @Override
    public <R extends @Nullable Object> R accept(ExpressionVisitor<R> visitor) {
        return visitor.visitLike(this);
    }
}
