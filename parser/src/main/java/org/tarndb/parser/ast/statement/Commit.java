package org.tarndb.parser.ast.statement;

import org.tarndb.parser.ast.Position;

/** {@code COMMIT [WORK] [AND [NO] CHAIN]}. */
public record Commit(boolean chain, Position position) implements Statement {}
