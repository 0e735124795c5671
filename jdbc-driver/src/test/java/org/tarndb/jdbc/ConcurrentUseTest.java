package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.jdbc.Sql.column;
import static org.tarndb.jdbc.Sql.run;

import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.Timeout;

/** Tests canceling, timing out and closing statements from other threads while they wait for a row lock. */
@Timeout(60)
class ConcurrentUseTest {
    private static final String UPDATE = "UPDATE t SET v = v + 1 WHERE id = 1";
    private static final String BUILDS = "SELECT phase FROM information_schema.tarn_jobs";

    private final ExecutorService executor = Executors.newCachedThreadPool();
    private String url;
    private Connection holder;
    private Connection waiter;

    @BeforeEach
    void lockARow(TestInfo test) throws Exception {
        url = "jdbc:tarn:mem:" + test.getTestMethod().orElseThrow().getName() + ";lock_timeout=1min";
        holder = DriverManager.getConnection(url);
        waiter = DriverManager.getConnection(url);
        run(holder, "CREATE TABLE t (id INT PRIMARY KEY, v INT)");
        run(holder, "INSERT INTO t VALUES (1, 0), (2, 0)");
        holder.setAutoCommit(false);
        run(holder, UPDATE);
    }

    @AfterEach
    void close() throws Exception {
        executor.shutdownNow();
        waiter.close();
        run(holder, "SHUTDOWN");
        holder.close();
    }

    /** Starts an update, and returns once it waits for the holder's lock. */
    private Future<Integer> waitingUpdate(Statement statement) throws SQLException {
        return awaitBlocked(executor.submit(() -> statement.executeUpdate(UPDATE)));
    }

    private <T> Future<T> awaitBlocked(Future<T> work) throws SQLException {
        String waits = "SELECT 1 FROM information_schema.tarn_locks WHERE is_granted = 'NO'";
        Sql.await(() -> work.isDone() || !column(holder, waits).isEmpty());
        assertFalse(work.isDone());
        return work;
    }

    /** Performs an action and returns the error with which it ends the task. */
    private static SQLException failsAfter(Future<?> work, AutoCloseable action) throws Exception {
        action.close();
        return assertInstanceOf(
                SQLException.class,
                assertThrows(ExecutionException.class, work::get).getCause());
    }

    @Test
    void cancelsFromAnotherThread() throws Exception {
        try (Statement statement = waiter.createStatement()) {
            SQLException e = failsAfter(waitingUpdate(statement), statement::cancel);
            assertEquals("57014", e.getSQLState());
            holder.rollback();
            assertEquals(1, statement.executeUpdate(UPDATE));
        }
    }

    @Test
    void cancelOfIdleStatementDoesNotAffectOthers() throws Exception {
        try (Statement idle = waiter.createStatement();
                Statement busy = waiter.createStatement()) {
            Future<Integer> work = waitingUpdate(busy);
            for (int i = 0; i < 1000; i++) {
                idle.cancel();
            }
            holder.rollback();
            assertEquals(1, work.get());
            assertEquals(1, idle.executeUpdate(UPDATE));
        }
    }

    @Test
    void cancelsOpenResultSet() throws Exception {
        try (Statement statement = waiter.createStatement();
                ResultSet rows = statement.executeQuery("SELECT id FROM t")) {
            assertTrue(rows.next());
            statement.cancel();
            assertEquals("57014", assertThrows(SQLException.class, rows::next).getSQLState());
            try (ResultSet again = statement.executeQuery("SELECT id FROM t")) {
                assertTrue(again.next());
            }
        }
    }

    @Test
    void queryTimeoutEndsWait() throws Exception {
        waiter.setAutoCommit(false);
        try (Statement statement = waiter.createStatement()) {
            statement.executeUpdate("UPDATE t SET v = 7 WHERE id = 2");
            statement.setQueryTimeout(1);
            SQLTimeoutException e = assertThrows(SQLTimeoutException.class, () -> statement.executeUpdate(UPDATE));
            assertEquals("57014", e.getSQLState());
            waiter.commit();
        }
        assertEquals(List.of(0, 7), column(waiter, "SELECT v FROM t"));
    }

    @Test
    void closingTheStatementEndsTheWait() throws Exception {
        Statement statement = waiter.createStatement();
        SQLException e = failsAfter(waitingUpdate(statement), statement::close);
        assertEquals("57014", e.getSQLState());
        holder.rollback();
        assertEquals(1, run(waiter, UPDATE));
    }

    @Test
    void closingTheConnectionEndsTheWaitAndRollsBack() throws Exception {
        waiter.setAutoCommit(false);
        run(waiter, "UPDATE t SET v = 7 WHERE id = 2");
        Statement statement = waiter.createStatement();
        SQLException e = failsAfter(waitingUpdate(statement), waiter::close);
        assertEquals("08003", e.getSQLState());
        holder.rollback();
        assertEquals(List.of(0, 0), column(holder, "SELECT v FROM t"));
    }

    @Test
    void abortEndsTheWait() throws Exception {
        Statement statement = waiter.createStatement();
        Future<Integer> work = waitingUpdate(statement);
        SQLException e = failsAfter(work, () -> waiter.abort(executor));
        assertEquals("08003", e.getSQLState());
        assertTrue(waiter.isClosed());
    }

    @Test
    void interruptEndsWaitAndKeepsFlag() throws Exception {
        Thread[] thread = new Thread[1];
        boolean[] interruptPreserved = new boolean[1];
        Future<?> work = executor.submit(() -> {
            thread[0] = Thread.currentThread();
            thread[0].interrupt();
            try (Statement statement = waiter.createStatement()) {
                return statement.executeUpdate(UPDATE);
            } finally {
                interruptPreserved[0] = Thread.interrupted();
            }
        });
        SQLException e = failsAfter(work, () -> {});
        assertEquals("57014", e.getSQLState());
        assertTrue(interruptPreserved[0], "the interrupt flag must be preserved");
        holder.rollback();
        assertEquals(1, run(waiter, UPDATE));
    }

    @Test
    void serializesThreadsSharingConnection() throws Exception {
        holder.rollback();
        int threads = 4;
        int rounds = 200;
        List<Future<?>> futures = new ArrayList<>();
        for (int i = 0; i < threads; i++) {
            futures.add(executor.submit(() -> {
                try (PreparedStatement update = waiter.prepareStatement(UPDATE);
                        PreparedStatement select = waiter.prepareStatement("SELECT v FROM t WHERE id = ?")) {
                    for (int round = 0; round < rounds; round++) {
                        assertEquals(1, update.executeUpdate());
                        select.setInt(1, 1);
                        try (ResultSet rows = select.executeQuery()) {
                            assertTrue(rows.next());
                            assertTrue(rows.getInt(1) > 0);
                        }
                    }
                }
                return null;
            }));
        }
        for (Future<?> future : futures) {
            future.get();
        }
        assertEquals(List.of(threads * rounds, 0), column(holder, "SELECT v FROM t"));
        holder.rollback();
    }

    @Test
    void cancelsResultSetsIndependently() throws Exception {
        try (Statement first = waiter.createStatement();
                Statement second = waiter.createStatement();
                ResultSet older = first.executeQuery("SELECT x.v FROM t x JOIN t y ON x.id <> y.id");
                ResultSet newer = second.executeQuery("SELECT x.v FROM t x JOIN t y ON x.id <> y.id")) {
            first.cancel();
            assertEquals("57014", assertThrows(SQLException.class, older::next).getSQLState());
            assertTrue(newer.next());
        }
    }

    @Test
    void onlineBuildSurvivesConnectionClose() throws Exception {
        holder.setAutoCommit(true);
        run(holder, "INSERT INTO t SELECT g, g FROM generate_series(3, 5000) g");
        Statement statement = waiter.createStatement();
        Future<Integer> work = executor.submit(
                () -> statement.executeUpdate("CREATE INDEX i ON t (v) WITH (max_rows_per_second = 1) ONLINE"));
        Sql.await(() -> work.isDone() || !column(holder, BUILDS).isEmpty());
        assertEquals("08007", failsAfter(work, waiter).getSQLState());
        run(holder, "ALTER JOB i SET (max_rows_per_second = DEFAULT)");
        Sql.await(() -> column(holder, BUILDS).equals(List.of("DONE")));
    }

    /**
     * Runs an auto-commit batch whose commit fails. While the batch waits for a lock on its second row, another
     * connection creates a unique index and commits a key that conflicts with the first row.
     */
    private BatchUpdateException batchThatCannotCommit(Integer... ids) throws Exception {
        run(holder, "INSERT INTO t VALUES (11, 110)");
        Future<int[]> work = executor.submit(() -> {
            try (PreparedStatement insert = waiter.prepareStatement("INSERT INTO t VALUES (?, 10 * CAST(? AS INT))")) {
                for (int id : ids) {
                    insert.setInt(1, id);
                    insert.setInt(2, id);
                    insert.addBatch();
                }
                return insert.executeBatch();
            }
        });
        awaitBlocked(work);
        try (Connection third = DriverManager.getConnection(url)) {
            run(third, "UPDATE t SET v = 5 WHERE id = 2");
            run(third, "CREATE UNIQUE INDEX u ON t (v) ONLINE");
            run(third, "INSERT INTO t VALUES (20, 100)");
        }
        holder.rollback();
        return assertInstanceOf(
                BatchUpdateException.class,
                assertThrows(ExecutionException.class, work::get).getCause());
    }

    @Test
    void failedBatchCommitReportsNoCountsAndRestoresAutoCommit() throws Exception {
        BatchUpdateException e = batchThatCannotCommit(10, 11);
        assertEquals("23505", e.getSQLState());
        assertEquals(0, e.getUpdateCounts().length);
        assertTrue(waiter.getAutoCommit());
        run(waiter, "INSERT INTO t VALUES (30, 300)");
        assertEquals(List.of(1, 2, 20, 30), column(holder, "SELECT id FROM t ORDER BY id"));
    }
}
