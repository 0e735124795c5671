package org.tarndb.planner.analyzer.query;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.tarndb.planner.optimizer.AccessPaths;

/** Compares the results of the queries in a script with H2, with secondary indexes enabled and disabled. */
class QueryResultsTest {
    private static final Path SCRIPT = Path.of("src/test/scripts/sql/compared.sql");

    private static @Nullable PlannerFixture tarn;
    private static @Nullable H2Reference h2;

    @BeforeAll
    static void load() throws SQLException {
        PlannerFixture queries = new PlannerFixture();
        H2Reference oracle = new H2Reference();
        List<String> statements = new ArrayList<>(SampleData.schema());
        statements.addAll(SampleData.indexes());
        statements.addAll(SampleData.rows(42));
        for (String statement : statements) {
            queries.run(statement);
            oracle.run(statement);
        }
        tarn = queries;
        h2 = oracle;
    }

    @AfterAll
    static void close() throws SQLException {
        if (tarn != null) {
            tarn.close();
        }
        if (h2 != null) {
            h2.close();
        }
    }

    @TestFactory
    Stream<DynamicTest> resultsMatchH2() throws Exception {
        return Files.readString(SCRIPT, StandardCharsets.UTF_8)
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith("--"))
                .map(sql -> DynamicTest.dynamicTest(sql, () -> compare(sql)));
    }

    private static void compare(String sql) throws SQLException {
        boolean ordered = isOrdered(sql);
        List<List<String>> expected =
                sortUnlessOrdered(Objects.requireNonNull(h2).rows(sql), ordered);
        PlannerFixture queries = Objects.requireNonNull(tarn);
        for (AccessPaths access : AccessPaths.values()) {
            PlannerFixture.Planned plan = queries.plan(sql, access);
            assertEquals(
                    expected,
                    sortUnlessOrdered(formatRows(queries.rows(plan)), ordered),
                    () -> sql + "\n" + String.join("\n", PlannerFixture.explain(plan.plan())));
        }
    }

    /** Returns whether the query has a top-level ORDER BY. */
    private static boolean isOrdered(String sql) {
        String rest = sql.substring(Math.max(0, sql.lastIndexOf("ORDER BY")));
        return sql.contains("ORDER BY")
                && rest.chars().filter(c -> c == '(').count()
                        == rest.chars().filter(c -> c == ')').count();
    }

    static List<List<String>> formatRows(List<List<@Nullable Object>> rows) {
        return rows.stream()
                .map(row -> row.stream().map(H2Reference::format).toList())
                .toList();
    }

    static List<List<String>> sortUnlessOrdered(List<List<String>> rows, boolean ordered) {
        if (ordered) {
            return rows;
        }
        List<List<String>> sorted = new ArrayList<>(rows);
        Collections.sort(sorted, Comparator.comparing(List::toString));
        return sorted;
    }
}
