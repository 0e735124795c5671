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
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.tarndb.planner.exec.Explainer;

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
    }

    @AfterAll
    void close() {
        tarn.close();
    }

    @TestFactory
    Stream<DynamicTest> readsFewRows() {
        return blocks.stream().map(block -> DynamicTest.dynamicTest(block, () -> check(block)));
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
        String plan = sql + "\n" + String.join("\n", Explainer.explain(query.plan()));
        tarn.rowsRead = 0;
        assertEquals(expected, tarn.rows(query, values).toString(), plan);
        assertTrue(tarn.rowsRead <= maxRows, "read " + tarn.rowsRead + " rows: " + plan);
    }
}
