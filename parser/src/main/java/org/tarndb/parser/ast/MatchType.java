package org.tarndb.parser.ast;

/** The MATCH clause of a foreign key, which determines how nulls are treated. The default is SIMPLE. */
public enum MatchType {
    SIMPLE,
    FULL,
    PARTIAL
}
