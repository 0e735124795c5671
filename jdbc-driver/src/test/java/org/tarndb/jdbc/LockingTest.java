package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.jdbc.Sql.assertState;
import static org.tarndb.jdbc.Sql.column;
import static org.tarndb.jdbc.Sql.run;

import java.io.StringReader;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests isolation, locking reads and their errors through JDBC. */
class LockingTest {
    private static final String URL = "jdbc:tarn:mem:locking";
    private static final String NEXT =
            "SELECT id FROM job WHERE state = 'new' ORDER BY id FETCH FIRST 1 ROW ONLY FOR UPDATE SKIP LOCKED";

    private Connection a;
    private Connection b;

    @BeforeEach
    void open() throws SQLException {
        a = DriverManager.getConnection(URL);
        b = DriverManager.getConnection(URL);
        run(a, "CREATE TABLE job (id INT PRIMARY KEY, state VARCHAR(10))");
        for (int i = 1; i <= 40; i++) {
            run(a, "INSERT INTO job VALUES (" + i + ", 'new')");
        }
        a.setAutoCommit(false);
        b.setAutoCommit(false);
    }

    @AfterEach
    void close() throws SQLException {
        a.rollback();
        b.rollback();
        a.setAutoCommit(true);
        run(a, "SHUTDOWN");
    }

    @Test
    void serializableFailsAtCommit() throws SQLException {
        a.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
        b.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
        assertEquals(List.of(40L), column(a, "SELECT COUNT(*) FROM job"));
        assertEquals(List.of(40L), column(b, "SELECT COUNT(*) FROM job"));
        run(a, "INSERT INTO job VALUES (41, 'new')");
        run(b, "INSERT INTO job VALUES (42, 'new')");
        a.commit();
        SQLException e = assertState("40001", b::commit);
        assertInstanceOf(SQLTransactionRollbackException.class, e);
        assertEquals(List.of(41L), column(b, "SELECT COUNT(*) FROM job"));
    }

    @Test
    void serializableValidatesRowsThatAreFetchedAfterCommit() throws SQLException {
        run(a, "INSERT INTO job SELECT i, 'new' FROM generate_series(41, 20000) i");
        a.commit();
        a.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
        b.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
        try (Statement statement = a.createStatement()) {
            statement.executeQuery("SELECT * FROM job");
            run(a, "UPDATE job SET state = 'a' WHERE id = 1");
            assertEquals(List.of("new"), column(b, "SELECT state FROM job WHERE id = 1"));
            run(b, "UPDATE job SET state = 'b' WHERE id = 20000");
            b.commit();
            assertState("40001", a::commit);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 5000})
    void conflictWhileFetchingEndsTransaction(int row) throws SQLException {
        run(a, "CREATE TABLE step (id int PRIMARY KEY, job int REFERENCES job ON UPDATE CASCADE)");
        run(a, "INSERT INTO step SELECT i, CASE i WHEN " + row + " THEN 1 END FROM generate_series(1, 5000) i");
        a.commit();
        a.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
        assertEquals(List.of(40), column(a, "SELECT max(id) FROM job"));
        run(b, "ALTER TABLE step ADD note text");
        b.commit();
        // The cascade writes a row with a layout that is newer than the read snapshot.
        run(a, "UPDATE job SET id = 41 WHERE id = 1");
        assertState("40001", () -> column(a, "SELECT job FROM step ORDER BY id"));
        a.commit();
        assertEquals(List.of(40), column(a, "SELECT max(id) FROM job"));
    }

    @Test
    void preparedLockingReadLocksRows() throws SQLException {
        try (PreparedStatement select = a.prepareStatement("SELECT * FROM job WHERE id = ? FOR UPDATE WAIT ?")) {
            assertEquals(2, select.getMetaData().getColumnCount());
            for (int id = 1; id <= 2; id++) {
                select.setInt(1, id);
                select.setInt(2, 0);
                try (ResultSet rows = select.executeQuery()) {
                    assertTrue(rows.next());
                    assertEquals(id, rows.getInt("id"));
                    assertEquals("new", rows.getString("state"));
                    assertFalse(rows.next());
                }
            }
        }
        for (int id = 1; id <= 2; id++) {
            String sql = "SELECT * FROM job WHERE id = " + id + " FOR SHARE ";
            SQLException e = assertState("55P03", () -> column(b, sql + "NOWAIT"));
            assertTrue(String.valueOf(e.getMessage()).contains("running SELECT * FROM job WHERE id = ?"), e::toString);
            e = assertState("55P03", () -> column(b, sql + "WAIT 0"));
            assertTrue(String.valueOf(e.getMessage()).contains("running SELECT * FROM job WHERE id = ?"), e::toString);
        }
    }

    @Test
    void copyNeverRestartsWithoutItsInput() throws Exception {
        run(a, "CREATE TABLE step (job int REFERENCES job); COMMIT");
        run(a, "LOCK job");
        b.unwrap(CopyStreams.class).setCopyInput(new StringReader("1\n2\n"));
        FutureTask<Integer> copy = new FutureTask<>(() -> run(b, "COPY step FROM STDIN"));
        new Thread(copy).start();
        Sql.await(() -> !column(a, "SELECT 1 FROM information_schema.tarn_locks WHERE is_granted = 'NO'")
                .isEmpty());
        assertState("40P01", () -> run(a, "LOCK step"));
        a.rollback();
        assertEquals(2, copy.get());
    }

    @Test
    void deadlockHasExactlyOneVictim() throws Exception {
        column(a, "SELECT * FROM job WHERE id = 1 FOR UPDATE");
        column(b, "SELECT * FROM job WHERE id = 2 FOR UPDATE");
        List<SQLException> victims = new ArrayList<>();
        ExecutorService thread = Executors.newSingleThreadExecutor();
        try {
            Future<SQLException> first =
                    thread.submit(() -> runAndCommit(a, "UPDATE job SET state = 'a' WHERE id = 2"));
            SQLException second = runAndCommit(b, "UPDATE job SET state = 'b' WHERE id = 1");
            for (SQLException e : new SQLException[] {first.get(), second}) {
                if (e != null) {
                    victims.add(e);
                }
            }
        } finally {
            thread.shutdown();
        }
        assertEquals(1, victims.size());
        SQLException victim = victims.get(0);
        assertEquals("40P01", victim.getSQLState());
        assertInstanceOf(SQLTransactionRollbackException.class, victim);
        assertTrue(String.valueOf(victim.getMessage()).contains("UPDATE job SET state = 'a'"), victim::toString);
        assertTrue(String.valueOf(victim.getMessage()).contains("UPDATE job SET state = 'b'"), victim::toString);
    }

    /** Runs a statement and ends the transaction, unblocking the other connection. Returns the error, or null. */
    private static @Nullable SQLException runAndCommit(Connection connection, String sql) throws SQLException {
        try {
            run(connection, sql);
            connection.commit();
            return null;
        } catch (SQLException e) {
            connection.rollback();
            return e;
        }
    }

    @Test
    void workersShareAQueue() throws Exception {
        int workers = 4;
        ExecutorService threads = Executors.newFixedThreadPool(workers);
        List<Object> done = new ArrayList<>();
        try {
            List<Future<List<Object>>> futures = new ArrayList<>();
            for (int i = 0; i < workers; i++) {
                futures.add(threads.submit(LockingTest::work));
            }
            for (Future<List<Object>> future : futures) {
                done.addAll(future.get());
            }
        } finally {
            threads.shutdown();
        }
        assertEquals(40, done.size(), "each job should be processed once: " + done);
        assertEquals(40, List.copyOf(new HashSet<>(done)).size());
        assertEquals(List.of(0L), column(a, "SELECT COUNT(*) FROM job WHERE state = 'new'"));
    }

    /** Claims and completes jobs until none remain, and returns their IDs. */
    private static List<Object> work() throws SQLException {
        List<Object> jobs = new ArrayList<>();
        try (Connection connection = DriverManager.getConnection(URL)) {
            connection.setAutoCommit(false);
            while (true) {
                List<Object> next = new ArrayList<>(column(connection, NEXT));
                if (next.isEmpty()) {
                    connection.commit();
                    if (column(connection, "SELECT id FROM job WHERE state = 'new'")
                            .isEmpty()) {
                        return jobs;
                    }
                    continue;
                }
                assertEquals(1, run(connection, "UPDATE job SET state = 'done' WHERE id = " + next.get(0)));
                connection.commit();
                jobs.addAll(next);
            }
        }
    }
}
