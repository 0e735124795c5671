package org.tarndb.planner.api;

/** What running a statement gives. */
public enum StatementKind {
    /** Rows. */
    QUERY,
    /** A number of rows changed. */
    DML,
    /** Nothing: DDL, transaction and session statements. */
    COMMAND
}
