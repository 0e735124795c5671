package org.tarndb.console;

import java.sql.SQLException;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import org.tarndb.console.TarnConsole.ConnectionSource;
import org.tarndb.jdbc.error.SqlErrors;
import org.tarndb.storage.error.ErrorCode;

/** The open sessions of a console. Only this class creates connections for requests. Thread-safe. */
final class Sessions {
    static final int LIMIT = 16;

    private final ConnectionSource source;
    private final boolean readOnly;
    private final Semaphore available = new Semaphore(LIMIT);
    private final Map<String, Session> byId = new ConcurrentHashMap<>();

    Sessions(ConnectionSource source, boolean readOnly) {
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
