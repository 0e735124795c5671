package org.tarndb.parser.ast;

/** A {@code WHEN ... THEN ...} branch. */
public record WhenClause(Expression when, Expression then, Position position) implements Node {}
