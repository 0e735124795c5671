package org.tarndb.console;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.tarndb.jdbc.Notifications;
import org.tarndb.jdbc.TransactionProbe;
import org.tarndb.jdbc.error.SqlErrors;
import org.tarndb.planner.api.Notification;
import org.tarndb.storage.error.ErrorCode;

/**
 * A connection with at most one open result. Rows are written to the response as they are read, so the size of a result
 * does not matter. Thread-safe; a session runs one request at a time and rejects others meanwhile.
 */
final class Session {
    static final int PAGE_ROWS = 1_000;
    static final long IDLE_NANOS = TimeUnit.MINUTES.toNanos(5);

    /** The size at which a page ends, even if it has fewer rows. */
    private static final int PAGE_CHARS = 1 << 20;

    private static final int MAX_NOTIFICATIONS = 100;

    private final Connection connection;
    private final Statement statement;
    private final ReentrantLock running = new ReentrantLock();
    private volatile long seenNanos = System.nanoTime();
    private volatile long usedNanos = seenNanos;

    /** The open result, positioned on the first row that has not been sent. Guarded by {@link #running}. */
    private @Nullable ResultSet rows;

    private final AtomicReference<String> lastRequest = new AtomicReference<>("");

    Session(Connection connection, boolean readOnly) throws SQLException {
        this.connection = connection;
        try {
            connection.setAutoCommit(true);
            if (readOnly) {
                connection.setReadOnly(true);
            }
            statement = connection.createStatement();
            statement.setEscapeProcessing(false);
        } catch (SQLException e) {
            connection.close();
            throw e;
        }
    }

    /**
     * Runs a statement, or continues the open result if {@code sql} is null, and writes the outcome as fields.
     *
     * @param request an ID that reveals a repetition, or an empty string. A browser silently repeats a request if its
     *     connection breaks before the response starts.
     */
    void run(String request, @Nullable String sql, JsonGenerator json) throws SQLException, IOException {
        if (lastRequest.getAndSet(request).equals(request) && !request.isEmpty()) {
            json.writeBooleanField("repeated", true);
            return;
        }
        if (!running.tryLock()) {
            throw SqlErrors.of(ErrorCode.OBJECT_IN_USE, "session is running another statement");
        }
        long startNanos = System.nanoTime();
        try {
            if (sql == null || execute(sql, json)) {
                writePage(json);
            }
        } finally {
            usedNanos = System.nanoTime();
            seenNanos = usedNanos;
            running.unlock();
            json.writeNumberField("millis", (seenNanos - startNanos) / 1e6);
            writeState(json);
        }
    }

    /** Runs a migration, during which the session does not expire. */
    void migrate(MigrationRun run) {
        running.lock();
        try {
            run.execute(statement);
        } finally {
            running.unlock();
        }
    }

    private void writeState(JsonGenerator json) throws SQLException, IOException {
        boolean closed = !connection.isValid(0);
        json.writeBooleanField("closed", closed);
        json.writeBooleanField(
                "inTransaction",
                !closed && connection.unwrap(TransactionProbe.class).inTransaction());
    }

    /** Returns whether the statement has rows to send. */
    private boolean execute(String sql, JsonGenerator json) throws SQLException, IOException {
        rows = null;
        if (!statement.execute(sql)) {
            json.writeNumberField("count", statement.getLargeUpdateCount());
            writeNotices(json);
            return false;
        }
        ResultSet result = statement.getResultSet();
        ResultSetMetaData columns = result.getMetaData();
        json.writeArrayFieldStart("columns");
        for (int i = 1; i <= columns.getColumnCount(); i++) {
            json.writeArray(new String[] {columns.getColumnLabel(i), columns.getColumnTypeName(i)}, 0, 2);
        }
        json.writeEndArray();
        if (!result.next()) {
            writeNotices(json);
            return false;
        }
        rows = result;
        return true;
    }

    private void writePage(JsonGenerator json) throws SQLException, IOException {
        ResultSet result = rows;
        if (result == null) {
            throw SqlErrors.of(ErrorCode.INVALID_CURSOR_STATE, "result is no longer open; run the query again");
        }
        rows = null; // After a failure, the position is unknown.
        String[] row = new String[result.getMetaData().getColumnCount()];
        boolean more = true;
        json.writeArrayFieldStart("rows");
        try {
            for (long count = 0, chars = 0; more && count < PAGE_ROWS && chars < PAGE_CHARS; count++) {
                for (int i = 0; i < row.length; i++) {
                    row[i] = result.getString(i + 1);
                    chars += row[i] == null ? 0 : row[i].length();
                }
                json.writeArray(row, 0, row.length);
                more = result.next();
            }
            rows = more ? result : null;
        } finally {
            if (rows == null) {
                result.close();
            }
            json.writeEndArray();
        }
        json.writeBooleanField("more", more);
        writeNotices(json);
    }

    private void writeNotices(JsonGenerator json) throws SQLException, IOException {
        SQLWarning first = statement.getWarnings();
        statement.clearWarnings();
        List<Notification> received = takeNotifications();
        json.writeArrayFieldStart("notices");
        for (SQLWarning warning = first; warning != null; warning = warning.getNextWarning()) {
            json.writeString(warning.getMessage());
        }
        for (Notification notification :
                received.subList(Math.max(0, received.size() - MAX_NOTIFICATIONS), received.size())) {
            json.writeString("Notification on channel \"" + notification.channel() + "\": " + notification.payload());
        }
        json.writeEndArray();
    }

    /** Removes the notifications of LISTEN, which would otherwise fill the queue that all sessions share. */
    private List<Notification> takeNotifications() throws SQLException {
        return connection.isValid(0) ? connection.unwrap(Notifications.class).pollNotifications() : List.of();
    }

    void cancel() throws SQLException {
        statement.cancel();
    }

    void keepAlive() {
        seenNanos = System.nanoTime();
    }

    /**
     * Closes an unused result, which holds a read snapshot, and discards notifications. Returns whether the whole
     * session is abandoned.
     */
    boolean expire(long nowNanos) {
        // The first test avoids the lock of a session in use, whose next request would be rejected.
        if (nowNanos - usedNanos < IDLE_NANOS || !running.tryLock()) {
            return false;
        }
        try (ResultSet unused = rows) {
            rows = null;
            takeNotifications();
            return nowNanos - seenNanos >= IDLE_NANOS;
        } catch (SQLException e) {
            return true;
        } finally {
            running.unlock();
        }
    }

    /** Stops a running statement, and prevents a pool from handing the session's state to the application. */
    void close() {
        try (connection) {
            connection.abort(Runnable::run);
        } catch (SQLException e) {
            // A pool reports that the connection is closed, and discards it.
        }
    }
}
