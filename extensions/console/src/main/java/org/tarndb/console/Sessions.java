package org.tarndb.console;

import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import org.tarndb.console.TarnConsole.ConnectionSource;
import org.tarndb.jdbc.error.SqlErrors;
import org.tarndb.storage.error.ErrorCode;

/** The open sessions of a console, and their migrations. Only this class creates connections for requests. Thread-safe. */
final class Sessions {
    static final int LIMIT = 16;

    private final ConnectionSource source;
    private final boolean readOnly;
    private final Semaphore available = new Semaphore(LIMIT);
    private final Map<String, Session> byId = new ConcurrentHashMap<>();
    private final Executor threads;

    /** The running and the latest migrations by the IDs of their sessions, oldest first. Guarded by itself. */
    private final Map<String, MigrationRun> migrations = new LinkedHashMap<>();

    Sessions(ConnectionSource source, boolean readOnly, Executor threads) {
        this.threads = threads;
        this.source = source;
        this.readOnly = readOnly;
    }

    /** Opens a session and returns its ID. */
    String open() throws SQLException {
        if (!available.tryAcquire()) {
            throw SqlErrors.of(ErrorCode.TOO_MANY_CONNECTIONS, "too many console sessions; close another tab");
        }
        try {
            String id = UUID.randomUUID().toString();
            byId.put(id, new Session(source.connect(), readOnly));
            return id;
        } catch (SQLException | RuntimeException e) {
            available.release();
            // The original message may contain the URL, and with it a password or an encryption key.
            throw SqlErrors.of(ErrorCode.CANNOT_CONNECT, "could not connect to the database");
        }
    }

    Session get(String id) throws SQLException {
        Session session = byId.get(id);
        if (session == null) {
            throw SqlErrors.of(
                    ErrorCode.CONNECTION_CLOSED, "session has ended, and its open transaction was rolled back");
        }
        session.keepAlive();
        return session;
    }

    /**
     * Starts a migration, after which the session closes. A session runs at most one, so repeating the request has no
     * effect.
     */
    MigrationRun migrate(String id, MigrationScript script) throws SQLException {
        MigrationRun run;
        Session session;
        synchronized (migrations) {
            MigrationRun earlier = migrations.get(id);
            if (earlier != null) {
                return earlier;
            }
            session = get(id);
            // The whole ID would give the readers of the history access to the session.
            run = new MigrationRun(script, id.substring(0, 8));
            if (migrations.size() >= 2 * LIMIT) {
                migrations.values().stream()
                        .filter(MigrationRun::hasEnded)
                        .findFirst()
                        .ifPresent(migrations.values()::remove);
            }
            migrations.put(id, run);
        }
        try {
            threads.execute(() -> {
                try {
                    session.migrate(run);
                } finally {
                    close(id);
                    run.end();
                }
            });
        } catch (RejectedExecutionException consoleIsClosing) {
            run.end();
        }
        return run;
    }

    /**
     * Returns the migration of a session. If its request has not arrived, the session runs an empty one instead, so
     * that a late request cannot contradict the answer.
     */
    MigrationRun migration(String id) throws SQLException {
        return migrate(id, new MigrationScript(List.of(), false));
    }

    /** Returns {@link MigrationRun#applied} for the running and the latest migrations. */
    Map<String, Boolean> applied() {
        Map<String, Boolean> applied = new LinkedHashMap<>();
        synchronized (migrations) {
            migrations.values().forEach(run -> applied.putAll(run.applied()));
        }
        return applied;
    }

    void cancel(String id) throws SQLException {
        synchronized (migrations) {
            MigrationRun run = migrations.get(id);
            if (run != null) {
                run.cancel();
            }
        }
        get(id).cancel();
    }

    void close(String id) {
        Session session = byId.remove(id);
        if (session != null) {
            session.close();
            available.release();
        }
    }

    /** Closes the sessions whose page has disappeared, so that their transactions release their locks. */
    void expire(long nowNanos) {
        byId.forEach((id, session) -> {
            if (session.expire(nowNanos)) {
                close(id);
            }
        });
    }

    void closeAll() {
        byId.keySet().forEach(this::close);
    }
}
