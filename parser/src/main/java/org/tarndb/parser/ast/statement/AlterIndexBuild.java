package org.tarndb.parser.ast.statement;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;

/** {@code ALTER INDEX name {PAUSE | RESUME | CANCEL} BUILD}. */
public record AlterIndexBuild(QualifiedName name, Action action, Position position) implements Statement {

    public enum Action {
        PAUSE,
        RESUME,
        CANCEL
    }

    @Override
    public <R extends @Nullable Object> R accept(StatementVisitor<R> visitor) {
        return visitor.visitAlterIndexBuild(this);
    }
}
