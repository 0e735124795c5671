package org.tarndb.parser.ast.statement;

import org.tarndb.parser.ast.Position;

/** {@code SHUTDOWN [IMMEDIATELY]}. */
public record Shutdown(boolean immediately, Position position) implements Statement {}
