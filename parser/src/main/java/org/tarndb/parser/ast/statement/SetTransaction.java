package org.tarndb.parser.ast.statement;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Position;

/**
 * {@code SET [SESSION CHARACTERISTICS AS] TRANSACTION ...}.
 *
 * @param session whether the modes apply to all later transactions rather than only the current or next one
 */
public record SetTransaction(boolean session, TransactionModes modes, Position position) implements Statement {

    @Override
    public <R extends @Nullable Object> R accept(StatementVisitor<R> visitor) {
        return visitor.visitSetTransaction(this);
    }
}
