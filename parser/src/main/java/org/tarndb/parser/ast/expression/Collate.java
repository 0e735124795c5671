package org.tarndb.parser.ast.expression;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;

/**
 * {@code operand COLLATE collation}.
 */
public record Collate(Expression operand, QualifiedName collation, Position position) implements Expression {
    /** Removes the COLLATE clauses that apply to a whole expression. */
    public static Expression strip(Expression node) {
        return node instanceof Collate collate ? strip(collate.operand) : node;
    }

    @Override
    public <R extends @Nullable Object> R accept(ExpressionVisitor<R> visitor) {
        return visitor.visitCollate(this);
    }
}
