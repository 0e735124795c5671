package org.tarndb.planner.analyzer.query;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tarndb.planner.optimizer.AccessPaths;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.Sweep;

/** Compares the results of random queries with H2, with secondary indexes enabled and disabled. */
class RandomQueriesTest {
    private static final int QUERIES = 120;
    private static final long SPILLING_LIMIT_BYTES = 1024;
    private static final long SEED = 20240229;

    @Test
    void resultsMatchH2() throws SQLException {
        int budget = Sweep.BUDGET;
        for (long round = 0; round < budget; round++) {
            long seed = Long.getLong("tarn.test.seed", SEED + round);
            try (PlannerFixture tarn = new PlannerFixture();
                    H2Reference h2 = new H2Reference()) {
                load(tarn, h2, seed);
                QueryGenerator queries = new QueryGenerator(seed);
                for (int i = 0; i < QUERIES; i++) {
                    tarn.memory.setOperatorLimitBytes(i % 2 * SPILLING_LIMIT_BYTES);
                    compare(tarn, h2, queries.next(), seed);
                }
            }
        }
    }

    private static void load(PlannerFixture tarn, H2Reference h2, long seed) throws SQLException {
        List<String> statements = new ArrayList<>(SampleData.schema());
        statements.addAll(SampleData.indexes());
        statements.addAll(SampleData.rows(seed));
        for (String statement : statements) {
            tarn.run(statement);
            h2.run(statement);
        }
    }

    private static void compare(PlannerFixture tarn, H2Reference h2, String sql, long seed) throws SQLException {
        boolean ordered = sql.contains("ORDER BY");
        List<List<String>> expected = QueryResultsTest.sortUnlessOrdered(h2.rows(sql), ordered);
        for (AccessPaths access : AccessPaths.values()) {
            try {
                PlannerFixture.Planned plan = tarn.plan(sql, access);
                assertEquals(
                        expected,
                        QueryResultsTest.sortUnlessOrdered(QueryResultsTest.formatRows(tarn.rows(plan)), ordered),
                        () -> "seed " + seed + ": " + sql + "\n"
                                + String.join("\n", PlannerFixture.explain(plan.plan())));
            } catch (TarnException | IllegalArgumentException e) {
                throw new AssertionError("seed " + seed + ": " + sql, e);
            }
        }
    }
}
