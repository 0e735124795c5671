package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.storage.env.SimulatedFileSystem.ALWAYS;

import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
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
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.testkit.Actor;
import org.tarndb.storage.testkit.DeterministicScheduler;
import org.tarndb.storage.testkit.Sweep;
import org.tarndb.storage.testkit.YieldingFileSystem;
import org.tarndb.storage.version.NamedStore;
import org.tarndb.txn.Database;
import org.tarndb.txn.access.ExternalAccess;
import org.tarndb.txn.backup.BackupLocation;
import org.tarndb.txn.backup.Backups.EncryptionChange;
import org.tarndb.txn.backup.RecoveryTarget;
import org.tarndb.txn.backup.Salvage;
import org.tarndb.txn.check.CheckReport;
import org.tarndb.txn.check.DirectoryCheck;

/** Tests the LSM engine through SQL, on simulated files and with the background thread under the test's control. */
class LsmEngineTest {
    private static final Path DIRECTORY = Path.of("/db").toAbsolutePath();
    private static final int DOCUMENTS = 20;
    private static final int DOCUMENT_BYTES = 100_000;
    private static final AtomicInteger NAMES = new AtomicInteger();

    private SimulatedFileSystem files = new SimulatedFileSystem();
    private DeterministicScheduler scheduler;

    @SuppressWarnings("NullAway.Init") // Set when the driver opens the database.
    private Database database;

    private Connection connection;
    private String url;

    @BeforeEach
    void createTable() throws SQLException {
        open("memtable_size=64KB");
        run("CREATE TABLE t (id int PRIMARY KEY, v int UNIQUE, pad text)");
    }

    @Test
    void widensKeysWithoutChangingAnyStore() throws SQLException {
        run("CREATE TABLE c (id smallint PRIMARY KEY CHECK (id * 2 >= 0), t int REFERENCES t, s varchar(5) UNIQUE)");
        run("CREATE INDEX ON c (lower(s), (id + 1)) WHERE t IS NOT NULL AND id = ANY (ARRAY[1, 2])");
        run("INSERT INTO t VALUES (1, 1)");
        run("INSERT INTO c VALUES (1, 1, 'a')");
        List<SortedStore> before = NamedStore.allOf(database.confirmedVersion()).stream()
                .map(NamedStore::store)
                .toList();
        run("ALTER TABLE t ALTER id TYPE bigint, ALTER v TYPE bigint");
        run("ALTER TABLE c ALTER id TYPE int, ALTER t TYPE bigint, ALTER s TYPE varchar(9)");
        run("ALTER TABLE c ALTER s TYPE text");
        assertEquals(
                before,
                NamedStore.allOf(database.confirmedVersion()).stream()
                        .map(NamedStore::store)
                        .toList());
    }

    private void open(String properties) throws SQLException {
        scheduler = new DeterministicScheduler(1);
        Env env = new Env(new YieldingFileSystem(files, scheduler), scheduler, scheduler, scheduler, Entropy.system());
        String name = "lsm" + NAMES.incrementAndGet();
        DatabaseRegistry.registerInMemory(
                name, (address, options) -> database = Database.open(DIRECTORY, env, options));
        url = "jdbc:tarn:mem:" + name + ";keep_open=false;cache_size=32KB;" + properties;
        connection = DriverManager.getConnection(url);
        scheduler.runUntilIdle();
    }

    @AfterEach
    void close() throws SQLException {
        files.clearFaults();
        background().release();
        connection.close();
        scheduler.close();
        assertEquals(0, files.openHandles());
    }

    private void reopen(SimulatedFileSystem state) throws SQLException {
        close();
        files = state;
        open("memtable_size=64KB");
    }

    private Actor background() {
        return scheduler.background("tarn-checkpoint");
    }

    private void run(String... statements) throws SQLException {
        for (String sql : statements) {
            try (Statement statement = connection.createStatement()) {
                statement.execute(sql);
            }
            scheduler.runUntilIdle();
        }
    }

    private List<String> column(String sql) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            List<String> values = new ArrayList<>();
            while (rows.next()) {
                values.add(rows.getString(1));
            }
            return values;
        }
    }

    private long number(String sql) throws SQLException {
        return Long.parseLong(column(sql).get(0));
    }

    private String status(String name) throws SQLException {
        return column("SELECT " + name
                        + " FROM information_schema.tarn_storage WHERE table_name = 't' AND index_name IS NULL")
                .get(0);
    }

    private long metric(String name) {
        return Objects.requireNonNull(database.metrics().find(name)).value().getAsLong();
    }

    /** Inserts rows in transactions of 50. */
    private void load(int from, int to) throws SQLException {
        try (PreparedStatement insert = connection.prepareStatement(
                "INSERT INTO t SELECT i, i, md5(i::text) || md5((-i)::text) FROM generate_series(?::int, ?::int) i")) {
            for (int first = from; first < to; first += 50) {
                insert.setInt(1, first);
                insert.setInt(2, first + 49);
                insert.execute();
                scheduler.runUntilIdle();
            }
        }
    }

    private List<Path> runs() {
        return files.allFiles().stream()
                .filter(path -> path.toString().endsWith(".run"))
                .toList();
    }

    /** Creates table doc with incompressible values, reopens the database, and returns the values by ID. */
    private List<byte[]> loadDocuments(String engine) throws SQLException {
        run("CREATE TABLE doc (id int PRIMARY KEY, n int, title text, body bytea CONSTRAINT filled NOT NULL,"
                + " CHECK (n >= 0)) WITH (engine = '" + engine + "')");
        List<byte[]> bodies = new ArrayList<>();
        Random random = new Random(1);
        try (PreparedStatement insert = connection.prepareStatement("INSERT INTO doc VALUES (?, ?, 'title', ?)")) {
            for (int id = 0; id < DOCUMENTS; id++) {
                bodies.add(new byte[DOCUMENT_BYTES]);
                random.nextBytes(bodies.get(id));
                insert.setInt(1, id);
                insert.setInt(2, id);
                insert.setBytes(3, bodies.get(id));
                insert.execute();
                scheduler.runUntilIdle();
            }
        }
        run("CHECKPOINT");
        reopen(files);
        return bodies;
    }

    /** Asserts how many documents a statement and a following checkpoint read and write. */
    private void assertTransfers(int read, int written, String sql) throws SQLException {
        long bytesRead = files.bytesRead();
        long bytesWritten = files.bytesWritten();
        if (sql.startsWith("SELECT")) {
            column(sql);
        } else {
            run(sql, "CHECKPOINT");
        }
        assertEquals(read, (files.bytesRead() - bytesRead) / DOCUMENT_BYTES, "read by " + sql);
        assertEquals(written, (files.bytesWritten() - bytesWritten) / DOCUMENT_BYTES, "written by " + sql);
    }

    private void assertDocuments(List<byte[]> bodies) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("SELECT id, body FROM doc")) {
            int count = 0;
            for (; rows.next(); count++) {
                assertArrayEquals(bodies.get(rows.getInt(1)), rows.getBytes(2));
            }
            assertEquals(bodies.size(), count);
        }
        assertEquals(Set.of("OK"), Set.copyOf(column("CHECK TABLE doc")));
    }

    @Test
    void readsOnlyTheLargeValuesThatAreNeeded() throws SQLException {
        loadDocuments("lsm");
        assertTransfers(0, 0, "SELECT title FROM doc WHERE id = 3");
        assertTransfers(0, 0, "SELECT sum(n), count(*), max(title) FROM doc WHERE n > 1");
        assertTransfers(0, 0, "SELECT a.title FROM doc a JOIN doc b ON b.id = a.n FOR UPDATE");
        assertTransfers(0, 0, "SELECT id FROM (SELECT * FROM doc) d ORDER BY n DESC");
        assertTransfers(0, 0, "SELECT title FROM doc WHERE body IS NOT NULL");
        assertTransfers(0, 0, "SELECT count(*) FROM doc WHERE body IS NULL OR n > 3");
        assertTransfers(1, 0, "SELECT body FROM doc WHERE id = 3");
        assertTransfers(2, 0, "SELECT * FROM doc WHERE n % 10 = 1");
        assertTransfers(2, 0, "SELECT * FROM doc ORDER BY n DESC LIMIT 2 OFFSET 5");
        assertTransfers(3, 0, "SELECT length(body) FROM doc WHERE title <> '' ORDER BY -n LIMIT 3");
        assertTransfers(2, 0, "SELECT * FROM doc ORDER BY id DESC LIMIT 2 OFFSET 5");
    }

    @ParameterizedTest
    @ValueSource(strings = {"lsm", "memory"})
    void changesShortColumnsWithoutTouchingLargeValues(String engine) throws SQLException {
        List<byte[]> bodies = loadDocuments(engine);
        run("SET DATABASE restore_point_retention 0"); // A restore point would write the values that are on the heap.
        for (String sql : List.of(
                "UPDATE doc SET n = n + 1 RETURNING title",
                "INSERT INTO doc VALUES (1, 1, '', '') ON CONFLICT (id) DO UPDATE SET title = 'new'",
                "MERGE INTO doc USING (VALUES (2)) s (id) ON doc.id = s.id WHEN MATCHED THEN UPDATE SET n = 100",
                "CREATE UNIQUE INDEX ON doc (n, lower(title))",
                "CREATE INDEX ON doc (title) ONLINE",
                "ALTER TABLE doc ADD CHECK (n < 1000), ADD parent int REFERENCES doc ON DELETE SET NULL",
                "ALTER TABLE doc ALTER n TYPE numeric USING n * 2 ONLINE",
                "UPDATE doc SET parent = 19, n = n + 1")) {
            assertTransfers(0, 0, sql);
        }
        // A checkpoint copies each changed store of a memory table.
        assertTransfers(0, engine.equals("lsm") ? 0 : 19, "DELETE FROM doc WHERE id = 19");
        // Object-relational mappers assign all columns.
        String body = HexFormat.of().formatHex(bodies.get(5));
        assertTransfers(engine.equals("lsm") ? 1 : 0, 0, "UPDATE doc SET n = 0, body = '\\x" + body + "' WHERE id = 5");
        reopen(files.crash(1));
        assertDocuments(bodies.subList(0, 19));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            DELETE FROM doc WHERE id >= 5            | 5
            UPDATE doc SET body = '' WHERE n % 2 = 0 | 10
            ALTER TABLE doc DROP body                | 0
            TRUNCATE doc                             | 0""")
    void freesTheSpaceOfDeadLargeValues(String sql, int remaining) throws SQLException {
        loadDocuments("lsm");
        run(sql);
        scheduler.awaitUninterruptibly(new Signal(), scheduler.deadlineAfter(TimeUnit.SECONDS.toNanos(5)));
        assertEquals(
                remaining,
                runs().stream().mapToLong(run -> files.contents(run).length).sum() / DOCUMENT_BYTES);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ONLINE", ""})
    void convertedLargeValuesStayOutsideTheirRows(String form) throws SQLException {
        List<byte[]> bodies = loadDocuments("lsm");
        run("ALTER TABLE doc ALTER body TYPE text USING encode(body, 'hex') " + form, "CHECKPOINT");
        assertTransfers(0, 0, "SELECT max(title) FROM doc");
        run("ALTER TABLE doc ALTER body TYPE bytea USING decode(body, 'hex'), ALTER id TYPE int USING id + 0 " + form);
        reopen(files.crash(1));
        assertDocuments(bodies);
    }

    @Test
    void historyKeepsItsLargeValues() throws SQLException {
        loadDocuments("lsm");
        run("SET DATABASE RETENTION INTERVAL '1' HOUR");
        long csn = database.confirmedVersion().csn();
        List<String> before = column("SELECT md5(body) FROM doc ORDER BY n");
        run("UPDATE doc SET body = body || body WHERE n < 5", "DELETE FROM doc WHERE n > 10", "VACUUM");
        assertEquals(before, column("SELECT md5(body) FROM doc AS OF CSN " + csn + " ORDER BY n"));
    }

    @Test
    void largeValuesDoNotEvictOtherBlocks() throws SQLException {
        load(0, 100);
        run("CREATE TABLE doc AS SELECT repeat(i::text, 5000) FROM generate_series(1, 9) i, generate_series(1, 9) j");
        run("VACUUM");
        column("SELECT pad FROM t WHERE id = 7");
        column("SELECT * FROM doc");
        assertEquals(0, blocksReadBy("SELECT pad FROM t WHERE id = 7"));
    }

    private long blocksReadBy(String sql) throws SQLException {
        long before = metric("lsm.reads");
        column(sql);
        return metric("lsm.reads") - before;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "UPDATE doc SET title = 'new'",
                "UPDATE doc SET body = '' WHERE n = 0",
                "DELETE FROM doc WHERE n = 0"
            })
    void salvageReplaysChangesToRowsWithLostValues(String change) throws SQLException {
        loadDocuments("lsm");
        run("CREATE INDEX ON doc (md5(body))", "CHECKPOINT", change, "INSERT INTO t VALUES (1, 1)");
        damageFirstDocument();
        SimulatedFileSystem image = files.kill();
        Path target = DIRECTORY.resolveSibling("salvaged");
        Salvage.Report report = Salvage.run(image.env(1), DIRECTORY, target);
        assertEquals(List.of(), report.losses());
        assertEquals(database.confirmedVersion().csn(), report.point().csn());
        assertEquals(change.contains("title") ? 1 : 0, report.ranges().size());
        assertEquals(List.of(), DirectoryCheck.run(image.env(2), target).problems());
    }

    private void damageFirstDocument() {
        Path run = NamedStore.allOf(database.confirmedVersion()).stream()
                .filter(named -> named.column() != null)
                .flatMap(named -> named.store().runs().stream())
                .findFirst()
                .orElseThrow()
                .path();
        byte[] bytes = files.contents(run);
        bytes[DOCUMENT_BYTES / 2] ^= 1;
        files.setContents(run, bytes);
    }

    @Test
    void damagedLargeValueAffectsOnlyItself() throws SQLException {
        loadDocuments("lsm");
        damageFirstDocument();
        assertEquals(
                "XX001",
                assertThrows(SQLException.class, () -> column("SELECT body FROM doc"))
                        .getSQLState());
        assertEquals(DOCUMENTS, column("SELECT title FROM doc").size());
        assertEquals(DOCUMENTS - 1, column("SELECT body FROM doc WHERE n > 0").size());
        assertTrue(column("CHECK TABLE doc").get(0).contains("checksum mismatch"));
        SimulatedFileSystem image = files.kill();
        Salvage.Report report = Salvage.run(image.env(1), DIRECTORY, DIRECTORY.resolveSibling("salvaged"));
        assertEquals(
                List.of("rows of table \"doc\" from (id)=(0) through (id)=(0)"),
                report.ranges().stream().map(Salvage.LostRange::description).toList());
        assertEquals(
                List.of(),
                DirectoryCheck.run(image.env(2), DIRECTORY.resolveSibling("salvaged"))
                        .problems());
    }

    private void assertRows(long count) throws SQLException {
        assertEquals(count, number("SELECT count(pad) FROM t"));
        assertEquals(Set.of("OK"), Set.copyOf(column("CHECK TABLE t")));
    }

    private void assertNoObsoleteRuns() {
        scheduler.runUntilIdle();
        assertEquals(metric("lsm.runs"), runs().size());
    }

    private SQLException assertFails(String state, Executable action) {
        SQLException e = assertThrows(SQLException.class, action);
        assertEquals(state, e.getSQLState(), e::toString);
        return e;
    }

    @Test
    void compactionsOfManySmallTablesShareManifests() throws SQLException {
        int tables = 20;
        for (int i = 0; i < tables; i++) {
            run("CREATE TABLE s" + i + " AS SELECT repeat('a', 2000) v");
        }
        run("CHECKPOINT");
        for (int i = 0; i < tables; i++) {
            run("UPDATE s" + i + " SET v = repeat('b', 2000)");
        }
        long before = manifestNumber();
        run("CHECKPOINT");
        assertEquals(tables, metric("lsm.compactions"));
        assertEquals(2, manifestNumber() - before);
        assertNoObsoleteRuns();
    }

    private long manifestNumber() {
        return files.allFiles().stream()
                .map(path -> String.valueOf(path.getFileName()))
                .filter(name -> name.endsWith(".manifest"))
                .mapToLong(name -> Long.parseLong(name.replace(".manifest", "")))
                .max()
                .orElseThrow();
    }

    @Test
    void rejectsOverlongKeys() throws SQLException {
        run(
                "CREATE TABLE k (a text PRIMARY KEY, b text UNIQUE, c text, d text)",
                "CREATE INDEX ON k (c)",
                "INSERT INTO k VALUES ('a', 'b', repeat('c', 16000), repeat('d', 17000))");
        for (String sql : List.of(
                "UPDATE k SET a = d",
                "UPDATE k SET b = d",
                "UPDATE k SET c = d",
                "CREATE INDEX ON k (d)",
                "CREATE INDEX CONCURRENTLY ON k (d)")) {
            assertFails("54000", () -> run(sql));
        }
        assertEquals(List.of("OK", "OK", "OK"), column("CHECK TABLE k"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"PRIMARY KEY (a)", "UNIQUE (a)", "UNIQUE (id, a) DEFERRABLE"})
    void keepsTableWithOverlongKeyInMemory(String key) throws SQLException {
        String change = "ALTER TABLE k SET (engine = 'lsm')";
        run("CREATE TABLE k (id int, a text, " + key + ") WITH (engine = 'memory')");
        run("BEGIN", "INSERT INTO k VALUES (1, repeat('a', 17000))");
        assertFails("54000", () -> run(change));
        run("COMMIT");
        for (String mode : List.of("off", "prefer")) {
            run("SET online_dml = on; SET online_ddl = " + mode);
            assertFails("54000", () -> run(change));
            assertFails("54000", () -> run("ALTER TABLE k RESET (engine)"));
        }
        run("BEGIN", "UPDATE k SET a = 'a'", change, "COMMIT");
        assertEquals("OK", column("CHECK TABLE k").get(0));
    }

    @ParameterizedTest
    @ValueSource(strings = {"off", "prefer"})
    void rejectsOverlongKeysFromSchemaChanges(String mode) throws SQLException {
        run(
                "SET online_dml = on; SET online_ddl = " + mode,
                "CREATE TABLE k (a text PRIMARY KEY, b text, d text)",
                "CREATE INDEX ON k (b)",
                "INSERT INTO k VALUES (repeat('a', 9000), 'b', repeat('d', 17000))");
        for (String action : List.of(
                "ALTER a TYPE text USING a || a",
                "ALTER b TYPE text USING a",
                "DROP CONSTRAINT k_pkey, ADD PRIMARY KEY (d)",
                "ADD e text DEFAULT repeat('e', 9000) UNIQUE")) {
            assertFails("54000", () -> run("ALTER TABLE k " + action));
        }
        run("TRUNCATE k", "BEGIN", "INSERT INTO k VALUES ('a', 'b', repeat('d', 17000))");
        assertFails("54000", () -> run("CREATE INDEX ON k (d)", "COMMIT"));
    }

    @Test
    void rejectsOverlongEntryOfIndexThatWasBuiltDuringTransaction() throws SQLException {
        try (Connection writer = DriverManager.getConnection(url);
                Statement statement = writer.createStatement()) {
            writer.setAutoCommit(false);
            statement.execute("INSERT INTO t VALUES (1, 1, repeat('p', 17000))");
            run("CREATE INDEX CONCURRENTLY ON t (pad)");
            assertFails("54000", writer::commit);
        }
    }

    @Test
    void deferredChecksSpillAndFollowSavepoints() throws SQLException {
        run("CREATE TABLE c (id int PRIMARY KEY, t int REFERENCES t INITIALLY DEFERRED)");
        run("BEGIN", "INSERT INTO c SELECT i, i FROM generate_series(1, 5000) i", "UPDATE c SET id = -id");
        run("SAVEPOINT s", "INSERT INTO t SELECT generate_series(1, 5000)", "SET CONSTRAINTS ALL IMMEDIATE");
        run("ROLLBACK TO s", "INSERT INTO t SELECT generate_series(2, 5000)");
        assertFails("23503", () -> run("SET CONSTRAINTS ALL IMMEDIATE"));
        run("DELETE FROM c WHERE t = 1", "COMMIT", "BEGIN", "DELETE FROM t", "DELETE FROM c WHERE t <> 2500");
        assertFails("23503", () -> run("COMMIT"));
    }

    @Test
    void generatedKeysSpillAndOutliveTheirStatement() throws SQLException {
        run("SET work_mem = '64kB'");
        ResultSet keys;
        try (PreparedStatement insert = connection.prepareStatement(
                "INSERT INTO t VALUES (?, NULL, repeat('x', 4000))", new String[] {"id", "pad"})) {
            for (int id = 0; id < 50; id++) {
                insert.setInt(1, id);
                insert.addBatch();
            }
            insert.executeBatch();
            keys = insert.getGeneratedKeys();
        }
        assertEquals(
                1,
                files.allFiles().stream()
                        .filter(path -> path.startsWith(DIRECTORY.resolve("tmp")))
                        .count());
        for (int id = 0; id < 50; id++) {
            assertTrue(keys.next());
            assertEquals(id, keys.getInt(1));
        }
        keys.close();
        assertTrue(files.allFiles().stream().noneMatch(path -> path.startsWith(DIRECTORY.resolve("tmp"))));
    }

    @Test
    void changesEngineAndKeepsItAfterReopening() throws SQLException {
        load(0, 1000);
        assertEquals("lsm", status("engine"));
        assertFails("22023", () -> run("ALTER TABLE t SET (engine = 'vinyl')"));
        run("ALTER TABLE t SET (engine = 'memory')", "DELETE FROM t WHERE id < 10");
        assertEquals("0", status("runs"));
        reopen(files.crash(1));
        assertEquals("memory 0", status("engine || ' ' || runs"));
        assertTrue(column("SHOW CREATE TABLE t").toString().contains("engine = 'memory'"));
        run("ALTER TABLE t SET (engine = DEFAULT)");
        assertEquals("0", status("memory_bytes"));
        assertRows(990);
        close();
        open("default_engine=memory;memory_limit=100KB");
        assertFails("53200", () -> run("ALTER TABLE t SET (engine = 'memory')"));
        assertEquals("lsm", status("engine"));
        run("DROP TABLE t", "CREATE TABLE t (id int)");
        reopen(files);
        assertEquals("memory", status("engine"));
    }

    @Test
    void writesSequentialDataOnceAndOpensWithoutReadingIt() throws SQLException {
        run("ALTER TABLE t DROP CONSTRAINT t_v_key", "ALTER TABLE t DROP CONSTRAINT t_pkey");
        load(0, 3000);
        assertEquals("1", status("layers"));
        assertEquals(1, (double) metric("lsm.written") / metric("lsm.disk.size"), 0.05, "write amplification");
        run("CHECKPOINT");
        SimulatedFileSystem unreadable = files.crash(1);
        unreadable.fail(Operation.OPEN, "**.run", 0, ALWAYS, Fault.IO_ERROR);
        reopen(unreadable);
        run("INSERT INTO t VALUES (1, 1, '')", "CREATE TABLE small AS SELECT 1 a", "CHECKPOINT");
        assertEquals(0, metric("lsm.written"));
        reopen(files.crash(2));
        assertRows(3001);
    }

    @Test
    void maintainsIndexesAndFindsKeysInRuns() throws SQLException {
        run("ALTER TABLE t ADD n numeric, ADD s text", "CREATE UNIQUE INDEX ns ON t (n, s DESC, v) NULLS NOT DISTINCT");
        load(0, 500);
        run("UPDATE t SET n = 2.0, s = 'ab' WHERE id < 3", "UPDATE t SET v = NULL WHERE id = 9", "VACUUM");
        run("BEGIN", "UPDATE t SET v = -1 WHERE id = 7", "UPDATE t SET v = -2 WHERE id = 7", "COMMIT");
        database.dump();
        assertEquals(List.of("-2"), column("SELECT v FROM t WHERE v IN (7, -1, -2)"));
        assertFails("23505", () -> run("INSERT INTO t (id) VALUES (1000)"));
        run("ALTER TABLE t DROP CONSTRAINT t_v_key");
        assertEquals(List.of("1"), column("SELECT id FROM t WHERE n = 2 AND s = 'ab' AND v = 1"));
        for (String condition :
                List.of("", " AND s = 'ab'", " AND s LIKE 'a%'", " AND s = 'ab' AND v >= -5", " ORDER BY s, v DESC")) {
            assertEquals(3, column("SELECT id FROM t WHERE n = 2" + condition).size(), condition);
        }
        assertRows(500);
    }

    @Test
    void openResultKeepsItsRunsUntilClosed() throws SQLException {
        load(0, 3000);
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("SELECT id, pad FROM t ORDER BY id")) {
            for (int id = 0; id < 3000; id++) {
                assertTrue(rows.next());
                assertEquals(id, rows.getInt(1));
                if (id % 1000 == 0) {
                    run("DELETE FROM t WHERE id % 3 = " + id / 1000, "VACUUM t");
                }
            }
        }
        scheduler.runUntilIdle();
        assertEquals(List.of(), runs());
    }

    @Test
    void closingConnectionFreesTheRunsOfItsOpenResults() throws SQLException {
        load(0, 3000);
        ResultSet rows;
        try (Connection other = DriverManager.getConnection(url)) {
            rows = other.createStatement().executeQuery("TABLE t");
            assertTrue(rows.next());
        }

        run("TRUNCATE t", "CHECKPOINT");

        assertEquals(List.of(), runs());
        Reference.reachabilityFence(rows);
    }

    @Test
    void openResultsRetainBoundedMemtables() throws SQLException {
        close();
        open("memtable_size=1MB;memory_limit=1MB");
        List<ResultSet> results = new ArrayList<>();
        List<WeakReference<SortedStore>> stores = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            for (int id = 40 * i; id < 40 * i + 40; id++) {
                run("INSERT INTO t VALUES (" + id + ", NULL, repeat('x', 10000))");
            }
            stores.add(new WeakReference<>(
                    NamedStore.allOf(database.confirmedVersion()).get(0).store()));
            results.add(connection.createStatement().executeQuery("SELECT id FROM t ORDER BY id"));
            run("CHECKPOINT");
        }
        run("DELETE FROM t", "VACUUM");
        assertRows(0);

        System.gc();
        assertEquals(
                3,
                stores.stream().filter(store -> !store.refersTo(null)).count(),
                "three memtables of 400 KB exceed the limit");
        for (int i = 0; i < results.size(); i++) {
            int count = 0;
            while (results.get(i).next()) {
                assertEquals(count++, results.get(i).getInt(1));
            }
            assertEquals(40 * i + 40, count);
        }
        assertNoObsoleteRuns();
        assertEquals(0, database.stores().directory().retainedHeapBytes());
    }

    @Test
    void serializableTransactionSpansCompactions() throws SQLException {
        load(0, 1000);
        for (int changedId : new int[] {900, 5}) {
            try (Connection other = DriverManager.getConnection(url + ";isolation=serializable");
                    Statement statement = other.createStatement()) {
                other.setAutoCommit(false);
                statement.execute("UPDATE t SET pad = (SELECT max(pad) FROM t WHERE id < 10) WHERE id = 20");
                run(
                        "UPDATE t SET pad = '' WHERE id = " + changedId,
                        "VACUUM",
                        "UPDATE t SET v = -v WHERE id > 100",
                        "VACUUM");
                assertEquals(1, statement.executeUpdate("UPDATE t SET pad = '' WHERE id = 30"));
                if (changedId == 5) {
                    assertFails("40001", other::commit);
                } else {
                    other.commit();
                }
            }
        }
        assertNoObsoleteRuns();
    }

    @Test
    void oldSnapshotsDoNotRetainMemtables() throws SQLException {
        close();
        open("memtable_size=256KB");
        List<Connection> readers = new ArrayList<>();
        List<SortedStore> stores = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            run("CHECKPOINT");
            load(600 * i, 600 * i + 600);
            stores.add(NamedStore.allOf(database.confirmedVersion()).get(0).store());
            Connection reader = DriverManager.getConnection(url + ";isolation=repeatable_read");
            readers.add(reader);
            reader.setAutoCommit(false);
            reader.createStatement().executeQuery("TABLE t").close();
            run("UPDATE t SET v = -v WHERE id = 1");
        }
        run("DELETE FROM t", "VACUUM");
        assertTrue(stores.stream().mapToLong(SortedStore::heapBytes).sum() < 256 << 10);
        for (int i = 0; i < readers.size(); i++) {
            try (Connection reader = readers.get(i);
                    ResultSet count = reader.createStatement().executeQuery("SELECT count(pad) FROM t")) {
                assertTrue(count.next());
                assertEquals(600 * i + 600, count.getInt(1));
            }
        }
        assertNoObsoleteRuns();
    }

    @Test
    void historyKeepsItsRuns() throws SQLException {
        run("SET DATABASE RETENTION INTERVAL '1' HOUR");
        load(0, 1000);
        long csn = database.confirmedVersion().csn();
        run("DELETE FROM t", "VACUUM");
        assertEquals(1000, number("SELECT count(pad) FROM t AS OF CSN " + csn));
        scheduler.advance(TimeUnit.HOURS.toNanos(2));
        run("CHECKPOINT");
        assertEquals(List.of(), runs());
    }

    @Test
    void backupSpansCompaction() throws SQLException {
        load(0, 1000);
        Path target = DIRECTORY.resolveSibling("backup");
        BackupLocation location =
                new BackupLocation(DIRECTORY.resolveSibling("backups").toString(), null);
        ExternalAccess all = ExternalAccess.allowing("*");
        Actor copier = scheduler.actor("backup", () -> {
            database.backups().create(location, null, all, Cancellation.never());
            database.backups()
                    .restore(
                            location,
                            RecoveryTarget.LATEST,
                            target.toString(),
                            EncryptionChange.KEEP,
                            warning -> {},
                            all,
                            Cancellation.never());
        });
        while (!files.exists(DIRECTORY.resolveSibling("backups").resolve("runs"))) {
            scheduler.runOne();
        }
        copier.hold();
        run("DELETE FROM t", "VACUUM");
        copier.release();
        scheduler.runAll();
        CheckReport report = DirectoryCheck.run(files.env(1), target);
        assertTrue(report.isSound() && report.checked().toString().contains("1,000 rows"), report::toString);
    }

    @Test
    void idleStatementsDoNotRetainMemtables() throws SQLException {
        load(0, 50);
        WeakReference<SortedStore> rows = new WeakReference<>(
                NamedStore.allOf(database.confirmedVersion()).get(0).store());
        try (Connection idle = DriverManager.getConnection(url + ";isolation=serializable")) {
            idle.setAutoCommit(false);
            List<Object> kept = new ArrayList<>();
            for (String sql : List.of(
                    "TABLE t",
                    "SELECT * FROM t WHERE id = 1",
                    "SELECT * FROM t a JOIN t b USING (v) WHERE a.id > (SELECT 1) ORDER BY a.pad",
                    "UPDATE t SET v = -v RETURNING id")) {
                try (ResultSet result = idle.prepareStatement(sql).executeQuery()) {
                    assertTrue(result.next());
                    kept.add(result);
                }
            }
            idle.commit();
            load(50, 200);
            assertRows(200);
            System.gc();
            assertTrue(rows.refersTo(null));
            Reference.reachabilityFence(kept);
        }
    }

    /** Suspends a dump and the following compactions at each file operation, then crashes or drops the table. */
    @ParameterizedTest
    @ValueSource(strings = {"crash", "drop", "drop and fail"})
    @Tag("slow")
    void survivesEventAtEveryStep(String event) throws SQLException {
        load(0, 300);
        run("VACUUM");
        SimulatedFileSystem loaded = files.kill();
        boolean working = true;
        for (int steps = 0; working; steps += Sweep.stride(7)) {
            reopen(loaded.kill());
            background().hold();
            for (int id = 0; id < 300; id += 50) {
                run("UPDATE t SET v = v + 1000 WHERE id BETWEEN " + id + " AND " + (id + 49));
            }
            background().release();
            for (int i = 0; i < steps; i++) {
                working = scheduler.runOne();
            }
            assertTrue(working || metric("lsm.compactions") == 2);
            if (event.equals("crash")) {
                reopen(files.crash(steps));
                assertEquals(1000, number("SELECT min(v) FROM t"));
                assertRows(300);
            } else {
                dropDuringWork(event.endsWith("fail"));
            }
        }
    }

    private void dropDuringWork(boolean fails) throws SQLException {
        background().hold();
        run("DROP TABLE t");
        if (fails) {
            files.fail(Operation.FORCE, "**/checkpoint/*", 0, 1, Fault.IO_ERROR);
        }
        background().release();
        scheduler.runUntilIdle();
        files.clearFaults();
        SimulatedFileSystem crashed = files.crash(1);
        run("CHECKPOINT");
        assertEquals(List.of(), runs());
        reopen(crashed);
        assertFails("42P01", () -> run("TABLE t"));
    }

    @Test
    void spillsDeletesOfWideIndexEntries() throws SQLException {
        run("CREATE INDEX ON t (pad)");
        run("INSERT INTO t SELECT i, i, repeat(md5(i::text), 150) FROM generate_series(1, 400) i", "CHECKPOINT");
        scheduler.runUntilIdle();
        background().hold();
        run("DELETE FROM t WHERE id <= 300");
        long bytes = metric("lsm.memtable.size");
        SimulatedFileSystem crashed = files.crash(1);
        background().release();
        assertTrue(bytes < 300 << 10, bytes + " bytes");
        reopen(crashed);
        assertEquals(100, number("SELECT count(*) FROM t"));
        assertEquals("OK", column("CHECK TABLE t").get(0));
    }

    @Test
    void countsIndexEntriesOfSmallDeletes() throws SQLException {
        close();
        open("memtable_size=1MB");
        run("CREATE TABLE g (id int PRIMARY KEY, v int[])", "CREATE INDEX ON g USING gin (v)");
        run(
                "INSERT INTO g SELECT i, ARRAY(SELECT generate_series(i, i + 499)) FROM generate_series(1, 100) i",
                "VACUUM");
        for (int id = 1; id < 100; id++) {
            run("DELETE FROM g WHERE id = " + id);
            assertTrue(metric("lsm.memtable.size") < 2 << 20, "after row " + id);
        }
    }

    @Test
    void rollbackInMemoryDeletesSpilledRows() throws Exception {
        SimulatedFileSystem temporary = new SimulatedFileSystem();
        temporary.createDirectories(
                Path.of(System.getProperty("java.io.tmpdir")).toAbsolutePath());
        Env env = new Env(temporary, scheduler, scheduler, scheduler, Entropy.system());
        DatabaseRegistry.registerInMemory("swept", (address, options) -> Database.openInMemory(address, env, options));
        try (Connection memory = DriverManager.getConnection(
                "jdbc:tarn:mem:swept;keep_open=false;default_engine=lsm;memtable_size=64KB")) {
            Sql.run(memory, "CREATE TABLE t (id int PRIMARY KEY)");
            Sql.run(memory, "BEGIN; INSERT INTO t SELECT generate_series(1, 20000)");
            assertFalse(temporary.allFiles().isEmpty());
            Sql.run(memory, "ROLLBACK");
            assertEquals(List.of(), temporary.allFiles());
        }
    }

    @Test
    void freesDroppedTableBesideTemporaryTable() throws SQLException {
        run("INSERT INTO t SELECT i, i, md5(i::text) FROM generate_series(1, 12000) i");
        run("CREATE TEMP TABLE u (LIKE t INCLUDING ALL)", "INSERT INTO u TABLE t", "VACUUM");
        scheduler.runUntilIdle();
        int before = runs().size();
        run("DROP TABLE t");
        scheduler.runUntilIdle();
        assertTrue(runs().size() < before);
    }

    @Test
    void slowsWritersBeforeStallingAndTimesOut() throws SQLException {
        background().hold();
        int loaded = 0;
        for (; metric("lsm.throttle.time") == 0 && loaded < 10_000; loaded += 50) {
            load(loaded, loaded + 50);
        }
        assertEquals(0, metric("lsm.stalls"));
        int from = loaded;
        assertFails("53200", () -> load(from, 10_000));
        assertTrue(metric("lsm.memtable.size") < 600 << 10);
        run("CREATE TABLE m (a int) WITH (engine = 'memory')", "INSERT INTO m VALUES (1)");
        long count = number("SELECT count(*) FROM t");
        background().release();
        load(10_000, 10_050);
        assertRows(count + 50);
    }

    @Test
    void fullDiskLosesNothingAndWorkResumes() throws SQLException {
        files.fail(Operation.WRITE, "**.run", 0, ALWAYS, Fault.DISK_FULL);
        assertFails("53100", () -> load(0, 10_000));
        assertEquals(List.of(), runs());
        assertTrue(metric("checkpoints.failed") < 5, "backs off");
        long count = number("SELECT count(*) FROM t");
        SimulatedFileSystem crashed = files.crash(1);
        files.clearFaults();
        load(10_000, 11_000);
        assertRows(count + 1000);
        crashed.fail(Operation.WRITE, "**.run", 0, ALWAYS, Fault.DISK_FULL);
        reopen(crashed);
        assertRows(count);
    }

    @ParameterizedTest
    @CsvSource({"WRITE, DISK_FULL, 53100, 0", "READ, IO_ERROR, 58030, 12"})
    void failedCompactionKeepsItsInputs(Operation operation, Fault fault, String state, int skipped)
            throws SQLException {
        load(0, 2000);
        run("VACUUM", "DELETE FROM t WHERE id % 100 = 0");
        database.dump();
        files.fail(operation, "**.run", skipped, ALWAYS, fault);
        assertFails(state, () -> run("VACUUM"));
        files.clearFaults();
        assertRows(1980);
        run("CHECKPOINT");
        assertNoObsoleteRuns();
        run("VACUUM");
        assertEquals("0", status("tombstones"));
        assertRows(1980);
    }

    @Test
    void damagedBlockFailsOnlyItsReadersAndIsKept() throws SQLException {
        load(0, 2000);
        run("VACUUM");
        Path damaged = NamedStore.allOf(database.confirmedVersion())
                .get(0)
                .store()
                .runs()
                .get(0)
                .path();
        SimulatedFileSystem state = files.kill();
        byte[] bytes = state.contents(damaged);
        bytes[100] ^= 1;
        state.setContents(damaged, bytes);
        reopen(state);
        for (int round = 0; round < 30; round++) {
            run("UPDATE t SET v = v + 2000 WHERE id BETWEEN 150 AND 700");
        }
        run("VACUUM");
        String expected = "file \"" + damaged + "\" is corrupted at offset 20";
        assertTrue(assertFails("XX001", () -> column("SELECT pad FROM t WHERE id = 0"))
                .toString()
                .contains(expected));
        assertFails("XX001", () -> column("SELECT count(pad) FROM t"));
        assertEquals(60_150, number("SELECT v FROM t WHERE id = 150"));
        assertTrue(column("CHECK TABLE t").get(0).contains(expected));
        assertEquals("1 2", status("damaged_runs || ' ' || layers"));
        assertArrayEquals(bytes, files.contents(damaged));
        assertTrue(DirectoryCheck.run(files.kill().env(1), DIRECTORY)
                .problems()
                .toString()
                .contains(expected));
    }

    @Test
    void recoveryNamesTheDamagedRun() throws SQLException {
        load(0, 500);
        run("VACUUM", "UPDATE t SET pad = '' WHERE id = 0");
        Path damaged = NamedStore.allOf(database.confirmedVersion())
                .get(0)
                .store()
                .runs()
                .get(0)
                .path();
        SimulatedFileSystem state = files.kill();
        byte[] bytes = state.contents(damaged);
        bytes[100] ^= 1;
        state.setContents(damaged, bytes);

        String message = assertFails("XX001", () -> reopen(state)).toString();
        scheduler.close();
        bytes[100] ^= 1;
        state.setContents(damaged, bytes);
        open("memtable_size=64KB");

        assertTrue(message.contains(damaged + "\" is corrupted at offset 20") && !message.contains("journal"), message);
        assertRows(500);
    }

    @Test
    void retriesFailedDumpWithoutFurtherCommits() throws SQLException {
        files.fail(Operation.WRITE, "**.run", 0, ALWAYS, Fault.DISK_FULL);
        load(0, 1000);
        files.clearFaults();
        scheduler.runUntilIdle();
        assertEquals(0, metric("lsm.dumps"));

        // The thread also sleeps between its time slices.
        scheduler.awaitUninterruptibly(new Signal(), scheduler.deadlineAfter(TimeUnit.SECONDS.toNanos(10)));

        assertTrue(metric("lsm.memtable.size") < 64 << 10);
        assertRows(1000);
    }

    @Test
    void deletesOrphanedRunsBeforeReplayWritesNewOnes() throws SQLException {
        close();
        open("memtable_size=64MB");
        load(0, 8000);
        SimulatedFileSystem state = files.kill();
        state.setContents(DIRECTORY.resolve("checkpoint/0000009999.run"), new byte[100]);
        state.fail(Operation.WRITE, "**.run", 0, ALWAYS, Fault.DISK_FULL);

        assertFails("53100", () -> reopen(state));
        List<Path> remaining = runs();
        scheduler.close();
        state.clearFaults();
        open("memtable_size=64KB");

        assertEquals(List.of(), remaining);
        assertRows(8000);
    }

    @Test
    void compactionLeavesSpaceForCommits() throws SQLException {
        close();
        open("memtable_size=64MB");
        load(0, 3000);
        run("VACUUM", "DELETE FROM t WHERE id % 100 = 0");
        files.setUsableBytes(1 << 20);

        assertFails("53100", () -> run("VACUUM"));
        load(3000, 3050);
        files.setUsableBytes(1 << 30);
        run("VACUUM");

        assertEquals("0", status("tombstones"));
        assertRows(3020);
    }

    @ParameterizedTest
    @ValueSource(strings = {"TRUNCATE t", "DROP TABLE t"})
    void reservesDiskSpaceForRemovingData(String sql) throws SQLException {
        Path reserve = DIRECTORY.resolve("checkpoint/reserve");
        load(0, 4000);
        assertFalse(files.exists(reserve));
        files.setUsableBytes(100 << 20);
        run("CHECKPOINT");
        files.setUsableBytes(0);
        run("INSERT INTO t VALUES (-1)");
        assertEquals(4 << 20, files.contents(reserve).length);

        run(sql);

        assertFalse(files.exists(reserve));
        assertEquals(List.of(), runs());
    }

    @Test
    void truncatesWhileWritersAreStalled() throws SQLException {
        load(0, 1000);
        files.fail(Operation.WRITE, "**.run", 0, ALWAYS, Fault.DISK_FULL);
        assertFails("53100", () -> load(1000, 10_000));

        run("TRUNCATE t", "CHECKPOINT");

        assertEquals(List.of(), runs());
    }

    @Test
    void replaysJournalInBoundedMemory() throws SQLException {
        close();
        open("memtable_size=64MB");
        load(0, 8000);
        assertEquals(0, metric("lsm.dumps"));
        SimulatedFileSystem crashed = files.crash(1);
        List<Path> before = crashed.allFiles();
        assertTrue(DirectoryCheck.run(crashed.env(1), DIRECTORY).isSound());
        assertEquals(before, crashed.allFiles());
        reopen(crashed);
        assertTrue(metric("lsm.memtable.size") < 700 << 10);
        assertRows(8000);
    }
}
