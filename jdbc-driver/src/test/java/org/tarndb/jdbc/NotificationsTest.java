package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.tarndb.planner.api.Notification;
import org.tarndb.planner.api.NotificationListener;

class NotificationsTest {
    private Connection listener;
    private Connection sender;

    @BeforeEach
    void connect(TestInfo test) throws SQLException {
        String url = "jdbc:tarn:mem:" + test.getTestMethod().orElseThrow().getName();
        listener = DriverManager.getConnection(url);
        sender = DriverManager.getConnection(url);
        run(listener, "LISTEN c");
    }

    @AfterEach
    void close() throws SQLException {
        listener.close();
        assertEquals("0", run(sender, "SELECT pg_notification_queue_usage()::text"));
        sender.close();
    }

    private static String run(Connection connection, String... statements) throws SQLException {
        String result = "";
        for (String sql : statements) {
            try (Statement statement = connection.createStatement()) {
                ResultSet rows = statement.execute(sql) ? statement.getResultSet() : null;
                result = rows != null && rows.next() ? rows.getString(1) : "";
            }
        }
        return result;
    }

    private List<String> received() throws SQLException {
        return listener.unwrap(Notifications.class).pollNotifications().stream()
                .map(Notification::payload)
                .toList();
    }

    @Test
    void sendsDistinctMessagesOfCommittedStatements() throws SQLException {
        run(sender, "CREATE TABLE t (a int PRIMARY KEY)", "BEGIN", "NOTIFY c, 'one'", "SAVEPOINT s");
        run(sender, "NOTIFY c, 'one'", "NOTIFY c, 'three'", "ROLLBACK TO s", "NOTIFY d, 'other'");
        assertThrows(
                SQLException.class,
                () -> run(sender, "SELECT pg_notify('c', 'query'), 1 / g FROM generate_series(0, 0) g"));
        assertThrows(
                SQLException.class,
                () -> run(sender, "INSERT INTO t VALUES (1), (1) RETURNING pg_notify('c', 'write')"));
        run(sender, "INSERT INTO t VALUES (1), (2) RETURNING pg_notify('c', 'two')", "NOTIFY c, 'three'");
        assertEquals(List.of(), received());
        run(sender, "COMMIT", "SELECT pg_notify('c', 'one')", "DELETE FROM t RETURNING pg_notify('c', a::text)");
        run(sender, "BEGIN", "NOTIFY c, 'rolled back'", "ROLLBACK");
        assertThrows(
                SQLException.class,
                () -> run(sender, "SELECT pg_notify('c', (1 / g)::text) FROM generate_series(1, 0, -1) g"));
        assertEquals(List.of("one", "two", "three", "one", "1", "2"), received());
        run(listener, "DISCARD ALL");
        run(sender, "NOTIFY c");
        assertEquals(List.of(), received());
    }

    @Test
    void sendsNothingIfCommitFails() throws SQLException {
        run(sender, "CREATE TABLE t (a int PRIMARY KEY, b int REFERENCES t INITIALLY DEFERRED)");
        run(sender, "BEGIN", "INSERT INTO t VALUES (1, 2)", "NOTIFY c");
        assertThrows(SQLException.class, () -> run(sender, "COMMIT"));
        assertEquals(List.of(), received());
    }

    @Test
    void rejectsSenderWhileListenerIsStuck() throws SQLException {
        int[] sent = {0};
        SQLException full = assertThrows(SQLException.class, () -> {
            for (; ; sent[0] += 100) {
                run(sender, "SELECT count(pg_notify('c', g || repeat('x', 7000))) FROM generate_series(1, 100) g");
            }
        });
        assertEquals("54000", full.getSQLState());
        assertTrue(full.getMessage().contains("Session " + run(listener, "SELECT pg_backend_pid()")));
        assertEquals(sent[0], received().size());
        run(sender, "NOTIFY c, 'again'");
    }

    @Test
    void callsListenerUntilConnectionCloses() throws Exception {
        BlockingQueue<String> events = new LinkedBlockingQueue<>();
        run(sender, "NOTIFY c, 'early'");
        listener.unwrap(Notifications.class).setNotificationListener(new NotificationListener() {
            @Override
            public void onNotification(Notification notification) {
                events.add(notification.payload() + " " + notification.processId());
                if (notification.payload().equals("early")) {
                    throw new NoClassDefFoundError("a failure must not stop the delivery");
                }
            }

            @Override
            public void onClose() {
                events.add("closed");
            }
        });
        String id = run(sender, "NOTIFY c, 'late'", "SELECT pg_backend_pid()");
        assertEquals("early " + id, events.poll(1, TimeUnit.MINUTES));
        assertEquals("late " + id, events.poll(1, TimeUnit.MINUTES));
        listener.close();
        assertEquals("closed", events.poll(1, TimeUnit.MINUTES));
    }

    @Test
    void closeJoinsListenerThatUsesConnection() throws Exception {
        CompletableFuture<Thread> started = new CompletableFuture<>();
        listener.unwrap(Notifications.class).setNotificationListener(new NotificationListener() {
            @Override
            public void onNotification(Notification notification) {
                started.complete(Thread.currentThread());
            }

            @Override
            public void onClose() {
                assertThrows(SQLException.class, listener::commit);
            }
        });
        run(sender, "NOTIFY c");
        Thread thread = started.get();
        // A thread needs its own monitor to terminate, and only Thread.join releases the monitor here.
        synchronized (thread) {
            listener.close();
            assertFalse(thread.isAlive());
        }
    }
}
