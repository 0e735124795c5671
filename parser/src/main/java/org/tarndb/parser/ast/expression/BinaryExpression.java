package org.tarndb.parser.ast.expression;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Position;

/**
 * An infix operation other than a comparison. Chains are left-deep and can be long, so traverse them iteratively.
 *
 * @param operator the symbol, which has the form {@code schema.symbol} for {@code OPERATOR(schema.symbol)}
 * @param systemSchema the position of {@code OPERATOR(pg_catalog.symbol)}, which leaves only the symbol, or null
 */
public record BinaryExpression(
        String operator,
        Expression left,
        Expression right,
        @Nullable Position systemSchema,
        Position position) implements Expression {
    public BinaryExpression(String operator, Expression left, Expression right, Position position) {
        this(operator, left, right, null, position);
    }

    @Override
    public <R extends @Nullable Object> R accept(ExpressionVisitor<R> visitor) {
        return visitor.visitBinaryExpression(this);
    }
}
