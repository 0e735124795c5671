package org.tarndb.parser.ast.statement;

import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.Identifier;
import org.jspecify.annotations.Nullable;

/** {@code REINDEX {SCHEMA name | DATABASE [name]}}. */
public record ReindexAll(@Nullable Identifier schema, @Nullable Identifier database, boolean concurrently, Position position) implements Statement {}
