package org.tarndb.parser.ast.statement;

import org.tarndb.parser.ast.Position;

/** {@code SHUTDOWN}. */
public record Shutdown(Position position) implements Statement {}
