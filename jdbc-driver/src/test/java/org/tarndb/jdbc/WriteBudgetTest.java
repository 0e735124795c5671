package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Limits on the bytes that a write allocates. They hold without the JIT's escape analysis. */
class WriteBudgetTest {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final int ACCOUNTS = 50_000;

    /** After this many inserts, the trees are as deep as after 200,000. */
    private static final int PAYMENTS = 35_000;

    private static final int WARM_UP = 100;
    private static final int OPERATIONS = 5_000;

    /** The part of a target that a workload may use. Escape analysis adds to this margin in an application. */
    private static final double MARGIN = 0.99;

    private final SplittableRandom random = new SplittableRandom(1);
    private final Connection connection = DriverManager.getConnection("jdbc:tarn:mem:");

    private long lastPayment;

    WriteBudgetTest() throws SQLException {}

    @AfterEach
    void close() throws SQLException {
        connection.close();
    }

    private void run(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private void loadAccounts() throws SQLException {
        run(
                "CREATE TABLE account (id bigint PRIMARY KEY, branch int NOT NULL, balance bigint NOT NULL, name varchar(40))");
        run("CREATE INDEX ON account (branch)");
        run("INSERT INTO account SELECT n, n % 5000, 0, 'account ' || n FROM generate_series(0, " + (ACCOUNTS - 1)
                + ") n");
    }

    private interface Operation {
        void run() throws SQLException;
    }

    @Test
    void shortWritesStayBelowTheirTargets() throws SQLException {
        loadAccounts();
        run("CREATE TABLE payment (id bigint PRIMARY KEY, account bigint NOT NULL, amount bigint, note varchar(40))");
        run("CREATE INDEX ON payment (account)");
        try (PreparedStatement read = connection.prepareStatement("SELECT balance, name FROM account WHERE id = ?");
                PreparedStatement update =
                        connection.prepareStatement("UPDATE account SET balance = balance + ? WHERE id = ?");
                PreparedStatement insert =
                        connection.prepareStatement("INSERT INTO payment VALUES (?, ?, ?, 'a note on the payment')")) {
            Operation inserting = () -> {
                insert.setLong(1, ++lastPayment);
                insert.setLong(2, random.nextInt(ACCOUNTS));
                insert.setLong(3, lastPayment);
                insert.executeUpdate();
            };
            Operation updating = () -> {
                update.setLong(1, 1 + random.nextInt(7));
                update.setLong(2, random.nextInt(ACCOUNTS));
                update.executeUpdate();
            };
            assertBelowTarget(5_500, PAYMENTS, inserting);
            assertBelowTarget(3_500, 2 * OPERATIONS, updating);
            connection.setAutoCommit(false);
            assertBelowTarget(11_000, WARM_UP, () -> {
                read.setLong(1, random.nextInt(ACCOUNTS));
                try (ResultSet row = read.executeQuery()) {
                    assertTrue(row.next() && row.getObject(1) != null && row.getObject(2) != null);
                }
                updating.run();
                updating.run();
                inserting.run();
                connection.commit();
            });
        }
    }

    private static void assertBelowTarget(long targetBytes, int warmUp, Operation operation) throws SQLException {
        for (int i = 0; i < warmUp; i++) {
            operation.run();
        }
        long before = THREADS.getCurrentThreadAllocatedBytes();
        for (int i = 0; i < OPERATIONS; i++) {
            operation.run();
        }
        assertAllocated(before, OPERATIONS, (long) (MARGIN * targetBytes));
    }

    @Test
    void updateThatKeepsKeyIgnoresNumberOfReferences() throws SQLException {
        run("CREATE TABLE parent (id int PRIMARY KEY, n int); INSERT INTO parent VALUES (1, 0)");
        for (int i = 0; i < 100; i++) {
            run("CREATE TABLE child" + i + " (id int REFERENCES parent)");
        }
        try (PreparedStatement update = connection.prepareStatement("UPDATE parent SET n = n + 1 WHERE id = 1")) {
            assertBelowTarget(6_000, WARM_UP, update::executeUpdate);
        }
    }

    @Test
    void updateOfAllRowsStaysWithinBudget() throws SQLException {
        loadAccounts();
        try (PreparedStatement update = connection.prepareStatement("UPDATE account SET balance = balance + 1")) {
            update.executeUpdate(); // Loads the classes.
            long before = THREADS.getCurrentThreadAllocatedBytes();
            assertAllocated(before, update.executeUpdate(), 550);
        }
    }

    @Test
    void counterDoesNotCopyLargeValue() throws SQLException {
        run("CREATE TABLE document (id int PRIMARY KEY, hits bigint, body text)");
        run("INSERT INTO document VALUES (1, 0, repeat('x', 10000000))");
        try (PreparedStatement update =
                connection.prepareStatement("UPDATE document SET hits = hits + 1 WHERE id = 1")) {
            update.executeUpdate();
            long before = THREADS.getCurrentThreadAllocatedBytes();
            for (int i = 0; i < WARM_UP; i++) {
                update.executeUpdate();
            }
            assertAllocated(before, WARM_UP, 10_000);
        }
    }

    private static void assertAllocated(long before, int count, long maxBytes) {
        long bytes = (THREADS.getCurrentThreadAllocatedBytes() - before) / count;
        assertTrue(bytes <= maxBytes, bytes + " bytes each, more than " + maxBytes);
    }
}
