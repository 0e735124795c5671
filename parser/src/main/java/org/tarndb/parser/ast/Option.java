package org.tarndb.parser.ast;

/** A {@code name = value} entry of an option list. An identifier used as the value is parsed as a column reference. */
public record Option(Identifier name, Expression value, Position position) implements Node {}
