package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests parameter typing, EXPLAIN ANALYZE, and the planning of very large statements. */
@Timeout(120)
class QueryPlanningTest {
    private Connection connection;

    @BeforeEach
    void connect() throws SQLException {
        connection = DriverManager.getConnection("jdbc:tarn:mem:query-planning");
        try (Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE t (id INT PRIMARY KEY, s TEXT)");
            statement.execute("INSERT INTO t VALUES (1, 'a'), (2, 'b'), (3, 'c')");
        }
    }

    @AfterEach
    void close() throws SQLException {
        try (Connection open = connection;
                Statement statement = open.createStatement()) {
            statement.execute("DROP TABLE t");
        }
    }

    private List<Object> column(String sql, Object... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setObject(i + 1, parameters[i]);
            }
            List<Object> values = new ArrayList<>();
            try (ResultSet rows = statement.executeQuery()) {
                while (rows.next()) {
                    values.add(rows.getObject(1));
                }
            }
            return values;
        }
    }

    private void assertFails(String sqlState, String sql, Object... parameters) {
        SQLException error = assertThrows(SQLException.class, () -> column(sql, parameters));
        assertEquals(sqlState, error.getSQLState(), error.getMessage());
    }

    private static String repeat(int count, String separator, IntFunction<String> item) {
        return IntStream.rangeClosed(1, count).mapToObj(item).collect(Collectors.joining(separator));
    }

    /** Returns a query with 30 common table expressions, each of which reads the previous one twice. */
    private static String doublingCteQuery(String option) {
        return "WITH c0 AS (SELECT id FROM t), "
                + repeat(
                        30,
                        ", ",
                        i -> "c" + i + " AS " + option + " (SELECT id FROM c" + (i - 1) + " a JOIN c" + (i - 1)
                                + " b USING (id))")
                + " SELECT count(*) FROM c30";
    }

    @Test
    void takesParameterTypesFromValues() throws SQLException {
        assertEquals(List.of(7), column("SELECT ?", 7));
        assertEquals(List.of(3), column("SELECT ? / ?", 7, 2));
        assertEquals(List.of(1L, 2L), column("SELECT * FROM generate_series(?, ?)", 1L, 2L));
        assertEquals(List.of(new BigDecimal(2024)), column("SELECT extract(year FROM ?)", LocalDate.of(2024, 1, 2)));
        assertEquals(List.of("b"), column("SELECT s FROM t JOIN (SELECT ? AS id) p USING (id)", 2));
        assertEquals(List.of(4_000_000_000L), column("SELECT id * ? FROM t WHERE id = 2", 2_000_000_000L));
        assertFails("42883", "SELECT ? + ?", true, 1);
    }

    @Test
    void findsFirstRowOfLargeGroupThroughIndex() throws SQLException {
        Sql.run(connection, """
                CREATE TEMP TABLE c AS SELECT n % 3 AS parent, n, n::text AS s FROM generate_series(1, 9000) n;
                CREATE INDEX ON c (parent, n); ANALYZE c""");
        String plan = column("EXPLAIN SELECT (SELECT s FROM c WHERE parent = o.n % 3 ORDER BY n LIMIT 1) FROM c o")
                .toString();
        assertTrue(plan.contains("IndexScan") && !plan.contains("TopN"), plan);
    }

    @Test
    void doesNotAnalyzeUtilityStatements() throws SQLException {
        assertEquals(List.of("COMMIT"), column("EXPLAIN COMMIT"));
        assertFails("0A000", "EXPLAIN ANALYZE COMMIT");
        assertFails("0A000", "EXPLAIN ANALYZE SHUTDOWN");
    }

    @Test
    void treatsStringAsVarcharIfNoTypeIsImplied() throws SQLException {
        assertEquals(List.of("\"a\""), column("SELECT to_jsonb(?)", "a"));
    }

    @Test
    void appendsStringToTextArray() throws SQLException {
        assertEquals(List.of("{a,\"{b}\"}"), column("SELECT (ARRAY['a'] || ?)::text", "{b}"));
        assertEquals(List.of("{b,a}"), column("SELECT (? || ARRAY['a'])::text", "b"));
        assertEquals(List.of(true), column("SELECT 'b' = ANY (?)", "{a,b}"));
        assertEquals(List.of(true), column("SELECT ARRAY['a'] = ? AND 5 < ?", "{a}", 5.25));
        assertEquals(List.of(2), column("SELECT cardinality(?::text[])", "{a,b}"));
    }

    @Test
    void usesDeclaredTypeOfNull() throws SQLException {
        try (PreparedStatement update =
                connection.prepareStatement("UPDATE t SET id = coalesce(v.k, id) FROM (VALUES (?)) v (k)")) {
            update.setNull(1, Types.INTEGER);
            assertEquals(3, update.executeUpdate());
        }
    }

    @Test
    void bindsParametersOfCommonTables() throws SQLException {
        String series = " (n, s) AS (SELECT ?::int, ?::varchar(9) UNION ALL SELECT n + ?, (s || s)::varchar(9) FROM ";
        assertEquals(
                List.of("ab", "aaaabb"),
                column(
                        "WITH RECURSIVE p" + series + "p WHERE n < ?), q" + series
                                + "q WHERE n < ?) SELECT p.s || q.s FROM p JOIN q USING (n) ORDER BY n",
                        1,
                        "a",
                        1,
                        3,
                        1,
                        "b",
                        2,
                        3));
        assertEquals(
                List.of("b!"),
                column("WITH d AS (DELETE FROM t WHERE id = ? RETURNING s) SELECT s || ? FROM d", 2, "!"));
    }

    @Test
    void replansWhenViewGainsOrLosesLockingClause() throws SQLException {
        Sql.run(connection, "CREATE VIEW v AS SELECT id FROM t");
        try (PreparedStatement query = connection.prepareStatement("SELECT count(*) FROM v")) {
            for (String clause : List.of("FOR UPDATE", "", "FOR SHARE")) {
                Sql.run(connection, "CREATE OR REPLACE VIEW v AS SELECT id FROM t " + clause);
                assertEquals(List.of(3L), Sql.column(query.executeQuery(), 1));
            }
        } finally {
            Sql.run(connection, "DROP VIEW v");
        }
    }

    @Test
    void plansLongLists() throws SQLException {
        assertEquals(
                List.of(3L),
                column(
                        "SELECT count(*) FROM t WHERE id IN (" + repeat(10_000, ", ", i -> "?") + ")",
                        IntStream.range(0, 10_000).boxed().toArray()));
        assertEquals(
                10_000,
                column("VALUES " + repeat(10_000, ", ", i -> "(" + i + ")")).size());
    }

    @Test
    void convertsValuesToInferredTypes() throws SQLException {
        assertEquals(List.of("b"), column("SELECT s FROM t WHERE id = ?", "2"));
        assertEquals(List.of("ab"), column("SELECT left('abc', ?)", 2L));
    }

    @Test
    void bindsArrayParameterOfAny() throws SQLException {
        assertEquals(
                List.of("a", "c"),
                column(
                        "SELECT s FROM t WHERE id = ANY (?) ORDER BY id",
                        connection.createArrayOf("bigint", new Long[] {3L, 1L, 1L << 40})));
    }

    @Test
    void explainAnalyzeCountsRowsAndLoops() throws SQLException {
        String plan = column(
                        "EXPLAIN (ANALYZE, COSTS OFF, TIMING OFF) SELECT (SELECT s FROM t u WHERE u.id = t.id + ?) FROM t",
                        1)
                .toString();
        assertTrue(plan.contains("TableScan t (id)  (actual rows=3 loops=1)"), plan);
        assertTrue(plan.contains("SubPlan scalar1  (actual rows=2 loops=3)"), plan);
        assertTrue(column("EXPLAIN ANALYZE SELECT * FROM t WHERE id = 1")
                .toString()
                .contains("rows=1 loops=1 time="));
    }

    @Test
    void explainAnalyzeCountsBatchedLookups() throws SQLException {
        Sql.run(connection, "CREATE TEMP TABLE item (id int PRIMARY KEY, price int)");
        Sql.run(connection, "INSERT INTO item SELECT n, 2 * n FROM generate_series(2, 3000) n");
        String plan = column("EXPLAIN (ANALYZE, COSTS OFF, TIMING OFF) SELECT price FROM t LEFT JOIN item USING (id)")
                .toString();
        assertTrue(plan.matches(".*Correlate LEFT.*rows=3 loops=1.*KeyLookup.*rows=2 loops=3.*"), plan);
    }

    @Test
    void explainAnalyzeExecutesChanges() throws SQLException {
        column("EXPLAIN DELETE FROM t");
        column("EXPLAIN ANALYZE DELETE FROM t WHERE id > 1");
        assertEquals(List.of(1), column("SELECT id FROM t"));
    }

    @Test
    void plansLargeStatements() throws SQLException {
        assertEquals(List.of(3L), column(doublingCteQuery("")));
        assertEquals(
                3000,
                column("SELECT count(*) FROM t GROUP BY GROUPING SETS (" + repeat(1000, ", ", i -> "id + " + i) + ")")
                        .size());
        assertEquals(1000, column(repeat(1000, " UNION ", i -> "SELECT " + i)).size());
        assertEquals(
                3,
                column("SELECT s FROM t WHERE " + repeat(5000, " OR ", i -> "id = " + i) + " ORDER BY s")
                        .size());
        assertEquals(
                3,
                column("SELECT id FROM t " + repeat(60, " ", i -> "JOIN t t" + i + " USING (id)")
                                + " ORDER BY id LIMIT 3")
                        .size());
        assertEquals(
                2,
                column("SELECT id FROM t " + repeat(60, " ", i -> "LEFT JOIN t t" + i + " USING (id)")
                                + " ORDER BY id LIMIT 2")
                        .size());
        assertEquals(
                1,
                column("SELECT id FROM t WHERE "
                                + repeat(
                                        40,
                                        " AND ",
                                        i -> "EXISTS (SELECT FROM t u WHERE u.id = t.id * " + i + " / " + i + ")")
                                + " LIMIT 1")
                        .size());
        assertEquals(List.of("a".repeat(390)), column("SELECT min(" + repeat(390, " || ", i -> "s") + ") FROM t"));
        assertEquals(
                List.of(1 << 28),
                column("SELECT id + id AS id FROM (".repeat(28) + "SELECT id FROM t" + ") s".repeat(28)
                        + " WHERE id = 1 << 27"));
    }

    @Test
    void rejectsExcessiveComplexity() {
        assertFails("54001", "SELECT " + repeat(1000, " || ", i -> "s") + " FROM t");
        assertFails("54001", doublingCteQuery("NOT MATERIALIZED"));
        assertFails("54001", "SELECT 1 FROM t GROUP BY CUBE (" + repeat(40, ", ", i -> "id + " + i) + ")");
        assertFails("54001", "SELECT 1 FROM " + repeat(2000, ", ", i -> "t t" + i));
        assertFails("54001", "SELECT " + "(".repeat(40) + "true" + " BETWEEN false AND true)".repeat(40));
    }

    @Test
    void timeoutStopsPlanning() throws SQLException {
        String join = "SELECT t.id FROM t, " + repeat(60, ", ", i -> "t t" + i) + " WHERE "
                + repeat(60, " AND ", i -> "t.id = t" + i + ".id");
        try (Connection timed = DriverManager.getConnection("jdbc:tarn:mem:query-planning");
                Statement statement = timed.createStatement()) {
            statement.execute("SET statement_timeout = 30"); // A warm planner needs about ten times as long.
            SQLException error = assertThrows(
                    SQLException.class,
                    () -> statement.execute("EXPLAIN WITH j AS NOT MATERIALIZED (" + join + ") "
                            + repeat(150, " UNION ALL ", i -> "SELECT * FROM j WHERE id > " + i)));
            assertEquals("57014", error.getSQLState());
        }
    }
}
