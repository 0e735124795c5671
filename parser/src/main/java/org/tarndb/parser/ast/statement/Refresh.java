package org.tarndb.parser.ast.statement;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;

/** {@code REFRESH MATERIALIZED VIEW [CONCURRENTLY] name [WITH [NO] DATA] [ONLINE ...]}. ONLINE implies CONCURRENTLY. */
public record Refresh(
        QualifiedName name,
        boolean concurrently,
        boolean withData,
        @Nullable OnlineClause online,
        Position position) implements Statement {}
