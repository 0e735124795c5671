package org.tarndb.parser.ast.statement;

/** The ON COMMIT clause of a temporary table. */
public enum OnCommit {
    PRESERVE_ROWS,
    DELETE_ROWS,
    DROP
}
