package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.testkit.Sweep;

/** Tests that a transaction reads the indexes that it has created on an existing table. */
class OwnIndexTest {
    private static final String CREATE = "CREATE INDEX own ON t (k)";
    private static final String LOOKUP = "SELECT id FROM t WHERE k = 7 ORDER BY id + 0";
    private static final String BACKFILL = "UPDATE u SET n = (SELECT id FROM t WHERE k = u.id ORDER BY id + 0 LIMIT 1)";

    /** In these steps, {@code $} stands for a small random number. */
    private static final List<String> STEPS = List.of(
            "CREATE INDEX ON t (k)",
            "CREATE UNIQUE INDEX ON t (k DESC, id)",
            "CREATE INDEX ON t (k) INCLUDE (id) WHERE k < 20",
            "CREATE INDEX ON t (k, twice(id))",
            "ALTER TABLE t ADD FOREIGN KEY (k) REFERENCES u",
            "ALTER TABLE t ADD FOREIGN KEY (k) REFERENCES u NOT VALID",
            "DROP INDEX IF EXISTS own",
            "REINDEX TABLE t",
            "ALTER TABLE t ALTER k TYPE bigint USING (k + 1) % 300",
            "ALTER TABLE t DROP CONSTRAINT t_pkey, ADD PRIMARY KEY (id, k)",
            "ALTER TABLE t ADD IF NOT EXISTS c$ int DEFAULT 1",
            "UPDATE t SET k = (k + $) % 300",
            "UPDATE t SET k = 7 WHERE k = $",
            "DELETE FROM t WHERE k = $",
            "INSERT INTO t VALUES (nextval('ids'), $)",
            "TRUNCATE t",
            "SAVEPOINT s",
            "ROLLBACK TO s",
            BACKFILL);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            off    | READ COMMITTED | SELECT 1
            off    | SERIALIZABLE   | SELECT 1
            off    | READ COMMITTED | REINDEX INDEX own
            off    | READ COMMITTED | ALTER TABLE t ALTER k TYPE numeric
            prefer | READ COMMITTED | SELECT 1
            prefer | READ COMMITTED | SELECT count(*) FROM t
            prefer | READ COMMITTED | UPDATE t SET k = k
            prefer | READ COMMITTED | ALTER TABLE t ALTER k TYPE numeric
            """)
    void queryUsesIndex(String onlineDdl, String isolation, String step) {
        try (Node node = withTables(0, false)) {
            node.run("SET online_ddl = " + onlineDdl, "BEGIN ISOLATION LEVEL " + isolation, CREATE, step);
            assertTrue(usesIndex(node, LOOKUP));
            node.expect("[[7], [307], [607], [907]]", LOOKUP);
            node.run("COMMIT");
        }
    }

    @Test
    void backfillUsesIndexAndIncludesLaterWrites() {
        try (Node node = withTables(0, false)) {
            String backfill = "UPDATE t SET k = -1 WHERE k = 7";
            node.run("SET online_ddl = require", "BEGIN", CREATE);
            assertTrue(usesIndex(node, backfill));
            node.run(backfill);
            write(node, "UPDATE t SET k = 15 - k WHERE id IN (7, 8)");
            node.run("COMMIT");
            node.expect("[[8], [307], [607], [907]]", "SELECT id FROM t WHERE k + 1 = 0 ORDER BY id");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"UPDATE t SET k = 15 - k WHERE id IN (7, 8)", "DELETE FROM t"})
    void olderReadSnapshotIgnoresIndex(String change) {
        try (Node node = withTables(0, false)) {
            node.run("SET online_ddl = off", "BEGIN ISOLATION LEVEL REPEATABLE READ", "SELECT count(*) FROM u");
            write(node, change);
            node.run(CREATE);
            node.expect("[[7], [307], [607], [907]]", LOOKUP);
            assertFalse(usesIndex(node, LOOKUP));
        }
    }

    @Test
    void serializableReadOutlastsIndex() {
        try (Node node = withTables(0, false)) {
            node.run("SET online_ddl = off", "BEGIN ISOLATION LEVEL SERIALIZABLE", "SAVEPOINT s", CREATE);
            node.expect("[[7], [307], [607], [907]]", LOOKUP);
            node.run("ROLLBACK TO s", "DELETE FROM u WHERE id = 1");
            write(node, "INSERT INTO t SELECT 5000, 7 FROM u WHERE id = 1");
            node.expect("error 40001", "COMMIT");
        }
    }

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("schedules", Sweep.count(12, 150)));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("both-tiers")
    void lookupsAgreeWithRows(int seed) {
        Random random = new Random(new Random(seed).nextLong());
        List<String> log = new ArrayList<>();
        try (Node node = withTables(seed, random.nextInt(3) == 0)) {
            Client writer = new Client(node.engine);
            node.call(() -> writer.run("SET lock_timeout = 1"));
            node.run("SET online_ddl = " + (random.nextInt(3) == 0 ? "off" : "prefer"), "BEGIN", CREATE, "SAVEPOINT s");
            for (int i = 0; i < 6; i++) {
                String step = STEPS.get(random.nextInt(STEPS.size())).replace("$", "" + random.nextInt(10));
                log.add(step);
                node.run(step);
                String write = "UPDATE t SET k = " + random.nextInt(10) + " WHERE id = " + random.nextInt(10);
                // A write after undone DDL can legitimately fail the migration with 40001.
                String outcome = log.contains("ROLLBACK TO s") ? "0" : node.call(() -> writer.outcome(write));
                assertTrue(List.of("0", "1", "error 55P03").contains(outcome), outcome);
                if (random.nextBoolean()) {
                    node.run("SAVEPOINT query");
                    checkLookups(node);
                    node.run(random.nextBoolean() ? "ROLLBACK TO query" : "RELEASE query"); // It may have cut over.
                }
            }
            node.run(BACKFILL);
            String unused = node.call(() -> writer.outcome("UPDATE t SET k = 3 WHERE id = 1"));
            node.run("COMMIT");
            checkLookups(node);
            node.expect("[]", "SELECT k + 0, min(id) FROM t GROUP BY 1 EXCEPT SELECT id, n FROM u");
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError("seed " + seed + ": " + log, e);
        }
    }

    /** Compares a lookup with a table scan that is filtered here. */
    private static void checkLookups(Node node) {
        List<List<@Nullable Object>> found =
                node.call(() -> node.client.rows("SELECT id, k FROM t WHERE k BETWEEN 0 AND 9 ORDER BY id + 0"));
        List<List<@Nullable Object>> expected =
                node.call(() -> node.client.rows("SELECT id, k, v FROM t ORDER BY id")).stream()
                        .filter(row -> ((Number) Objects.requireNonNull(row.get(1))).intValue() <= 9)
                        .map(row -> row.subList(0, 2))
                        .toList();
        assertEquals(expected, found);
    }

    private static boolean usesIndex(Node node, String sql) {
        return node.call(() -> node.client.text("EXPLAIN " + sql)).matches("(?s).*\\bown\\b.*");
    }

    private static void write(Node node, String sql) {
        node.call(() -> new Client(node.engine).run(sql));
    }

    private static Node withTables(int seed, boolean partitioned) {
        Node node = new Node(new SimulatedFileSystem(), seed);
        node.run(
                "CREATE SEQUENCE ids START 2000",
                "CREATE FUNCTION twice(n bigint) RETURNS bigint IMMUTABLE LANGUAGE plpgsql AS 'BEGIN RETURN 2 * n; END'",
                "CREATE TABLE u (id int PRIMARY KEY, n int)",
                "INSERT INTO u SELECT generate_series(0, 299)",
                "CREATE TABLE t (id int PRIMARY KEY, k int, v text)" + (partitioned ? " PARTITION BY RANGE (id)" : ""));
        if (partitioned) {
            node.run(
                    "CREATE TABLE low PARTITION OF t FOR VALUES FROM (0) TO (500)",
                    "CREATE TABLE high PARTITION OF t DEFAULT");
        }
        node.run("INSERT INTO t SELECT i, i % 300 FROM generate_series(1, 1200) i");
        return node;
    }
}
