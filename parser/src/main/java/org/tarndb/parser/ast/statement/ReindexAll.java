package org.tarndb.parser.ast.statement;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;

/** {@code REINDEX {SCHEMA name | DATABASE [name]}}. */
public record ReindexAll(
        @Nullable Identifier schema, @Nullable Identifier database, boolean concurrently, Position position)
        implements Statement {}
