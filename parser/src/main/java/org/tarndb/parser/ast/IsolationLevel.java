package org.tarndb.parser.ast;

/** The isolation levels of the SQL standard. */
public enum IsolationLevel {
    READ_UNCOMMITTED,
    READ_COMMITTED,
    REPEATABLE_READ,
    SERIALIZABLE
}
