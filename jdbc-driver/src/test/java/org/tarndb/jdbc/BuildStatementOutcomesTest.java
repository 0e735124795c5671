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
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the reported outcome of an online build statement matches its effect on the schema. */
class BuildStatementOutcomesTest {
    private static final int ROUNDS = 40;

    private String url = "";
    private Connection connection;
    private Statement sql;

    @BeforeEach
    void open(TestInfo test) throws SQLException {
        url = "jdbc:tarn:mem:outcomes_" + Math.abs(test.getDisplayName().hashCode());
        connection = DriverManager.getConnection(url);
        sql = connection.createStatement();
        sql.execute("CREATE TABLE t (a INT PRIMARY KEY, b INT)");
        StringBuilder rows = new StringBuilder("INSERT INTO t VALUES (0, 0)");
        for (int i = 1; i < 5_000; i++) {
            rows.append(", (").append(i).append(", ").append(i).append(')');
        }
        sql.execute(rows.toString());
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
    }

    private boolean indexExists(String index) throws SQLException {
        try (ResultSet found =
                sql.executeQuery("SELECT 1 FROM information_schema.indexes WHERE index_name = '" + index + "'")) {
            return found.next();
        }
    }

    /**
     * Races a cancel against the build, with increasing delays. Either side may win: a failed statement must leave no
     * trace, and a successful one must leave the index. The first round always cancels, from the progress listener of a
     * throttled build.
     */
    @ParameterizedTest
    @ValueSource(
            strings = {"CREATE UNIQUE INDEX x ON t (b) ONLINE", "ALTER TABLE t ADD CONSTRAINT x UNIQUE (b) ONLINE"})
    void canceledStatementLeavesNoIndex(String create) throws Exception {
        int canceled = 0;
        for (int round = 0; round < ROUNDS; round++) {
            CountDownLatch started = new CountDownLatch(1);
            long delayNanos = TimeUnit.MICROSECONDS.toNanos(round * 250L);
            try (Statement statement = connection.createStatement()) {
                if (round == 0) {
                    statement.unwrap(JobWatcher.class).setJobListener(progress -> cancel(statement, started, 0));
                }
                Thread canceler = new Thread(() -> cancel(statement, started, delayNanos));
                canceler.start();
                boolean succeeded = true;
                started.countDown();
                try {
                    statement.execute(round == 0 ? create + " WITH (max_rows_per_second = 1)" : create);
                } catch (SQLException e) {
                    assertEquals("57014", e.getSQLState(), e::getMessage);
                    succeeded = false;
                    canceled++;
                } finally {
                    canceler.join();
                }
                assertEquals(succeeded, indexExists("x"), "round " + round);
            }
            if (indexExists("x")) {
                sql.execute(create.startsWith("CREATE") ? "DROP INDEX x" : "ALTER TABLE t DROP CONSTRAINT x");
            } else {
                sql.execute("CREATE TABLE x_is_free (a INT PRIMARY KEY)");
                sql.execute("CREATE INDEX x ON x_is_free (a) ONLINE");
                sql.execute("DROP TABLE x_is_free");
            }
        }
        assertTrue(canceled > 0, "the first round must be canceled");
    }

    private static void cancel(Statement statement, CountDownLatch started, long delayNanos) {
        try {
            started.await();
            long deadline = System.nanoTime() + delayNanos;
            while (System.nanoTime() - deadline < 0) {
                Thread.onSpinWait();
            }
            statement.cancel();
        } catch (InterruptedException | SQLException e) {
            throw new AssertionError(e);
        }
    }

    private String phase(String name) throws SQLException {
        try (ResultSet builds =
                sql.executeQuery("SELECT phase FROM information_schema.tarn_jobs WHERE name = '" + name + "'")) {
            assertTrue(builds.next());
            return builds.getString(1);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void dropDuringBuildRollsBackWithTransaction(boolean isConstraint) throws SQLException {
        sql.execute(
                isConstraint
                        ? "ALTER TABLE t ADD CONSTRAINT x UNIQUE (b) ONLINE NOWAIT WITH (max_rows_per_second = 10)"
                        : "CREATE INDEX x ON t (b) ONLINE NOWAIT WITH (max_rows_per_second = 10)");
        String drop = isConstraint ? "ALTER TABLE t DROP CONSTRAINT x" : "DROP INDEX x";
        try (Connection other = DriverManager.getConnection(url);
                Statement first = other.createStatement()) {
            other.setAutoCommit(false);
            first.execute(drop); // The DROP is the first statement of its transaction.
            other.rollback();
            assertFalse(phase("x").equals("CANCELED"), "the drop was rolled back");
            first.execute(drop);
            other.commit();
        }
        assertFalse(indexExists("x"));
    }

    @Test
    void readOnlySessionCannotCancelBuildByDroppingIt() throws SQLException {
        sql.execute("CREATE TABLE slow AS SELECT a FROM (VALUES (1), (2), (3), (4), (5), (6), (7), (8)) v (a)");
        sql.execute("CREATE INDEX x ON slow (a) ONLINE NOWAIT WITH (max_rows_per_second = 1)");
        sql.execute("ALTER TABLE slow ADD CONSTRAINT y UNIQUE (a) ONLINE NOWAIT WITH (max_rows_per_second = 1)");
        try (Connection reader = DriverManager.getConnection(url + ";read_only=true")) {
            Sql.assertState("25006", () -> Sql.run(reader, "DROP INDEX x"));
            Sql.assertState("25006", () -> Sql.run(reader, "ALTER TABLE slow DROP CONSTRAINT y"));
        }
    }

    @Test
    void readOnlySessionCannotControlBuilds() throws SQLException {
        sql.execute("CREATE INDEX y ON t (b)");
        try (Connection other = DriverManager.getConnection(url);
                Statement reader = other.createStatement()) {
            other.setReadOnly(true);
            for (String text : new String[] {
                "CREATE INDEX x ON t (b) ONLINE",
                "ALTER TABLE t ADD CONSTRAINT x UNIQUE (b) ONLINE",
                "REINDEX INDEX y ONLINE",
                "REINDEX TABLE t ONLINE",
                "ALTER JOB y CANCEL",
                "ALTER JOB y SET (max_rows_per_second = 1)"
            }) {
                assertEquals(
                        "25006",
                        assertThrows(SQLException.class, () -> reader.execute(text), text)
                                .getSQLState(),
                        text);
            }
        }
        assertFalse(indexExists("x"));
    }
}
