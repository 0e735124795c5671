package org.tarndb.planner.analyzer.query;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks how many rows joins, views and subqueries read. After the schema, each case of the script has a query, a bound on
 * the rows read, and PostgreSQL's result. The query runs with the values in braces as literals and as parameters.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class JoinWorkTest {
    private static final Pattern VALUE = Pattern.compile("\\{('(.*?)'|.*?)}");

    private final PlannerFixture tarn = new PlannerFixture();
    private final List<String> blocks = new ArrayList<>();

    @BeforeAll
    void load() throws IOException {
        blocks.addAll(List.of(
                Files.readString(Path.of("src/test/scripts/plans/joins.txt")).split("\n\n")));
        Stream.of(blocks.remove(0).split(";")).forEach(tarn::run);
        tarn.run("CREATE TABLE link (id int PRIMARY KEY, successor int UNIQUE)");
        tarn.run("INSERT INTO link SELECT n, n + 1 FROM generate_series(1, 2000) n");
    }

    @AfterAll
    void close() {
        tarn.close();
    }

    @TestFactory
    Stream<DynamicTest> readsFewRows() {
        return blocks.stream().map(block -> DynamicTest.dynamicTest(block, () -> check(block)));
    }

    /** The query has too many tables for the exhaustive search, and starts from more than one row. */
    @ParameterizedTest
    @CsvSource({"JOIN, 0", "LEFT JOIN, 0", "JOIN, 19"})
    void followsLongChainWithoutReorderingColumns(String join, int filtered) {
        StringBuilder sql = new StringBuilder("SELECT t0.id, t19.id FROM link t0");
        for (int t = 1; t < 20; t++) {
            sql.append(" " + join + " link t" + t + " ON t" + t + ".id = t" + (t - 1) + ".successor");
        }
        sql.append(" WHERE t" + filtered + ".id IN (" + (filtered + 1) + ", " + (filtered + 2) + ") ORDER BY 1");
        check(sql.toString(), 2 * 20, "[[1, 20], [2, 21]]");
        List<String> plan = PlannerFixture.explain(tarn.plan(sql.toString()).plan());
        assertTrue(plan.stream().filter(line -> line.contains("Project")).count() <= 2, String.join("\n", plan));
    }

    @Test
    void runsInnerJoinAlongKeyBeforeLeftJoins() {
        tarn.run("CREATE TABLE sparse (id int PRIMARY KEY, link int)");
        tarn.run("INSERT INTO sparse SELECT n, CASE n WHEN 900 THEN 7 END FROM generate_series(1, 900) n");
        check(
                "SELECT s.id, a.successor, b.successor FROM sparse s LEFT JOIN link a ON a.id = s.id"
                        + " LEFT JOIN link b ON b.id = a.successor JOIN link c ON c.id = s.link ORDER BY s.id LIMIT 1",
                1000,
                "[[900, 901, 902]]");
    }

    /** The product of the one holder and all kinds has fewer rows than the holder owns. */
    @Test
    void startsWithNoCrossJoinOfSingleRowAndSmallTable() {
        tarn.run("CREATE TABLE holder (id int PRIMARY KEY, code int UNIQUE)");
        tarn.run("INSERT INTO holder SELECT n, n + 1 FROM generate_series(0, 79) n");
        tarn.run("CREATE TABLE kind (id int PRIMARY KEY)");
        tarn.run("CREATE TABLE part (id int PRIMARY KEY, kind int)");
        tarn.run("CREATE TABLE owned (id int PRIMARY KEY, owner int, part int)");
        tarn.run("CREATE INDEX ON part (kind)");
        tarn.run("CREATE INDEX ON owned (owner)");
        tarn.run("INSERT INTO kind SELECT generate_series(0, 9)");
        tarn.run("INSERT INTO part SELECT n, n % 10 FROM generate_series(0, 3999) n");
        tarn.run("INSERT INTO owned SELECT n, n / 50, n FROM generate_series(0, 3999) n");
        check(
                "SELECT count(*), max(h.id) FROM holder h JOIN owned o ON o.owner = h.id JOIN part p ON p.id = o.part"
                        + " JOIN kind k ON k.id = p.kind WHERE h.code = 4",
                200,
                "[[50, 3]]");
    }

    /** A search for all tasks of one state would read a fifth of the table, but the limit ends it early. */
    @Test
    void stopsEarlyInOrderOfTinyTable() {
        tarn.run("CREATE TABLE state (id int PRIMARY KEY)");
        tarn.run("CREATE TABLE task (id int PRIMARY KEY, state int, link int)");
        tarn.run("CREATE INDEX ON task (state)");
        tarn.run("INSERT INTO state SELECT generate_series(0, 4)");
        tarn.run("INSERT INTO task SELECT n, n % 5, n % 2000 + 1 FROM generate_series(1, 4000) n");
        check(
                "SELECT s.id, sign(l.successor)::int FROM task t JOIN link l ON l.id = t.link"
                        + " JOIN state s ON s.id = t.state ORDER BY s.id DESC LIMIT 2",
                200,
                "[[4, 1], [4, 1]]");
    }

    @Test
    void streamsLargeGroupingBelowSortByAggregate() {
        String plan = tarn.explain("SELECT a.id, b.id, c.id, count(*) FROM product a, product b, product c"
                        + " GROUP BY a.id, b.id, c.id ORDER BY 4 LIMIT 1")
                .toString();
        assertTrue(plan.contains("[COUNT(*)] presorted by"), plan);
    }

    private void check(String block) {
        String[] parts = block.strip().split("\n---- reads |\n(?=\\[)");
        Object[] values = VALUE.matcher(parts[0])
                .results()
                .map(match -> match.group(2) != null ? match.group(2) : (Object) Long.valueOf(match.group(1)))
                .toArray();
        long maxRows = Long.parseLong(parts[1]);
        check(VALUE.matcher(parts[0]).replaceAll("$1"), maxRows, parts[2]);
        if (values.length > 0) {
            String sql = VALUE.matcher(parts[0]).replaceAll(match -> match.group(2) != null ? "?" : "?::int");
            check(sql, maxRows, parts[2], values);
        }
    }

    private void check(String sql, long maxRows, String expected, Object... values) {
        PlannerFixture.Planned query = tarn.plan(sql);
        String plan = sql + "\n" + String.join("\n", PlannerFixture.explain(query.plan()));
        tarn.rowsRead = 0;
        assertEquals(expected, tarn.rows(query, values).toString(), plan);
        assertTrue(tarn.rowsRead <= maxRows, "read " + tarn.rowsRead + " rows: " + plan);
    }
}
