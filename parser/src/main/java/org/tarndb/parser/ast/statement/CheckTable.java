package org.tarndb.parser.ast.statement;

import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;

/** {@code CHECK TABLE table}. */
public record CheckTable(QualifiedName table, Position position) implements Statement {}
