package org.tarndb.parser.ast.expression;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;

/** {@code (operand).field}, or {@code (operand).*} if the field is null. */
public record FieldSelection(Expression operand, @Nullable Identifier field, Position position) implements Expression {
    @Override
    public <R extends @Nullable Object> R accept(ExpressionVisitor<R> visitor) {
        return visitor.visitFieldSelection(this);
    }
}
