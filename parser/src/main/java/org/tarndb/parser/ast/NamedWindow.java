package org.tarndb.parser.ast;

/** An entry of the WINDOW clause: {@code name AS (specification)}. */
public record NamedWindow(Identifier name, WindowSpecification specification, Position position) implements Node {}
