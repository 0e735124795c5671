package org.tarndb.parser.ast.statement;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Position;

/** {@code DO [LANGUAGE plpgsql] 'code'}. */
public record DoBlock(String code, Position position) implements Statement {
    @Override
    public <R extends @Nullable Object> R accept(StatementVisitor<R> visitor) {
        return visitor.visitDoBlock(this);
    }
}
