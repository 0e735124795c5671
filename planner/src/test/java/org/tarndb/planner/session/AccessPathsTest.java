package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.tarndb.planner.api.Result;
import org.tarndb.planner.exec.Explainer;
import org.tarndb.planner.prepare.PlannedStatement;

/**
 * Checks how many rows statements read. The script describes its format. Each statement must also have the same result
 * as on a copy of the tables without keys or indexes.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AccessPathsTest {
    private static final Path SCRIPT = Path.of("src/test/scripts/plans/rows-read.sql");
    private static final Pattern CASE = Pattern.compile("(?s)/\\* (\\d+) \\*/ (.*)");
    private static final Pattern VALUES = Pattern.compile("<<(.*?)>>");
    private static final int FIRST_TIER_STRIDE = 6;

    private final InMemoryDatabase database = new InMemoryDatabase();
    private final Client client = database.connect();
    private final Client plain = database.connect();
    private final List<String> setup = new ArrayList<>();
    private final List<Case> cases = new ArrayList<>();

    private record Case(int maxRows, String sql) {}

    @BeforeAll
    void load() throws IOException {
        plain.run("CREATE SCHEMA plain");
        plain.run("SET search_path = plain");
        for (String text : Files.readString(SCRIPT).replaceAll("(?m)^--.*", "").split(";\\s*\n")) {
            String sql = text.strip();
            Matcher matcher = CASE.matcher(sql);
            if (matcher.matches()) {
                cases.add(new Case(Integer.parseInt(matcher.group(1)), matcher.group(2)));
            } else {
                setup.add(sql);
                client.run(sql);
                if (!sql.contains(" INDEX ")) {
                    plain.run(sql.replaceAll(",\\s+PRIMARY KEY \\(.*?\\)", ""));
                }
            }
        }
    }

    @AfterAll
    void close() {
        database.close();
    }

    @TestFactory
    Stream<DynamicTest> readsFewRows() {
        return Stream.iterate(0, i -> i < cases.size(), i -> i + FIRST_TIER_STRIDE)
                .map(cases::get)
                .map(test -> DynamicTest.dynamicTest(test.sql, () -> check(client, test, "BEGIN", List.of())));
    }

    @TestFactory
    @Tag("slow")
    Stream<DynamicTest> readsFewRowsAfterOwnWrites() {
        List<String> writes = List.of(
                "UPDATE orders SET created = created + interval '90 s', status = 'open', shipped = NULL"
                        + " WHERE id IN (3, 4000, 5998)",
                "DELETE FROM orders WHERE id IN (1, 1000, 6000)",
                "INSERT INTO orders (id, customer, status, created) VALUES (7000, 7, 'new', '2024-01-02')");
        return cases.stream()
                .map(test -> DynamicTest.dynamicTest(test.sql, () -> {
                    check(client, test, "BEGIN", List.of());
                    check(client, test, "BEGIN ISOLATION LEVEL SERIALIZABLE", writes);
                }));
    }

    @TestFactory
    @Tag("slow")
    Stream<DynamicTest> readsFewRowsOfPartitions() {
        Client partitioned = database.connect();
        partitioned.run("CREATE SCHEMA partitioned");
        partitioned.run("SET search_path = partitioned");
        for (String sql : setup) {
            Matcher table = Pattern.compile("CREATE TABLE (orders|item) ").matcher(sql);
            if (table.lookingAt()) {
                boolean isOrders = table.group(1).equals("orders");
                partitioned.run(sql + " PARTITION BY RANGE (" + (isOrders ? "id" : "number") + ")");
                String partition = "CREATE TABLE %s_%s PARTITION OF %1$s %s";
                partitioned.run(partition.formatted(table.group(1), "low", "FOR VALUES FROM (MINVALUE) TO (2000)"));
                partitioned.run(partition.formatted(table.group(1), "high", "FOR VALUES FROM (2000) TO (MAXVALUE)"));
            } else {
                partitioned.run(sql.replace("UNIQUE INDEX", "INDEX"));
            }
        }
        // A partitioned table lacks some shortcuts for orders and groups, so only their results are compared.
        Pattern orders = Pattern.compile("ORDER BY|GROUP BY|DISTINCT |m(in|ax)\\(");
        return cases.stream()
                .map(test -> new Case(orders.matcher(test.sql).find() ? Integer.MAX_VALUE : 2 * test.maxRows, test.sql))
                .map(test -> DynamicTest.dynamicTest(test.sql, () -> check(partitioned, test, "BEGIN", List.of())));
    }

    @Test
    void explainsAndChecksPlanOfPartitionForValues() {
        try (Client own = database.connect()) {
            own.run("CREATE TABLE event (id int, at int) PARTITION BY RANGE (id)");
            own.run("CREATE TABLE event_rest PARTITION OF event DEFAULT");
            own.run("INSERT INTO event SELECT n, n FROM generate_series(1, 3000) n");
            own.run("CREATE INDEX ON event (at)");
            String query = "SELECT id FROM event WHERE at > ?";
            assertTrue(own.text("EXPLAIN " + query, 2999L).contains("IndexScan"));
            assertTrue(own.text("EXPLAIN " + query, 0L).contains("TableScan"));
            own.run("SET online_ddl = require");
            own.run("SET online_dml = on");
            own.run("BEGIN");
            own.run("ALTER TABLE event ADD note text");
            assertEquals("[[3000]]", own.text(query, 2999L));
        }
    }

    @Test
    @Tag("slow")
    void returnsSameRowsFromEarlierVersion() {
        try (Client past = database.connect()) {
            past.run("SET TIME ZONE 'America/New_York'");
            past.run("SET DATABASE RETENTION INTERVAL '1' HOUR");
            String version = " AS OF CSN " + database.database().confirmed().csn();
            for (Case test : cases) {
                String sql = VALUES.matcher(test.sql)
                        .replaceAll(values ->
                                Matcher.quoteReplacement(values.group(1).split("\\|")[0]));
                if (sql.startsWith("SELECT") && !sql.contains("FOR UPDATE")) {
                    String earlier = "WITH orders AS NOT MATERIALIZED (SELECT * FROM orders" + version
                            + "), item AS NOT MATERIALIZED (SELECT * FROM item" + version + ") " + sql;
                    assertEquals(
                            outcome(plain, "BEGIN", List.of(), Integer.MAX_VALUE, sql),
                            outcome(
                                    past,
                                    "BEGIN",
                                    List.of("DELETE FROM item WHERE rank < 9"),
                                    Integer.MAX_VALUE,
                                    earlier),
                            sql);
                }
            }
        }
    }

    private void check(Client client, Case test, String begin, List<String> writes) {
        int runs = VALUES.matcher(test.sql)
                .results()
                .mapToInt(values -> values.group(1).split("\\|").length)
                .max()
                .orElse(1);
        // The second round reuses the plans of the first.
        for (int run = 0; run < (runs == 1 ? 1 : 2 * runs); run++) {
            int position = run;
            List<@Nullable Object> parameters = new ArrayList<>();
            String literals = VALUES.matcher(test.sql).replaceAll(values -> {
                String[] choices = values.group(1).split("\\|");
                String literal = choices[position % runs % choices.length];
                parameters.add(toValue(literal));
                return Matcher.quoteReplacement(literal);
            });
            String expected = outcome(plain, begin, writes, Integer.MAX_VALUE, literals);
            assertEquals(expected, outcome(client, begin, writes, test.maxRows, literals), literals);
            String prepared = VALUES.matcher(test.sql).replaceAll("?");
            assertEquals(
                    expected,
                    outcome(client, begin, writes, test.maxRows, prepared, parameters.toArray()),
                    parameters.toString());
        }
    }

    private static @Nullable Object toValue(String literal) {
        if (literal.startsWith("'")) {
            return literal.substring(1, literal.length() - 1);
        }
        return switch (literal) {
            case "NULL" -> null;
            case "true", "false" -> Boolean.valueOf(literal);
            default -> literal.contains(".") ? new BigDecimal(literal) : (Object) Long.valueOf(literal);
        };
    }

    private static String outcome(
            Client client, String begin, List<String> writes, int maxRows, String sql, @Nullable Object... parameters) {
        client.run(begin);
        try {
            writes.forEach(client::run);
            long before = client.session().transaction().rowsRead();
            Result result = client.execute(sql, parameters);
            Stream<String> rows = result.rows() == null
                    ? Stream.of(Long.toString(result.updateCount()))
                    : Client.readAll(result.rows()).stream().map(List::toString);
            long read = client.session().transaction().rowsRead() - before;
            assertTrue(read <= maxRows, () -> read + " rows read by " + client.text("EXPLAIN " + sql, parameters));
            return (sql.contains("ORDER BY") ? rows : rows.sorted()).toList().toString();
        } finally {
            client.run("ROLLBACK");
        }
    }

    @Test
    void keepsOnePlanForEachMagnitude() {
        String sql = "SELECT note FROM orders WHERE created > ?";
        PlannedStatement few = planFor(sql, "2024-01-05 03:50");
        PlannedStatement all = planFor(sql, "2024-01-01");
        assertTrue(
                Explainer.Node.of(few.plan().operators().inputs().get(0)).line().startsWith("IndexScan"));
        assertTrue(
                Explainer.Node.of(all.plan().operators().inputs().get(0)).line().startsWith("TableScan"));
        assertSame(few, planFor(sql, "2024-01-05 03:52"));
        assertSame(all, planFor(sql, "2024-01-02"));
    }

    @Test
    void samplesSearchCondition() {
        client.run("CREATE TABLE buyer (id int PRIMARY KEY, name text)");
        client.run("INSERT INTO buyer SELECT n, 'Name' || n FROM generate_series(0, 2999) n");
        String join = "SELECT o.id FROM orders o JOIN buyer b ON b.id = o.customer WHERE %s ORDER BY o.id LIMIT 20";
        String sql = join.formatted("b.name ILIKE ?");
        PlannedStatement common = planFor(sql, "name%");
        PlannedStatement rare = planFor(sql, "%me599%");
        assertSame(common, planFor(sql, "%e1%"));
        assertSame(rare, planFor(sql, "nobody"));
        assertTrue(client.text("EXPLAIN " + sql, "name%").contains("TableScan orders"));
        assertTrue(client.text("EXPLAIN " + sql, "%me599%").contains("by orders_customer_idx"));
        assertTrue(client.text("EXPLAIN " + join.formatted("lower(b.name) = 'name599'"))
                .contains("by orders_customer_idx"));
        assertSame(common, planFor(sql, "name299%"), "only the newest rows match");
        // Only the execution may report an error, and only for a row that it reads.
        client.run("EXPLAIN " + join.formatted("1 / b.id = 1"));
    }

    @Test
    void countsOnlyChosenKeyOfCheapPlan() {
        String sql = "SELECT note FROM orders WHERE status = 'done' AND due > ? AND created > '2024-01-02'";
        PlannedStatement few = planFor(sql, "2025-06-20");
        assertEquals(1, few.guards().size());
        assertTrue(planFor(sql, "2020-01-01").guards().size() > 1);
    }

    @Test
    void doesNotCountQueueBehindItsHead() {
        client.run("CREATE TABLE queue (id int PRIMARY KEY, state text)");
        client.run("INSERT INTO queue SELECT n, 'ready' FROM generate_series(1, 3000) n");
        client.run("CREATE INDEX ON queue (state, id)");
        String sql =
                "UPDATE queue SET state = 'done' WHERE id = (SELECT id FROM queue WHERE state = ? ORDER BY id LIMIT 1)"
                        + " RETURNING id";
        assertEquals(List.of(), planFor(sql, "ready").guards(), () -> client.text("EXPLAIN " + sql, "ready"));
        client.run("UPDATE queue SET state = 'done' WHERE id > 10");
        assertEquals(List.of(), planFor(sql + ", state", "ready").guards());
    }

    @Test
    void multipliesSampledSelectivities() {
        client.run("CREATE TABLE part AS SELECT n % 25 AS brand, n % 41 AS size FROM generate_series(1, 2050) n");
        assertEstimate(2, "SELECT FROM part WHERE brand = 1 AND size = 1");
    }

    @Test
    void samplesColumnAgainAfterChange() {
        client.run("CREATE TABLE tag AS SELECT n AS id, n % 20 AS kind FROM generate_series(1, 2000) n");
        assertEstimate(100, "SELECT FROM tag a WHERE kind = 1");
        assertEstimate(100, "SELECT FROM tag b WHERE kind = 1");
        client.run("BEGIN");
        client.run("UPDATE tag SET kind = id % 25");
        assertEstimate(80, "SELECT FROM tag c WHERE kind = 1");
        client.run("ROLLBACK");
        assertEstimate(100, "SELECT FROM tag d WHERE kind = 1");
        client.run("UPDATE tag SET kind = id % 16");
        assertEstimate(125, "SELECT FROM tag e WHERE kind = 1");
    }

    private void assertEstimate(int rows, String sql) {
        String plan = client.text("EXPLAIN " + sql);
        assertTrue(plan.endsWith("rows=" + rows + "]]"), plan);
    }

    private PlannedStatement planFor(String sql, Object value) {
        DefaultPreparedSql prepared = (DefaultPreparedSql) client.session().prepare(sql);
        client.session().execute(prepared, Client.parameters(value), 0).rows().close();
        return prepared.planned();
    }

    @Test
    void scansCoveringIndexOfWideRows() {
        client.run("CREATE TABLE page (id int PRIMARY KEY, kind int, body text)");
        client.run("CREATE INDEX ON page (kind)");
        client.run("INSERT INTO page SELECT n, n % 7, repeat('x', 900) FROM generate_series(1, 300) n");
        assertTrue(client.text("EXPLAIN SELECT kind, count(*) FROM page GROUP BY 1")
                .contains("IndexOnlyScan"));
    }

    @Test
    void decidesConditionsForEachTimeZone() {
        for (String zone : List.of("UTC", "Asia/Tokyo", "UTC")) {
            try (Client other = database.connect()) {
                other.run("SET TIME ZONE '" + zone + "'");
                assertEquals(
                        zone.equals("UTC") ? 3000L : 0L,
                        other.value("SELECT count(*) FROM item WHERE extract(hour FROM to_timestamp(0)) = 0"));
            }
        }
    }

    @Test
    void followsChangingDistribution() {
        client.run("CREATE TABLE job (id int PRIMARY KEY, state text, due int, payload text)");
        client.run("CREATE INDEX ON job (state)");
        client.run("CREATE INDEX ON job (due)");
        client.run("INSERT INTO job SELECT n, 'ready', n, 'x' FROM generate_series(1, 2000) n");
        for (int done : List.of(0, 1990)) {
            client.run("UPDATE job SET state = 'done' WHERE id <= ?", done);
            for (String key : List.of("id", "due")) {
                String next = "SELECT id FROM job WHERE state = 'ready' ORDER BY " + key + " LIMIT 1 FOR UPDATE";
                assertEquals("[[" + (done + 1) + "]]", outcome(client, "BEGIN", List.of(), 32, next));
            }
        }
    }
}
