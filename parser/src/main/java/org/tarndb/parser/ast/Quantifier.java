package org.tarndb.parser.ast;

/** The quantifier. SOME is parsed as ANY. */
public enum Quantifier {
    ANY,
    ALL
}
