package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a batch has the same outcome as executing its entries one by one in a transaction. */
class BatchInsertTest {
    private static final int ENTRIES = 5;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a int PRIMARY KEY, b int",
                "a int, b int UNIQUE",
                "a int UNIQUE, b int NOT NULL CHECK (b > 1)",
                "a int PRIMARY KEY, b int REFERENCES parent",
                "a int PRIMARY KEY, b int REFERENCES t",
                "a int PRIMARY KEY, b int, c serial",
                "a int, b int, c int GENERATED ALWAYS AS (a / b) STORED"
            })
    void matchesSeparateExecutions(String columns) throws SQLException {
        assertEquals(outcomes(columns, false), outcomes(columns, true));
    }

    @Test
    void stableFunctionSeesEarlierEntriesOfBatch() throws SQLException {
        try (Connection connection = Sql.connect()) {
            Sql.run(connection, """
                    CREATE TABLE t (id int, position int);
                    CREATE FUNCTION size() RETURNS int STABLE LANGUAGE sql AS 'SELECT count(*) FROM t';
                    ALTER TABLE t ALTER position SET DEFAULT size()""");
            try (PreparedStatement insert = connection.prepareStatement("INSERT INTO t VALUES (?)")) {
                for (int id = 0; id < 3; id++) {
                    insert.setInt(1, id);
                    insert.addBatch();
                }
                insert.executeBatch();
            }
            assertEquals(List.of(0, 1, 2), Sql.column(connection, "SELECT position FROM t ORDER BY id"));
        }
    }

    @Test
    void keepsParameterTypesOfEachEntry() throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:tarn:mem:");
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE t (a numeric)");
            PreparedStatement insert = connection.prepareStatement("INSERT INTO t VALUES (?)");
            for (Object value : List.<Object>of(1, 2, 0.5, 4L, 0.25)) {
                insert.setObject(1, value);
                insert.addBatch();
            }
            insert.clearParameters();
            insert.executeBatch();
            assertEquals(5, statement.executeUpdate("DELETE FROM t WHERE a IN (1, 2, 0.5, 4, 0.25)"));
        }
    }

    @Test
    void insertsEachEntryOfAStatementWithAGenericPlan() throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:tarn:mem:");
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE t (a int)");
            for (int value = 1; value <= 5; value++) {
                PreparedStatement insert = connection.prepareStatement("INSERT INTO t VALUES (" + value + ")");
                for (int entry = 0; entry < 4; entry++) {
                    insert.addBatch();
                }
                insert.executeBatch();
            }
            assertEquals(20, statement.executeUpdate("DELETE FROM t"));
        }
    }

    @Test
    void holdsNoLocksForEntriesAfterFailure() throws SQLException {
        try (Connection first = DriverManager.getConnection("jdbc:tarn:mem:batch-locks");
                Connection second = DriverManager.getConnection("jdbc:tarn:mem:batch-locks");
                Statement other = second.createStatement()) {
            other.execute("CREATE TABLE t (a int UNIQUE)");
            other.execute("SET lock_timeout = 1");
            first.setAutoCommit(false);
            PreparedStatement insert = first.prepareStatement("INSERT INTO t VALUES (?)");
            for (int value : new int[] {1, 2, 1, 4}) {
                insert.setInt(1, value);
                insert.addBatch();
            }
            assertThrows(BatchUpdateException.class, insert::executeBatch);
            assertEquals(1, other.executeUpdate("INSERT INTO t VALUES (4)"));
            first.commit();
            assertEquals(3, other.executeUpdate("DELETE FROM t"));
        }
    }

    private static List<String> outcomes(String columns, boolean batched) throws SQLException {
        List<String> outcomes = new ArrayList<>();
        try (Connection connection = DriverManager.getConnection("jdbc:tarn:mem:");
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE parent (id int PRIMARY KEY)");
            statement.execute("INSERT INTO parent SELECT generate_series(1, 9)");
            statement.execute("CREATE TABLE t (" + columns + ")");
            PreparedStatement insert = connection.prepareStatement("INSERT INTO t (a, b) VALUES (? + 1, ?)");
            for (int seed = 0; seed < 200; seed++) {
                boolean atomic = seed % 2 == 0;
                connection.setAutoCommit(true);
                connection.setAutoCommit(atomic && batched);
                String outcome = run(insert, new Random(seed), batched);
                if (atomic && !batched && !outcome.endsWith("]")) {
                    connection.rollback();
                    outcome = outcome.replaceFirst("\\[.*]", "[]");
                }
                outcomes.add(outcome);
                try (ResultSet rows = statement.executeQuery("SELECT t::text FROM t ORDER BY 1")) {
                    while (rows.next()) {
                        outcomes.add(rows.getString(1));
                    }
                }
                statement.execute("DELETE FROM t");
            }
        }
        return outcomes;
    }

    /** Returns the update counts, followed by the SQLSTATE if an entry fails. */
    private static String run(PreparedStatement insert, Random random, boolean batched) {
        List<Integer> counts = new ArrayList<>();
        try {
            for (int i = 0; i < ENTRIES; i++) {
                insert.setInt(1, random.nextInt(11));
                insert.setString(2, random.nextInt(3) == 0 ? Integer.toHexString(random.nextInt(11)) : null);
                if (batched) {
                    insert.addBatch();
                } else {
                    counts.add(insert.executeUpdate());
                }
            }
            return batched ? Arrays.toString(insert.executeBatch()) : counts.toString();
        } catch (BatchUpdateException e) {
            return Arrays.toString(e.getUpdateCounts()) + e.getSQLState();
        } catch (SQLException e) {
            return counts + e.getSQLState();
        }
    }
}
