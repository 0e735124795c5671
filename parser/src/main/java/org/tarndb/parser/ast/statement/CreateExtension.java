package org.tarndb.parser.ast.statement;

import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;

/** {@code CREATE EXTENSION name} or {@code COMMENT ON EXTENSION name}, without their other clauses. */
public record CreateExtension(Identifier name, Position position) implements Statement {}
