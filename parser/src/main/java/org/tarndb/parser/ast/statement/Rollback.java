package org.tarndb.parser.ast.statement;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;

/** {@code ROLLBACK [WORK] [TO [SAVEPOINT] savepoint | AND [NO] CHAIN]}. */
public record Rollback(@Nullable Identifier savepoint, boolean chain, Position position) implements Statement {}
