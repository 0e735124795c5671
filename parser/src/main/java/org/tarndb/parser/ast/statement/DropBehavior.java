package org.tarndb.parser.ast.statement;

/** The treatment of dependent objects in a DROP. {@code UNSPECIFIED} behaves like {@code RESTRICT}. */
public enum DropBehavior {
    UNSPECIFIED,
    CASCADE,
    RESTRICT
}
