package org.tarndb.parser.ast;

/** The ON DELETE or ON UPDATE action of a foreign key. {@code UNSPECIFIED} behaves like {@code NO_ACTION}. */
public enum ReferentialAction {
    UNSPECIFIED,
    NO_ACTION,
    RESTRICT,
    CASCADE,
    SET_NULL,
    SET_DEFAULT
}
