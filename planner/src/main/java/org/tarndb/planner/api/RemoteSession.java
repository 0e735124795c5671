package org.tarndb.planner.api;

import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * A session with the semantics of PostgreSQL's query protocol: named statements, portals, implicit transactions, and
 * transaction blocks that fail as a whole. See "Message Flow" in the PostgreSQL manual.
 *
 * <p>The caller must pass every error to {@link #abort}. The empty name denotes the unnamed statement or portal. Not
 * thread-safe, except for {@link #cancel}.
 */
public interface RemoteSession extends AutoCloseable {
    /** The transaction state between queries. */
    enum State {
        IDLE,
        IN_TRANSACTION,
        FAILED
    }

    /** One statement of a query string, and the index of its first character. */
    record StatementText(String sql, int offset) {}

    /** Returns the underlying session, for its settings, listeners and COPY streams. */
    Session session();

    /** Returns the value of {@code pg_backend_pid()}. */
    int processId();

    /** Records why the connection ends without the client's request, for {@code pg_stat_database}. */
    void recordFailure(ErrorCode cause);

    /** Records the encryption of the connection, for {@code pg_stat_ssl}. */
    void setTls(SSLSession encryption);

    /** Sets the stream for COPY in binary format, or removes it. */
    void setBinaryCopy(@Nullable BinaryCopyStream stream);

    /** Sets a configuration parameter, and the value that RESET restores. */
    void setDefault(String name, String value);

    /** Returns a number that changes whenever a configuration parameter may have changed. */
    int settingsVersion();

    /** Returns how long the client may stay idle in the current state, or 0 for no limit. */
    long idleTimeoutNanos();

    /** Returns how long the client of a change stream may stay silent, or 0 for no limit. */
    long senderTimeoutNanos();

    /** Reports a wait for memory as the current step, and returns a token that is canceled like a statement's. */
    Cancellation beginMemoryWait();

    /** Behaves likewise for a command that is not SQL. It has no time limit, and lasts until {@link #sync}. */
    Cancellation beginCommand(String text);

    /** Returns the non-empty statements of a query string. */
    List<StatementText> split(String sql);

    /** Prepares at most one statement. A parameter type is inferred if its OID is 0 or missing. */
    NamedStatement parse(String name, String sql, int[] parameterOids);

    /** Prepares a statement under a concurrency limit. Releases its permit to wait for a lock, and then retries. */
    NamedStatement parse(String name, String sql, int[] parameterOids, Admission admission);

    /** A limit on the statements that are prepared at the same time. */
    interface Admission {
        NamedStatement run(Supplier<NamedStatement> preparation);
    }

    /** Finds a statement. Fails with {@code RESULT_TYPE_CHANGED} if a schema change has altered its result columns. */
    NamedStatement statement(String name);

    /** Removes a statement if it exists. */
    void closeStatement(String name);

    /**
     * Creates a portal, which lasts until the transaction ends. {@code binaryColumns} selects the columns that are sent
     * in binary format.
     */
    Portal bind(String name, NamedStatement statement, Parameters parameters, IntPredicate binaryColumns);

    /** Finds a portal or a declared cursor. */
    Portal portal(String name);

    /** Closes a portal if it exists. */
    void closePortal(String name);

    /** Announces a query message with several statements. Until {@link #sync}, no procedure can end the transaction. */
    void beginStatementList();

    /** Throws SYNTAX_ERROR if a statement cannot be parsed. Looks up no names. */
    void checkSyntax(String sql);

    /**
     * Starts or resumes a portal, after which the caller reads its rows. Outside a transaction block, the statement
     * joins the implicit transaction that {@link #sync} commits.
     *
     * @param last whether {@link #sync} follows immediately, so that a lone statement may commit at once
     * @param partial whether the caller may stop before the last row, so that rows are locked as they are read
     */
    void execute(Portal portal, boolean last, boolean partial);

    /** Commits the implicit transaction, if there is one. If that fails, the session is idle. */
    void sync();

    /** Rolls back the implicit transaction, or marks the transaction block as failed. */
    void abort(TarnException error);

    State state();

    /** Cancels the running statement, if there is one. Thread-safe. */
    void cancel();

    /** Rolls back the open transaction and releases all locks. */
    @Override
    void close();
}
