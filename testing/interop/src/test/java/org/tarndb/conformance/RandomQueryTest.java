package org.tarndb.conformance;

import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.tarndb.conformance.DatabasePair.Outcome;
import org.tarndb.conformance.Query.Value;

/**
 * Compares random queries with PostgreSQL, and applies two self-consistency checks from Rigger and Su: ternary logic
 * partitioning (TLP, OOPSLA 2020) and the non-optimizing reference engine (NoREC, ESEC/FSE 2020).
 *
 * <p>Each seed creates one database and compares 500 queries. Tarn runs each query with literals and with parameters,
 * and each statement with several sets of values, so that it reuses plans. Select seeds with {@code -DfirstSeed} and
 * {@code -Dseeds}. The directory {@code target/random-queries} receives a script for each seed that fails, and the
 * counts of the queries and of the operators in a sample of their plans. Odd seeds, or all with
 * {@code -Dparallel=true}, force parallel execution.
 */
@Tag("interop")
class RandomQueryTest {
    private static final int QUERIES = 500;
    private static final int QUERIES_PER_WRITE = 40;
    /** Each filter is checked with four queries. */
    private static final int FILTERS = 10;

    private static final List<String> POLICIES = List.of(
            "id % 7 <> 3",
            "i IS DISTINCT FROM 2",
            "id > 1",
            "b OR s IS NULL OR n > 1",
            "s <> current_user",
            "id IN (SELECT id FROM $E) OR b",
            "NOT EXISTS (SELECT FROM $E e WHERE e.id = $T.id AND e.i = 1)");

    private static final Path OUTPUT = Path.of("target", "random-queries");
    private static final Pattern OPERATOR = Pattern.compile(
            "^ *\\w+( [A-Z_]{4,}\\b)?|\\b(descending|presorted|except|on error|first of each|each|or|merged|reversed|nulls moved)\\b");
    private static final Map<String, Integer> COUNTS = new TreeMap<>();

    private final List<String> failures = new ArrayList<>();
    private final List<String> script = new ArrayList<>();

    static LongStream seeds() {
        long first = Long.getLong("firstSeed", 0);
        return LongStream.range(first, first + Long.getLong("seeds", 3));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void returnsCorrectResults(long seed, @TempDir Path directory) throws SQLException, IOException {
        QueryGenerator generator = seed % 4 == 0 ? new QueryGenerator(seed) : new IndexedQueryGenerator(seed);
        boolean onDisk = seed % 3 == 1;
        // A small memtable puts small tables into columnar runs, and their changes into newer layers.
        try (DatabasePair databases =
                new DatabasePair(onDisk ? directory + ";sync=interval;memtable_size=16KB" : "mem:")) {
            run(databases, "SET TIME ZONE 'America/New_York'");
            Random layout = new Random(seed);
            generator.schema().stream()
                    .flatMap(statement -> seed % 7 < 2 ? partition(statement, layout) : Stream.of(statement))
                    .forEach(statement -> run(databases, statement));
            run(databases, "ANALYZE");
            if (onDisk) {
                runOnTarn(databases, "CHECKPOINT");
            }
            if (seed % 8 == 0 || seed % 8 == 3) {
                // Makes the operators spill.
                runOnTarn(databases, "SET work_mem = '" + (seed % 4 == 0 ? "300B" : "16kB") + "'");
            }
            if (seed % 2 == 1 || Boolean.getBoolean("parallel")) {
                runOnTarn(databases, "SET debug_parallel_query = on");
            }
            if (seed % 11 % 2 == 1 || Boolean.getBoolean("secondStage")) {
                // Applies every rewrite of the optimizer's second stage, whatever it costs.
                runOnTarn(databases, "SET optimize_above_cost = 0");
            }
            if (seed % 5 == 2) {
                enablePolicies(databases, new Random(seed));
            }
            compareWithPostgres(databases, generator, onDisk && seed % 5 != 2); // CHECKPOINT needs the administrator.
            for (int i = 0; i < FILTERS; i++) {
                checkConsistency(databases, generator.filter());
            }
        }
        if (!failures.isEmpty()) {
            Path file = Files.write(Files.createDirectories(OUTPUT).resolve(seed + ".sql"), script);
            failures.sort(Comparator.comparingInt(String::length));
            throw new AssertionError(
                    "seed " + seed + ": " + failures.size() + " failures in " + file + "\n" + failures.get(0));
        }
    }

    @AfterAll
    static void writeCounts() throws IOException {
        Files.write(
                Files.createDirectories(OUTPUT).resolve("counts.txt"),
                COUNTS.entrySet().stream().map(Object::toString).toList());
    }

    /** Gives a table two levels of partitions, of which one has its columns in another order. */
    private static Stream<String> partition(String statement, Random random) {
        if (!statement.startsWith("CREATE TABLE")) {
            return Stream.of(statement.replace("UNIQUE INDEX", "INDEX"));
        }
        String table = statement.split(" ", -1)[2];
        String key =
                statement.matches(".*(id INT PRIMARY KEY|KEY \\(id|UNIQUE \\().*") || random.nextBoolean() ? "id" : "i";
        List<String> bounds = List.of(
                        List.of(
                                "RANGE",
                                "FOR VALUES FROM (MINVALUE) TO (2)",
                                "FOR VALUES FROM (2) TO (5)",
                                "FOR VALUES FROM (6) TO (40)",
                                "DEFAULT"),
                        List.of(
                                "LIST",
                                "FOR VALUES IN (0, 1)",
                                "FOR VALUES IN (2, NULL)",
                                "FOR VALUES IN (3, 7)",
                                "DEFAULT"),
                        List.of(
                                "HASH",
                                "FOR VALUES WITH (MODULUS 2, REMAINDER 0)",
                                "FOR VALUES WITH (MODULUS 4, REMAINDER 1)",
                                "FOR VALUES WITH (MODULUS 8, REMAINDER 3)",
                                "FOR VALUES WITH (MODULUS 8, REMAINDER 7)"))
                .get(random.nextInt(3));
        return Stream.of(
                        statement.replace("u INT UNIQUE", "u INT") + " PARTITION BY " + bounds.get(0) + " (" + key
                                + ")",
                        "CREATE TABLE $c PARTITION OF $ " + bounds.get(3),
                        "CREATE TABLE $a PARTITION OF $ " + bounds.get(1),
                        "CREATE TABLE $b (LIKE $)",
                        "ALTER TABLE $b DROP s",
                        "ALTER TABLE $b ADD s " + (statement.contains("VARCHAR") ? "VARCHAR(40)" : "TEXT"),
                        "ALTER TABLE $ ATTACH PARTITION $b " + bounds.get(2),
                        "CREATE TABLE $d PARTITION OF $ " + bounds.get(4) + " PARTITION BY RANGE (id)",
                        "CREATE TABLE $e PARTITION OF $d FOR VALUES FROM (MINVALUE) TO (100)",
                        "CREATE TABLE $f PARTITION OF $d FOR VALUES FROM (100) TO (MAXVALUE)")
                .map(sql -> sql.replace("$", table));
    }

    /** Hides some rows of each table. The views belong to an administrator, so only {@code v0} is affected. */
    private void enablePolicies(DatabasePair databases, Random random) {
        for (int i = 0; i < 3; i++) {
            String table = "t" + i;
            run(databases, "ALTER TABLE " + table + " ENABLE ROW LEVEL SECURITY");
            for (String policy :
                    List.of("a ON " + table, "b ON " + table + " FOR SELECT", "c ON " + table + " AS RESTRICTIVE")) {
                // A subquery reads only an earlier table, which rules out recursion.
                String condition = POLICIES.get(random.nextInt(POLICIES.size() - (i == 0 ? 2 : 0)));
                run(
                        databases,
                        "CREATE POLICY " + policy + " USING ("
                                + condition.replace("$T", table).replace("$E", "t" + (i - 1)) + ")");
            }
        }
        run(databases, "ALTER VIEW IF EXISTS v0 SET (security_invoker)");
        run(databases, "ALTER VIEW IF EXISTS v1 SET (security_barrier)");
        run(databases, "GRANT USAGE ON SCHEMA public TO public");
        run(databases, "GRANT ALL ON ALL TABLES IN SCHEMA public TO public");
        run(databases, "SET ROLE pg_monitor");
    }

    private void run(DatabasePair databases, String statement) {
        assertNull(databases.onPostgres(statement).error(), statement);
        runOnTarn(databases, statement);
    }

    private void runOnTarn(DatabasePair databases, String statement) {
        assertNull(databases.onTarn(statement).error(), statement);
        script.add(statement + ";");
    }

    /** Runs a third of the queries on the loaded data, a third among uncommitted writes, and a third among commits. */
    private void compareWithPostgres(DatabasePair databases, QueryGenerator generator, boolean checkpoints)
            throws SQLException {
        int compared = 0;
        int rejected = 0;
        int writes = 0;
        for (int statements = 0; compared < QUERIES; statements++) {
            Query query = generator.query();
            // A plan cache may change its strategy after several executions.
            int executions = query.slots().isEmpty() ? 1 : statements % 10 == 0 ? 8 : 2;
            for (int i = 0; i < executions; i++) {
                if (compare(databases, query, i == 0 && statements % 4 == 0)) {
                    compared++;
                } else {
                    assertTrue(++rejected < QUERIES / 5, "PostgreSQL rejects too many queries");
                }
            }
            count("(statements)");
            if (generator instanceof IndexedQueryGenerator indexed
                    && compared > QUERIES / 3 + writes * QUERIES_PER_WRITE) {
                if (writes == 0 || writes == 5) {
                    databases.setAutoCommit(writes > 0);
                    script.add(writes == 0 ? "BEGIN;" : "COMMIT;");
                }
                writes++;
                if (!write(databases, indexed) || !write(databases, indexed)) {
                    return;
                }
                if (checkpoints && writes > 5 && writes % 2 == 0) {
                    runOnTarn(databases, "CHECKPOINT");
                }
            }
        }
    }

    /** Returns false if PostgreSQL rejects the query. Whether a query fails can depend on its plan. */
    private boolean compare(DatabasePair databases, Query query, boolean explain) {
        List<Value> values = query.draw();
        String sql = query.withLiterals(values);
        Outcome expected = databases.onPostgres(sql);
        if (expected.error() != null) {
            count("(rejected by PostgreSQL with " + expected.error().getSQLState() + ")");
            return false;
        }
        count(expected.rows().isEmpty() ? "(queries without rows)" : "(queries with rows)");
        if (compare(sql, expected, databases.onTarn(sql), query.ordered()) && !values.isEmpty()) {
            List<Value> arguments = query.arguments(values);
            compare(
                    query.withParameters() + " /* "
                            + arguments.stream().map(Value::literal).toList() + " */",
                    expected,
                    databases.onTarn(query.withParameters(), arguments),
                    query.ordered());
        }
        if (explain) {
            databases.onTarn("EXPLAIN " + sql).rows().stream()
                    .flatMap(line -> OPERATOR.matcher(line).results())
                    .forEach(operator -> count(operator.group().strip()));
        }
        return true;
    }

    /** Returns whether the databases still have the same content. */
    private boolean write(DatabasePair databases, IndexedQueryGenerator generator) {
        Query write = generator.write();
        String sql = write.withLiterals(write.draw());
        Outcome expected = databases.onPostgres(sql);
        if (!expected.succeeded()) {
            return true;
        }
        count("(writes)");
        script.add(sql + ";");
        boolean same = compare(sql, expected, databases.onTarn(sql), false);
        databases.keepWrites();
        return same;
    }

    private void checkConsistency(DatabasePair databases, QueryGenerator.Filter filter) {
        String all = "SELECT a0.* FROM " + filter.from();
        String optimized = "SELECT count(*) FROM " + filter.from() + " WHERE " + filter.predicate();
        String unoptimized = "SELECT count(CASE WHEN " + filter.predicate() + " THEN 1 END) FROM " + filter.from();
        Outcome count = databases.onTarn(unoptimized);
        if (!count.succeeded() && !databases.onPostgres(unoptimized).succeeded()) {
            return;
        }
        compare(optimized, count, databases.onTarn(optimized), false);
        String partitioned = "%1$s WHERE %2$s UNION ALL %1$s WHERE NOT %2$s UNION ALL %1$s WHERE %2$s IS NULL"
                .formatted(all, filter.predicate());
        compare(partitioned, databases.onTarn(all), databases.onTarn(partitioned), false);
    }

    private boolean compare(String sql, Outcome expected, Outcome actual, boolean ordered) {
        boolean same = expected.hasSameRows(actual, ordered);
        if (!same) {
            count("(differences)");
            String failure = sql + ";\n-- expected: " + expected + "\n-- actual: "
                    + actual.toString().replace('\n', ' ');
            failures.add(failure);
            script.add(failure);
        }
        return same;
    }

    private static void count(String name) {
        COUNTS.merge(name, 1, Integer::sum);
    }
}
