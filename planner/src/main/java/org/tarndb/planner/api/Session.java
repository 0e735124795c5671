package org.tarndb.planner.api;

import java.io.InputStream;
import java.io.OutputStream;
import java.io.Reader;
import java.io.Writer;
import java.time.ZoneId;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.OnlineStatements;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TextStyle;

/**
 * A client's connection to a database, with its current transaction and settings.
 *
 * <p>Errors are reported as {@code TarnException}. A failed statement is undone and its transaction stays open, except
 * that an error of SQLSTATE class 40 rolls back the whole transaction.
 *
 * <p>A session and its results must be used by one thread at a time, unless a method says otherwise.
 */
public interface Session extends AutoCloseable {
    /** The name of the only catalog in a database. */
    String CATALOG = Catalog.SQL_NAME;

    /**
     * Parses and plans a statement, or finds it in the plan cache. Planning opens the table snapshots that the
     * statement reads, so it may perform I/O.
     *
     * <p>The text may contain several statements separated by semicolons. They are planned when they are executed, and
     * form one transaction in auto-commit mode.
     *
     * @param timeoutNanos a time limit in addition to {@code statement_timeout}, or 0
     * @param cancellation a token from {@link #newCancellation()}
     */
    PreparedSql prepare(String sql, long timeoutNanos, Cancellation cancellation);

    /** Prepares a statement with the session's timeout and no separate cancellation. */
    default PreparedSql prepare(String sql) {
        return prepare(sql, 0, newCancellation());
    }

    /**
     * Executes a statement. In auto-commit mode, its changes are committed when this method returns.
     *
     * @param timeoutNanos a time limit in addition to {@code statement_timeout}, or 0. For a query, the time
     *     runs until the last row is read.
     * @param cancellation a token from {@link #newCancellation()}. Canceling it, even before this call, stops every
     *     execution that uses it.
     */
    Result execute(PreparedSql statement, Parameters parameters, long timeoutNanos, Cancellation cancellation);

    /** Executes a statement without a separate cancellation. */
    default Result execute(PreparedSql statement, Parameters parameters, long timeoutNanos) {
        return execute(statement, parameters, timeoutNanos, newCancellation());
    }

    /** Returns whether a statement, such as an online job, must be outside a {@link #runAsUnit unit}. */
    default boolean needsEarlierCommit(String sql) {
        return OnlineStatements.needsEarlierCommit(sql);
    }

    /** Returns whether a statement is CALL or DO, which can commit if it is the first of its unit. */
    default boolean mayEndTransaction(String sql) {
        return OnlineStatements.mayEndTransaction(sql);
    }

    /** The statements that {@link #runAsUnit} runs. */
    @FunctionalInterface
    interface Unit<E extends Exception> {
        void run() throws E;
    }

    /**
     * Runs statements that form one transaction in auto-commit mode, unless they include transaction control. If the
     * work fails, that transaction is rolled back, and a block that the work has opened is aborted.
     */
    <E extends Exception> void runAsUnit(Unit<E> work, Cancellation cancellation) throws E;

    /**
     * Reports an error from reading a result before the client receives it. An error of SQLSTATE class 40 rolls back
     * the open transaction, as it does in {@link #execute}.
     */
    void onFetchError(TarnException error);

    /**
     * Reads a result into memory or a temporary file, and closes the source. The copy is independent of any transaction
     * and lasts until it or the session is closed.
     *
     * @param maxRows the maximum number of rows, or 0 for all
     */
    ScrollableRows materialize(Rows source, long maxRows);

    /** Creates an empty buffer that lasts until it or the session is closed. */
    RowBuffer newBuffer(List<ResultColumn> columns);
    /** Sets the listener for online index builds that subsequent statements wait for. */
    void setJobListener(JobListener listener);

    /** Returns the notifications that no listener has received. */
    NotificationInbox notifications();

    /** Returns the access to replication slots and subscriptions. */
    SlotSession slots();

    /** Sets or replaces the listener for the channels of LISTEN. The first call starts its thread. */
    void setNotificationListener(NotificationListener listener);

    /**
     * Waits a limited time for the listener's thread after {@link #close}. The caller must have released the lock that
     * guards the session, because the listener may need it. Thread-safe.
     */
    void awaitNotificationListener();

    /** The embedded connection that uses a session, as other sessions see it. Thread-safe and non-blocking. */
    interface Owner {
        /** Returns whether no thread is using the session. */
        boolean isIdle();

        /** Closes the stopped session as soon as no thread is using it. */
        void terminate();
    }

    /** Lets monitoring report the state of an embedded connection, and an administrator terminate it. */
    void setOwner(Owner owner);

    /** Sets the listener for the notices and warnings that pass {@code client_min_messages}. */
    void setNoticeListener(Consumer<Notice> listener);

    /**
     * Declares that the caller reads at most this many rows of a result, or all for 0. Later rows have no side effects.
     */
    void setMaxRows(long maxRows);

    /** Sets the stream that COPY FROM STDIN reads, or removes it. The stream is never closed. */
    void setCopyInput(@Nullable Reader input);

    /** Sets the stream that COPY TO STDOUT writes, or removes it. The stream is flushed but never closed. */
    void setCopyOutput(@Nullable Writer output);

    /** Sets the stream that COPY FROM STDIN reads in Parquet format, or removes it. The stream is never closed. */
    void setCopyInputStream(@Nullable InputStream input);

    /** Sets the stream that COPY TO STDOUT writes in Parquet format, or removes it. The stream is never closed. */
    void setCopyOutputStream(@Nullable OutputStream output);

    /** Creates a token for canceling statements. It is also canceled when the session ends. Thread-safe. */
    Cancellation newCancellation();

    /**
     * Fails running and future calls with {@code CONNECTION_CLOSED}. Online index builds continue. The caller must
     * still close the session. Thread-safe and non-blocking.
     */
    void stop();

    /**
     * Waits until a cluster node has applied all acknowledged commits. Returns false if the node has stopped, or applies
     * nothing for the time that a read waits for a quorum. Returns true outside a cluster. Thread-safe.
     */
    boolean catchUp();

    /** Limits a session whose password was checked without a quorum. Other statements wait for one. */
    void restrictToClusterStatus();

    /** Returns the verifier to present for a user who does not exist or has no password. Thread-safe. */
    ScramVerifier decoyVerifier(String user);

    /** Returns the verifier of a user's password, or null if there is no such user or password. Thread-safe. */
    @Nullable
    ScramVerifier passwordVerifier(String user);

    /**
     * Restricts a new session to the privileges of a user whom the caller has authenticated. This cannot be undone.
     * Without this call, a session is trusted and acts as the built-in administrator.
     *
     * @throws org.tarndb.storage.error.TarnException INVALID_AUTHORIZATION if the user does not exist or may not log in;
     *     INSUFFICIENT_PRIVILEGE if the user lacks CONNECT. The caller must then close the session.
     */
    void logIn(String user);

    boolean autoCommit();

    /** Sets the auto-commit mode. Changing the mode commits the open transaction, as in JDBC. */
    void setAutoCommit(boolean autoCommit);

    boolean inTransaction();

    /**
     * Commits the open transaction, if any. On return, the commit is as durable as the transaction's durability mode
     * requires.
     *
     * @throws org.tarndb.storage.error.TarnException if the commit fails. The transaction has then been rolled back,
     *     unless the code is {@code OUTCOME_UNKNOWN}.
     */
    void commit();

    void rollback();

    /** Returns the number of transactions that the session has committed. Allocates nothing. */
    long commitCount();

    /** Creates a savepoint, which hides any older one of the same name. A null name creates an unnamed savepoint. */
    SessionSavepoint setSavepoint(@Nullable String name);

    void rollbackTo(SessionSavepoint savepoint);

    void release(SessionSavepoint savepoint);

    boolean readOnly();

    /** Sets the access mode of subsequent transactions. Fails with {@code ACTIVE_TRANSACTION} inside one. */
    void setReadOnly(boolean readOnly);

    /** Returns the session time zone. */
    ZoneId zone();

    /** Returns the settings that select the text form of values. */
    TextStyle style();

    /** Returns the real path of the database directory, or the address of an in-memory database. */
    String databaseName();

    /** Returns the first existing schema of the search path, or null. */
    @Nullable
    String schema();

    /** Sets the schema for unqualified names. Fails with {@code UNDEFINED_SCHEMA} if it does not exist. */
    void setSchema(String schema);

    /** Returns a configuration parameter as SHOW displays it, or null if the lower-case name is unknown. */
    @Nullable
    String setting(String name);

    /** Changes a configuration parameter as SET does. A null value restores the default. */
    void set(String name, @Nullable String value);

    /** Returns the type with an OID in {@code pg_type}, or the base type of a domain. It is unknown if there is none. */
    SqlType typeWithOid(long oid);

    /** Returns the name of a type in {@code pg_type}. The name of an array type depends on the catalog. */
    String typeName(SqlType type);

    /** Describes all overloads of the built-in, application and stored functions, and all procedures. */
    List<FunctionInfo> functions();

    /** Describes the stored routines that a call could denote. The name is SQL text, such as {@code app."F"}. */
    List<FunctionInfo> routines(String name);

    /** Returns the reserved keywords in upper case and alphabetical order. Thread-safe. */
    Set<String> reservedWords();

    /** Returns the warnings from recovery. They are reported only to the session that opened the database. */
    List<String> startupWarnings();

    /** Returns false once the session has been stopped or closed, or its database shut down. Thread-safe. */
    boolean isOpen();

    /** Rolls back the open transaction and releases the database, which may close it. Idempotent. */
    @Override
    void close();
}
