package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.StringJoiner;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the parts of the dialect that SQL scripts cannot express: parameters, plans and resource limits. */
class DialectTest {
    private Connection connection;

    @BeforeEach
    void open() throws SQLException {
        connection = DriverManager.getConnection("jdbc:tarn:mem:dialect");
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
    }

    private String query(String sql, Object... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setObject(i + 1, parameters[i]);
            }
            StringJoiner values = new StringJoiner(" ");
            try (ResultSet rows = statement.executeQuery()) {
                while (rows.next()) {
                    values.add(rows.getString(1));
                }
            }
            return values.toString();
        }
    }

    private void assertFails(String sqlState, String sql) {
        assertEquals(
                sqlState, assertThrows(SQLException.class, () -> query(sql)).getSQLState());
    }

    @Test
    void bindsNumberedParameters() throws SQLException {
        assertEquals("bab", query("SELECT $2 || $1 || $2", "a", "b"));
        assertFails("42601", "SELECT $1, ?");
        assertFails("42P02", "SELECT $99999999999");
    }

    @Test
    void distinguishesQuestionMarkOperatorsFromParameters() throws SQLException {
        assertEquals("1", query("SELECT 1 FROM (SELECT ?::jsonb) t (j) WHERE j ?? ? AND j ??| '{a}'", "[\"a\"]", "a"));
    }

    @Test
    void resolvesOverloadsByBoundValues() throws SQLException {
        assertEquals("1 2", query("SELECT generate_series(?, ?)", 1, 2));
        assertEquals("8", query("SELECT '[7, 8]'::jsonb ->> ?", 1));
        assertEquals("[1, \"a\", true]", query("SELECT jsonb_build_array(?, ?, ?)", 1, "a", true));
        assertEquals("3 4", query("SELECT * FROM unnest(?)", connection.createArrayOf("int4", new Integer[] {3, 4})));
    }

    @Test
    void usesJsonExpressionIndexBuiltOnline() throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(
                    "CREATE TABLE d AS SELECT jsonb_build_object('k', g) AS j FROM generate_series(1, 999) g");
            statement.execute("CREATE INDEX by_k ON d ((j ->> 'k')) ONLINE");
        }
        String plan = query("EXPLAIN SELECT j FROM d WHERE j ->> 'k' = '5'");
        assertTrue(plan.contains("by_k"), plan);
    }

    @Test
    void timesOutEndlessSeries() throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.setQueryTimeout(1);
            String sql = "SELECT count(*) FROM generate_series(1, 1e30)";
            assertEquals(
                    "57014",
                    assertThrows(
                                    SQLException.class,
                                    () -> statement.executeQuery(sql).next())
                            .getSQLState());
        }
    }

    @Test
    void timesOutDeferredTriggerInCommit() throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("""
                    CREATE TABLE t (n int);
                    CREATE FUNCTION spin() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN LOOP END LOOP; END';
                    CREATE CONSTRAINT TRIGGER spin AFTER INSERT ON t INITIALLY DEFERRED
                        FOR EACH ROW EXECUTE FUNCTION spin()""");
            connection.setAutoCommit(false);
            statement.execute("INSERT INTO t VALUES (1)");
            statement.execute("SET statement_timeout = 20");
            assertEquals(
                    "57014",
                    assertThrows(SQLException.class, connection::commit).getSQLState());
        }
        assertEquals("0", query("SELECT count(*) FROM t"));
    }

    @Test
    void rejectsExcessiveNesting() {
        assertFails("54001", "SELECT " + "(".repeat(5_000) + "1" + ")".repeat(5_000));
        assertFails("54001", "SELECT " + "{fn abs(".repeat(50_000));
        assertFails("54001", """
                WITH RECURSIVE r (n, j) AS (
                    SELECT 1, '{}'::jsonb UNION ALL SELECT n + 1, jsonb_set('{}', '{a}', j) FROM r WHERE n < 50000)
                SELECT count(j) FROM r""");
    }
}
