package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Limits on the bytes that preparing and running a new query allocates. They leave a margin of about 10 percent without
 * escape analysis and with Calcite's assertions enabled, so an application allocates less.
 */
class PlanningBudgetTest {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final List<String> COLUMNS =
            List.of("id", "parent", "name", "state", "amount", "version", "note", "created");

    private static final int STATEMENTS = 8;

    private final Connection connection = DriverManager.getConnection("jdbc:tarn:mem:");

    PlanningBudgetTest() throws SQLException {}

    @AfterEach
    void close() throws SQLException {
        connection.close();
    }

    @Test
    void joinOfThreeTables() throws SQLException {
        createTables(3);
        assertBudget(
                82_000,
                1,
                a -> "SELECT " + a + ".name, b.name, c.amount FROM t0 " + a + " JOIN t1 b ON " + a + ".parent = b.id"
                        + " LEFT JOIN t2 c ON c.parent = " + a + ".id WHERE " + a + ".id = ? ORDER BY c.id");
    }

    @Test
    void joinsAlongKeys() throws SQLException {
        createTables(25);
        assertBudget(198_000, 1, alias -> chain(9, "JOIN", 2, alias));
        assertBudget(948_000, 1, alias -> chain(25, "LEFT JOIN", COLUMNS.size(), alias));
        assertBudget(210_000, 1, alias -> chain(9, "LEFT JOIN", 2, alias).replace("t0.id = ?", "t0.parent = ?"));
        assertBudget(
                265_000,
                10,
                alias -> chain(9, "JOIN", 2, alias).replace("t0.id = ?", "t0.id > ? ORDER BY t0.id LIMIT 10"));
    }

    @Test
    void longValuesList() throws SQLException {
        StringJoiner rows = new StringJoiner(", ");
        for (int i = 0; i < 1000; i++) {
            rows.add("(" + i + ", 'name " + i + "', " + i + ".5)");
        }
        assertBudget(5_520_000, 999, alias -> "SELECT * FROM (VALUES " + rows + ") " + alias + " WHERE column1 <> ?");
    }

    private void createTables(int count) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            for (int t = 0; t < count; t++) {
                statement.execute(
                        "CREATE TABLE t" + t + " (id bigint PRIMARY KEY, parent bigint, name text, state text,"
                                + " amount numeric, version int, note text, created date)");
                statement.execute("CREATE INDEX ON t" + t + " (parent)");
                statement.execute("INSERT INTO t" + t + " (id, parent) SELECT n, n FROM generate_series(1, 300) n");
            }
        }
    }

    private static String chain(int tables, String join, int columns, String alias) {
        StringJoiner outputs = new StringJoiner(", ");
        StringJoiner from = new StringJoiner(" " + join + " ");
        for (int t = 0; t < tables; t++) {
            for (String column : COLUMNS.subList(0, columns)) {
                outputs.add("t" + t + "." + column);
            }
            from.add("t" + t + (t == 0 ? "" : " ON t" + t + ".id = t" + (t - 1) + ".parent"));
        }
        return "SELECT 1 AS " + alias + ", " + outputs + " FROM " + from + " WHERE t0.id = ?";
    }

    /** Checks the least allocation of several statements, because a garbage collection can empty a shared cache. */
    private void assertBudget(long maxBytes, int expectedRows, UnaryOperator<String> queryWithAlias)
            throws SQLException {
        long least = Long.MAX_VALUE;
        for (int i = 0; i < STATEMENTS; i++) {
            String sql = queryWithAlias.apply("alias" + i);
            long before = THREADS.getCurrentThreadAllocatedBytes();
            assertEquals(expectedRows, countRows(sql));
            least = Math.min(least, THREADS.getCurrentThreadAllocatedBytes() - before);
        }
        assertTrue(least <= maxBytes, least + " bytes each, more than " + maxBytes);
    }

    private int countRows(String sql) throws SQLException {
        try (PreparedStatement query = connection.prepareStatement(sql)) {
            query.setLong(1, 5);
            int count = 0;
            try (ResultSet rows = query.executeQuery()) {
                while (rows.next()) {
                    count++;
                }
            }
            return count;
        }
    }
}
