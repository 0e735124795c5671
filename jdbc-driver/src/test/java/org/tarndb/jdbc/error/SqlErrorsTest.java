package org.tarndb.jdbc.error;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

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
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

class SqlErrorsTest {
    @ParameterizedTest
    @EnumSource(ErrorCode.class)
    void everyCodeKeepsStateNumberMessageAndCause(ErrorCode code) {
        TarnException cause = new TarnException(code, "test message");
        SQLException e = SqlErrors.of(cause);
        assertEquals(code.sqlState(), e.getSQLState());
        assertEquals(code.number(), e.getErrorCode());
        assertEquals("test message", e.getMessage());
        assertSame(cause, e.getCause());
    }

    @Test
    void numbersIdentifyCodes() {
        Map<Integer, ErrorCode> byNumber = new HashMap<>();
        for (ErrorCode code : ErrorCode.values()) {
            assertEquals(code, byNumber.computeIfAbsent(code.number(), number -> code));
        }
    }

    /** Retry loops often look only at the exception class, so the class must agree with the error code. */
    @ParameterizedTest
    @EnumSource(ErrorCode.class)
    void exceptionClassMatchesRetryability(ErrorCode code) {
        SQLException e = SqlErrors.of(code, "x");
        boolean canceled = code.sqlState().startsWith("57");
        if (e instanceof SQLNonTransientException && !(e instanceof SQLNonTransientConnectionException)) {
            assertFalse(code.retryable());
        }
        if (e instanceof SQLTransientException) {
            assertTrue(code.retryable() || canceled);
        }
    }

    @Test
    void usesJdbcExceptionSubclasses() {
        assertClass(SQLSyntaxErrorException.class, ErrorCode.SYNTAX_ERROR, ErrorCode.UNDEFINED_TABLE);
        assertClass(SQLDataException.class, ErrorCode.NUMERIC_OUT_OF_RANGE, ErrorCode.DIVISION_BY_ZERO);
        assertClass(
                SQLIntegrityConstraintViolationException.class,
                ErrorCode.UNIQUE_VIOLATION,
                ErrorCode.NOT_NULL_VIOLATION);
        assertClass(
                SQLTransactionRollbackException.class, ErrorCode.DEADLOCK_DETECTED, ErrorCode.SERIALIZATION_FAILURE);
        assertClass(SQLTimeoutException.class, ErrorCode.QUERY_TIMEOUT);
        assertClass(SQLTransientException.class, ErrorCode.LOCK_TIMEOUT, ErrorCode.QUERY_CANCELED);
        assertClass(SQLFeatureNotSupportedException.class, ErrorCode.FEATURE_NOT_SUPPORTED);
        assertClass(SQLTransientConnectionException.class, ErrorCode.DATABASE_IN_USE);
        assertClass(
                SQLNonTransientConnectionException.class,
                ErrorCode.OUTCOME_UNKNOWN,
                ErrorCode.DATABASE_CLOSED,
                ErrorCode.CONNECTION_CLOSED,
                ErrorCode.INVALID_PROPERTY);
    }

    private static void assertClass(Class<? extends SQLException> expected, ErrorCode... codes) {
        for (ErrorCode code : codes) {
            assertSame(expected, SqlErrors.of(code, "x").getClass(), code.name());
        }
    }

    @Test
    void exposesDetailHintAndPosition() {
        TarnException cause = new TarnException(ErrorCode.SYNTAX_ERROR, "syntax error")
                .withDetail("Detail.")
                .withHint("Hint.")
                .withPosition(3, 7);
        SQLException e = SqlErrors.of(cause);
        assertInstanceOf(SQLSyntaxErrorException.class, e);
        assertEquals("42601", e.getSQLState());
        assertTrue(String.valueOf(e.getMessage()).contains("line 3, column 7"));
        assertSame(cause, SqlErrors.unwrap(new IllegalStateException(e)).orElseThrow());
        assertTrue(SqlErrors.unwrap(SqlErrors.notSupported("feature")).isPresent());
        assertTrue(SqlErrors.unwrap(new SQLException("from another driver")).isEmpty());
        assertSame(cause, e.getCause());
    }

    @Test
    void translatesUnexpectedThrowables() {
        IllegalStateException cause = new IllegalStateException("boom");
        SQLException e = SqlErrors.of(cause);
        assertEquals("XX000", e.getSQLState());
        assertSame(cause, SqlErrors.unwrap(e).orElseThrow().getCause());
        assertEquals("54000", SqlErrors.of(new StackOverflowError()).getSQLState());
        assertEquals(
                "53200", SqlErrors.of(new OutOfMemoryError("Java heap space")).getSQLState());
    }
}
