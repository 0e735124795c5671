package org.tarndb.jdbc.error;

import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLNonTransientException;
import java.sql.SQLSyntaxErrorException;
import java.sql.SQLTimeoutException;
import java.sql.SQLTransactionRollbackException;
import java.sql.SQLTransientConnectionException;
import java.sql.SQLTransientException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * The translation between {@link TarnException} and {@link SQLException}. The {@link ErrorCode} determines the
 * SQLSTATE, the vendor code and the exception subclass (JDBC 4.3, section 8.5).
 *
 * <p>Applications can call {@link #unwrap} to read an error's detail, hint and position.
 */
public final class SqlErrors {
    private SqlErrors() {}

    /** Creates the exception for an error detected by the driver. */
    public static SQLException of(ErrorCode code, String message) {
        return of(code, message, null);
    }

    /** Creates the exception for an error detected by the driver, with an underlying cause. */
    public static SQLException of(ErrorCode code, String message, @Nullable Throwable cause) {
        return create(new TarnException(code, message, cause));
    }

    /**
     * Translates anything thrown by the engine. An unexpected exception becomes an internal error (SQLSTATE XX000) and
     * leaves the connection usable.
     */
    public static SQLException of(Throwable thrown) {
        if (thrown instanceof TarnException error) {
            return create(error);
        }
        if (thrown instanceof StackOverflowError) {
            return create(new TarnException(ErrorCode.LIMIT_EXCEEDED, "stack depth limit exceeded", thrown)
                    .withHint("Reduce the nesting depth of the statement."));
        }
        if (thrown instanceof OutOfMemoryError) {
            return create(new TarnException(ErrorCode.OUT_OF_MEMORY, "out of memory: " + thrown.getMessage(), thrown)
                    .withHint("Increase the heap size with -Xmx, or read less data at a time."));
        }
        TarnException internal = TarnException.internal("unexpected " + thrown);
        internal.initCause(thrown);
        return create(internal);
    }

    /**
     * Returns the structured error behind an exception, with its primary message, detail, hint and position. Searches
     * the cause chain, so it also works for batch failures and for exceptions wrapped by a pool or framework.
     *
     * @return the error, or empty if the exception did not come from Tarn
     */
    public static Optional<TarnException> unwrap(Throwable exception) {
        for (Throwable cause = exception; cause != null; cause = cause.getCause()) {
            if (cause instanceof TarnException error) {
                return Optional.of(error);
            }
        }
        return Optional.empty();
    }

    /** Creates the exception for an unsupported JDBC feature. */
    public static SQLFeatureNotSupportedException notSupported(String feature) {
        return (SQLFeatureNotSupportedException) of(ErrorCode.FEATURE_NOT_SUPPORTED, feature + " is not supported");
    }

    private static SQLException create(TarnException cause) {
        ErrorCode code = cause.code();
        String message = cause.getMessage();
        String state = cause.sqlState();
        int number = code.number();
        return switch (code) {
            case QUERY_TIMEOUT -> new SQLTimeoutException(message, state, number, cause);
            case FEATURE_NOT_SUPPORTED -> new SQLFeatureNotSupportedException(message, state, number, cause);
            case CANNOT_CONNECT, DATABASE_IN_USE -> new SQLTransientConnectionException(message, state, number, cause);
            default -> fromSqlStateClass(code, state, message, cause);
        };
    }

    private static SQLException fromSqlStateClass(ErrorCode code, String state, String message, Throwable cause) {
        int number = code.number();
        return switch (state.substring(0, 2)) {
            case "07", "3F", "42" -> new SQLSyntaxErrorException(message, state, number, cause);
            case "08" -> new SQLNonTransientConnectionException(message, state, number, cause);
            case "21", "22" -> new SQLDataException(message, state, number, cause);
            case "23" -> new SQLIntegrityConstraintViolationException(message, state, number, cause);
            case "40" -> new SQLTransactionRollbackException(message, state, number, cause);
            // A canceled statement may succeed when it is retried.
            case "57" -> new SQLTransientException(message, state, number, cause);
            default ->
                code.retryable()
                        ? new SQLTransientException(message, state, number, cause)
                        : new SQLNonTransientException(message, state, number, cause);
        };
    }

    /** Returns an argument, or fails with SQLSTATE 22023 if it is negative. */
    public static int requireNotNegative(int value, String name) throws SQLException {
        return (int) requireNotNegative((long) value, name);
    }

    /** Returns an argument, or fails with SQLSTATE 22023 if it is negative. */
    public static long requireNotNegative(long value, String name) throws SQLException {
        if (value < 0) {
            throw of(ErrorCode.INVALID_PARAMETER_VALUE, name + " must not be negative: " + value);
        }
        return value;
    }
}
