package org.tarndb.parser.ast.statement;

import org.tarndb.parser.ast.Position;

/** A CHECKPOINT statement. */
public record Checkpoint(Position position) implements Statement {}
