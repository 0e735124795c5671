package org.tarndb.parser.ast.expression;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.type.TypeName;

/** {@code CAST(operand AS type)}, also written {@code operand::type}. */
public record Cast(Expression operand, TypeName type, Position position) implements Expression {

    @Override
    public <R extends @Nullable Object> R accept(ExpressionVisitor<R> visitor) {
        return visitor.visitCast(this);
    }
}
