package org.tarndb.parser.ast;

/** The NULLS FIRST or NULLS LAST clause. */
public enum NullOrder {
    UNSPECIFIED,
    FIRST,
    LAST
}
