package org.tarndb.parser.ast.statement;

import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;

/**
 * {@code CREATE DOMAIN}.
 *
 * @param value the base type, default and constraints, in the form of a column named {@code value}
 */
public record CreateDomain(QualifiedName name, ColumnDefinition value, Position position) implements Statement {}
