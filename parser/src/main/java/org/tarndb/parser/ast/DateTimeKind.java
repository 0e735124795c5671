package org.tarndb.parser.ast;

/** The type keyword of a {@link DateTimeLiteral}. */
public enum DateTimeKind {
    DATE,
    TIME,
    TIMESTAMP
}
