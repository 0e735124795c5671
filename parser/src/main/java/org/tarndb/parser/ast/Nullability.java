package org.tarndb.parser.ast;

/** The NULL or NOT NULL clause. */
public enum Nullability {
    UNSPECIFIED,
    NULLABLE,
    NOT_NULL
}
