package org.tarndb.planner.api;

/** The kind of result that a statement produces. */
public enum StatementKind {
    /** A statement that returns rows. */
    QUERY,
    /** A statement that returns the number of changed rows. */
    DML,
    /** A statement without a result, such as DDL or transaction control. */
    COMMAND
}
