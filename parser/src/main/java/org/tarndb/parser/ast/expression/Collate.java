package org.tarndb.parser.ast.expression;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Position;

/**
 * {@code operand COLLATE collation}. All supported collations sort by code point.
 *
 * @param collation the name of the collation, without a schema
 */
public record Collate(Expression operand, String collation, Position position) implements Expression {
    /** Removes the COLLATE clauses from an expression that is only compared or sorted. */
    public static Expression strip(Expression node) {
        return node instanceof Collate collate ? strip(collate.operand) : node;
    }

    @Override
    public <R extends @Nullable Object> R accept(ExpressionVisitor<R> visitor) {
        return visitor.visitCollate(this);
    }
}
