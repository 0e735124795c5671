package org.tarndb.parser.error;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Position;

/**
 * A syntax error, with a position and an optional detail and hint. The fields follow PostgreSQL's error message style
 * guide, and the planner copies them into the engine's common error type.
 */
public final class ParseException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final transient Position position;
    private final String primaryMessage;
    private final @Nullable String detail;
    private final @Nullable String hint;

    /** Creates an error without a detail. */
    public ParseException(Position position, String primaryMessage, @Nullable String hint) {
        this(position, primaryMessage, null, hint);
    }

    /**
     * Creates an error.
     *
     * @param primaryMessage a short lower-case phrase
     * @param detail a sentence that lists the expected tokens, or null
     * @param hint a sentence that suggests a fix, or null
     */
    public ParseException(Position position, String primaryMessage, @Nullable String detail, @Nullable String hint) {
        super(primaryMessage + " (line " + position.line() + ", column " + position.column() + ")");
        this.detail = detail;
        this.position = position;
        this.primaryMessage = primaryMessage;
        this.hint = hint;
    }

    /** Returns the line number, starting at 1. */
    public int line() {
        return position.line();
    }

    /** Returns the column in code points, starting at 1. */
    public int column() {
        return position.column();
    }

    /** Returns the zero-based {@code char} index in the parsed text. */
    public int offset() {
        return position.offset();
    }

    /** Returns the SQLSTATE for syntax errors. */
    public String sqlState() {
        return "42601";
    }

    /** Returns the message without the position. */
    public String primaryMessage() {
        return primaryMessage;
    }

    public @Nullable String detail() {
        return detail;
    }

    public @Nullable String hint() {
        return hint;
    }
}
