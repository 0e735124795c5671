package org.tarndb.planner.analyzer.query;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tarndb.storage.testkit.ChildJvm;

/** Runs queries in a child JVM and checks that they need none of the Calcite dependencies that the POM excludes. */
@Tag("slow")
class ExcludedLibrariesTest {
    private static final List<String> QUERIES = List.of(
            "SELECT e.name, d.name FROM emp e JOIN dept d ON e.dept_id = d.id WHERE e.salary > 10 ORDER BY 1",
            "SELECT d.id, count(*), avg(salary) FROM dept d LEFT JOIN emp e ON e.dept_id = d.id GROUP BY d.id",
            "SELECT id FROM emp WHERE dept_id IN (SELECT id FROM dept WHERE budget > (SELECT avg(budget) FROM dept))",
            "SELECT id FROM dept d WHERE NOT EXISTS (SELECT 1 FROM emp e WHERE e.dept_id = d.id AND 1 + 1 = 2)",
            "SELECT CAST('1' AS INT) + 1, upper('a' || 'b'), CASE WHEN 1 = 1 THEN DATE '2024-01-01' END",
            "SELECT id FROM dept UNION SELECT dept_id FROM emp WHERE id IN (1, 2, 3) ORDER BY 1 LIMIT 3");

    /** Queries that reach each of Calcite's rules. */
    private static final List<String> REWRITTEN_QUERIES = List.of(
            "SELECT d.name, sum(e.salary) FROM emp e JOIN dept d ON e.dept_id = d.id JOIN emp m ON m.id = e.id GROUP BY 1",
            "SELECT e.id, d.id FROM emp e LEFT JOIN dept d ON e.dept_id = d.id OR e.name = d.name");

    private static final String SECOND_STAGE_STARTS = "The second stage starts.";

    private static final List<String> SECOND_STAGE_CLASSES = List.of(
            "org.tarndb.planner.optimizer.SecondStage ",
            "org.tarndb.planner.optimizer.rules.",
            "org.apache.calcite.plan.hep.HepPlanner ",
            "org.apache.calcite.rel.rules.DpHyp ",
            "org.apache.calcite.rel.rules.AggregateJoinTransposeRule ",
            "org.apache.calcite.rel.rules.JoinExpandOrToUnionRule ");

    /** Janino, the users of Commons Math and Jackson Databind, and CoreRules, which loads every Calcite rule. */
    private static final List<String> FORBIDDEN_CLASSES = List.of(
            "org.codehaus.janino.",
            "org.apache.commons.math3.",
            "com.fasterxml.jackson.databind.",
            "org.apache.calcite.rel.type.TimeFrames ",
            "org.apache.calcite.rel.externalize.RelJson",
            "org.apache.calcite.model.ModelHandler ",
            "org.apache.calcite.rel.rules.CoreRules ");

    /** Runs the queries. This is the entry point of the child JVM. */
    public static void main(String[] args) throws ClassNotFoundException {
        // If Calcite's driver failed to load, DriverManager would skip the drivers after it.
        Class.forName("org.apache.calcite.jdbc.Driver");
        // Any rule can reach these tables. The first reflects on the classes that use the excluded libraries.
        Class.forName("org.apache.calcite.util.BuiltInMethod");
        Class.forName("org.apache.calcite.sql.fun.SqlStdOperatorTable");
        Class.forName("org.apache.calcite.rel.metadata.DefaultRelMetadataProvider");
        try (PlannerFixture tarn = new PlannerFixture()) {
            SampleData.schema().forEach(tarn::run);
            SampleData.rows(1).forEach(tarn::run);
            QUERIES.forEach(tarn::rows);
            REWRITTEN_QUERIES.forEach(tarn::rows);
            System.out.println(SECOND_STAGE_STARTS);
            tarn.run("SET optimize_above_cost = 0");
            REWRITTEN_QUERIES.forEach(tarn::run);
        }
    }

    @Test
    void queriesLoadNoExcludedLibraryAndOnlyCostlyOnesLoadSecondStage() throws Exception {
        Process process = ChildJvm.of("-Xlog:class+load", ExcludedLibrariesTest.class.getName())
                .redirectErrorStream(true)
                .start();
        List<String> lines;
        try (BufferedReader output =
                new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
            lines = output.lines().toList();
        }
        assertEquals(
                0,
                process.waitFor(),
                () -> String.join("\n", lines.subList(Math.max(0, lines.size() - 30), lines.size())));
        assertEquals(
                List.of(),
                lines.stream()
                        .filter(line -> FORBIDDEN_CLASSES.stream().anyMatch(line::contains))
                        .toList());
        int start = lines.indexOf(SECOND_STAGE_STARTS);
        for (String name : SECOND_STAGE_CLASSES) {
            assertFalse(lines.subList(0, start).stream().anyMatch(line -> line.contains(name)), name);
            assertTrue(lines.subList(start, lines.size()).stream().anyMatch(line -> line.contains(name)), name);
        }
    }
}
