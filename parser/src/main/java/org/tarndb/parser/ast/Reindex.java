package org.tarndb.parser.ast;

import org.jspecify.annotations.Nullable;

/** {@code REINDEX {INDEX | TABLE} name [ONLINE ...]}. */
public record Reindex(
        Target target, QualifiedName name, @Nullable OnlineClause online, Position position) implements Statement {

    public enum Target {
        INDEX,
        TABLE
    }

    @Override
    public <R extends @Nullable Object> R accept(StatementVisitor<R> visitor) {
        return visitor.visitReindex(this);
    }
}
