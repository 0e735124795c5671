package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.planner.session.SequenceCrashTest.withDatabase;

import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.run.RunDirectory;

/** The names and counts in EXPLAIN. The expected names are those that PostgreSQL prints. */
class ExplainTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    SELECT 1 FROM emp e JOIN emp b ON e.boss < b.boss                                  | (e.boss < b.boss)
    SELECT 1 FROM emp e JOIN emp b ON b.id = e.boss WHERE e.id = 1                     | KeyLookup emp b (id) key = [e.boss]
    SELECT 1 FROM emp WHERE id > (SELECT avg(boss) FROM emp)                           | AVG(emp_1.boss)
    SELECT 1 FROM part a JOIN part b ON a.k < b.k                                      | (a.k < b.k)
    SELECT 1 FROM unnest('{1}'::int[]) a (x), unnest('{2}'::int[]) b (y) WHERE x < y   | (a.x < b.y)
    WITH RECURSIVE r (n) AS (SELECT 1 UNION SELECT n + 1 FROM r WHERE n < 3) TABLE r   | Filter (r.n < 3)
    WITH c (n) AS MATERIALIZED (SELECT id + 1 FROM emp) SELECT FROM c a, c b WHERE a.n < b.n | (a.n < b.n)
    WITH d AS (DELETE FROM emp RETURNING id) SELECT FROM d WHERE id > 0                | (d.id > 0)
    """)
    void tellsRelationsApart(String query, String expected) {
        try (InMemoryDatabase db = new InMemoryDatabase()) {
            Client client = db.connect();
            client.run("CREATE TABLE emp (id int PRIMARY KEY, boss int)");
            client.run("INSERT INTO emp SELECT g, g / 3 FROM generate_series(1, 100) g");
            client.run("CREATE TABLE part (k int) PARTITION BY LIST (k)");
            client.run("CREATE TABLE rest PARTITION OF part DEFAULT");
            String plan = client.text("EXPLAIN " + query);
            assertTrue(plan.contains(expected), plan);
        }
    }

    @Test
    void omitsTheUnusedColumnsOfBarriers() {
        try (InMemoryDatabase db = new InMemoryDatabase()) {
            Client client = db.connect();
            client.run("CREATE TABLE t (a int, b int, c int)");
            client.run("INSERT INTO t VALUES (1, 2, 3), (0, 5, 6)");
            client.run("CREATE VIEW v WITH (security_barrier) AS SELECT *, 7 AS d FROM t WHERE a > 0");
            String plan = client.text("EXPLAIN SELECT sum(c) FROM v");
            assertFalse(plan.contains("NULL"), plan);
            assertEquals("[[3]]", client.text("SELECT sum(c) FROM v"));
            assertEquals("[[10]]", client.text("SELECT sum(c + d) FROM v"));
        }
    }

    @Test
    void reportsTotalsOfRepeatedSteps() {
        try (InMemoryDatabase db = new InMemoryDatabase()) {
            String plan = db.connect()
                    .text("EXPLAIN (ANALYZE, FORMAT JSON) SELECT (SELECT max(s) FROM generate_series(g, 1) s)"
                            + " FROM generate_series(1, 999) g")
                    .replaceAll("\\s+", " ");
            assertTrue(plan.contains("\"Actual Rows\": 0.00, \"Actual Loops\": 999, \"Total Rows\": 1,"), plan);
        }
    }

    @Test
    void chargesScansWithTheBlocksThatTheyRead() {
        SimulatedFileSystem files = new SimulatedFileSystem();
        withDatabase(files, client -> {
            client.run("CREATE TABLE t (id int PRIMARY KEY, v text)");
            client.run("INSERT INTO t SELECT g, md5(g::text) FROM generate_series(1, 5000) g");
            client.run("CHECKPOINT");
        });
        withDatabase(files.crash(1), client -> {
            RunDirectory runs = client.session().engine().database().stores().directory();
            String sql = "EXPLAIN ANALYZE SELECT max(v) FROM t";
            client.run("EXPLAIN SELECT max(v) FROM t");
            long before = runs.blockReads();
            String cold = client.text(sql);
            long read = runs.blockReads() - before;
            assertTrue(read > 10, cold);
            assertEquals(read, sum(cold, "read"));
            String warm = client.text(sql);
            assertEquals(0, sum(warm, "read"));
            assertEquals(read + sum(cold, "cached"), sum(warm, "cached"));
            assertFalse(warm.substring(0, warm.indexOf("TableScan")).contains("blocks"), warm);
            String lookups = client.text(
                    "EXPLAIN ANALYZE SELECT v FROM (VALUES (1), (2000), (4000)) k (id) LEFT JOIN t USING (id)");
            assertTrue(lookups.contains("loops=3 blocks cached=3 read=0"), lookups);
        });
    }

    private static long sum(String plan, String key) {
        return Pattern.compile(" " + key + "=(\\d+)")
                .matcher(plan)
                .results()
                .mapToLong(match -> Long.parseLong(match.group(1)))
                .sum();
    }
}
