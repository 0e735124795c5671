package org.tarndb.parser.ast.statement;

import org.tarndb.parser.ast.Position;

/** {@code COMMIT [WORK]}. */
public record Commit(Position position) implements Statement {}
