package org.tarndb.parser.ast.statement;

import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;

/** {@code SAVEPOINT name}. */
public record Savepoint(Identifier name, Position position) implements Statement {}
