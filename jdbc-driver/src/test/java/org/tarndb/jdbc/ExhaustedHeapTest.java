package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that the application may exhaust the heap at any moment. Statements can fail, but no commit is lost or
 * misreported, and everything works again once memory is available.
 */
@Tag("slow")
class ExhaustedHeapTest {
    private static final int ACCOUNTS = 20;

    private static Driver driver;

    private final AtomicInteger lastId = new AtomicInteger();

    /** Whether the commit of each transfer has succeeded. */
    private final Map<Integer, Boolean> expected = new ConcurrentHashMap<>();

    private final Queue<Throwable> unexpected = new ConcurrentLinkedQueue<>();
    private String url = "";

    @BeforeAll
    static void loadDriver() throws ReflectiveOperationException {
        driver = (Driver) new FailingAllocations()
                .loadClass("org.tarndb.jdbc.TarnDriver")
                .getConstructor()
                .newInstance();
    }

    @AfterEach
    void stopFailures() {
        FailingAllocations.failEvery(0);
    }

    @ParameterizedTest
    @CsvSource({"300, false, sync=sync", "3000, true, sync=sync", "10000, true, sync=off;memtable_size=64kB"})
    void recoversOnceMemoryIsAvailable(int period, boolean ddl, String options, @TempDir Path directory)
            throws Exception {
        url = "jdbc:tarn:" + directory + ";checkpoint_size=64kB;" + options;
        try (Connection admin = connect()) {
            execute(admin, """
                    CREATE TABLE account (id int PRIMARY KEY, balance int NOT NULL, note text);
                    CREATE INDEX ON account (balance);
                    CREATE TABLE ledger (id int PRIMARY KEY, source int REFERENCES account, target int);
                    CREATE TABLE pair (id int PRIMARY KEY, side int, value int);
                    CREATE INDEX ON pair (value);
                    INSERT INTO pair SELECT g, g % 2 * 2 - 1, 0 FROM generate_series(1, 10) g;
                    INSERT INTO account SELECT g, 0, '' FROM generate_series(0, 19) g""");
            runClients(3, true);
            long before = FailingAllocations.failureCount();
            FailingAllocations.failEvery(period);
            runClients(500, ddl);
            FailingAllocations.failEvery(0);
            assertTrue(FailingAllocations.failureCount() > before);
            assertConsistent(admin);
        }
        url = "jdbc:tarn:" + directory + ";checkpoint_size=1MB"; // Rejected unless the database has closed.
        try (Connection reopened = connect()) {
            assertConsistent(reopened);
        }
    }

    /** An application may repeat a statement that has failed with 53200. */
    @Test
    void committedStatementDoesNotReportOutOfMemory() throws SQLException {
        url = "jdbc:tarn:mem:";
        try (Connection connection = connect()) {
            execute(connection, "CREATE TABLE t (id int PRIMARY KEY)");
            PreparedStatement insert =
                    connection.prepareStatement("INSERT INTO t SELECT ? * i FROM generate_series(-1, 1, 2) i");
            Map<Integer, String> states = new HashMap<>();
            long failures = -1;
            for (int id = 1; failures != FailingAllocations.failureCount() || id < 10; id++) {
                failures = FailingAllocations.failureCount();
                insert.setInt(1, id);
                FailingAllocations.failOnly(Math.max(0, id - 5)); // The first executions plan the statement.
                try {
                    insert.execute();
                } catch (SQLException e) {
                    states.put(id, e.getSQLState());
                } catch (OutOfMemoryError e) {
                    // This error says nothing about the outcome.
                } finally {
                    FailingAllocations.failOnly(0);
                }
            }
            states.keySet().retainAll(query(connection, "SELECT id FROM t"));
            assertEquals(Set.of("08007"), Set.copyOf(states.values()));
        }
    }

    private void runClients(int steps, boolean ddl) throws InterruptedException {
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            threads.add(start(i, steps, this::transfer));
        }
        threads.add(start(3, steps / 2, this::audit));
        threads.add(start(5, steps / 2, this::shift));
        if (ddl) {
            threads.add(start(4, steps / 10 + 5, this::changeSchema));
        }
        for (Thread thread : threads) {
            thread.join(120_000);
            assertFalse(thread.isAlive(), () -> "hangs at " + Arrays.toString(thread.getStackTrace()));
        }
    }

    private interface Step {
        void run(Connection connection, Random random) throws SQLException;
    }

    /** Runs a client that replaces its connection after some errors, and repeats a failed cleanup. */
    private Thread start(long seed, int steps, Step step) {
        Thread thread = new Thread(() -> {
            Random random = new Random(seed);
            for (int i = 0; i < steps && unexpected.isEmpty(); i++) {
                Connection connection;
                try {
                    connection = connect();
                } catch (SQLException | OutOfMemoryError e) {
                    check(e);
                    continue;
                }
                do {
                    if (!attempt(connection, random, step) && !attempt(connection, random, this::rollBack)) {
                        break;
                    }
                } while (++i < steps && random.nextInt(50) > 0 && unexpected.isEmpty());
                attempt(connection, random, (closed, unused) -> closed.close());
            }
        });
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    private boolean attempt(Connection connection, Random random, Step step) {
        try {
            step.run(connection, random);
            return true;
        } catch (SQLException | RuntimeException | Error e) {
            check(e);
            return false;
        }
    }

    private void check(Throwable error) {
        if (!(error instanceof OutOfMemoryError
                || (error instanceof SQLException e && e.getSQLState().matches("53200|55006|08007|40...")))) {
            unexpected.add(error);
        }
    }

    private void rollBack(Connection connection, Random unused) throws SQLException {
        if (connection.getAutoCommit()) {
            execute(connection, "ROLLBACK");
        } else {
            connection.rollback();
        }
    }

    private void transfer(Connection connection, Random random) throws SQLException {
        int id = lastId.incrementAndGet();
        int source = random.nextInt(ACCOUNTS - 1);
        int target = source + 1 + random.nextInt(ACCOUNTS - 1 - source);
        expected.put(id, false);
        connection.setAutoCommit(false);
        String update = "UPDATE account SET balance = balance + ?, note = repeat('x', ?) WHERE id = ?";
        execute(connection, update, -1, random.nextInt(10) == 0 ? 6000 : 10, source);
        if (random.nextInt(4) == 0) {
            Savepoint savepoint = connection.setSavepoint();
            execute(connection, update, 7, 10, target);
            connection.rollback(savepoint);
        }
        execute(connection, update, 1, 10, target);
        execute(connection, "INSERT INTO ledger (id, source, target) VALUES (?, ?, ?)", id, source, target);
        connection.commit();
        expected.put(id, true);
    }

    /** Commits even after a failed statement, which must have changed all of its rows or none. */
    private void shift(Connection connection, Random random) throws SQLException {
        connection.setAutoCommit(random.nextBoolean());
        attempt(connection, random, (same, unused) -> execute(same, "UPDATE pair SET value = value + side"));
        connection.setAutoCommit(true);
    }

    private void audit(Connection connection, Random unused) throws SQLException {
        assertEquals(Set.of(0), query(connection, "SELECT sum(value)::int FROM pair"));
        assertEquals(Set.of(0), query(connection, "SELECT sum(balance)::int FROM account"));
        assertEquals(Set.of(0), query(connection, "SELECT sum(balance)::int FROM account WHERE balance > -99999"));
    }

    private void changeSchema(Connection connection, Random random) throws SQLException {
        List<String> statements = List.of(
                "DROP INDEX IF EXISTS extra; CREATE INDEX extra ON ledger (target) ONLINE",
                "ALTER TABLE ledger DROP COLUMN IF EXISTS extra; ALTER TABLE ledger ADD extra int DEFAULT 1",
                "ALTER TABLE ledger ALTER target TYPE " + (random.nextBoolean() ? "int" : "bigint") + " ONLINE",
                "UPDATE pair SET value = -value ONLINE",
                "BEGIN; SET LOCAL online_ddl = prefer; ALTER TABLE ledger ADD IF NOT EXISTS twice int; "
                        + "UPDATE ledger SET twice = 2 * id; DROP INDEX IF EXISTS twice; "
                        + "CREATE INDEX twice ON ledger (twice); COMMIT",
                "CHECKPOINT");
        for (String sql : statements.get(random.nextInt(statements.size())).split("; ", -1)) {
            execute(connection, sql);
        }
    }

    private void assertConsistent(Connection connection) throws SQLException {
        assertEquals(List.of(), List.copyOf(unexpected));
        Set<Integer> ledger = query(connection, "SELECT id FROM ledger");
        expected.forEach((id, committed) -> assertEquals(committed, ledger.contains(id), "transfer " + id));
        assertEquals(Set.of(), query(connection, """
                SELECT id FROM account a WHERE balance <> (SELECT count(*) FROM ledger WHERE target = a.id)
                    - (SELECT count(*) FROM ledger WHERE source = a.id)"""));
        audit(connection, new Random(0));
        execute(connection, "UPDATE account SET note = ''");
        for (long seed = 0; seed < 8; seed++) {
            changeSchema(connection, new Random(seed * 7919));
        }
        assertTrue(query(connection, "SELECT 1 FROM pg_locks WHERE pid <> pg_backend_pid()")
                .isEmpty());
    }

    private Connection connect() throws SQLException {
        return driver.connect(url, new Properties());
    }

    private static void execute(Connection connection, String sql, int... parameters) throws SQLException {
        if (parameters.length == 0) {
            connection.createStatement().execute(sql);
            return;
        }
        PreparedStatement statement = connection.prepareStatement(sql);
        for (int i = 0; i < parameters.length; i++) {
            statement.setInt(i + 1, parameters[i]);
        }
        assertEquals(1, statement.executeUpdate());
        statement.close();
    }

    private static Set<Integer> query(Connection connection, String sql) throws SQLException {
        Statement statement = connection.createStatement();
        Set<Integer> values = new TreeSet<>();
        for (ResultSet rows = statement.executeQuery(sql); rows.next(); ) {
            values.add(rows.getInt(1));
        }
        statement.close();
        return values;
    }
}
