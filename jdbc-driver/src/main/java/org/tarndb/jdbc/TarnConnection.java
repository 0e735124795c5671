package org.tarndb.jdbc;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.Reader;
import java.io.Writer;
import java.sql.Array;
import java.sql.Blob;
import java.sql.CallableStatement;
import java.sql.ClientInfoStatus;
import java.sql.Clob;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.NClob;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLClientInfoException;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.SQLXML;
import java.sql.Savepoint;
import java.sql.Statement;
import java.sql.Struct;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.jdbc.convert.ArrayValue;
import org.tarndb.jdbc.convert.BinaryLob;
import org.tarndb.jdbc.convert.ColumnReader;
import org.tarndb.jdbc.convert.TextLob;
import org.tarndb.jdbc.error.SqlErrors;
import org.tarndb.planner.api.ChangeListener;
import org.tarndb.planner.api.ConnectionSettings;
import org.tarndb.planner.api.ListRows;
import org.tarndb.planner.api.Notification;
import org.tarndb.planner.api.NotificationInbox;
import org.tarndb.planner.api.NotificationListener;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.api.Session;
import org.tarndb.planner.api.Subscription;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.metrics.Metrics;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TextStyle;
import org.tarndb.storage.type.TypeKind;

/** A JDBC connection backed by one {@link Session}. The package documentation describes thread safety. */
final class TarnConnection
        implements Connection, JdbcWrapper, CopyStreams, TransactionProbe, MetricsProbe, Notifications, Subscriptions {
    private static final String ISOLATION_SETTING = "transaction_isolation";

    /** The SQLSTATE for "option value changed" (ISO/IEC 9075-3). */
    private static final String OPTION_CHANGED = "01S02";
    /** The SQLSTATE for a generic warning. */
    static final String GENERAL_WARNING = "01000";

    private final ConnectionSettings settings;

    private final Session session;

    /** Serializes all access to the session and to its rows. */
    private final ReentrantLock lock = new ReentrantLock();

    private final AtomicBoolean closed = new AtomicBoolean();

    /** Whether another session has terminated this one, which the next thread to find it unused must close. */
    private volatile boolean terminated;

    private final Object optionsLock = new Object();

    @GuardedBy("optionsLock")
    private final Properties clientInfo = new Properties();

    private final Warnings warnings = new Warnings();

    private volatile int networkTimeoutMillis;
    private volatile int defaultHoldability = ResultSet.HOLD_CURSORS_OVER_COMMIT;

    /** The result sets that close when the open transaction ends. Accessed under the session lock. */
    private final List<TarnResultSet> unheldResultSets = new ArrayList<>(0);

    TarnConnection(ConnectionSettings settings, Session session) {
        this.settings = settings;

        this.session = session;
        for (String message : session.startupWarnings()) {
            warnings.add(message, GENERAL_WARNING);
        }
        session.setOwner(new Session.Owner() {
            @Override
            public boolean isIdle() {
                return !lock.isLocked();
            }

            @Override
            public void terminate() {
                terminated = true;
                releaseIfTerminated();
            }
        });
    }

    // Session access for statements and result sets

    /** Returns the name of a type for metadata, which remains usable after the connection is closed. */
    String typeName(SqlType type) throws SQLException {
        return type.kind() == TypeKind.ARRAY && !isClosed()
                ? callLocked(() -> session.typeName(type))
                : type.shortName();
    }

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
        releaseIfTerminated();
    }

    /** Never waits for the session lock, because two sessions may terminate each other. */
    private void releaseIfTerminated() {
        if (terminated && !lock.isHeldByCurrentThread() && lock.tryLock()) {
            try {
                closed.set(true);
                session.close();
            } finally {
                lock.unlock();
            }
        }
    }

    /** Arranges for a result set to close with the open transaction, if there is one. Requires the session lock. */
    void closeWithTransaction(TarnResultSet resultSet) {
        if (session.inTransaction()) {
            unheldResultSets.removeIf(TarnResultSet::isClosed);
            unheldResultSets.add(resultSet);
        }
    }

    /** Ends the transaction if a fetch error requires that, and returns the error. Called under the session lock. */
    SQLException onFetchError(SQLException error) {
        SqlErrors.unwrap(error).ifPresent(session::onFetchError);
        return error;
    }

    /** Releases the session lock after an operation that may have ended the transaction. */
    void finishAndUnlockSession() throws SQLException {
        try {
            while (!unheldResultSets.isEmpty() && !session.inTransaction()) {
                unheldResultSets.remove(unheldResultSets.size() - 1).close();
            }
        } finally {
            unlockSession();
        }
    }

    Session session() {
        return session;
    }

    ConnectionSettings settings() {
        return settings;
    }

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
            finishAndUnlockSession();
        }
    }

    private void runLocked(Runnable work) throws SQLException {
        callLocked(() -> {
            work.run();
            return Boolean.TRUE;
        });
    }

    /** Returns whether auto-commit is on and no transaction block is open. */
    boolean commitsEachStatement() throws SQLException {
        return callLocked(this::isAutoCommitting);
    }

    private boolean isAutoCommitting() {
        return session.autoCommit() && !session.inTransaction();
    }

    // Statements

    @Override
    public Statement createStatement(int type, int concurrency, int holdability) throws SQLException {
        requireOpen();
        return new TarnStatement(this, isScrollable(type, concurrency), checkHoldability(holdability));
    }

    @Override
    public PreparedStatement prepareStatement(String sql, int type, int concurrency, int holdability)
            throws SQLException {
        return prepare(sql, isScrollable(type, concurrency), checkHoldability(holdability), null);
    }

    private PreparedStatement prepare(String sql, boolean scrollable, int holdability, @Nullable KeyColumns keys)
            throws SQLException {
        return callLocked(() -> new TarnPreparedStatement(
                this,
                scrollable,
                holdability,
                KeyColumns.prepare(EscapeTranslator.translate(sql, session), keys, session::prepare)));
    }

    @Override
    public void setNotificationListener(NotificationListener listener) throws SQLException {
        runLocked(() -> session.setNotificationListener(listener));
    }

    @Override
    public Subscription subscribe(List<String> tables, ChangeListener listener) throws SQLException {
        return callLocked(() -> startSubscription(null, tables, 0, listener));
    }

    @Override
    public Subscription subscribe(String name, List<String> tables, long position, ChangeListener listener)
            throws SQLException {
        return callLocked(() -> startSubscription(name, tables, position, listener));
    }

    private Subscription startSubscription(
            @Nullable String name, List<String> tables, long position, ChangeListener listener) throws SQLException {
        if (!session.isOpen()) {
            throw SqlErrors.of(ErrorCode.CONNECTION_CLOSED, "connection is closed");
        }
        ArrayValue.Owner owner = valueOwner();
        return session.slots().subscribe(name, tables, position, listener, (type, value) -> {
            try {
                return ColumnReader.of(type, owner).readObject(ListRows.ofValue(type, value), 0);
            } catch (SQLException e) {
                throw new IllegalStateException(e);
            }
        });
    }

    @Override
    public List<Notification> pollNotifications() throws SQLException {
        return callLocked(() -> {
            NotificationInbox inbox = session.notifications();
            if (!session.isOpen()) {
                throw SqlErrors.of(ErrorCode.CONNECTION_CLOSED, "connection is closed");
            }
            return Stream.generate(inbox::poll)
                    .limit(inbox.backlog())
                    .filter(Objects::nonNull)
                    .toList();
        });
    }

    @Override
    public void setCopyInput(@Nullable Reader input) throws SQLException {
        runLocked(() -> session.setCopyInput(input));
    }

    @Override
    public void setCopyInputStream(@Nullable InputStream input) throws SQLException {
        runLocked(() -> session.setCopyInputStream(input));
    }

    @Override
    public void setCopyOutputStream(@Nullable OutputStream output) throws SQLException {
        runLocked(() -> session.setCopyOutputStream(output));
    }

    @Override
    public void setCopyOutput(@Nullable Writer output) throws SQLException {
        runLocked(() -> session.setCopyOutput(output));
    }

    @Override
    public Supplier<Optional<Metrics>> metrics() throws SQLException {
        String name = callLocked(session::databaseName);
        return () -> Optional.ofNullable(TarnDriver.SESSIONS.findMetrics(name));
    }

    @Override
    public String nativeSQL(String sql) throws SQLException {
        return callLocked(() -> EscapeTranslator.translate(sql, session));
    }

    @Override
    public DatabaseMetaData getMetaData() throws SQLException {
        requireOpen();
        return new TarnDatabaseMetaData(this);
    }

    // Transactions

    @Override
    public boolean inTransaction() throws SQLException {
        return callLocked(session::inTransaction);
    }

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
            throw autoCommitError(operation);
        }
    }

    private static SQLException autoCommitError(String operation) {
        return SqlErrors.of(ErrorCode.NO_ACTIVE_TRANSACTION, "cannot " + operation + " when auto-commit is enabled");
    }

    @Override
    public void commit() throws SQLException {
        lockSession();
        try {
            requireOpen();
            if (isAutoCommitting()) {
                throw autoCommitError("commit");
            }
            session.setNoticeListener(warnings); // Deferred triggers can send notices.
            session.commit();
        } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
            throw SqlErrors.of(e);
        } finally {
            finishAndUnlockSession();
        }
    }

    @Override
    public void rollback() throws SQLException {
        // Not through callLocked, which allocates: a pool would pass on a transaction that it could not roll back.
        lockSession();
        try {
            requireOpen();
            if (isAutoCommitting()) {
                throw autoCommitError("roll back");
            }
            session.rollback();
        } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
            throw SqlErrors.of(e);
        } finally {
            finishAndUnlockSession();
        }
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
        return callLocked(() -> switch (Objects.requireNonNull(session.setting(ISOLATION_SETTING))) {
            case "serializable" -> TRANSACTION_SERIALIZABLE;
            case "repeatable read" -> TRANSACTION_REPEATABLE_READ;
            case "read uncommitted" -> TRANSACTION_READ_UNCOMMITTED;
            default -> TRANSACTION_READ_COMMITTED;
        });
    }

    /** Sets the isolation level. READ UNCOMMITTED behaves like READ COMMITTED. */
    @Override
    public void setTransactionIsolation(int level) throws SQLException {
        String isolation = switch (level) {
            case TRANSACTION_READ_UNCOMMITTED -> "READ UNCOMMITTED";
            case TRANSACTION_READ_COMMITTED -> "READ COMMITTED";
            case TRANSACTION_REPEATABLE_READ -> "REPEATABLE READ";
            case TRANSACTION_SERIALIZABLE -> "SERIALIZABLE";
            default ->
                throw SqlErrors.of(ErrorCode.INVALID_PARAMETER_VALUE, "invalid transaction isolation level: " + level);
        };
        runLocked(() -> session.set(ISOLATION_SETTING, isolation));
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
    public @Nullable String getSchema() throws SQLException {
        return callLocked(() -> Optional.ofNullable(session.schema())).orElse(null);
    }

    /** Sets the schema by its stored name, which is lower case unless it was created with quotes. */
    @Override
    public void setSchema(@Nullable String schema) throws SQLException {
        runLocked(() -> {
            if (schema == null) {
                session.set("search_path", null);
            } else {
                session.setSchema(schema);
            }
        });
    }

    @Override
    public String getCatalog() throws SQLException {
        requireOpen();
        return Session.CATALOG;
    }

    @Override
    public void setCatalog(String catalog) throws SQLException {
        requireOpen();
        if (!Session.CATALOG.equalsIgnoreCase(catalog)) {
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
        try {
            session.close();
        } finally {
            lock.unlock();
            session.awaitNotificationListener();
        }
    }

    @Override
    public boolean isClosed() {
        return closed.get();
    }

    /** Returns immediately, ignoring the timeout, because the database runs in this process. */
    @Override
    public boolean isValid(int timeoutSeconds) throws SQLException {
        SqlErrors.requireNotNegative(timeoutSeconds, "timeout");
        return !closed.get() && session.isOpen();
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

    // Statement overloads

    @Override
    public Statement createStatement() throws SQLException {
        return createStatement(ResultSet.TYPE_FORWARD_ONLY, ResultSet.CONCUR_READ_ONLY);
    }

    @Override
    public Statement createStatement(int type, int concurrency) throws SQLException {
        return createStatement(type, concurrency, defaultHoldability);
    }

    @Override
    public PreparedStatement prepareStatement(String sql) throws SQLException {
        return prepareStatement(sql, ResultSet.TYPE_FORWARD_ONLY, ResultSet.CONCUR_READ_ONLY);
    }

    @Override
    public PreparedStatement prepareStatement(String sql, int type, int concurrency) throws SQLException {
        return prepareStatement(sql, type, concurrency, defaultHoldability);
    }

    @Override
    public PreparedStatement prepareStatement(String sql, int autoGeneratedKeys) throws SQLException {
        return prepare(sql, false, defaultHoldability, KeyColumns.of(autoGeneratedKeys));
    }

    @Override
    public PreparedStatement prepareStatement(String sql, int[] columnIndexes) throws SQLException {
        return prepare(sql, false, defaultHoldability, KeyColumns.of(columnIndexes));
    }

    @Override
    public PreparedStatement prepareStatement(String sql, String[] columnNames) throws SQLException {
        return prepare(sql, false, defaultHoldability, KeyColumns.of(columnNames));
    }

    /**
     * Validates result set options and returns whether they request scrolling. Unsupported options are downgraded with
     * a warning, as JDBC specifies.
     */
    private boolean isScrollable(int type, int concurrency) throws SQLException {
        if (concurrency != ResultSet.CONCUR_READ_ONLY) {
            requireValidOption(concurrency == ResultSet.CONCUR_UPDATABLE, "result set concurrency", concurrency);
            warnings.add("CONCUR_UPDATABLE is not supported; using CONCUR_READ_ONLY", OPTION_CHANGED);
        }
        if (type == ResultSet.TYPE_SCROLL_SENSITIVE) {
            warnings.add("TYPE_SCROLL_SENSITIVE is not supported; using TYPE_SCROLL_INSENSITIVE", OPTION_CHANGED);
            return true;
        }
        requireValidOption(
                type == ResultSet.TYPE_FORWARD_ONLY || type == ResultSet.TYPE_SCROLL_INSENSITIVE,
                "result set type",
                type);
        return type == ResultSet.TYPE_SCROLL_INSENSITIVE;
    }

    private static int checkHoldability(int holdability) throws SQLException {
        requireValidOption(
                holdability == ResultSet.HOLD_CURSORS_OVER_COMMIT || holdability == ResultSet.CLOSE_CURSORS_AT_COMMIT,
                "result set holdability",
                holdability);
        return holdability;
    }

    private static void requireValidOption(boolean valid, String option, int value) throws SQLException {
        if (!valid) {
            throw SqlErrors.of(ErrorCode.INVALID_PARAMETER_VALUE, "invalid " + option + ": " + value);
        }
    }

    // Warnings

    @Override
    public @Nullable SQLWarning getWarnings() throws SQLException {
        requireOpen();
        return warnings.first();
    }

    @Override
    public void clearWarnings() throws SQLException {
        requireOpen();
        warnings.clear();
    }

    // Settings that do not affect the session

    @Override
    public int getHoldability() throws SQLException {
        requireOpen();
        return defaultHoldability;
    }

    @Override
    public void setHoldability(int holdability) throws SQLException {
        requireOpen();
        defaultHoldability = checkHoldability(holdability);
    }

    /** Stores the timeout, which has no effect on an embedded database. */
    @Override
    public void setNetworkTimeout(@Nullable Executor executor, int milliseconds) throws SQLException {
        requireOpen();
        networkTimeoutMillis = SqlErrors.requireNotNegative(milliseconds, "network timeout");
    }

    @Override
    public int getNetworkTimeout() throws SQLException {
        requireOpen();
        return networkTimeoutMillis;
    }

    @Override
    public Map<String, Class<?>> getTypeMap() throws SQLException {
        requireOpen();
        return Map.of();
    }

    @Override
    public void setTypeMap(@Nullable Map<String, Class<?>> map) throws SQLException {
        requireOpen();
        if (map != null && !map.isEmpty()) {
            throw SqlErrors.notSupported("custom type mapping");
        }
    }

    // Client info: any name is accepted and stored for the application's use

    @Override
    public void setClientInfo(String name, @Nullable String value) throws SQLClientInfoException {
        requireOpenForClientInfo(Map.of(name, ClientInfoStatus.REASON_UNKNOWN));
        synchronized (optionsLock) {
            if (value == null) {
                clientInfo.remove(name);
            } else {
                clientInfo.setProperty(name, value);
            }
        }
    }

    @Override
    public void setClientInfo(Properties properties) throws SQLClientInfoException {
        requireOpenForClientInfo(properties.stringPropertyNames().stream()
                .collect(Collectors.toMap(name -> name, name -> ClientInfoStatus.REASON_UNKNOWN)));
        synchronized (optionsLock) {
            clientInfo.clear();
            for (String name : properties.stringPropertyNames()) {
                clientInfo.setProperty(name, properties.getProperty(name));
            }
        }
    }

    private void requireOpenForClientInfo(Map<String, ClientInfoStatus> failed) throws SQLClientInfoException {
        try {
            requireOpen();
        } catch (SQLException e) {
            throw new SQLClientInfoException(e.getMessage(), e.getSQLState(), e.getErrorCode(), failed, e);
        }
    }

    @Override
    public @Nullable String getClientInfo(String name) throws SQLException {
        requireOpen();
        synchronized (optionsLock) {
            return clientInfo.getProperty(name);
        }
    }

    @Override
    public Properties getClientInfo() throws SQLException {
        requireOpen();
        synchronized (optionsLock) {
            Properties copy = new Properties();
            copy.putAll(clientInfo);
            return copy;
        }
    }

    // Large objects

    @Override
    public Clob createClob() throws SQLException {
        return createNClob();
    }

    @Override
    public NClob createNClob() throws SQLException {
        requireOpen();
        return new TextLob("");
    }

    @Override
    public Blob createBlob() throws SQLException {
        requireOpen();
        return new BinaryLob(new byte[0]);
    }

    // Arrays, function calls and unsupported features

    @Override
    public SQLXML createSQLXML() throws SQLException {
        throw SqlErrors.notSupported("type XML");
    }

    @Override
    public @Nullable Array createArrayOf(String typeName, Object @Nullable [] elements) throws SQLException {
        requireOpen();
        return elements == null ? null : ArrayValue.create(typeName, elements, valueOwner());
    }

    ArrayValue.Owner valueOwner() {
        return new ArrayValue.Owner() {
            @Override
            public TextStyle style() {
                return session.style();
            }

            @Override
            public ZoneId zone() {
                return session.zone();
            }

            @Override
            public ResultSet newResultSet(Rows rows) {
                return new TarnResultSet(TarnConnection.this, rows);
            }
        };
    }

    @Override
    public Struct createStruct(String typeName, Object[] attributes) throws SQLException {
        throw SqlErrors.notSupported("type STRUCT");
    }

    @Override
    public CallableStatement prepareCall(String sql) throws SQLException {
        return prepareCall(sql, ResultSet.TYPE_FORWARD_ONLY, ResultSet.CONCUR_READ_ONLY);
    }

    @Override
    public CallableStatement prepareCall(String sql, int type, int concurrency) throws SQLException {
        return prepareCall(sql, type, concurrency, defaultHoldability);
    }

    @Override
    public CallableStatement prepareCall(String sql, int type, int concurrency, int holdability) throws SQLException {
        return callLocked(() ->
                TarnCallableStatement.of(this, sql, isScrollable(type, concurrency), checkHoldability(holdability)));
    }
}
