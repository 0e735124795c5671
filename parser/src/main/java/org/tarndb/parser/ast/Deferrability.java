package org.tarndb.parser.ast;

/** The DEFERRABLE and INITIALLY clauses of a constraint. */
public enum Deferrability {
    NOT_DEFERRABLE,
    INITIALLY_IMMEDIATE,
    INITIALLY_DEFERRED
}
