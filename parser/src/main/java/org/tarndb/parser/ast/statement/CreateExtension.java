package org.tarndb.parser.ast.statement;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;

/** {@code CREATE EXTENSION [IF NOT EXISTS] name [WITH] [SCHEMA schema] [VERSION version] [CASCADE]}. */
public record CreateExtension(
        Identifier name,
        boolean ifNotExists,
        @Nullable Identifier schema,
        @Nullable String version,
        boolean cascade,
        Position position)
        implements Statement {}
