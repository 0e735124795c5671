package org.tarndb.parser.ast;

public enum TruthValue {
    TRUE,
    FALSE,
    UNKNOWN
}
