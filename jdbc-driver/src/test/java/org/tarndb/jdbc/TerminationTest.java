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
import java.util.UUID;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests of finding and terminating an embedded connection that holds locks. */
class TerminationTest {
    private final String url = "jdbc:tarn:mem:" + UUID.randomUUID() + ";keep_open=false";
    private Connection admin;
    private Connection blocker;
    private String pid;

    @BeforeEach
    void open() throws SQLException {
        admin = DriverManager.getConnection(url);
        run(admin, "CREATE TABLE t AS SELECT 1 AS id; CREATE USER ada; GRANT ALL ON t TO ada");
        blocker = DriverManager.getConnection(url, "ada", "");
        pid = run(blocker, "SELECT pg_backend_pid()");
        run(blocker, "SET application_name = 'billing'; BEGIN; DELETE FROM t");
    }

    @AfterEach
    void close() throws SQLException {
        blocker.close();
        admin.close();
    }

    private static String run(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            ResultSet rows = statement.execute(sql) ? statement.getResultSet() : null;
            return rows != null && rows.next() ? rows.getString(1) : "";
        }
    }

    private static String failure(Connection connection, String sql) {
        return assertThrows(SQLException.class, () -> run(connection, sql)).getSQLState();
    }

    private String describeBlocker() throws SQLException {
        return run(
                admin,
                "SELECT concat_ws(' ', user_name, application_name, is_idle) FROM information_schema.tarn_transactions WHERE pid = "
                        + pid);
    }

    private void assertReleased() throws SQLException {
        assertTrue(blocker.isClosed());
        assertEquals("1", run(admin, "SELECT id FROM t FOR UPDATE NOWAIT"));
        assertEquals("false", run(admin, "SELECT pg_terminate_backend(" + pid + ")::text"));
    }

    @Test
    void rollsBackIdleConnection() throws SQLException {
        assertEquals("ada billing YES", describeBlocker());
        assertEquals("true", run(admin, "SELECT pg_terminate_backend(" + pid + ")::text"));
        assertReleased();
        assertEquals("08003", failure(blocker, "COMMIT"));
    }

    @Test
    void describesHolderOfLockOutsideTransaction() throws SQLException {
        run(blocker, "COMMIT; SELECT pg_advisory_lock(1)");
        assertEquals(
                pid + " ada billing YES",
                run(
                        admin,
                        "SELECT concat_ws(' ', pid, user_name, application_name, is_idle)"
                                + " FROM information_schema.tarn_locks WHERE kind = 'ADVISORY'"));
    }

    @Test
    void stopsRunningStatement() throws Exception {
        run(admin, "SELECT pg_advisory_lock(1)");
        FutureTask<String> state = new FutureTask<>(() -> failure(blocker, "SELECT pg_advisory_lock(1)"));
        new Thread(state).start();
        while (run(admin, "SELECT count(*) FROM pg_locks WHERE NOT granted").equals("0")) {
            assertFalse(state.isDone());
        }
        assertEquals("ada billing NO", describeBlocker());
        run(admin, "SELECT pg_terminate_backend(" + pid + ")");
        assertEquals("57P01", state.get());
        assertReleased();
    }

    @Test
    void terminatesItself() throws SQLException {
        try (Connection other = DriverManager.getConnection(url)) {
            assertEquals("57P01", failure(other, "SELECT pg_terminate_backend(pg_backend_pid())"));
            assertTrue(other.isClosed());
        }
    }

    @Test
    void requiresAdministratorWhoMayWrite() throws SQLException {
        String terminate = "SELECT pg_terminate_backend(" + pid + ")";
        try (Connection sameUser = DriverManager.getConnection(url, "ada", "");
                Connection readOnly = DriverManager.getConnection(url + ";read_only=true")) {
            assertEquals("42501", failure(sameUser, terminate));
            assertEquals("25006", failure(readOnly, terminate));
        }
        assertEquals("ada billing YES", describeBlocker());
    }
}
