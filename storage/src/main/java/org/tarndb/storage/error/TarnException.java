package org.tarndb.storage.error;

import java.io.Serial;
import java.io.Serializable;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * An error reported by the engine: an {@link ErrorCode}, a primary message, and an optional detail, hint and position.
 *
 * <p>The fields follow PostgreSQL's error message style guide. The primary message is a short phrase that starts in
 * lower case and has no final period. The detail and the hint are complete sentences. {@link #getMessage()} combines
 * them:
 *
 * <pre>
 * relation "ordres" does not exist (line 1, column 15)
 *   Hint: Did you mean "orders"?
 * </pre>
 *
 * <p>The fields are immutable, so an exception can be passed between threads. The {@code with} methods return copies.
 */
public final class TarnException extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1L;

    /** A longer context is not extended, so that endless recursion does not produce a huge error. */
    private static final int MAX_CONTEXT_LENGTH = 4096;

    /** A location in the statement text. Lines and columns start at 1. */
    public record Position(int line, int column) implements Serializable {}

    /** The table and the column or constraint that a constraint violation concerns. A domain has no table. */
    public record Subject(
            @Nullable String schema,
            @Nullable String table,
            @Nullable String column,
            @Nullable String constraint,
            @Nullable String dataType)
            implements Serializable {
        public Subject(
                @Nullable String schema, @Nullable String table, @Nullable String column, @Nullable String constraint) {
            this(schema, table, column, constraint, null);
        }
    }

    private final ErrorCode code;
    private final String primaryMessage;
    private final @Nullable String detail;
    private final @Nullable String hint;
    private final @Nullable Position position;
    private final @Nullable Subject subject;

    // These fields are assigned only in a new copy.
    private String sqlState;
    private @Nullable String context;
    private boolean isDeferred;

    public TarnException(ErrorCode code, String message) {
        this(code, message, null);
    }

    public TarnException(ErrorCode code, String message, @Nullable Throwable cause) {
        this(code, message, null, null, null, null, cause);
    }

    private TarnException(
            ErrorCode code,
            String message,
            @Nullable String detail,
            @Nullable String hint,
            @Nullable Position position,
            @Nullable Subject subject,
            @Nullable Throwable cause) {
        this.code = code;
        this.sqlState = code.sqlState();
        this.primaryMessage = message;
        this.detail = detail;
        this.hint = hint;
        this.position = position;
        this.subject = subject;
        if (cause != null) {
            initCause(cause);
        }
    }

    /** Creates the error for a violated invariant (SQLSTATE XX000). */
    public static TarnException internal(String message) {
        return new TarnException(ErrorCode.INTERNAL_ERROR, message)
                .withHint("This is a bug in Tarn. Please report it with the statement that caused it.");
    }

    /** Creates the error for a write that cannot proceed until a migration has ended. */
    public static TarnException migrationConflict(@Nullable TarnException cause) {
        return new TarnException(
                ErrorCode.MIGRATION_CONFLICT, "could not serialize access due to a concurrent migration", cause);
    }

    /** Returns a copy with a detail: facts that do not fit in the primary message. */
    public TarnException withDetail(@Nullable String newDetail) {
        return copy(newDetail, hint, position, subject);
    }

    /** Returns a copy with a hint: advice on how to fix the problem. */
    public TarnException withHint(@Nullable String newHint) {
        return copy(detail, newHint, position, subject);
    }

    /** Returns a copy with a position in the statement text. Lines and columns start at 1. */
    public TarnException withPosition(int line, int column) {
        return copy(detail, hint, new Position(line, column), subject);
    }

    /** Returns a copy that names the violated constraint. */
    public TarnException withSubject(Subject newSubject) {
        return copy(detail, hint, position, newSubject);
    }

    /** Returns a copy that reports a SQLSTATE of a routine's choice. Its {@link #code} is unchanged. */
    public TarnException withSqlState(String state) {
        TarnException copy = copy(detail, hint, position, subject);
        copy.sqlState = state;
        return copy;
    }

    /** Returns a copy that is marked as the failure of work that an earlier statement of a migration has deferred. */
    public TarnException asDeferred() {
        TarnException copy = copy(detail, hint, position, subject);
        copy.isDeferred = true;
        return copy;
    }

    /** Returns whether the error belongs to an earlier statement, so that no exception handler may catch it. */
    public boolean isDeferred() {
        return isDeferred;
    }

    /**
     * Returns a copy whose context has another line, which names a routine or statement that the error has left. The
     * copy has no position, because that refers to a text other than the client's statement.
     */
    public TarnException withContext(String line) {
        if (context != null && context.length() > MAX_CONTEXT_LENGTH) {
            return this;
        }
        TarnException copy = copy(detail, hint, null, subject);
        copy.context = context == null ? line : context + "\n" + line;
        return copy;
    }

    private TarnException inherit(TarnException original) {
        sqlState = code == original.code ? original.sqlState : sqlState;
        context = original.context;
        isDeferred = original.isDeferred;
        return this;
    }

    /** Returns a copy without the cause and the suppressed exceptions. */
    public TarnException withoutCause() {
        return new TarnException(code, primaryMessage, detail, hint, position, subject, null).inherit(this);
    }

    /** Returns an error that has only this code, for a user who may not see the values that the message quotes. */
    public TarnException withoutMessage() {
        return new TarnException(code, code.name().toLowerCase(Locale.ROOT).replace('_', ' '))
                .withDetail("The message is withheld because it may quote a row that the user cannot read.");
    }

    /** Returns the error to report in place of this one if the failed operation may have taken effect. */
    public TarnException asUnknownOutcome(String message) {
        return code.sqlState().equals(ErrorCode.OUTCOME_UNKNOWN.sqlState())
                ? this
                : wrap(ErrorCode.OUTCOME_UNKNOWN, message + ": " + primaryMessage)
                        .withHint("Check the outcome before retrying.");
    }

    /** Returns a new error that has this one as its cause and keeps its detail, hint and position. */
    public TarnException wrap(ErrorCode newCode, String message) {
        return new TarnException(newCode, message, detail, hint, position, subject, this).inherit(this);
    }

    private TarnException copy(
            @Nullable String newDetail,
            @Nullable String newHint,
            @Nullable Position newPosition,
            @Nullable Subject newSubject) {
        TarnException copy = new TarnException(
                        code, primaryMessage, newDetail, newHint, newPosition, newSubject, getCause())
                .inherit(this);
        copy.setStackTrace(getStackTrace());
        for (Throwable suppressed : getSuppressed()) {
            copy.addSuppressed(suppressed);
        }
        return copy;
    }

    public ErrorCode code() {
        return code;
    }

    /** Returns the SQLSTATE that clients see. It differs from that of the code only if a routine raised the error. */
    public String sqlState() {
        return sqlState;
    }

    /** Returns the routines and statements in which the error occurred, one per line and innermost first, or null. */
    public @Nullable String context() {
        return context;
    }

    /** Returns the message without the detail, hint and position. */
    public String primaryMessage() {
        return primaryMessage;
    }

    public @Nullable String detail() {
        return detail;
    }

    public @Nullable Subject subject() {
        return subject;
    }

    public @Nullable String hint() {
        return hint;
    }

    public @Nullable Position position() {
        return position;
    }

    /** Returns the primary message and the position, followed by the detail, hint and context on separate lines. */
    @Override
    public String getMessage() {
        return primaryMessage
                + (position == null ? "" : " (line " + position.line() + ", column " + position.column() + ")")
                + (detail == null ? "" : "\n  Detail: " + detail)
                + (hint == null ? "" : "\n  Hint: " + hint)
                + (context == null ? "" : "\n  Where: " + context);
    }
}
