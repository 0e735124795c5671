package org.tarndb.jdbc;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.jdbc.Sql.assertState;
import static org.tarndb.jdbc.Sql.column;
import static org.tarndb.jdbc.Sql.run;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tarndb.planner.api.ConnectionSettings;
import org.tarndb.planner.session.SqlEngine;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.ControlledJournal;
import org.tarndb.txn.Database;
import org.tarndb.txn.DatabaseOptions;
import org.tarndb.txn.job.JobOptions;

/** Tests transaction status and the monitoring views through JDBC. */
class TransactionStatusTest {
    @TempDir
    private Path directory;

    /** Releases a pending commit, so that a failing test does not hang while closing its connection. */
    private interface Cleanup extends AutoCloseable {
        @Override
        void close();
    }

    private static Connection connect(SqlEngine engine) throws SQLException {
        return new TarnConnection(ConnectionSettings.of("mem:"), engine.openSession());
    }

    private static @Nullable Object queryValue(Connection connection, String sql) throws SQLException {
        List<@Nullable Object> values = column(connection, sql);
        assertEquals(1, values.size(), sql);
        return values.get(0);
    }

    private static List<List<@Nullable Object>> rows(Connection connection, String sql) throws SQLException {
        List<List<@Nullable Object>> rows = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery(sql)) {
            int columns = result.getMetaData().getColumnCount();
            while (result.next()) {
                List<@Nullable Object> row = new ArrayList<>();
                for (int i = 1; i <= columns; i++) {
                    row.add(result.getObject(i));
                }
                rows.add(row);
            }
        }
        return rows;
    }

    private static CompletableFuture<Void> commitInBackground(Connection connection) {
        return CompletableFuture.runAsync(() -> {
            try {
                connection.commit();
            } catch (SQLException e) {
                throw new IllegalStateException(e);
            }
        });
    }

    private static String status(Connection connection, String id) throws SQLException {
        return String.valueOf(queryValue(connection, "SELECT tarn_transaction_status('" + id + "')"));
    }

    @Test
    void viewsShowPreparedCommit() throws Exception {
        ControlledJournal journal = new ControlledJournal();
        journal.setAutomatic(true);
        SqlEngine engine = new SqlEngine(
                Database.withJournal("test", Env.system(), DatabaseOptions.defaults(), JobOptions.DEFAULT, journal),
                () -> {});
        try (Database database = engine.database();
                Connection writer = connect(engine);
                Connection other = connect(engine);
                Cleanup cleanup = journal::acknowledgeAll) {
            run(writer, "CREATE TABLE t (id INT PRIMARY KEY)");
            writer.setAutoCommit(false);

            run(writer, "INSERT INTO t VALUES (1), (2)");
            String id = String.valueOf(queryValue(writer, "SELECT tarn_transaction_id()"));
            assertEquals("in progress", status(other, id));
            assertEquals(
                    List.of(List.of(id, "IN PROGRESS", "READ COMMITTED", "NO", "INSERT INTO t VALUES (1), (2)", 2L)),
                    rows(
                            other,
                            "SELECT transaction_id, state, isolation, is_read_only, statement, changed_rows"
                                    + " FROM information_schema.tarn_transactions"));
            journal.setAutomatic(false);
            CompletableFuture<Void> commit = commitInBackground(writer);
            Sql.await(
                    () -> !database.limbo().isEmpty() && database.transactions().isEmpty());
            assertEquals("unknown", status(other, id));
            assertEquals(
                    List.of(List.of(id, "TRANSACTION", 2L, "JOURNAL", true)),
                    rows(
                            other,
                            "SELECT transaction_id, kind, changed_rows, waits_for, age_micros >= 0"
                                    + " FROM information_schema.tarn_limbo"));
            assertEquals(
                    List.of(List.of(id, "PREPARED", "JOURNAL")),
                    rows(other, "SELECT transaction_id, state, waits_for FROM information_schema.tarn_transactions"));
            assertEquals(List.of(), column(other, "SELECT id FROM t"));
            journal.acknowledgeAll();
            commit.get();
            assertEquals("committed", status(other, id));
            assertEquals(2, column(other, "SELECT id FROM t").size());
            assertEquals(List.of(), rows(other, "SELECT * FROM information_schema.tarn_limbo"));
        }
    }

    @Test
    void validatesSettings() throws Exception {
        try (Connection connection = Sql.connect()) {
            assertState("22023", () -> run(connection, "SET DATABASE RETENTION maybe"));
            assertState("42704", () -> run(connection, "SET DATABASE nothing TRUE"));
            assertState("22023", () -> run(connection, "CREATE TABLE t (a INT) WITH (nothing = 1)"));
            assertState("22023", () -> run(connection, "CREATE TABLE t (a INT) WITH (engine = 7)"));
            run(connection, "CREATE TABLE t (a INT) WITH (engine = 'memory')");
            assertState("22023", () -> run(connection, "ALTER TABLE t SET (engine = 'x')"));
            assertState("42P01", () -> run(connection, "ALTER TABLE u SET (engine = 'memory')"));
            assertState("22023", () -> column(connection, "SELECT tarn_transaction_status('x')"));
            assertEquals("unknown", status(connection, "99-1"));
        }
    }

    @Test
    void reportsUnknownOutcome() throws Exception {
        ControlledJournal journal = new ControlledJournal();
        CountDownLatch appended = new CountDownLatch(1);
        Database database =
                Database.withJournal("test", Env.system(), DatabaseOptions.defaults(), JobOptions.DEFAULT, journal);
        SqlEngine engine = new SqlEngine(database, () -> {});
        try (Connection connection = connect(engine)) {
            connection.setAutoCommit(false);
            run(connection, "CREATE SCHEMA s");
            String id = String.valueOf(queryValue(connection, "SELECT tarn_transaction_id()"));
            journal.onAppend(csn -> appended.countDown());
            CompletableFuture<Void> commit = commitInBackground(connection);
            appended.await();
            // Reading the limbo takes the commit latch, so the append has completed afterward.
            assertEquals(1, database.limbo().size());
            journal.fail(
                    journal.pendingCsns().get(0), new TarnException(ErrorCode.OUTCOME_UNKNOWN, "failed by the test"));
            ExecutionException failed = assertThrows(ExecutionException.class, commit::get);
            Throwable thrown = requireNonNull(failed.getCause()).getCause();
            SQLException e = assertInstanceOf(SQLException.class, thrown);
            assertEquals("08007", e.getSQLState());
            assertTrue(
                    String.valueOf(e.getMessage()).contains("SELECT tarn_transaction_status('" + id + "')"),
                    e::getMessage);
            connection.setAutoCommit(true);
            assertEquals("unknown", status(connection, id));
        }
    }

    @Test
    void statusIsKnownAfterARestart() throws Exception {
        String url = "jdbc:tarn:" + directory.resolve("db");
        String committed;
        String rolledBack;
        String empty;
        try (Connection connection = DriverManager.getConnection(url)) {
            run(connection, "CREATE TABLE t (id INT PRIMARY KEY)");
            connection.setAutoCommit(false);
            run(connection, "INSERT INTO t VALUES (1)");
            committed = String.valueOf(queryValue(connection, "SELECT tarn_transaction_id()"));
            connection.commit();
            run(connection, "INSERT INTO t VALUES (2)");
            rolledBack = String.valueOf(queryValue(connection, "SELECT tarn_transaction_id()"));
            connection.rollback();
            empty = String.valueOf(queryValue(connection, "SELECT tarn_transaction_id()"));
            connection.commit();
        }
        for (int i = 0; i < 3; i++) {
            try (Connection connection = DriverManager.getConnection(url)) {
                assertEquals("committed", status(connection, committed));
                assertEquals("committed", status(connection, empty));
                assertEquals("rolled back", status(connection, rolledBack));
                run(connection, "BEGIN");
                String fresh = String.valueOf(queryValue(connection, "SELECT tarn_transaction_id()"));
                run(connection, "COMMIT");
                assertTrue(!fresh.equals(committed) && !fresh.equals(rolledBack), fresh);
                run(connection, "CHECKPOINT");
            }
        }
    }

    @Test
    void lockViewShowsWaiterAndHolder() throws Exception {
        String url = "jdbc:tarn:mem:lockView;lock_timeout=1min";
        try (Connection holder = DriverManager.getConnection(url);
                Connection waiter = DriverManager.getConnection(url);
                Connection observer = DriverManager.getConnection(url)) {
            run(holder, "CREATE TABLE t (id INT PRIMARY KEY, a INT)");
            run(holder, "INSERT INTO t VALUES (7, 1)");
            holder.setAutoCommit(false);
            waiter.setAutoCommit(false);
            run(holder, "UPDATE t SET a = 2 WHERE id = 7");
            Object holderId = queryValue(holder, "SELECT tarn_transaction_id()");
            Object waiterId = queryValue(waiter, "SELECT tarn_transaction_id()");
            CompletableFuture<Void> blocked = CompletableFuture.runAsync(() -> {
                try {
                    run(waiter, "UPDATE t SET a = 3 WHERE id = 7");
                    waiter.commit();
                } catch (SQLException e) {
                    throw new IllegalStateException(e);
                }
            });
            String waits = "SELECT object, kind, mode, owner_id, owner, waits_for FROM information_schema.tarn_locks"
                    + " WHERE is_granted = 'NO'";
            Sql.await(() -> !rows(observer, waits).isEmpty());
            assertEquals(
                    List.of(List.of(
                            "row (id)=(7) of table \"t\"",
                            "ROW",
                            "WRITE",
                            waiterId,
                            "transaction " + waiterId + " running UPDATE t SET a = 3 WHERE id = 7",
                            holderId)),
                    rows(observer, waits));
            assertEquals(
                    holderId,
                    queryValue(
                            observer,
                            "SELECT waits_for FROM information_schema.tarn_transactions WHERE transaction_id = '"
                                    + waiterId + "'"));
            assertEquals(
                    2L,
                    queryValue(
                            observer,
                            "SELECT COUNT(*) FROM information_schema.tarn_locks WHERE owner_id = '" + holderId
                                    + "' AND is_granted = 'YES'"));
            holder.commit();
            blocked.get();
            assertEquals(List.of(), rows(observer, "SELECT * FROM information_schema.tarn_locks"));
            run(observer, "SHUTDOWN");
        }
    }

    @Test
    void viewShowsLateReadOnlyMode() throws SQLException {
        try (Connection connection = Sql.connect()) {
            String query = "SELECT is_read_only FROM information_schema.tarn_transactions";
            connection.setAutoCommit(false);
            run(connection, "SAVEPOINT s");
            run(connection, "SET TRANSACTION READ ONLY");
            assertEquals("YES", queryValue(connection, query));
            run(connection, "ROLLBACK TO s");
            assertEquals("NO", queryValue(connection, query));
        }
    }
}
