package org.tarndb.parser.ast.statement;

import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.expression.Expression;

/** {@code SET DATABASE name value}, which sets a persistent database property. */
public record SetDatabase(Identifier name, Expression value, Position position) implements Statement {}
