package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.planner.api.Rows;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.Processors;
import org.tarndb.storage.env.Signal;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.Speculation;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.DeterministicScheduler;
import org.tarndb.storage.testkit.Sweep;
import org.tarndb.storage.testkit.YieldingFileSystem;
import org.tarndb.txn.Database;
import org.tarndb.txn.DatabaseOptions;

/** Runs queries on 16 simulated processors, and compares them with their execution without morsels. */
class ParallelQueryTest {
    private static final Pattern USES_WORKERS = Pattern.compile("workers=[1-9]");

    /** Queries whose complete results, including their order, must not depend on the workers. */
    private static final List<String> QUERIES = List.of(
            "SELECT id, s || n FROM t WHERE g <> 3",
            "SELECT id FROM t WHERE id > 20 AND id < 2900 ORDER BY id DESC",
            "SELECT id, s FROM t WHERE g BETWEEN 2 AND 9 OR g = 40 ORDER BY g, id",
            "SELECT sum(f), avg(f), stddev(f), string_agg(s, ',') FROM t",
            "SELECT n, count(*), min(n), max(n), sum(n), avg(n), any_value(s), var_pop(g) FROM t GROUP BY n",
            "SELECT g, s, count(n), sum(id), bit_xor(id) FILTER (WHERE f > 1) FROM t GROUP BY ROLLUP (g, s)",
            "SELECT id / 2, sum(n), sum(g), count(DISTINCT s) FROM t GROUP BY 1",
            "SELECT id / 2, sum(id * 0.5), sum(id), max(s) FROM t GROUP BY 1",
            "SELECT id, s FROM t ORDER BY s DESC, n LIMIT 70",
            "SELECT t.id, d.name FROM t JOIN d ON d.k = t.g",
            "SELECT t.id, d.name FROM t FULL JOIN d ON d.k = t.g AND d.name <> t.s",
            "SELECT id FROM t WHERE g NOT IN (SELECT k FROM d WHERE k < 30)",
            "SELECT count(*) FROM t, d WHERE t.g < d.k",
            "SELECT a.id, (SELECT sum(b.n) FROM t b WHERE b.id BETWEEN a.id AND a.id + 2) FROM t a",
            "SELECT id FROM t WHERE CASE WHEN id > 2500 THEN n > (SELECT avg(n) FROM t) AND now() > '2001-01-01' END",
            "SELECT id, CASE WHEN id > 2500 THEN (SELECT name FROM d WHERE d.id = t.g) END FROM t",
            "SELECT d.k, 100 / x.c FROM d JOIN (SELECT g, count(*) / 50 c FROM t GROUP BY g) x ON x.g = d.k WHERE k < 5",
            "SELECT g, count(*), sum(n) FROM p WHERE s <> 'v1' GROUP BY g",
            "SELECT id FROM t UNION ALL SELECT count(*) FROM d UNION ALL SELECT id FROM p WHERE id < 1000");

    private final Random random = new Random(Sweep.seed());
    private final DeterministicScheduler scheduler = new DeterministicScheduler(Sweep.seed());

    /** Runs whenever a thread consults the pool. */
    private Runnable onSchedule = () -> {};

    private @Nullable InMemoryDatabase database;

    /** Sometimes pauses the thread that asks, so that the threads overtake each other. */
    private final Processors processors = new Processors() {
        @Override
        public int count() {
            return 16;
        }

        @Override
        public double load() {
            onSchedule.run();
            scheduler.awaitUninterruptibly(new Signal(), scheduler.nanoTime() + random.nextInt(3) * 1000L);
            return 0;
        }
    };

    private Client open(boolean onDisk, long memoryLimitBytes) {
        Env env = new Env(
                new YieldingFileSystem(new SimulatedFileSystem(), scheduler),
                scheduler,
                scheduler,
                scheduler,
                random::nextLong,
                processors);
        DatabaseOptions defaults = DatabaseOptions.defaults();
        DatabaseOptions options = defaults.withMemoryLimitBytes(memoryLimitBytes)
                .withStorage(defaults.storage().withCacheBytes(1 << 20));
        database = onDisk
                ? new InMemoryDatabase(Database.open(Path.of("/db"), env, options), SqlEngine.PlanningPath.SIMPLE_FIRST)
                : new InMemoryDatabase(env, options);
        Client client = database.connect();
        client.run("CREATE TABLE t (id int PRIMARY KEY, g int, n numeric, f float8, s text)");
        client.run("CREATE INDEX ON t (g)");
        client.run("INSERT INTO t SELECT i, nullif(i % 47, 11), round(i % 5, i % 3), 10.0 ^ (i % 19) / i, 'v' || i % 7"
                + " FROM generate_series(1, 3000) i");
        client.run("CREATE TABLE d (id int PRIMARY KEY, k int, name text)");
        client.run("INSERT INTO d SELECT i, i * 3 % 60, 'v' || i FROM generate_series(1, 40) i");
        client.run("CREATE TABLE p (LIKE t) PARTITION BY RANGE (id)");
        client.run("CREATE TABLE p1 PARTITION OF p FOR VALUES FROM (0) TO (1200)");
        client.run("CREATE TABLE p2 PARTITION OF p DEFAULT");
        client.run("INSERT INTO p SELECT * FROM t");
        client.run("CHECKPOINT");
        client.run("UPDATE t SET s = 'new' WHERE id % 100 = 0");
        return client;
    }

    private Client openForced() {
        Client client = open(false, 256 << 20);
        client.run("SET debug_parallel_query = on");
        return client;
    }

    private long queryBytes() {
        return Objects.requireNonNull(database).database().memory().queryBytes();
    }

    @AfterEach
    void closingEndsAllThreads() {
        try (scheduler) {
            Objects.requireNonNull(database).close();
            assertEquals(0, scheduler.backgroundCount());
        }
    }

    private static boolean usesWorkers(Client client, String sql) {
        return USES_WORKERS.matcher(client.text("EXPLAIN ANALYZE " + sql)).find();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void returnsTheSameRowsInTheSameOrder(boolean onDisk) {
        Client client = open(onDisk, 256 << 20);
        client.run("BEGIN");
        client.run("DELETE FROM t WHERE id BETWEEN 500 AND 900");
        client.run("INSERT INTO t VALUES (-1, 1, 1.000, 1, 'own'), (5000, 2, 2, 2, 'own')");
        List<String> expected = QUERIES.stream().map(client::text).toList();
        client.run("SET debug_parallel_query = on");
        for (int workers : new int[] {0, 1, 15}) {
            client.run("SET max_parallel_workers_per_gather = " + workers);
            for (int i = 0; i < QUERIES.size(); i++) {
                assertEquals(expected.get(i), client.text(QUERIES.get(i)), QUERIES.get(i));
                assertTrue(workers == 1 || usesWorkers(client, QUERIES.get(i)) == workers > 0, QUERIES.get(i));
            }
        }
        assertEquals(0, queryBytes());
    }

    @Test
    void chargesTheScanWithTheBlocksOfUnfinishedTasks() {
        Client client = open(true, 8 << 20);
        client.run("CREATE TABLE w AS SELECT i, repeat(md5(i::text), 30) s FROM generate_series(1, 4000) i");
        client.run("CHECKPOINT");
        client.run("SET debug_parallel_query = on");
        String sql = "EXPLAIN ANALYZE SELECT count(DISTINCT s) FROM w";
        client.run(sql);
        assertTrue(usesWorkers(client, "SELECT count(DISTINCT s) FROM w"));
        String plan = client.text(sql);
        assertFalse(plan.substring(0, plan.indexOf("TableScan")).contains("blocks"), plan);
        assertTrue(plan.contains("blocks"), plan);
    }

    @Test
    void raisesTheErrorOfTheFirstFailingRow() {
        Client client = openForced();
        String failing =
                "SELECT 1 / (id - 2900), (CASE WHEN id IN (1400, 2000) THEN 'x' || id ELSE '1' END)::int FROM t";
        for (int i = 0; i < 10; i++) {
            assertEquals("error 22P02", client.outcome(failing));
            assertTrue(Objects.requireNonNull(client.lastError()).contains("x1400"), client.lastError());
            assertEquals("error 22012", client.outcome("SELECT sum(1 / (id - 2900)) FROM t"));
        }
        assertEquals(600, client.rows(failing + " LIMIT 600").size());
        assertEquals(0, queryBytes());
    }

    @Test
    void leavesUnsafeWorkToTheSession() {
        Client client = openForced();
        client.run("CREATE SEQUENCE q");
        client.run("CREATE FUNCTION twice(x int) RETURNS int IMMUTABLE LANGUAGE plpgsql "
                + "AS 'BEGIN x := 2 * x; RETURN x; END'");
        assertEquals("[[3000]]", client.text("SELECT count(*) FROM t WHERE nextval('q') = id"));
        for (String condition : List.of("nextval('q') > 0", "twice(g) > 0", "random() < 2", "s <> current_user")) {
            List<String> parallel = client.rows("EXPLAIN ANALYZE SELECT " + condition + " FROM t").stream()
                    .map(line -> String.valueOf(line.get(0)).strip())
                    .filter(line -> line.contains("morsels="))
                    .map(line -> line.split(" ", 2)[0])
                    .toList();
            assertEquals(List.of("TableScan"), parallel, condition);
        }
        assertFalse(usesWorkers(client, "SELECT * FROM t LIMIT 2000"));
        client.run("BEGIN ISOLATION LEVEL SERIALIZABLE");
        client.run("UPDATE d SET k = 1 WHERE id = 1");
        assertFalse(usesWorkers(client, "SELECT sum(g) FROM t"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"g, s DESC LIMIT 20", "g OFFSET 5 FETCH FIRST 20 ROWS WITH TIES"})
    void doesNotSplitTheInputOfAnIncrementalSortWithALimit(String order) {
        Client client = openForced();
        String plan = client.text("EXPLAIN ANALYZE SELECT * FROM t ORDER BY " + order);
        assertTrue(plan.contains("presorted by 1"), plan);
        assertFalse(plan.contains("morsels="), plan);
        assertTrue(usesWorkers(client, "SELECT * FROM t ORDER BY f, " + order));
    }

    @Test
    void splitsOnlyTheScansThatACallerWithAMaximumReadsCompletely() {
        Client client = openForced();
        scheduler.runUntilIdle();
        int[] schedules = {0};
        onSchedule = () -> schedules[0]++;
        client.session().setMaxRows(2000);
        client.run("SELECT * FROM t ORDER BY id");
        client.run("DO 'DECLARE x int; BEGIN SELECT id INTO x FROM t WHERE n + id > 2900; END'");
        assertEquals(0, schedules[0]);
        client.run("SELECT sum(g) FROM t");
        assertTrue(schedules[0] > 0);
    }

    @Test
    void feedsDataStatementsAndCountsEachRowOnce() {
        Client client = openForced();
        client.run("BEGIN");
        String counts = "SELECT seq_scan, seq_tup_read FROM pg_stat_xact_user_tables WHERE relname = 't'";
        String plan = client.text("EXPLAIN ANALYZE SELECT sum(id) FROM t");
        assertTrue(plan.contains("actual rows=3000 loops=1 morsels=8 workers="), plan);
        assertEquals("[[1, 3000]]", client.text(counts));
        assertTrue(usesWorkers(client, "INSERT INTO t SELECT id + 3000, g FROM t"));
        assertEquals("[[6000, 18003000]]", client.text("SELECT count(*), sum(id) FROM t"));
    }

    @Test
    void startsNoThreadForSmallQueries() {
        Client client = open(false, 256 << 20);
        scheduler.runUntilIdle();
        onSchedule = () -> {
            throw new AssertionError("a task was submitted");
        };
        QUERIES.subList(0, 12).forEach(client::run);
        onSchedule = () -> {};
    }

    @Test
    void stopsWhenCanceledAtAnyPoint() {
        Client client = openForced();
        client.run(QUERIES.get(4));
        for (int point = 0; point < 7; point++) {
            int[] remaining = {point};
            onSchedule = () -> {
                if (remaining[0]-- == 0) {
                    client.cancel();
                }
            };
            client.fails(ErrorCode.QUERY_CANCELED, QUERIES.get(4));
            assertEquals(0, queryBytes());
        }
        client.run("SET statement_timeout = '1s'");
        onSchedule = () -> scheduler.awaitUninterruptibly(new Signal(), scheduler.nanoTime() + 400_000_000);
        client.fails(ErrorCode.QUERY_TIMEOUT, QUERIES.get(4));
        onSchedule = () -> {};
    }

    @Test
    void unreadResultHoldsNoWorker() {
        Client client = openForced();
        String sql = "SELECT a.id, b.id FROM t a, t b WHERE a.g <> b.g";
        Rows rows = Objects.requireNonNull(client.execute(sql).rows());
        for (int i = 0; i < 400_000; i++) {
            assertTrue(rows.next());
        }
        assertTrue(scheduler.backgroundCount() > 1);
        scheduler.awaitUninterruptibly(new Signal(), scheduler.nanoTime() + 60_000_000_000L);
        assertEquals(0, scheduler.backgroundCount());
        assertTrue(queryBytes() < 64 << 20);
        rows.close();
        assertEquals(0, queryBytes());
    }

    @Test
    void idleResultsLeaveMemoryAndWorkersToOtherQueries() {
        Client client = open(true, 32 << 20);
        client.run("SET debug_parallel_query = on");
        String other = "EXPLAIN ANALYZE SELECT t.id, d.id, count(*) FROM t, d WHERE d.id < 16 GROUP BY 1, 2";

        List<Rows> idle = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            Rows rows = Objects.requireNonNull(
                    client.execute("SELECT t.id, t.s, d.name FROM t, d").rows());
            for (int row = 0; row < 20_000; row++) {
                assertTrue(rows.next());
            }
            idle.add(rows);
            scheduler.runUntilIdle();
        }
        assertTrue(queryBytes() > 1 << 20 && queryBytes() < 5 << 20, queryBytes() + " bytes");
        String plan = client.text(other);
        assertTrue(USES_WORKERS.matcher(plan).find() && plan.contains("spilled=0 KB"), plan);
        idle.forEach(Rows::close);
        assertEquals(0, queryBytes());
    }

    /** The groups that fit in memory come first, so the order shows exactly when an operator has spilled. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT repeat(t.s, 20) || t.id || '.' || d.id % 16, count(*) FROM t, d WHERE d.id < 19 GROUP BY 1",
                "SELECT t.id * 100 + d.id % 12, count(*), max(t.s), sum(t.g) FROM t, d GROUP BY 1",
                "SELECT repeat(t.s, 40) || t.id, d.id FROM t, d WHERE d.id < 19 UNION SELECT NULL, 0"
            })
    void spillsTheSameRowsWithAnyNumberOfWorkers(String query) {
        Client client = open(true, 12 << 20);
        client.run("SET debug_parallel_query = on");
        String plan = client.text("EXPLAIN ANALYZE " + query);
        assertTrue(USES_WORKERS.matcher(plan).find() && !plan.contains("spilled=0 KB"), plan);
        client.run("SET max_parallel_workers_per_gather = 0");
        String expected = client.text(query);
        for (int workers : new int[] {1, 15}) {
            client.run("SET max_parallel_workers_per_gather = " + workers);
            assertTrue(expected.equals(client.text(query)), workers + " workers");
        }
        assertEquals(0, queryBytes());
    }

    /** Neither input can be split, so only the hash table needs workers. Matches keep the order of their input. */
    @ParameterizedTest
    @ValueSource(strings = {"$", "$ * 1000003::bigint", "'k' || $", "$ * 1.0"})
    void buildsLargeHashTablesWithWorkers(String key) {
        Client client = open(false, 256 << 20);
        client.run("SET max_parallel_workers_per_gather = 15");
        scheduler.runUntilIdle();
        long threads = scheduler.backgroundCount();
        String side = "(SELECT i, " + key.replace("$", "nullif(i % 30000, 7)") + " k FROM generate_series(1, ";
        List<List<@Nullable Object>> rows =
                client.rows("SELECT l.i, r.i FROM " + side + "70000) i) l JOIN " + side + "70000) i) r USING (k)");
        assertTrue(scheduler.backgroundCount() > threads + 1);
        List<List<Long>> expected = new ArrayList<>();
        for (long left = 1; left <= 70_000; left++) {
            for (long right = (left - 1) % 30_000 + 1; right <= 70_000 && right % 30_000 != 7; right += 30_000) {
                expected.add(List.of(left, right));
            }
        }
        assertTrue(expected.equals(rows));
    }

    @Test
    void continuesTheMorselsThatExceedTheirMemory() {
        Client client = open(true, 16 << 20);
        List<String> queries = List.of(
                "SELECT md5(string_agg(x, '')) FROM (SELECT md5(t.id::text || d.id) x FROM t, d) pairs",
                "SELECT count(*), sum(c), min(x), max(x) FROM"
                        + " (SELECT repeat(t.s, 20) || t.id || d.k x, count(*) c FROM t, d GROUP BY 1) groups",
                "SELECT count(*), sum(a.id + b.id) FROM t a JOIN t b ON repeat(a.id::text, 2000) = repeat(b.id::text, 2000)");
        List<String> expected = queries.stream().map(client::text).toList();
        client.run("SET debug_parallel_query = on");
        assertEquals(expected, queries.stream().map(client::text).toList());
        assertTrue(usesWorkers(client, queries.get(0)));
        assertTrue(client.text("EXPLAIN ANALYZE " + queries.get(1)).matches(".*workers=[1-9].*spilled=[1-9].*"));
        assertEquals(0, queryBytes());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT sum(length(doc)) FROM docs",
                "SELECT sum(length(repeat(s, size))) FROM docs",
                "SELECT sum(length(upper(CASE WHEN size > 1 THEN (SELECT max(doc) FROM docs) END))) FROM docs",
                "SELECT sum(length((CASE WHEN size > 1 THEN (SELECT max(doc) FROM docs) END)::bytea)) FROM docs"
            })
    void leavesLargeValuesToTheSession(String query) {
        int size = 2_000_000;
        Client client = open(true, 24 << 20);
        client.run("CREATE TABLE docs (id int PRIMARY KEY, size int, s text, doc text)");
        client.run("INSERT INTO docs SELECT i, CASE WHEN i % 100 = 0 THEN " + size
                + " ELSE 1 END, 'x' FROM generate_series(1, 800) i");
        for (int id = 100; id <= 800; id += 100) {
            client.run("UPDATE docs SET doc = repeat(s, size) WHERE id = " + id);
        }
        client.run("CHECKPOINT");
        String expected = client.text(query);
        client.run("SET debug_parallel_query = on");
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        Map<Long, Long> allocatedBefore = new HashMap<>();
        onSchedule =
                () -> allocatedBefore.computeIfAbsent(Thread.currentThread().getId(), threads::getThreadAllocatedBytes);
        assertEquals(expected, client.text(query));
        onSchedule = () -> {};
        allocatedBefore.remove(Thread.currentThread().getId());
        assertFalse(allocatedBefore.isEmpty());
        allocatedBefore.forEach((id, before) -> assertTrue(threads.getThreadAllocatedBytes(id) - before < size));
    }

    @Test
    void firstMorselPreparesTheTransactionTimeForWorkers() {
        Client client = openForced();
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        Map<Long, Long> allocatedBefore = new HashMap<>();
        onSchedule =
                () -> allocatedBefore.computeIfAbsent(Thread.currentThread().getId(), threads::getThreadAllocatedBytes);
        client.run("SELECT sum(length(repeat(s, 10000))) FROM t WHERE now() > '2001-01-01'::date + id * 0 OR id > 0");
        onSchedule = () -> {};
        allocatedBefore.remove(Thread.currentThread().getId());
        assertTrue(allocatedBefore.entrySet().stream()
                .anyMatch(worker -> threads.getThreadAllocatedBytes(worker.getKey()) - worker.getValue() > 5 << 20));
    }

    @Test
    void taskReadsButNeverComputesTheIndexEntriesOfOwnWrites() {
        Client client = open(false, 256 << 20);
        String query = "SELECT id FROM t WHERE g = 99";
        client.run("BEGIN");
        client.run("INSERT INTO t VALUES (-1, 99)");
        client.run(query);
        Speculation.run(0, () -> assertEquals("[[-1]]", client.text(query)));
        client.run("INSERT INTO t VALUES (-2, 99)");
        RuntimeException e = assertThrows(RuntimeException.class, () -> Speculation.run(0, () -> client.text(query)));
        assertTrue(e.toString().contains("a worker needs the statement's thread"), e::toString);
    }

    @Test
    void morselsKeepTheWorkingSetInTheCache() {
        Client client = open(true, 256 << 20);
        client.run("CREATE TABLE big AS SELECT i, sha512(i::text::bytea) s FROM generate_series(1, 40000) i");
        client.run("CHECKPOINT");
        client.run("SET debug_parallel_query = on");
        client.run("SET max_parallel_workers_per_gather = 0");
        client.run("SELECT max(s) FROM t");
        client.run("SELECT sum(i) FROM big");
        String plan = client.text("EXPLAIN ANALYZE SELECT max(s) FROM t");
        assertTrue(plan.contains(" read=0"), plan);
    }

    @Test
    void countsNoRowsOfDiscardedTasks() {
        Client client = openForced();
        String count = "SELECT seq_tup_read FROM pg_stat_user_tables WHERE relname = 't'";
        long before = (Long) Objects.requireNonNull(client.rows(count).get(0).get(0));
        // The workers of the last morsels read their rows, and then miss the result of the subquery.
        client.run("SELECT CASE WHEN id > 1500 THEN (SELECT max(k) FROM d) END FROM t");
        assertEquals("[[" + (before + 3000) + "]]", client.text(count));
    }

    @Test
    void closesTheDatabaseUnderARunningQuery() {
        Client client = openForced();
        Rows rows = Objects.requireNonNull(client.execute("SELECT * FROM t").rows());
        for (int i = 0; i < 500; i++) {
            assertTrue(rows.next());
        }
        assertTrue(scheduler.backgroundCount() > 0);
        Objects.requireNonNull(database).close();
        assertEquals(0, scheduler.backgroundCount());
        assertThrows(TarnException.class, () -> client.run("SELECT * FROM t"));
    }

    @Test
    void splitsLargeTablesByDefault() {
        Client client = open(true, 256 << 20);
        client.run("CREATE TABLE big (id int PRIMARY KEY, g int)");
        client.run("INSERT INTO big SELECT i, i / 3 FROM generate_series(1, 60000) i");
        client.run("CHECKPOINT");
        client.run("INSERT INTO big SELECT i, 70000 - i FROM generate_series(60001, 70000) i");
        String plan = client.text("EXPLAIN ANALYZE SELECT sum(g) FROM big");
        assertTrue(plan.matches(".*rows=70000 loops=1 morsels=(8|9|10) workers=[1-9].*"), plan);
        // The groups ascend at first, and then recur.
        assertEquals(
                "[[20001, 2450035000, 70003]]",
                client.text("SELECT count(*), sum(s), min(s) FILTER (WHERE g = 0) FROM"
                        + " (SELECT g, sum(id) s FROM big GROUP BY g) groups"));
    }

    /** The same values as text take the general path through the hash table. */
    @ParameterizedTest
    @ValueSource(strings = {"g - 20", "g * 90", "g * 1000003", "(g - 23) * 401016175515425035"})
    void joinsDenseAndSparseIntegerKeys(String key) {
        Client client = openForced();
        client.run("CREATE TABLE l AS SELECT id, (" + key + ")::bigint k, id % 3 m FROM t WHERE id < 600");
        client.run("CREATE TABLE r AS SELECT * FROM l WHERE id < 60 AND id % 4 > 0");
        for (String query : List.of(
                "SELECT l.id, r.id FROM l JOIN r ON l.k$ = r.k$",
                "SELECT l.id, r.id FROM l JOIN r ON l.k$ = r.k$ AND r.id < 47",
                "SELECT l.id, r.id FROM l FULL JOIN r ON l.k$ = r.k$ AND l.m$ = r.m$",
                "SELECT id, m FROM l WHERE k$ IN (SELECT k$ FROM r)",
                "SELECT id, m FROM l WHERE NOT EXISTS (SELECT FROM r WHERE r.k$ = l.k$)",
                "SELECT r.id, c FROM (SELECT k, sum(id) c FROM l GROUP BY k) x RIGHT JOIN r ON x.k$ = r.k$")) {
            String sql = query + " ORDER BY 1, 2";
            assertEquals(client.text(sql.replace("$", "::text")), client.text(sql.replace("$", "")), sql);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "i % 5; md5((i % 97)::text)",
                "(i % 5 - 2) * 10000000000000000; i * 31 % 97",
                "i % 3; nullif(i * 31 % 97, 5)",
                "i % 3; (i * 31 % 97 - 48) * 190000000000000000",
                "i * 0; (i % 19 - 9) / 7::float8"
            })
    void sortsByTwoKeysInOnePrefix(String first, String second) {
        Client client = open(false, 256 << 20);
        for (String direction : List.of("", " DESC")) {
            String sql = "SELECT i FROM generate_series(1, 3000) i ORDER BY (%s)$%s, %s DESC"
                    .formatted(first, direction, second);
            assertEquals(client.text(sql.replace("$", "::float8")), client.text(sql.replace("$", "")));
        }
    }

    @Test
    void sortsManyRowsStably() {
        Client client = open(false, 256 << 20);
        String source = "SELECT 'key ' || chr((ARRAY[65, 127, 128, 233, 20000, 65500, 128512])[i * 31 % 97 % 7 + 1])"
                + " || i % 11, i FROM generate_series(1, 70000) i";
        List<List<@Nullable Object>> expected = new ArrayList<>(client.rows(source));
        expected.sort(Comparator.comparing(
                row -> String.valueOf(row.get(0)).codePoints().toArray(), Arrays::compare));
        assertEquals(expected, client.rows(source + " ORDER BY 1"));
    }
}
