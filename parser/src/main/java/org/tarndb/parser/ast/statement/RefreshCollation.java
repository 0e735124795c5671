package org.tarndb.parser.ast.statement;

import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;

/** {@code ALTER COLLATION name REFRESH VERSION}. */
public record RefreshCollation(QualifiedName name, Position position) implements Statement {}
