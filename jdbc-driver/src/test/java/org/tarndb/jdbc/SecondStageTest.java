package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.testkit.Sweep;

/** Checks that each rewrite of the optimizer's second stage wins where it should, and changes no result or error. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SecondStageTest {
    private static final int OFF = -1;
    private static final int FORCED = 0;
    /** A threshold at which the small tables of this test are costly. */
    private static final int BY_COST = 1000;

    private Connection connection;

    @BeforeAll
    void load() throws SQLException {
        connection = DriverManager.getConnection("jdbc:tarn:mem:");
        run("""
                CREATE TABLE region (id int PRIMARY KEY, name text);
                CREATE TABLE shop (id int PRIMARY KEY, region int, name text);
                CREATE TABLE customer (id int PRIMARY KEY, region int, email text, phone text);
                CREATE TABLE sale (id int PRIMARY KEY, shop int, customer int, day int, units int, price numeric(8, 2));
                CREATE TABLE ticket (id int PRIMARY KEY, email text, phone text);
                INSERT INTO region SELECT i, 'r' || i FROM generate_series(0, 19) i;
                INSERT INTO shop SELECT i, i % 20, 's' || i FROM generate_series(0, 99) i;
                INSERT INTO customer SELECT i, i % 20, 'e' || i, 'p' || i FROM generate_series(0, 999) i;
                INSERT INTO sale SELECT i, i * 7 % 100, i * 13 % 997, i / 10, i % 9, i % 500 / 7.0
                    FROM generate_series(0, 9999) i;
                INSERT INTO ticket SELECT i, CASE WHEN i % 3 > 0 THEN 'e' || i END, 'p' || i + i % 2
                    FROM generate_series(0, 499) i;

                CREATE TABLE fact (k int, n int, b bigint, f float8, d numeric, t text);
                CREATE TABLE dim (k int, g int, wide float8);
                INSERT INTO dim VALUES (1, 1, 9007199254740992), (1, 1, 0), (2, 1, 0), (3, 2, 0), (NULL, 2, 0);
                INSERT INTO fact VALUES (1, 2147483647, 9223372036854775807, 0.5, 1.0, '1'),
                    (1, 2147483647, 9223372036854775807, 0.25, 1.000, '2'), (2, NULL, 9007199254740993, 1, 'NaN', '3'),
                    (9, 0, 9007199254740992, 1e308, 2, 'x'), (9, 0, 1, 1e308, 2, 'y'), (NULL, 1, 1, 1, 1, 'z');

                CREATE FUNCTION noisy_add(a int, b int) RETURNS int STABLE STRICT LANGUAGE plpgsql
                    AS $$BEGIN RAISE NOTICE 'adding'; RETURN a + b; END$$;
                CREATE AGGREGATE noisy_sum(int) (sfunc = noisy_add, stype = int);
                """);
        Random random = new Random(1);
        for (int table = 0; table < 4; table++) {
            run("CREATE TABLE t" + table + " (id int PRIMARY KEY, a int, b bigint, c numeric)");
            for (int id = 0; id < 3 + 2 * table; id++) {
                run("INSERT INTO t%d VALUES (%d, %s, %s, %s)"
                        .formatted(
                                table,
                                id,
                                pick(random, "0", "1", "2", "3", "NULL"),
                                pick(random, "0", "1", "2", "NULL"),
                                pick(random, "0", "1.5", "2", "2.25", "NULL")));
            }
        }
    }

    @AfterAll
    void close() throws SQLException {
        connection.close();
    }

    @Test
    void groupsFactsBeforeJoiningThem() throws SQLException {
        assertWins(
                "SELECT r.name, sum(s.units * s.price), avg(s.units), count(*) FILTER (WHERE s.units > 5) FROM sale s"
                        + " JOIN shop ON shop.id = s.shop JOIN region r ON r.id = shop.region GROUP BY r.name",
                "Aggregate by \\[sale.shop\\]");
    }

    @Test
    void groupsRightInputOfLeftJoin() throws SQLException {
        assertWins(
                "SELECT c.id, count(s.id), count(*), max(s.day) FROM customer c LEFT JOIN sale s ON s.customer = c.id"
                        + " GROUP BY c.id",
                "Aggregate by \\[sale.customer\\]");
    }

    @Test
    void groupsOnlyRowsThatCanMatch() throws SQLException {
        assertWins(
                "SELECT c.id, s.id FROM customer c JOIN sale s ON s.customer = c.id WHERE c.region = 3"
                        + " AND s.price > (SELECT avg(price) FROM sale o WHERE o.customer = c.id)",
                "Aggregate by \\[o.customer\\].*\\s+HashJoin SEMI on \\[o.customer");
    }

    @Test
    void hashesOnlyRowsThatCanMatchInAntiJoin() throws SQLException {
        assertWins(
                "SELECT id FROM customer c WHERE region = 18 AND substr(email, 1, 1) = 'e'"
                        + " AND NOT EXISTS (SELECT FROM sale s WHERE s.customer = c.id)",
                "(?s)HashJoin ANTI.*HashJoin SEMI on \\[sale.customer");
    }

    @ParameterizedTest
    @ValueSource(strings = {"JOIN", "LEFT JOIN"})
    void hashesEachOperandOfOr(String join) throws SQLException {
        assertWins(
                "SELECT t.id, c.id FROM ticket t " + join + " customer c ON c.email = t.email OR c.phone = t.phone",
                "(?s)UnionAll.*HashJoin.*HashJoin");
    }

    @Test
    void joinsAlongImpliedEquality() throws SQLException {
        assertWins(
                "SELECT s.id FROM sale s JOIN customer c ON c.id = s.id JOIN shop ON shop.region = c.region"
                        + " JOIN region r ON r.id = shop.region WHERE r.name = 'r3'",
                "customer.region = region.id");
    }

    @Test
    void estimatesRangeFromSample() throws SQLException {
        String sql = "SELECT s.id FROM sale s JOIN customer c ON c.id = s.customer WHERE s.day BETWEEN 100 AND 799";
        Matcher scan = Pattern.compile("TableScan sale.*rows=(\\d+)").matcher(plan(BY_COST, sql));
        assertTrue(scan.find());
        assertEquals(7000, Integer.parseInt(scan.group(1)), 500);
    }

    @Test
    void plansAgainForParameterOfOtherSelectivity() throws SQLException {
        run("SET optimize_above_cost = " + BY_COST);
        try (PreparedStatement statement = connection.prepareStatement(
                "EXPLAIN SELECT c.email FROM sale s JOIN customer c ON c.id = s.customer WHERE s.day > ?")) {
            statement.setInt(1, 0);
            assertTrue(rows(statement.executeQuery()).toString().contains("HashJoin"));
            statement.setInt(1, 2000);
            assertTrue(rows(statement.executeQuery()).toString().contains("KeyLookup"));
        }
    }

    @Test
    void samplesNoRowsThatPolicyHides() throws SQLException {
        run("""
                BEGIN;
                ALTER TABLE sale ENABLE ROW LEVEL SECURITY;
                CREATE POLICY few ON sale USING (units = 0);
                GRANT SELECT ON sale, customer TO pg_monitor;
                SET LOCAL ROLE pg_monitor;
                """);
        try {
            String sql = "SELECT c.email FROM sale s JOIN customer c ON c.id = s.customer WHERE s.day > ";
            assertEquals(plan(FORCED, sql + 1111).replace("1111", "-111"), plan(FORCED, sql + "'-111'"));
        } finally {
            run("ROLLBACK");
        }
    }

    @Test
    void validatesThreshold() throws SQLException {
        for (String value : List.of("'x'", "-2")) {
            SQLException error = assertThrows(SQLException.class, () -> run("SET optimize_above_cost = " + value));
            assertEquals("22023", error.getSQLState());
        }
        run("RESET optimize_above_cost");
        assertEquals(List.of("500000"), query("SHOW optimize_above_cost"));
    }

    /** A key that all inputs share connects each with all others, which exhausts the budget of the search. */
    @ParameterizedTest
    @ValueSource(strings = {"JOIN t1 x$ ON x$.id = x.id", "LEFT JOIN t1 x$ ON x$.id = x.a"})
    void boundsSearchForManyInputs(String join) throws SQLException {
        StringBuilder sql = new StringBuilder("SELECT * FROM t0 x");
        for (int i = 0; i < 15; i++) {
            sql.append(' ').append(join.replace("$", String.valueOf(i)));
        }
        assertSameResult(sql.toString());
    }

    @Test
    void startsNoSearchThatExceedsBudget() throws SQLException {
        String sql = "SELECT x0.day FROM sale x0" + chain(11, " JOIN sale x%1$d ON x%1$d.shop = x0.shop");
        plan(BY_COST, sql + " LIMIT 5"); // Loads the classes.
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        plan(BY_COST, sql);
        long bytes = threads.getCurrentThreadAllocatedBytes() - before;
        assertTrue(bytes < 50 << 20, bytes + " bytes");
    }

    @Test
    void expandsNoOrAboveAnother() throws SQLException {
        String sql = "SELECT x0.day FROM sale x0"
                + chain(5, " LEFT JOIN sale x%1$d ON x%1$d.shop = x%2$d.id OR x%1$d.day = x%2$d.units");
        for (int threshold : List.of(FORCED, BY_COST)) {
            assertTrue(plan(threshold, sql).lines().count() < 50);
        }
    }

    /** Repeats a join, with its own number and the previous one as arguments. */
    private static String chain(int count, String join) {
        return IntStream.range(0, count).mapToObj(i -> join.formatted(i + 1, i)).collect(Collectors.joining());
    }

    @Test
    void readsNoOtherRowsOfInputThatCanFail() throws SQLException {
        assertSameResult("SELECT c.region, count(*) FROM sale s JOIN customer c ON c.id = s.customer"
                + " WHERE s.id < 3 AND 1000 / (c.id - 999) < 0 GROUP BY 1");
    }

    @Test
    void replansReportWhoseInputCanFail() throws SQLException {
        assertWins(
                "SELECT shop.name, sum(s.units) FROM sale s JOIN shop ON shop.id = s.shop"
                        + " WHERE s.price / (s.units + 1) > 1 AND substr(shop.name, 2)::int < 90 GROUP BY 1",
                "(?s)^Retry.*Aggregate by \\[sale.shop\\]");
    }

    @Test
    void raisesErrorOfFirstPlan() throws SQLException {
        String sql = "SELECT count(*) FROM sale s JOIN shop ON shop.id = s.shop WHERE s.price / s.units > 1";
        assertTrue(plan(FORCED, sql).startsWith("Retry"));
        SQLException error = assertThrows(SQLException.class, () -> result(FORCED, sql));
        assertEquals("22012", ((SQLException) Objects.requireNonNull(error.getCause())).getSQLState());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "s.id",
                "sum(random())",
                "count(*), (SELECT 1 / min(id) FROM shop)",
                "noisy_sum(s.id)",
                "noisy_sum(s.id) OVER (ORDER BY s.price)"
            })
    void keepsFirstPlanThatCanFailUnlessItCanStartAgain(String output) throws SQLException {
        String sql = "SELECT " + output + " FROM sale s JOIN shop ON shop.id = s.shop WHERE s.price / s.units > 1";
        assertEquals(plan(OFF, sql), plan(FORCED, sql));
    }

    @Test
    void keepsOrderOfSubquery() throws SQLException {
        String from = " FROM (SELECT * FROM sale WHERE id < 50 ORDER BY id DESC) s JOIN customer c ON c.id = s.id"
                + " JOIN shop ON shop.region = c.region JOIN region r ON r.id = shop.region WHERE r.name = 'r3'";
        assertEquals(plan(OFF, "SELECT array_agg(s.id)" + from), plan(FORCED, "SELECT array_agg(s.id)" + from));
        String numbered = "SELECT s.id, row_number() OVER ()" + from + " ORDER BY c.email";
        assertEquals(plan(OFF, numbered), plan(FORCED, numbered));
        assertNotEquals(plan(OFF, "SELECT count(*)" + from), plan(FORCED, "SELECT count(*)" + from));
    }

    @Test
    void cheapQueryKeepsFirstPlan() throws SQLException {
        String sql = "SELECT shop.name, sum(s.units) FROM sale s JOIN shop ON shop.id = s.shop GROUP BY shop.name";
        run("RESET optimize_above_cost");
        assertEquals(String.join("\n", query("EXPLAIN " + sql)), plan(OFF, sql));
        assertNotEquals(plan(OFF, sql), plan(BY_COST, sql));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "sum(n), sum(b), sum(d), avg(n), avg(b), avg(d), count(n), count(*), min(t), bool_and(n > 0)",
                "pg_typeof(sum(n)), pg_typeof(sum(b)), pg_typeof(count(*)), pg_typeof(avg(n)), sum(g), count(g)",
                // These would fail for rows without a match, or count a value twice.
                "sum(f)",
                "sum(t::int)",
                "sum(1 / n)",
                "count(DISTINCT n)",
                "sum(coalesce(n, 7))"
            })
    void aggregatesKeepTheirValuesAndErrors(String calls) throws SQLException {
        for (String join : List.of("JOIN fact USING (k)", "LEFT JOIN fact USING (k)")) {
            assertSameResult("SELECT g, " + calls + " FROM dim " + join + " GROUP BY g");
            assertSameResult("SELECT " + calls + " FROM dim " + join + " WHERE g > 5");
        }
    }

    @Test
    void equalityAcrossTypesIsNotTransitive() throws SQLException {
        assertSameResult("SELECT x.b, y.b FROM fact x JOIN dim ON x.b = dim.wide JOIN fact y ON y.b = dim.wide");
    }

    @Test
    void volatileInputRunsOnce() throws SQLException {
        run("CREATE SEQUENCE calls; SET optimize_above_cost = " + FORCED);
        query("SELECT count(*) FROM (SELECT id, a, nextval('calls') FROM t0) x JOIN t1 ON t1.a = x.a OR t1.id = x.id");
        query("SELECT * FROM (SELECT a, nextval('calls') FROM t0) x"
                + " JOIN (SELECT a, count(*) FROM t1 GROUP BY a) y USING (a)");
        assertEquals(List.of("6"), query("SELECT currval('calls')"));
    }

    @Test
    void lockingReadIsNotSplit() throws SQLException {
        String sql = "SELECT x.id FROM (SELECT * FROM t0 FOR UPDATE) x JOIN t1 ON t1.a = x.a OR t1.b = x.b";
        assertFalse(plan(FORCED, sql).contains("UnionAll"));
        assertTrue(plan(FORCED, sql.replace(" FOR UPDATE", "")).contains("UnionAll"));
    }

    @Test
    void randomJoinsAndAggregatesKeepTheirResults() throws SQLException {
        Random random = new Random(Sweep.seed());
        for (int i = 0; i < 150 * Sweep.BUDGET; i++) {
            assertSameResult(randomQuery(random));
        }
    }

    private static String randomQuery(Random random) {
        int inputs = 2 + random.nextInt(5);
        StringBuilder sql = new StringBuilder(" FROM " + joins(random, 0, inputs) + " WHERE true");
        for (int i = random.nextInt(3); i > 0; i--) {
            String key = column(random, 0, inputs);
            String table = " FROM t" + random.nextInt(4) + " s";
            sql.append(" AND ")
                    .append(pick(
                            random,
                            "EXISTS (SELECT" + table + " WHERE s.a = " + key + ")",
                            "NOT EXISTS (SELECT" + table + " WHERE s.b = " + key + " AND s.id > 2)",
                            "NOT EXISTS (SELECT" + table + " WHERE s.id = " + key + " OR s.b = x0.a)",
                            key + " NOT IN (SELECT a" + table + " WHERE a > 1)",
                            "x0.id <= (SELECT count(*)" + table + " WHERE s.a = " + key + ")",
                            key + " < 3"));
        }
        if (random.nextInt(3) == 0) {
            return "SELECT *" + sql;
        }
        List<String> outputs = new ArrayList<>();
        for (int i = random.nextInt(3); i > 0; i--) {
            outputs.add(column(random, 0, inputs));
        }
        String groups = outputs.isEmpty() ? "" : " GROUP BY " + String.join(", ", outputs);
        for (int i = 1 + random.nextInt(3); i > 0; i--) {
            outputs.add(
                    pick(random, "count(*)", "count($)", "sum($)", "avg($)", "min($)", "sum($) FILTER (WHERE $ > 1)")
                            .replace("$", column(random, 0, inputs)));
        }
        return "SELECT " + String.join(", ", outputs) + sql + groups;
    }

    private static String joins(Random random, int from, int to) {
        if (to - from == 1) {
            String table = "t" + random.nextInt(4);
            String grouped = "(SELECT max(id) id, a, count(*) b, min(c) c FROM " + table + " GROUP BY a)";
            return pick(random, table, table, table, grouped) + " x" + from;
        }
        int middle = random.nextBoolean() ? to - 1 : from + 1 + random.nextInt(to - from - 1);
        String key = column(random, from, middle) + " = " + column(random, middle, to);
        String other = column(random, from, to) + pick(random, " = ", " = ", " <= ") + column(random, middle, to);
        return "(" + joins(random, from, middle)
                + pick(random, " ", " ", " ", " ", " LEFT ", " LEFT ", " RIGHT ", " FULL ") + "JOIN "
                + joins(random, middle, to) + " ON "
                + pick(random, key, key, key, key, key + " AND " + other, key + " OR " + other, other) + ")";
    }

    private static String column(Random random, int from, int to) {
        return "x" + (from + random.nextInt(to - from)) + "." + pick(random, "id", "id", "a", "a", "b", "c");
    }

    private static String pick(Random random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    /** Asserts that only the second stage finds a plan, and that it has the same result. */
    private void assertWins(String sql, String pattern) throws SQLException {
        String first = plan(OFF, sql);
        assertFalse(Pattern.compile(pattern).matcher(first).find(), first);
        String second = plan(BY_COST, sql);
        assertTrue(Pattern.compile(pattern).matcher(second).find(), second);
        assertEquals(result(OFF, sql), result(BY_COST, sql));
    }

    private void assertSameResult(String sql) throws SQLException {
        assertEquals(result(OFF, sql), result(FORCED, sql), sql);
    }

    private List<String> result(int threshold, String sql) throws SQLException {
        return query(withThreshold(threshold, sql)).stream().sorted().toList();
    }

    private String plan(int threshold, String sql) throws SQLException {
        return String.join("\n", query("EXPLAIN " + withThreshold(threshold, sql)));
    }

    /** Sets the threshold, and returns a text that has no cached plan for another one. */
    private String withThreshold(int threshold, String sql) throws SQLException {
        run("SET optimize_above_cost = " + threshold);
        return sql + " -- " + threshold;
    }

    private void run(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private List<String> query(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            return rows(statement.executeQuery(sql));
        } catch (SQLException e) {
            throw new SQLException(sql, e);
        }
    }

    private static List<String> rows(ResultSet rows) throws SQLException {
        List<String> lines = new ArrayList<>();
        while (rows.next()) {
            List<String> values = new ArrayList<>();
            for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
                values.add(rows.getString(i));
            }
            lines.add(String.join("|", values));
        }
        return lines;
    }
}
