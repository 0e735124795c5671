package org.tarndb.parser.script;

/** A token category for syntax highlighting. */
public enum TokenClass {
    /** A reserved word. */
    KEYWORD,
    /** A non-reserved keyword, which may also be an identifier. */
    SOFT_KEYWORD,
    /** A quoted or unquoted identifier. */
    IDENTIFIER,
    /** A character or binary string literal. */
    STRING,
    /** A numeric literal. */
    NUMBER,
    /** A {@code ?} or {@code $n} parameter marker. */
    PARAMETER,
    /** An operator or punctuation. */
    SYMBOL,
    /** A line or block comment. */
    COMMENT,
    /** Spaces and line breaks. */
    WHITESPACE,
    /** An invalid token, or an unterminated quote or comment. */
    ERROR
}
