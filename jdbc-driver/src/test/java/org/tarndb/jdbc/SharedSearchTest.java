package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.StringJoiner;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Runs different statements with the same condition, for which the optimizer can share its index searches. */
class SharedSearchTest {
    private final Connection connection = DriverManager.getConnection("jdbc:tarn:mem:");
    private int statements;

    SharedSearchTest() throws SQLException {
        execute("CREATE TABLE t (id int PRIMARY KEY, n int)");
        execute("INSERT INTO t SELECT i, i FROM generate_series(1, 1000) i");
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
    }

    @Test
    void followsIndexThatIsCreatedAndDropped() throws SQLException {
        assertFalse(usesIndex(5));

        execute("CREATE INDEX by_n ON t (n)");
        assertTrue(usesIndex(5));
        execute("DROP INDEX by_n");
        assertFalse(usesIndex(5));
        assertEquals("5", query("", 5));
    }

    @Test
    void checksPartialIndexForEachValue() throws SQLException {
        execute("CREATE INDEX by_n ON t (n) WHERE n < 10");
        for (int value : new int[] {5, 500, 6, 600}) {
            assertEquals(String.valueOf(value), query("", value));
            assertEquals(value < 10, usesIndex(value));
        }
    }

    @Test
    void findsEnumLabelThatIsAddedLater() throws SQLException {
        execute("CREATE TYPE size AS ENUM ('small', 'large')");
        execute("CREATE TABLE box (id int PRIMARY KEY, size size)");
        execute("CREATE INDEX ON box (size)");
        execute("INSERT INTO box SELECT i, 'large' FROM generate_series(1, 1000) i");
        assertEquals(0, countBoxesUpTo("small"));

        execute("ALTER TYPE size ADD VALUE 'medium' BEFORE 'large'");
        execute("INSERT INTO box VALUES (-1, 'small'), (-2, 'medium')");
        assertEquals(2, countBoxesUpTo("medium"));
    }

    private int countBoxesUpTo(String size) throws SQLException {
        try (PreparedStatement select =
                connection.prepareStatement("SELECT count(id) AS c" + statements++ + " FROM box WHERE size <= ?")) {
            select.setString(1, size);
            ResultSet rows = select.executeQuery();
            rows.next();
            return rows.getInt(1);
        }
    }

    private boolean usesIndex(int value) throws SQLException {
        return query("EXPLAIN ", value).contains("by_n");
    }

    private void execute(String sql) throws SQLException {
        connection.createStatement().execute(sql);
    }

    private String query(String prefix, int value) throws SQLException {
        try (PreparedStatement select =
                connection.prepareStatement(prefix + "SELECT sum(id) AS s" + statements++ + " FROM t WHERE n = ?")) {
            select.setInt(1, value);
            StringJoiner lines = new StringJoiner("\n");
            for (ResultSet rows = select.executeQuery(); rows.next(); ) {
                lines.add(rows.getString(1));
            }
            return lines.toString();
        }
    }
}
