package org.tarndb.parser.ast.statement;

import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;

/** {@code RELEASE [SAVEPOINT] name}. */
public record ReleaseSavepoint(Identifier name, Position position) implements Statement {}
