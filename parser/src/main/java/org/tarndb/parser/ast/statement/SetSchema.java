package org.tarndb.parser.ast.statement;

import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;

/** {@code SET SCHEMA name}. A name written as a string is treated as a quoted identifier. */
public record SetSchema(Identifier name, Position position) implements Statement {}
