package org.tarndb.parser.error;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Position;

/**
 * A syntax error, with a position and an optional detail and hint. The fields follow PostgreSQL's error message style
 * guide, and the planner copies them into the engine's common error type.
 */
public final class ParseException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final String sqlState;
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
        this("42601", position, primaryMessage, detail, hint);
    }

    private ParseException(
            String sqlState, Position position, String primaryMessage, @Nullable String detail, @Nullable String hint) {
        super(primaryMessage + " (line " + position.line() + ", column " + position.column() + ")");
        this.sqlState = sqlState;
        this.detail = detail;
        this.position = position;
        this.primaryMessage = primaryMessage;
        this.hint = hint;
    }

    /** Creates an error with a specific SQLSTATE. */
    public static ParseException of(String sqlState, Position position, String primaryMessage) {
        return new ParseException(sqlState, position, primaryMessage, null, null);
    }

    /** Creates the error for valid PostgreSQL syntax that Tarn does not implement (SQLSTATE 0A000). */
    public static ParseException unsupported(Position position, String feature) {
        return of("0A000", position, feature + " is not supported");
    }

    /** Creates the error for a statement that exceeds a limit of the parser (SQLSTATE 54001). */
    public static ParseException tooComplex(Position position) {
        return new ParseException(
                "54001",
                position,
                "statement is too long or nested too deeply",
                null,
                "Split the statement, or move subqueries into a WITH clause.");
    }

    /** Returns a copy with a hint. */
    public ParseException withHint(String newHint) {
        return new ParseException(sqlState, position, primaryMessage, detail, newHint);
    }

    /** Returns a copy with a position in an enclosing text. */
    public ParseException at(Position outer) {
        return new ParseException(sqlState, outer, primaryMessage, detail, hint);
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

    /** Returns the SQLSTATE, which is 42601 for ordinary syntax errors. */
    public String sqlState() {
        return sqlState;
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
