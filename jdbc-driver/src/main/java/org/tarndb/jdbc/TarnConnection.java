package org.tarndb.jdbc;

import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.tarndb.jdbc.embed.ConnectionSettings;
import org.tarndb.jdbc.embed.Lease;
import org.tarndb.jdbc.error.SqlErrors;
import org.tarndb.jdbc.escape.EscapeTranslator;
import org.tarndb.jdbc.metadata.CatalogRows;
import org.tarndb.planner.api.Session;
import org.tarndb.planner.session.SqlEngine;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.txn.IsolationLevel;

/** A JDBC connection backed by one {@link Session}. The package documentation describes thread safety. */
final class TarnConnection extends ConnectionOptions {
    private final ConnectionSettings settings;
    private final Lease lease;
    private final Session session;

    /** Serializes all access to the session and to its rows. */
    private final ReentrantLock lock = new ReentrantLock();

    private final AtomicBoolean closed = new AtomicBoolean();

    private TarnConnection(ConnectionSettings settings, Lease lease, Session session) {
        this.settings = settings;
        this.lease = lease;
        this.session = session;
        lease.notes().forEach(note -> warn(note, GENERAL_WARNING));
    }

    /** Opens a session as the settings ask; on failure the lease is given back. */
    static TarnConnection open(ConnectionSettings settings, Lease lease) {
        try {
            return new TarnConnection(settings, lease, openSession(settings, lease.engine()));
        } catch (RuntimeException | Error e) {
            lease.close();
            throw e;
        }
    }

    private static Session openSession(ConnectionSettings settings, SqlEngine engine) {
        Session session = engine.openSession();
        try {
            session.setIsolation(settings.isolation());
            session.setReadOnly(settings.readOnly());
            String schema = settings.schema();
            if (schema != null) {
                session.setSchema(schema);
            }
            return session;
        } catch (RuntimeException | Error e) {
            session.close();
            throw e;
        }
    }

    // Session access for statements and result sets

    /** Acquires the session lock. The caller must call {@link #unlockSession()}. */
    void lockSession() {
        lock.lock();
    }

    /** Acquires the session lock. If another thread holds it, cancels {@code statement} before waiting. */
    void cancelAndLockSession(TarnStatement statement) {
        if (!lock.tryLock()) {
            statement.cancelExecution();
            lock.lock();
        }
    }

    void unlockSession() {
        lock.unlock();
    }

    Session session() {
        return session;
    }

    ConnectionSettings settings() {
        return settings;
    }

    @Override
    void requireOpen() throws SQLException {
        if (closed.get()) {
            throw SqlErrors.of(ErrorCode.CONNECTION_CLOSED, "connection is closed");
        }
    }

    /** An operation that needs the session lock. */
    @FunctionalInterface
    interface Work<T extends @Nullable Object> {
        T run() throws SQLException;
    }

    /** Runs an operation under the session lock and translates engine errors to SQLExceptions. */
    <T extends @Nullable Object> T callLocked(Work<T> work) throws SQLException {
        lockSession();
        try {
            requireOpen();
            return work.run();
        } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
            throw SqlErrors.of(e);
        } finally {
            unlockSession();
        }
    }

    private void runLocked(Runnable work) throws SQLException {
        callLocked(() -> {
            work.run();
            return Boolean.TRUE;
        });
    }

    /**
     * Runs several auto-commit statements as one transaction. If a statement fails, the preceding ones are still
     * committed, unless the error rolled back the transaction.
     *
     * @throws SQLException the statement's error or, if the commit also fails, the commit's error with the statement's
     *     error suppressed
     */
    <T> T inOneTransaction(Work<T> work) throws SQLException {
        return callLocked(() -> {
            session.setAutoCommit(false);
            T result;
            try {
                result = work.run();
            } catch (SQLException | RuntimeException | Error e) {
                commitAfter(e);
                throw e;
            }
            session.setAutoCommit(true);
            return result;
        });
    }

    private void commitAfter(Throwable failure) throws SQLException {
        try {
            session.setAutoCommit(true);
        } catch (RuntimeException e) {
            SQLException commitError = SqlErrors.of(e);
            commitError.addSuppressed(failure);
            throw commitError;
        }
    }

    /** Returns whether auto-commit is on and no transaction block is open. */
    boolean commitsEachStatement() throws SQLException {
        return callLocked(() -> session.autoCommit() && !session.inTransaction());
    }

    // Statements

    @Override
    public Statement createStatement(int type, int concurrency, int holdability) throws SQLException {
        requireOpen();
        return new TarnStatement(this, isScrollable(type, concurrency, holdability));
    }

    @Override
    public PreparedStatement prepareStatement(String sql, int type, int concurrency, int holdability)
            throws SQLException {
        boolean scrollable = isScrollable(type, concurrency, holdability);
        return callLocked(
                () -> new TarnPreparedStatement(this, scrollable, session.prepare(EscapeTranslator.translate(sql))));
    }

    @Override
    public String nativeSQL(String sql) throws SQLException {
        return callLocked(() -> EscapeTranslator.translate(sql));
    }

    @Override
    public DatabaseMetaData getMetaData() throws SQLException {
        requireOpen();
        return new TarnDatabaseMetaData(this);
    }

    // Transactions

    @Override
    public boolean getAutoCommit() throws SQLException {
        return callLocked(session::autoCommit);
    }

    @Override
    public void setAutoCommit(boolean autoCommit) throws SQLException {
        runLocked(() -> session.setAutoCommit(autoCommit));
    }

    /** Fails in auto-commit mode, unless BEGIN has opened a transaction block. */
    private void requireTransaction(String operation) throws SQLException {
        if (commitsEachStatement()) {
            throw SqlErrors.of(ErrorCode.NO_ACTIVE_TRANSACTION, "cannot " + operation + " when auto-commit is enabled");
        }
    }

    @Override
    public void commit() throws SQLException {
        requireTransaction("commit");
        runLocked(session::commit);
    }

    @Override
    public void rollback() throws SQLException {
        requireTransaction("roll back");
        runLocked(session::rollback);
    }

    @Override
    public Savepoint setSavepoint() throws SQLException {
        requireTransaction("set a savepoint");
        return callLocked(() -> new TarnSavepoint(this, session.setSavepoint(null)));
    }

    @Override
    public Savepoint setSavepoint(String name) throws SQLException {
        requireTransaction("set a savepoint");
        return callLocked(() -> new TarnSavepoint(this, session.setSavepoint(name)));
    }

    @Override
    public void rollback(Savepoint savepoint) throws SQLException {
        requireTransaction("roll back");
        var target = TarnSavepoint.of(savepoint, this);
        runLocked(() -> session.rollbackTo(target));
    }

    @Override
    public void releaseSavepoint(Savepoint savepoint) throws SQLException {
        var target = TarnSavepoint.of(savepoint, this);
        runLocked(() -> session.release(target));
    }

    @Override
    public int getTransactionIsolation() throws SQLException {
        return callLocked(() -> switch (session.isolation()) {
            case READ_COMMITTED -> TRANSACTION_READ_COMMITTED;
            case REPEATABLE_READ -> TRANSACTION_REPEATABLE_READ;
            case SERIALIZABLE -> TRANSACTION_SERIALIZABLE;
        });
    }

    /** Sets the isolation level. READ UNCOMMITTED is upgraded to READ COMMITTED. */
    @Override
    public void setTransactionIsolation(int level) throws SQLException {
        IsolationLevel isolation = switch (level) {
            case TRANSACTION_READ_UNCOMMITTED, TRANSACTION_READ_COMMITTED -> IsolationLevel.READ_COMMITTED;
            case TRANSACTION_REPEATABLE_READ -> IsolationLevel.REPEATABLE_READ;
            case TRANSACTION_SERIALIZABLE -> IsolationLevel.SERIALIZABLE;
            default ->
                throw SqlErrors.of(ErrorCode.INVALID_PARAMETER_VALUE, "invalid transaction isolation level: " + level);
        };
        runLocked(() -> session.setIsolation(isolation));
    }

    @Override
    public boolean isReadOnly() throws SQLException {
        return callLocked(session::readOnly);
    }

    @Override
    public void setReadOnly(boolean readOnly) throws SQLException {
        runLocked(() -> session.setReadOnly(readOnly));
    }

    // Schema and catalog

    @Override
    public String getSchema() throws SQLException {
        return callLocked(session::schema);
    }

    /** Sets the schema by its stored name, which is lower case unless it was created with quotes. */
    @Override
    public void setSchema(String schema) throws SQLException {
        runLocked(() -> session.setSchema(schema));
    }

    @Override
    public String getCatalog() throws SQLException {
        requireOpen();
        return CatalogRows.CATALOG;
    }

    @Override
    public void setCatalog(String catalog) throws SQLException {
        requireOpen();
        if (!CatalogRows.CATALOG.equalsIgnoreCase(catalog)) {
            throw SqlErrors.of(ErrorCode.UNDEFINED_OBJECT, "catalog \"" + catalog + "\" does not exist");
        }
    }

    // Closing

    /** Rolls back the open transaction. A statement running on another thread fails with SQLSTATE 08003. */
    @Override
    public void close() throws SQLException {
        if (closed.compareAndSet(false, true)) {
            try {
                release();
            } catch (RuntimeException e) {
                throw SqlErrors.of(e);
            }
        }
    }

    private void release() {
        if (!lock.tryLock()) {
            session.stop();
            lock.lock();
        }
        try (lease) {
            session.close();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public boolean isClosed() {
        return closed.get();
    }

    /** Returns immediately, ignoring the timeout, because the database runs in this process. */
    @Override
    public boolean isValid(int timeoutSeconds) throws SQLException {
        StatementOptions.requireNotNegative(timeoutSeconds, "timeout");
        return !closed.get() && lease.isOpen();
    }

    /**
     * Stops the running statement and cleans up on the executor, or on this thread if the executor rejects the task.
     */
    @Override
    public void abort(@Nullable Executor executor) throws SQLException {
        if (executor == null) {
            throw SqlErrors.of(ErrorCode.INVALID_PARAMETER_VALUE, "executor must not be null");
        }
        if (closed.compareAndSet(false, true)) {
            session.stop();
            try {
                executor.execute(this::release);
            } catch (RejectedExecutionException e) {
                release();
                throw e;
            }
        }
    }
}
