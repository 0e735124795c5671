package org.tarndb.parser.ast;

public enum TrimSide {
    BOTH,
    LEADING,
    TRAILING
}
