package org.tarndb.parser.ast.expression;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;

/** {@code CURRENT OF cursor}, which can only be the whole WHERE clause of UPDATE or DELETE. */
public record CurrentOf(Identifier cursor, Position position) implements Expression {

    @Override
    public <R extends @Nullable Object> R accept(ExpressionVisitor<R> visitor) {
        return visitor.visitCurrentOf(this);
    }
}
