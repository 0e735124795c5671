package org.tarndb.conformance;

import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.tarndb.conformance.DatabasePair.Outcome;

/**
 * Compares random queries with PostgreSQL, and applies two self-consistency checks from Rigger and Su: ternary logic
 * partitioning (TLP, OOPSLA 2020) and the non-optimizing reference engine (NoREC, ESEC/FSE 2020).
 *
 * <p>Each seed creates one database and runs 500 queries. Select seeds with {@code -DfirstSeed} and {@code -Dseeds}.
 */
@Tag("interop")
class RandomQueryTest {
    private static final int QUERIES = 400;
    /** Each filter is checked with four queries. */
    private static final int FILTERS = 25;

    private final List<String> failures = new ArrayList<>();

    static LongStream seeds() {
        long first = Long.getLong("firstSeed", 0);
        return LongStream.range(first, first + Long.getLong("seeds", 10));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void returnsCorrectResults(long seed) throws SQLException {
        QueryGenerator generator = new QueryGenerator(seed);
        List<String> schema = generator.schema();
        try (DatabasePair databases = new DatabasePair()) {
            for (String statement : schema) {
                assertNull(databases.onPostgres(statement).error(), statement);
                assertNull(databases.onTarn(statement).error(), statement);
            }
            if (seed % 2 == 1) {
                // Makes every operator spill.
                assertNull(databases.onTarn("SET work_mem = '300B'").error());
            }
            compareWithPostgres(databases, generator);
            for (int i = 0; i < FILTERS; i++) {
                checkConsistency(databases, generator.filter());
            }
        }
        failures.sort(Comparator.comparingInt(String::length));
        assertTrue(
                failures.isEmpty(),
                () -> "seed " + seed + ": " + failures.size() + " failures\n" + String.join("\n", failures) + "\n"
                        + String.join(";\n", schema));
    }

    private void compareWithPostgres(DatabasePair databases, QueryGenerator generator) {
        int rejected = 0;
        for (int i = 0; i < QUERIES; i++) {
            String sql = generator.query();
            Outcome expected = databases.onPostgres(sql);
            if (expected.succeeded()) {
                compare(sql, expected, databases.onTarn(sql), sql.matches(".* ORDER BY 1[^)]*"));
            } else {
                rejected++;
            }
        }
        assertTrue(rejected < QUERIES / 20, "PostgreSQL rejected " + rejected + " queries");
    }

    private void checkConsistency(DatabasePair databases, QueryGenerator.Filter filter) {
        String all = "SELECT * FROM " + filter.from();
        String partitioned = "%1$s WHERE %2$s UNION ALL %1$s WHERE NOT %2$s UNION ALL %1$s WHERE %2$s IS NULL"
                .formatted(all, filter.predicate());
        compare(partitioned, databases.onTarn(all), databases.onTarn(partitioned), false);

        String optimized = "SELECT count(*) FROM " + filter.from() + " WHERE " + filter.predicate();
        String unoptimized = "SELECT count(CASE WHEN " + filter.predicate() + " THEN 1 END) FROM " + filter.from();
        compare(optimized, databases.onTarn(unoptimized), databases.onTarn(optimized), false);
    }

    private void compare(String sql, Outcome expected, Outcome actual, boolean ordered) {
        if (!expected.hasSameRows(actual, ordered)) {
            failures.add(sql + "\n  expected: " + expected + "\n  actual: " + actual);
        }
    }
}
