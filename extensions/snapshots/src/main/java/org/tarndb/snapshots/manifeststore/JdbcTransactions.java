package org.tarndb.snapshots.manifeststore;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.env.Signal;

/**
 * A transaction runner that retries transient failures when that is safe.
 *
 * <p>Reads are always safe to retry. A write is retried if it failed before the commit was sent or the server reported
 * a rollback (SQLSTATE class 40). If the commit's response was lost, the caller must determine the outcome.
 * Thread-safe.
 */
final class JdbcTransactions {
    private static final int MAX_DOUBLINGS = 6;

    private final ConnectionSource connections;
    private final SqlDialect dialect;
    private final JdbcManifestStoreOptions options;
    private final SecretRedactor redactor;

    JdbcTransactions(
            ConnectionSource connections,
            SqlDialect dialect,
            JdbcManifestStoreOptions options,
            SecretRedactor redactor) {
        this.connections = connections;
        this.dialect = dialect;
        this.options = options;
        this.redactor = redactor;
    }

    /**
     * Runs a read in auto-commit mode.
     *
     * @param operation a verb phrase that follows "could not" in error messages
     */
    <T> T read(String operation, SqlWork<T> work) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                return readOnce(work);
            } catch (SQLException e) {
                if (attempt == options.attempts() || !SqlFailure.isTransient(e)) {
                    throw failed(operation, "", e);
                }
                pauseAfter(attempt);
            }
        }
    }

    /**
     * Runs a write transaction, which is durable on return.
     *
     * @param operation a verb phrase that follows "could not" in error messages
     * @param work returns true to commit or false to roll back
     * @return whether the transaction committed; false also after a duplicate key
     */
    boolean write(String operation, SqlWork<Boolean> work) throws IOException {
        for (int attempt = 1; ; attempt++) {
            Outcome outcome = writeOnce(work);
            SQLException failure = outcome.failure();
            if (failure == null) {
                return outcome.committed();
            }
            if (outcome.commitSent() && !SqlFailure.isRolledBack(failure)) {
                throw failed(operation, " (outcome unknown)", failure);
            }
            if (attempt == options.attempts() || !SqlFailure.isTransient(failure)) {
                throw failed(operation, " (nothing was changed)", failure);
            }
            pauseAfter(attempt);
        }
    }

    private <T> T readOnce(SqlWork<T> work) throws SQLException {
        Connection connection = connections.acquire();
        boolean usable = false;
        try {
            // Auto-commit lets each statement see all earlier commits at any isolation level.
            connection.setAutoCommit(true);
            T result = work.run(connection);
            usable = true;
            return result;
        } finally {
            connections.release(connection, usable);
        }
    }

    private Outcome writeOnce(SqlWork<Boolean> work) {
        Connection connection;
        try {
            connection = connections.acquire();
        } catch (SQLException e) {
            return new Outcome(false, false, e);
        }
        boolean usable = false;
        try {
            Outcome outcome = runOn(connection, work);
            usable = outcome.committed() || rollBackForReuse(connection, outcome.failure());
            return outcome;
        } finally {
            connections.release(connection, usable);
        }
    }

    private Outcome runOn(Connection connection, SqlWork<Boolean> work) {
        boolean commitSent = false;
        try {
            connection.setAutoCommit(false);
            dialect.beginWrite(connection);
            if (!work.run(connection)) {
                return new Outcome(false, false, null);
            }
            commitSent = true;
            connection.commit();
            return new Outcome(true, true, null);
        } catch (SQLException e) {
            return new Outcome(false, commitSent, SqlFailure.isDuplicateKey(e) ? null : e);
        }
    }

    private static boolean rollBackForReuse(Connection connection, @Nullable SQLException failure) {
        return DriverConnections.rollBack(connection) && (failure == null || !SqlFailure.isConnectionLost(failure));
    }

    private void pauseAfter(int attempt) {
        long maxDelayNanos = options.retryDelayNanos() << Math.min(attempt - 1, MAX_DOUBLINGS);
        long nanos =
                maxDelayNanos == 0 ? 0 : Math.floorMod(options.env().entropy().nextLong(), maxDelayNanos);
        options.env()
                .waits()
                .awaitUninterruptibly(new Signal(), options.env().clock().deadlineAfter(nanos));
    }

    private IOException failed(String operation, String outcome, SQLException e) {
        SQLException redacted = redactor.redact(e);
        return new IOException(
                redactor.redact("could not " + operation + " in manifest table " + options.table() + outcome
                        + ": SQLSTATE " + SqlFailure.state(e) + ", " + redacted.getMessage()),
                redacted);
    }

    /**
     * The result of one attempt.
     *
     * @param commitSent whether the transaction may have committed despite a failure
     * @param failure the error, or null; a duplicate key is not an error
     */
    private record Outcome(
            boolean committed, boolean commitSent, @Nullable SQLException failure) {}

    /** The body of a transaction, which runs again on each retry. */
    @FunctionalInterface
    interface SqlWork<T> {
        T run(Connection connection) throws SQLException;
    }
}
