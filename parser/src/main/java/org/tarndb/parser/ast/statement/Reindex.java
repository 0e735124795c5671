package org.tarndb.parser.ast.statement;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;

/** {@code REINDEX {INDEX | TABLE} name [ONLINE ...]}. */
public record Reindex(
        Target target, QualifiedName name, @Nullable OnlineClause online, Position position) implements Statement {

    public enum Target {
        INDEX,
        TABLE
    }
}
