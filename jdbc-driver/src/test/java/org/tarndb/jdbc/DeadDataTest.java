package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.planner.registry.DatabaseRegistry;
import org.tarndb.storage.env.Entropy;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.Signal;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.env.SimulatedFileSystem.Fault;
import org.tarndb.storage.env.SimulatedFileSystem.Operation;
import org.tarndb.storage.testkit.DeterministicScheduler;
import org.tarndb.storage.testkit.Sweep;
import org.tarndb.storage.testkit.YieldingFileSystem;
import org.tarndb.txn.Database;

/** Tests that deleted data stops costing disk space and reads, on simulated files and in virtual time. */
class DeadDataTest {
    private static final Path DIRECTORY = Path.of("/db").toAbsolutePath();
    private static final AtomicInteger NAMES = new AtomicInteger();

    /** An incompressible value of 1 KB. */
    private static final String PAD =
            "(SELECT decode(string_agg(md5((i * 64 + j)::text), ''), 'hex') FROM generate_series(1, 64) j)";

    private SimulatedFileSystem files = new SimulatedFileSystem();
    private DeterministicScheduler scheduler;

    @SuppressWarnings("NullAway.Init") // Set when the driver opens the database.
    private Database database;

    private Connection connection;
    private String url;

    private void open(String properties) throws SQLException {
        scheduler = new DeterministicScheduler(1);
        Env env = new Env(new YieldingFileSystem(files, scheduler), scheduler, scheduler, scheduler, Entropy.system());
        String name = "dead" + NAMES.incrementAndGet();
        DatabaseRegistry.registerInMemory(
                name, (address, options) -> database = Database.open(DIRECTORY, env, options));
        url = "jdbc:tarn:mem:" + name + ";keep_open=false;" + properties;
        connection = DriverManager.getConnection(url);
        scheduler.runUntilIdle();
    }

    @AfterEach
    void close() throws SQLException {
        files.clearFaults();
        connection.close();
        scheduler.close();
    }

    private void reopen(SimulatedFileSystem state) throws SQLException {
        close();
        files = state;
        open("");
    }

    private void run(String... statements) throws SQLException {
        for (String sql : statements) {
            query(connection, sql);
        }
    }

    private List<String> query(Connection session, String sql) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Statement statement = session.createStatement()) {
            ResultSet rows = statement.execute(sql) ? statement.getResultSet() : null;
            while (rows != null && rows.next()) {
                values.add(rows.getString(1));
            }
        }
        scheduler.runUntilIdle();
        return values;
    }

    private String value(String sql) throws SQLException {
        return query(connection, sql).get(0);
    }

    private void idle(long seconds) {
        scheduler.awaitUninterruptibly(new Signal(), scheduler.deadlineAfter(TimeUnit.SECONDS.toNanos(seconds)));
    }

    private long metric(String name) {
        return Objects.requireNonNull(database.metrics().find(name)).value().getAsLong();
    }

    private void assertDiskUse(long minKilobytes, long maxKilobytes) {
        long kilobytes = files.allFiles().stream()
                        .mapToLong(path -> files.contents(path).length)
                        .sum()
                >> 10;
        assertTrue(
                minKilobytes <= kilobytes && kilobytes <= maxKilobytes, () -> kilobytes + " KB in " + files.allFiles());
    }

    /** Creates 600 rows of 1 KB, and 5,400 small rows. */
    private void load(String engine) throws SQLException {
        open("default_engine=" + engine);
        run(
                "CREATE TABLE t (id int PRIMARY KEY, pad bytea, v int, note text)",
                "INSERT INTO t SELECT i, " + PAD + ", i, 'n' || i FROM generate_series(10, 6000, 10) i",
                "INSERT INTO t SELECT i, NULL, i, 'n' || i FROM generate_series(1, 6000) i WHERE i % 10 > 0",
                "CHECKPOINT");
        idle(2);
        assertDiskUse(600, 1000);
    }

    private void assertIntactAndIdle() throws SQLException {
        assertEquals("0", value("SELECT count(*) FROM t WHERE v <> id OR note <> 'n' || id"));
        assertEquals("OK", value("CHECK TABLE t"));
        long work = metric("checkpoints.completed") + metric("lsm.written") + metric("lsm.reads");
        idle(3600);
        assertEquals(work, metric("checkpoints.completed") + metric("lsm.written") + metric("lsm.reads"));
        assertEquals(0, metric("checkpoints.failed"));
    }

    @ParameterizedTest
    @Tag("slow")
    @CsvSource({"lsm, ALTER TABLE t DROP pad", "lsm, DELETE FROM t WHERE id % 10 = 0", "memory, DELETE FROM t"})
    void freesSpaceWithoutFurtherWrites(String engine, String sql) throws SQLException {
        load(engine);
        run(sql);
        idle(2);
        assertDiskUse(0, 300);
        assertIntactAndIdle();
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "DELETE FROM t WHERE id > 100",
                "UPDATE t SET pad = NULL WHERE pad IS NOT NULL",
                "ALTER TABLE t DROP pad",
                "ALTER TABLE t DROP pad, ADD CHECK (v > 0), ALTER note TYPE varchar(9)",
                "TRUNCATE t",
                "DROP TABLE t; CREATE TABLE t (id int, v int, note text)"
            })
    void freesSpaceAfterCloseOrCrash(String sql) throws SQLException {
        for (String engine : List.of("lsm", "memory")) {
            files = new SimulatedFileSystem();
            load(engine);
            run(sql);
            SimulatedFileSystem crashed = files.crash(1);
            for (SimulatedFileSystem state : List.of(files, crashed)) {
                reopen(state);
                idle(2);
                assertDiskUse(0, 300);
                assertIntactAndIdle();
            }
            close();
        }
        open("");
    }

    @Test
    void compactsSmallTableAfterPurge() throws SQLException {
        open("");
        run(
                "CREATE TABLE s AS SELECT i FROM generate_series(1, 3000) i",
                "CHECKPOINT",
                "DELETE FROM s WHERE i % 30 > 0");
        idle(2);
        assertEquals(1, countBlocks("SELECT sum(i) FROM s", "151500"));
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"lsm", "memory"})
    void freesSpaceOfDroppedIndex(String engine) throws SQLException {
        load(engine);
        run("CREATE INDEX i ON t (pad)", "CHECKPOINT");
        assertDiskUse(1200, 2000);
        run("DROP INDEX i");
        idle(2);
        assertDiskUse(600, 1000);
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"ALTER TABLE t DROP pad", "DELETE FROM t WHERE id % 10 = 0"})
    void keepsDataForOldReadersAndTimeTravel(String sql) throws SQLException {
        load("lsm");
        String digest = "SELECT md5(string_agg(md5(pad), '' ORDER BY id)) FROM t";
        String expected = value(digest);
        run("SET DATABASE RETENTION INTERVAL '5' MINUTE");
        long csn = database.confirmedVersion().csn();
        try (Connection reader = DriverManager.getConnection(url)) {
            query(reader, "BEGIN ISOLATION LEVEL REPEATABLE READ");
            query(reader, "SELECT count(*) FROM t");
            run(sql);
            idle(60);
            assertTrue(metric("lsm.disk.size") < 200 << 10);
            assertEquals(List.of(expected), query(reader, digest));
            query(reader, "COMMIT");
            idle(60);
            assertEquals(expected, value(digest + " AS OF CSN " + csn));
            idle(300);
            assertDiskUse(0, 300);
        }
    }

    @Test
    @Tag("slow")
    void trimmingRowsCausesNoConflict() throws SQLException {
        load("lsm");
        run("ALTER TABLE t DROP pad", "INSERT INTO t VALUES (0, 0, 'n0')");
        try (Connection writer = DriverManager.getConnection(url)) {
            query(writer, "BEGIN ISOLATION LEVEL SERIALIZABLE");
            query(writer, "SELECT sum(v) FROM t WHERE id > 0");
            run(
                    "DELETE FROM t WHERE id = 0",
                    "UPDATE t SET v = v WHERE id < 0",
                    "INSERT INTO t VALUES (-1, -1, 'n-1')");
            idle(2);
            assertTrue(metric("lsm.disk.size") < 200 << 10);
            query(writer, "UPDATE t SET note = note WHERE id = 10");
            query(writer, "COMMIT");
        }
        assertIntactAndIdle();
    }

    /** Without syncing, a power failure can undo the DROP COLUMN, and then no value may be missing. */
    @Test
    @Tag("slow")
    void survivesFailuresWhileTrimming() throws SQLException {
        load("lsm");
        close();
        SimulatedFileSystem loaded = files;
        for (int writes = 0; writes < 8; writes++) {
            files = loaded.kill();
            open("sync=off");
            files.fail(Operation.WRITE, "/db/checkpoint/**", writes, Integer.MAX_VALUE, Fault.DISK_FULL);
            run("ALTER TABLE t DROP pad");
            idle(2);
            SimulatedFileSystem crashed = files.crash(writes);
            files.clearFaults();
            idle(15);
            assertDiskUse(0, 300);
            reopen(crashed);
            idle(2);
            if (value("SELECT count(*) FROM information_schema.columns WHERE column_name = 'pad'")
                    .equals("1")) {
                assertEquals("600", value("SELECT count(pad) FROM t"));
            }
            assertIntactAndIdle();
            close();
        }
        open("");
    }

    private long countBlocks(String sql, String expected) throws SQLException {
        long before = metric("lsm.cache.hits") + metric("lsm.cache.misses");
        assertEquals(expected, value(sql));
        return metric("lsm.cache.hits") + metric("lsm.cache.misses") - before;
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "false | DELETE FROM q WHERE %s                    | id > 0",
                "true  | DELETE FROM q WHERE %s                    | id > 0",
                "false | UPDATE q SET state = repeat('x', 99) WHERE %s | state = repeat('n', 99)",
                "true  | UPDATE q SET state = repeat('x', 99) WHERE %s | state = repeat('n', 99)"
            })
    void queueDoesNotRereadFinishedJobs(boolean inTransaction, String finish, String pending) throws SQLException {
        open("");
        run(
                "CREATE TABLE q (id int PRIMARY KEY, state text)",
                "CREATE INDEX ON q (state)",
                "INSERT INTO q SELECT i, repeat('n', 99) FROM generate_series(1, 3000) i",
                "CHECKPOINT");
        connection.setAutoCommit(!inTransaction);
        run(finish.formatted("id <= 2000"));
        String next = "SELECT id FROM q WHERE " + pending + " ORDER BY id LIMIT 1";
        for (int id = 2001; id < 2010; id++) {
            long blocks = countBlocks(next + (id % 2 == 0 ? " FOR UPDATE SKIP LOCKED" : ""), String.valueOf(id));
            assertTrue(id <= 2002 || blocks < 40, blocks + " blocks");
            run(finish.formatted("id = " + id));
        }
        assertEquals(0, countBlocks("SELECT count(*) FROM q", finish.startsWith("DELETE") ? "991" : "3000"));
    }

    @Test
    void intersectionReadsEachBlockOfItsWordsOnce() throws SQLException {
        open("");
        run(
                "CREATE TABLE d (id int PRIMARY KEY, words int[])",
                "INSERT INTO d SELECT i, ARRAY[i % 2, 2 + (i + i / 10000) % 2] FROM generate_series(1, 10000) i",
                "CREATE INDEX ON d USING gin (words)",
                "CHECKPOINT");
        long blocks = countBlocks("SELECT count(*) FROM d WHERE words @> '{0,3}'", "1");
        assertTrue(blocks < 50, blocks + " blocks for 10,000 entries");
    }

    /** Scans over long sequences of deleted rows, while savepoints and another transaction bring rows back. */
    @ParameterizedTest
    @ValueSource(strings = {"memtable_size=16KB", "default_engine=memory"})
    @Tag("slow")
    void scansInTransactionMatchModel(String properties) throws SQLException {
        open(properties);
        run(
                "CREATE TABLE m (id int PRIMARY KEY, v int)",
                "CREATE INDEX ON m (v)",
                "INSERT INTO m SELECT i, i FROM generate_series(0, 998, 2) i",
                "CHECKPOINT");
        Random random = new Random(Sweep.seed());
        TreeMap<Integer, Integer> own = new TreeMap<>();
        for (int id = 0; id < 1000; id += 2) {
            own.put(id, id);
        }
        // The transaction changes only even keys, and the other one only odd keys.
        TreeMap<Integer, Integer> others = new TreeMap<>();
        TreeMap<Integer, Integer> saved = new TreeMap<>(own);
        connection.setAutoCommit(false);
        Savepoint savepoint = connection.setSavepoint();
        try (Connection other = DriverManager.getConnection(url)) {
            for (int step = 0; step < Sweep.count(60, 600); step++) {
                int from = 2 * random.nextInt(500);
                int to = from + random.nextInt(400);
                int value = random.nextInt(1000);
                String range = " WHERE id % 2 = 0 AND id BETWEEN " + from + " AND " + to;
                switch (random.nextInt(9)) {
                    case 0, 1 -> {
                        run("DELETE FROM m" + range);
                        own.subMap(from, true, to, true).clear();
                    }
                    case 2 -> {
                        run("UPDATE m SET v = 1000 - v" + range);
                        own.subMap(from, true, to, true).replaceAll((id, v) -> 1000 - v);
                    }
                    case 3, 4 -> {
                        run(upsert(from, value));
                        own.put(from, value);
                    }
                    case 5 -> {
                        query(other, "DELETE FROM m WHERE id % 2 = 1");
                        query(other, upsert(from + 1, value));
                        others = new TreeMap<>(Map.of(from + 1, value));
                    }
                    case 6 -> {
                        if (own.size() > 200) {
                            savepoint = connection.setSavepoint();
                            saved = new TreeMap<>(own);
                        }
                    }
                    default -> {
                        connection.rollback(savepoint);
                        own = new TreeMap<>(saved);
                    }
                }
                TreeMap<Integer, Integer> all = new TreeMap<>(own);
                all.putAll(others);
                assertEquals(String.valueOf(all.size()), value("SELECT count(*) FROM m"));
                assertScan("id", List.copyOf(all.keySet()), random);
                assertScan("v", List.copyOf(all.values()), random);
            }
        }
    }

    private static String upsert(int id, int value) {
        return "INSERT INTO m VALUES (" + id + ", " + value + ") ON CONFLICT (id) DO UPDATE SET v = excluded.v";
    }

    private void assertScan(String column, List<Integer> values, Random random) throws SQLException {
        boolean descending = random.nextBoolean();
        int from = random.nextBoolean() ? 0 : random.nextInt(1000);
        assertEquals(
                values.stream()
                        .filter(value -> value >= from)
                        .sorted(descending ? Comparator.<Integer>reverseOrder() : Comparator.<Integer>naturalOrder())
                        .limit(150)
                        .map(String::valueOf)
                        .toList(),
                query(
                        connection,
                        "SELECT %1$s FROM m WHERE %1$s >= %2$d ORDER BY %1$s %3$s LIMIT 150"
                                .formatted(column, from, descending ? "DESC" : "")));
    }
}
