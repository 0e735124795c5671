package org.tarndb.parser.ast.statement;

import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;

/**
 * {@code CREATE OPERATOR} for an infix operator.
 *
 * @param function the function, whose signature has the types of the operands
 */
public record CreateOperator(QualifiedName name, QualifiedName function, Position position) implements Statement {}
