package org.tarndb.parser.ast.statement;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Position;

/** {@code START TRANSACTION} or {@code BEGIN}. */
public record StartTransaction(TransactionModes modes, Position position) implements Statement {

    @Override
    public <R extends @Nullable Object> R accept(StatementVisitor<R> visitor) {
        return visitor.visitStartTransaction(this);
    }
}
