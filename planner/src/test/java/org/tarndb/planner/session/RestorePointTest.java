package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.CatalogCodec;
import org.tarndb.storage.catalog.KeyWatchers;
import org.tarndb.storage.catalog.RestorePoint;
import org.tarndb.storage.checkpoint.KeyFile;
import org.tarndb.storage.env.EncryptionKey;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.env.Signal;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.env.SimulatedFileSystem.Fault;
import org.tarndb.storage.env.SimulatedFileSystem.Operation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.testkit.Actor;
import org.tarndb.storage.testkit.Call;
import org.tarndb.storage.testkit.DeterministicScheduler;
import org.tarndb.txn.Database;
import org.tarndb.txn.DatabaseOptions;
import org.tarndb.txn.TestStorage;
import org.tarndb.txn.backup.Salvage;

/** Tests of the history of migrations and of restore points, on a simulated disk and clock. */
@SuppressWarnings("NullAway.Init")
class RestorePointTest {
    private static final Path DIRECTORY = Path.of("/db").toAbsolutePath();
    private static final String VIEW = " FROM information_schema.tarn_migrations";
    private static final String TABLE = "CREATE TABLE t (id int PRIMARY KEY, v int, s text)";
    private static final String ROWS = "INSERT INTO t SELECT i, i, 'row ' || i FROM generate_series(1, 40) i";

    private DeterministicScheduler scheduler = new DeterministicScheduler(1);
    private SimulatedFileSystem files = new SimulatedFileSystem();
    private DatabaseOptions options = DatabaseOptions.defaults();
    private UnaryOperator<FileSystem> fileFilter = UnaryOperator.identity();
    private SqlEngine engine;
    private Client client;
    private int actors;

    @AfterEach
    void stop() {
        scheduler.close();
    }

    private Call<?> start(Actor.Action action) {
        Call<?> call = scheduler.actor("test" + actors++).submit(action);
        scheduler.runUntilIdle();
        return call;
    }

    private void perform(Actor.Action action) {
        Call<?> call = start(action);
        for (int i = 0; i < 1000 && !call.isDone(); i++) {
            pass(TimeUnit.MILLISECONDS, 10);
        }
        call.result();
    }

    private void pass(TimeUnit unit, long count) {
        scheduler.advance(unit.toNanos(count));
        scheduler.runUntilIdle();
    }

    private void run(String... statements) {
        perform(() -> List.of(statements).forEach(client::run));
    }

    private void check(String expected, String sql) {
        perform(() -> assertEquals(expected, client.outcome(sql), () -> sql + ": " + client.lastError()));
    }

    private Env env() {
        return new Env(fileFilter.apply(files), scheduler, scheduler, scheduler, new Random(actors)::nextLong);
    }

    private void open(Path directory) {
        EncryptionKey key = files.key();
        perform(() -> {
            engine = new SqlEngine(
                    Database.open(
                            directory, key == null ? env() : KeyFile.unlockOrCreate(env(), directory, key), options),
                    () -> {});
            client = new Client(engine);
        });
    }

    private void create() {
        open(DIRECTORY);
        run(TABLE, ROWS, "SET online_ddl = prefer");
    }

    private void cutPower(long seed) {
        files = files.crash(seed);
        scheduler.close();
        scheduler = new DeterministicScheduler(seed);
        open(DIRECTORY);
    }

    private static String asOf(String table, String side, long id) {
        return " FROM " + table + " AS OF CSN (SELECT csn_" + side + VIEW + " WHERE id = " + id + ")";
    }

    private List<String> definitions() {
        List<String> texts = new ArrayList<>();
        for (RestorePoint point : engine.database().confirmedVersion().catalog().restorePoints()) {
            for (Catalog catalog : List.of(point.before(), point.after())) {
                texts.add(new String(CatalogCodec.encode(catalog), StandardCharsets.ISO_8859_1).substring(3));
            }
        }
        return texts;
    }

    private boolean isOnDisk(String text) {
        return files.allFiles().stream()
                .anyMatch(file -> new String(files.contents(file), StandardCharsets.ISO_8859_1).contains(text));
    }

    @ParameterizedTest
    @CsvSource({"MEMORY, false", "LSM, true", "LSM_ON_DISK, false"})
    void keepsBothSidesThroughJournalAndCheckpoint(TestStorage storage, boolean encrypted) {
        options = storage.optionsWithShadowTables();
        files.encrypted(encrypted);
        open(DIRECTORY);
        run(TABLE, ROWS, "CREATE INDEX ON t (v)", "CREATE TABLE gone AS SELECT 'lost' AS a", "CREATE TABLE idle ()");
        run(
                "CREATE TYPE mood AS ENUM ('a')",
                "CREATE TABLE moods AS SELECT 'a'::mood AS m",
                "COMMENT ON TABLE t IS 'x'");
        run(
                "SET online_ddl = prefer",
                "BEGIN",
                "ALTER TABLE t DROP s",
                "UPDATE t SET v = 0",
                "DROP TABLE gone",
                "COMMIT");
        run("ALTER TABLE t ALTER v TYPE text USING 'x' || id ONLINE", "DROP TYPE mood CASCADE");
        run("SET online_ddl = off", "DELETE FROM t WHERE id > 1", "CREATE SCHEMA later", "CREATE VIEW w AS TABLE t");
        List<String> definitions = definitions();
        String history = "SELECT id, started, ended, outcome, statements, csn_before, csn_after" + VIEW;
        String[] rows = {""};
        perform(() -> rows[0] = client.text(history));

        for (int restart = 0; restart < 3; restart++) {
            check(rows[0], history);
            assertEquals(definitions, definitions());
            check("[[40, row 9]]", "SELECT count(*), max(s)" + asOf("t", "before", 1));
            check("[[7, 7, row 7]]", "SELECT *" + asOf("t", "before", 1) + " WHERE v = 7");
            check("[[7, 0]]", "SELECT *" + asOf("t", "after", 1) + " WHERE id = 7");
            check("[[lost]]", "SELECT *" + asOf("gone", "before", 1));
            check("error 42P01", "SELECT *" + asOf("gone", "after", 1));
            check("error 72000", "SELECT count(*)" + asOf("idle", "before", 1));
            check("[[7, x7]]", "SELECT *" + asOf("t", "after", 2) + " WHERE id = 7");
            check("[[a]]", "SELECT m::text" + asOf("moods", "before", 3));
            if (restart == 1) {
                run("VACUUM FULL", "CHECKPOINT");
            }
            assertFalse(encrypted && (isOnDisk("lost") || isOnDisk("DROP TABLE")));
            cutPower(restart);
        }
    }

    @Test
    void vacuumKeepsDroppedColumnOfRestorePoint() {
        open(DIRECTORY);
        run(TABLE, "INSERT INTO t SELECT i, i, 'row ' || i FROM generate_series(1, 500) i", "CHECKPOINT");
        run("SET online_ddl = prefer", "ALTER TABLE t DROP s", "VACUUM");
        check("[[500]]", "SELECT count(s)" + asOf("t", "before", 1));
        run("ALTER TABLE t DROP v", "VACUUM FULL");
        cutPower(1);
        check("[[500, 500]]", "SELECT count(s), count(v)" + asOf("t", "before", 1));
        check("[[500]]", "SELECT count(v)" + asOf("t", "before", 2));
    }

    @Test
    void recordsEachOutcome() {
        create();
        run("SET application_name = 'app'", "CREATE TEMP TABLE scratch (a int)", "UPDATE t SET v = 1");
        run("BEGIN", "DELETE FROM t WHERE id = 1", "ALTER TABLE t ADD a int", "ALTER TABLE t ADD b int");
        check("[[running, 5]]", "SELECT outcome, cardinality(statements)" + VIEW);
        run("ROLLBACK AND CHAIN", "CREATE TABLE IF NOT EXISTS t ()", "COMMIT");
        check("error 23505", "ALTER TABLE t ADD UNIQUE (v)");
        check("error 23505", "CREATE UNIQUE INDEX ON t (v) ONLINE");
        run("CREATE INDEX ON t (v) ONLINE", "UPDATE t SET v = id ONLINE", "ALTER TABLE t DROP s ONLINE");
        run("ALTER TABLE t ADD FOREIGN KEY (v) REFERENCES t ONLINE");
        run("BEGIN", "SELECT now()", "ALTER TABLE t ALTER v TYPE bigint", "COMMIT"); // This one blocks.
        run("SET online_ddl = off", "ALTER TABLE t ADD c int");

        check(
                "[[1, rolled back, null, null, false], [2, committed, null, 0, false], [3, failed, 23505, null, false],"
                        + " [4, failed, 23505, null, false], [5, committed, null, 1, true], [6, committed, null, 1, true],"
                        + " [7, committed, null, 1, true], [8, committed, null, 1, true], [9, committed, null, 1, true]]",
                "SELECT id, outcome, error_code, csn_after - csn_before, restore_point_until IS NOT NULL" + VIEW);
        check(
                "[[tarn, app, DELETE FROM t WHERE id = 1], [tarn, app, UPDATE t SET v = id ONLINE]]",
                "SELECT user_name, application_name, statements[CASE id WHEN 1 THEN 2 ELSE 1 END]" + VIEW
                        + " WHERE id IN (1, 6)");
        RestorePoint build =
                Objects.requireNonNull(engine.database().migrations().restorePoint(5));
        assertEquals(0, build.before().tables().iterator().next().indexes().size());
        assertEquals(1, build.after().tables().iterator().next().indexes().size());
    }

    @Test
    void findsKeyLogsOfTableOnceForEachSetOfRestorePoints() {
        create();
        run("ALTER TABLE t DROP s");
        KeyWatchers.OfTable first = keyWatchers();
        run("DELETE FROM t WHERE id = 1", "INSERT INTO t VALUES (1)");
        assertEquals(1, engine.database().migrations().restorePoint(1).keyLogs().size());
        assertSame(first, keyWatchers());

        run("ALTER TABLE t DROP v");
        assertEquals(2, keyWatchers().kept().size());
        run("SELECT tarn_purge_restore_points(1)");
        assertEquals(
                List.of(0),
                keyWatchers().kept().stream().map(KeyWatchers.Kept::point).toList());
    }

    @Test
    void listsColumnsOfLargeUpdate() {
        create();
        run("INSERT INTO t SELECT generate_series(41, 3000)", "UPDATE t SET v = 0 ONLINE");
        RestorePoint point =
                Objects.requireNonNull(engine.database().migrations().restorePoint(1));
        assertEquals(List.of(2), point.tables().get(0).updatedColumns());
    }

    private KeyWatchers.OfTable keyWatchers() {
        Catalog catalog = engine.database().confirmedVersion().catalog();
        return catalog.keyWatchers(catalog.tables().iterator().next());
    }

    @Test
    void recordsSmallOverwritesUnderOnlineDml() {
        create();
        run("SET online_dml = on", "INSERT INTO t VALUES (0)", "SELECT * FROM t FOR UPDATE", "UPDATE t SET v = 0");
        run("BEGIN", "INSERT INTO t VALUES (-1)", "WITH d AS (DELETE FROM t RETURNING 1) SELECT 1", "COMMIT");
        check("[[1, committed], [2, committed]]", "SELECT id, outcome" + VIEW);
        check("[[820]]", "SELECT sum(v)" + asOf("t", "before", 1));
        check("[[41]]", "SELECT count(*)" + asOf("t", "before", 2));
    }

    @Test
    void loopDisplacesOnlyOtherBatches() {
        create();
        run("SET online_dml = on", "UPDATE t SET v = 0", "CREATE TABLE progress AS SELECT 0 AS last");
        run("DO $$ BEGIN FOR i IN 1..120 LOOP UPDATE t SET v = i WHERE id = 1 + i % 40;"
                + " UPDATE progress SET last = i; COMMIT; END LOOP; END $$");
        run("UPDATE t SET v = 5 WHERE id = 1");
        check("[[123, 12]]", "SELECT count(*), count(restore_point_until)" + VIEW);
        check("[[820]]", "SELECT sum(v)" + asOf("t", "before", 1));
        check("[[120]]", "SELECT v" + asOf("t", "before", 123) + " WHERE id = 1");

        for (int i = 0; i < 11; i++) {
            run("UPDATE t SET v = " + (1000 + i));
        }
        check("[[1009]]", "SELECT max(v)" + asOf("t", "before", 134));
    }

    @Test
    void harmlessMigrationsAndOtherUsersDisplaceNoData() {
        create();
        run("CREATE USER other", "GRANT CREATE ON SCHEMA public TO other", "ALTER TABLE t DROP s");
        run("DO $$ BEGIN FOR i IN 101..210 LOOP COMMENT ON TABLE t IS 'x'; INSERT INTO t VALUES (i); COMMIT;"
                + " END LOOP; END $$");
        run("SET SESSION AUTHORIZATION other", "CREATE TABLE u (a int)");
        run("DO $$ BEGIN FOR i IN 1..105 LOOP TRUNCATE u; INSERT INTO u VALUES (i); COMMIT; END LOOP; END $$");
        run("RESET SESSION AUTHORIZATION");
        check("[[40]]", "SELECT count(s)" + asOf("t", "before", 3));
        check(
                "[[other, 102], [tarn, 101]]",
                "SELECT user_name, count(restore_point_until)" + VIEW + " GROUP BY 1 ORDER BY 1");
    }

    @ParameterizedTest
    @CsvSource({
        "DROP TABLE a; DROP TABLE b; DROP TABLE c; DROP TABLE d, '[[1], [2], [5], [6]]'",
        "'DROP TABLE a, b, c', '[[1], [2]]'",
    })
    void otherUserCannotDisplaceEqualShareOfSpace(String drops, String kept) {
        open(DIRECTORY);
        run("CREATE USER other", "GRANT CREATE ON SCHEMA public TO other", "SET DATABASE max_restore_point_size '1MB'");
        for (String table : List.of("t", "u", "a", "b", "c", "d")) {
            // Each of the other user's tables takes about 30% of the space, and the first two 25% together.
            run("CREATE TABLE " + table + " AS SELECT string_agg(sha256(i::text::bytea), '') AS s"
                    + " FROM generate_series(1, " + (table.compareTo("t") < 0 ? 9000 : 3500) + ") i GROUP BY i / 32");
            run(table.compareTo("t") < 0 ? "ALTER TABLE " + table + " OWNER TO other" : "SELECT");
        }
        run("SET online_ddl = prefer", "DROP TABLE t", "DROP TABLE u", "SET SESSION AUTHORIZATION other");
        run(drops.split(";", 0));
        check(kept, "SELECT id" + VIEW + " WHERE restore_point_until IS NOT NULL");
    }

    @Test
    void batchesShareDumpThatOutlastsTheirRestorePoints() {
        options = options.withStorage(options.storage().withMemtableBytes(64 << 20));
        AtomicReference<Signal> resume = new AtomicReference<>();
        fileFilter = target -> (FileSystem) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {FileSystem.class}, (proxy, method, args) -> {
                    if (resume.get() != null
                            && method.getName().equals("open")
                            && args[0].toString().endsWith(".run")) {
                        scheduler.awaitUninterruptibly(resume.get());
                    }
                    return method.invoke(target, args);
                });
        open(DIRECTORY);
        run(
                TABLE + " WITH (engine = 'lsm')",
                "INSERT INTO t SELECT i, i, md5(i::text) FROM generate_series(1, 3000) i");
        long written = files.bytesWritten();
        run("CHECKPOINT");
        long tableBytes = files.bytesWritten() - written;
        run("UPDATE t SET v = -v", "SET online_ddl = prefer", "SET online_dml = on");
        String[] batches =
                Collections.nCopies(10, "UPDATE t SET v = v + 1 WHERE id = 1").toArray(String[]::new);
        run(batches);

        resume.set(new Signal());
        Call<?> checkpoint = start(() -> new Client(engine).run("CHECKPOINT"));
        run(batches);
        assertTrue(checkpoint.isBlocked());
        written = files.bytesWritten();
        perform(() -> resume.get().set());
        checkpoint.result();
        long copies = (files.bytesWritten() - written) / tableBytes;
        assertTrue(copies < 7, copies + " copies for 21 versions");
        cutPower(1);
        check("[[9]]", "SELECT v" + asOf("t", "before", 11) + " WHERE id = 1");
    }

    @ParameterizedTest
    @CsvSource({"lsm", "memory"})
    void batchesShareTheirDumps(String engineName) {
        // The default size depends on the number of open databases, which includes those that other tests have crashed.
        options = options.withStorage(options.storage().withMemtableBytes(64 << 20));
        open(DIRECTORY);
        run("CREATE TABLE t (id int PRIMARY KEY, v int, s text) WITH (engine = '" + engineName + "')");
        run("INSERT INTO t SELECT i, i, md5(i::text) FROM generate_series(1, 3000) i");
        long written = files.bytesWritten();
        run("CHECKPOINT");
        long tableBytes = files.bytesWritten() - written;
        run("UPDATE t SET v = -v WHERE id > 20", "SET online_ddl = prefer", "SET online_dml = on");
        String digest = "SELECT count(*), md5(string_agg(concat_ws(' ', id, v, s), ',' ORDER BY id))";
        List<String> digests = new ArrayList<>();
        for (int i = 0; i <= 10; i++) {
            if (i > 0) {
                run("BEGIN", "UPDATE t SET v = 0 WHERE id IN (" + i + ", " + (100 + i) + ")");
                run("DELETE FROM t WHERE id IN (" + (10 + i) + ", " + (200 + i) + ", " + (3999 + i) + ")");
                run("INSERT INTO t VALUES (" + (4000 + i) + ")", "COMMIT");
            }
            perform(() -> digests.add(client.text(digest + " FROM t")));
        }
        written = files.bytesWritten();
        run("CHECKPOINT");
        long copies = (files.bytesWritten() - written) / tableBytes;
        assertTrue(copies < 7, copies + " copies for 21 versions");
        run("SET online_dml = off", "UPDATE t SET s = NULL", "VACUUM FULL");
        for (int restart = 0; restart < 2; restart++) {
            for (int id = 1; id <= 10; id++) {
                check(digests.get(id - 1), digest + asOf("t", "before", id));
                check(digests.get(id), digest + asOf("t", "after", id));
            }
            cutPower(restart);
        }
    }

    @Test
    void stagedBatchIsBatch() {
        options = TestStorage.LSM.optionsWithShadowTables();
        open(DIRECTORY);
        run(TABLE, "INSERT INTO t SELECT i, i FROM generate_series(1, 3000) i", "SET online_ddl = prefer");
        for (int i = 0; i < 12; i++) {
            run("UPDATE t SET v = 0 WHERE v % 20 = " + (i + 1) + " ONLINE");
        }
        check("[[12, 10]]", "SELECT count(*), count(restore_point_until)" + VIEW);
    }

    @Test
    void recordsMaintenanceJobsWithoutRestorePoints() {
        open(DIRECTORY);
        run(TABLE, ROWS, "CREATE INDEX i ON t (v)", "CREATE MATERIALIZED VIEW m AS SELECT id, 1 / v AS r FROM t");
        run("CREATE UNIQUE INDEX ON m (id)", "SET application_name = 'app'", "DELETE FROM t WHERE id = 1");
        run("REFRESH MATERIALIZED VIEW CONCURRENTLY m", "DELETE FROM t WHERE id = 2");
        run("REFRESH MATERIALIZED VIEW m ONLINE", "UPDATE t SET v = 0");
        check("error 22012", "REFRESH MATERIALIZED VIEW m ONLINE");
        run("REINDEX INDEX i ONLINE NOWAIT WITH (max_rows_per_second = 1)", "CHECKPOINT");
        cutPower(1);
        check("[[running]]", "SELECT outcome" + VIEW + " WHERE id = 3");
        run("ALTER JOB i SET (max_rows_per_second = DEFAULT)", "ALTER JOB i WAIT");
        check(
                "[[app, committed, null, REFRESH], [app, failed, 22012, REFRESH], [app, committed, null, REINDEX]]",
                "SELECT application_name, outcome, error_code, left(statements[1], 7)" + VIEW
                        + " WHERE restore_point_until IS NULL");
        assertNull(engine.database().migrations().lastCommitted());
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '"',
            value = {
                "CALL add_user('hunter2'), committed null",
                "CALL add_user('hunter2'' x'), failed 42601",
                "DO $$ BEGIN CALL add_user('hunter2'); RAISE 'hunter2'; END $$, failed P0001",
            })
    void hidesArgumentsOfRoutineThatSetsPassword(String sql, String outcome) {
        open(DIRECTORY);
        run("CREATE PROCEDURE add_user(p text) LANGUAGE plpgsql AS"
                + " $$ BEGIN CREATE TABLE home (); EXECUTE $q$CREATE USER a PASSWORD '$q$ || p || chr(39); END $$");
        run("SET online_ddl = prefer", "BEGIN", "SET my.word = 'hunter2'");
        perform(() -> List.of(sql, outcome.startsWith("failed") ? "ROLLBACK" : "COMMIT")
                .forEach(client::outcome));
        check("[[" + outcome.replace(" ", ", ") + "]]", "SELECT outcome, error_code" + VIEW);
        check("[[1, 0]]", "SELECT count(*), count(*) FILTER (WHERE m::text LIKE '%hunter%')" + VIEW + " m");
        assertFalse(isOnDisk("hunter2"));
    }

    @Test
    void columnAtOldPositionIsAnotherColumn() {
        open(DIRECTORY);
        run(TABLE, ROWS, "CREATE USER c", "GRANT SELECT (id, s) ON t TO c", "SET online_ddl = prefer");
        run("BEGIN", "ALTER TABLE t DROP s", "ALTER TABLE t ADD n text POSITION 3", "COMMIT");
        check("[[40]]", "SELECT count(s)" + asOf("t", "before", 1));
        run("GRANT SELECT (n) ON t TO c", "CHECKPOINT");
        cutPower(1);
        run("SET SESSION AUTHORIZATION c");
        check("[[0]]", "SELECT count(n) FROM t");
        check("error 42501", "SELECT count(s)" + asOf("t", "before", 1));
    }

    @Test
    void measuresWaitOfWriter() {
        create();
        run("BEGIN", "ALTER TABLE t DROP s", "SELECT count(*) FROM t");
        Call<?> writer = start(() -> new Client(engine).run("DELETE FROM t"));
        pass(TimeUnit.SECONDS, 2);
        run("COMMIT");
        writer.result();
        check("[[00:00:02]]", "SELECT writers_waited::text" + VIEW);
    }

    @Test
    void hidesPreparedCommit() {
        create();
        run("BEGIN", "ALTER TABLE t DROP s");
        Actor journal = scheduler.background("journal");
        journal.hold();
        Call<?> commit = start(() -> client.run("COMMIT"));
        long csn = engine.database().status().tipCsn();
        perform(() -> {
            Client other = new Client(engine);
            assertEquals(
                    "[[running, null, null]]", other.text("SELECT outcome, csn_after, restore_point_until" + VIEW));
            other.fails(ErrorCode.VERSION_NOT_AVAILABLE, "SELECT * FROM t AS OF CSN " + csn);
        });
        journal.release();
        scheduler.runUntilIdle();
        commit.result();
        check("[[40]]", "SELECT count(*) FROM t AS OF CSN " + csn);
    }

    @ParameterizedTest
    @EnumSource(names = {"MEMORY", "LSM"})
    void outcomeMatchesDataAfterPowerLoss(TestStorage storage) {
        options = storage.optionsWithShadowTables();
        Set<String> seen = new HashSet<>();
        for (int cut = 0; !seen.contains("[[committed, null, true]]"); cut += 1 + cut / 6) {
            files = new SimulatedFileSystem();
            create();
            files.cutPowerAt(files.changes() + cut);
            start(() -> List.of("BEGIN", "ALTER TABLE t DROP s", "UPDATE t SET v = 0", "COMMIT")
                    .forEach(client::outcome));
            cutPower(cut);
            perform(() -> {
                String entry = client.text("SELECT outcome, error_code, restore_point_until IS NOT NULL" + VIEW);
                seen.add(entry);
                boolean committed = entry.contains("committed");
                assertEquals(committed ? "[[1, 0]]" : "[[1, 1, row 1]]", client.text("SELECT * FROM t WHERE id = 1"));
                assertTrue(!committed
                        || client.text("SELECT sum(v)" + asOf("t", "before", 1)).equals("[[820]]"));
            });
        }
        assertEquals(Set.of("[]", "[[failed, 57P01, false]]", "[[committed, null, true]]"), seen);
    }

    @Test
    void recordsInterruptionOnceDiskHasSpace() {
        create();
        run("BEGIN", "ALTER TABLE t DROP s");
        files = files.crash(1);
        scheduler.close();
        scheduler = new DeterministicScheduler(1);
        scheduler.holdFutureActors(name -> name.contains("journal"));
        open(DIRECTORY);
        files.fail(Operation.WRITE, "**/journal/*", 0, 1, Fault.DISK_FULL);
        scheduler.background("journal").release();
        scheduler.runUntilIdle();
        check("[[running]]", "SELECT outcome" + VIEW);
        run("DELETE FROM t");
        check("[[failed, 57P01]]", "SELECT outcome, error_code" + VIEW);
    }

    @Test
    void jobKeepsItsEntryAcrossRestart() {
        create();
        run("UPDATE t SET v = 0 ONLINE NOWAIT WITH (max_rows_per_second = 1)");
        cutPower(1);
        check("[[1, running]]", "SELECT id, outcome" + VIEW);
        run("ALTER JOB t SET (max_rows_per_second = DEFAULT)", "ALTER JOB t WAIT");
        check("[[1, committed]]", "SELECT id, outcome" + VIEW);
        check("[[820]]", "SELECT sum(v)" + asOf("t", "before", 1));
    }

    @Test
    void keepsAllPartitionsOfRoot() {
        open(DIRECTORY);
        run("CREATE TABLE p (id int) PARTITION BY LIST (id)", "CREATE TABLE p1 PARTITION OF p FOR VALUES IN (1)");
        run("CREATE TABLE p2 PARTITION OF p DEFAULT", "INSERT INTO p VALUES (1), (2)");
        run("SET online_ddl = prefer", "DROP TABLE p1", "TRUNCATE p", "CHECKPOINT");
        cutPower(1);
        check("[[3]]", "SELECT sum(id)" + asOf("p", "before", 1));
        check("[[2]]", "SELECT sum(id)" + asOf("p", "after", 1));
        check("[[0]]", "SELECT count(*)" + asOf("p", "after", 2));
    }

    @Test
    void emptyVersionKeepsItsIdsAcrossRestart() {
        create();
        run("CREATE TABLE e (a int)");
        cutPower(1);
        run("CREATE TABLE x AS SELECT 1 AS a", "CREATE TABLE y AS SELECT 1 AS a", "CREATE TABLE z AS SELECT 1 AS a");
        check("[]", "SELECT *" + asOf("e", "after", 1));
        run("SELECT tarn_purge_restore_points()");
        check("[[1, 1, 1]]", "SELECT * FROM x, y, z");
    }

    @Test
    void expiresWithoutStatement() {
        open(DIRECTORY);
        run("CREATE TABLE t AS SELECT 'forgotten'::text AS s", "SET online_ddl = prefer", "DROP TABLE t", "CHECKPOINT");
        pass(TimeUnit.HOURS, 23);
        check("[[forgotten]]", "SELECT *" + asOf("t", "before", 1));
        pass(TimeUnit.HOURS, 1);
        assertEquals(List.of(), engine.database().confirmedVersion().catalog().restorePoints());
        check("error 72000", "SELECT *" + asOf("t", "before", 1));

        run("CREATE TABLE u ()", "SET DATABASE restore_point_retention '3 days'");
        pass(TimeUnit.DAYS, 2);
        assertNotNull(engine.database().migrations().restorePoint(2));
        run("SET DATABASE restore_point_retention 0", "DROP TABLE u");
        assertEquals(List.of(), engine.database().confirmedVersion().catalog().restorePoints());
        check("error 22023", "SET DATABASE restore_point_retention '-1 day'");
    }

    @ParameterizedTest
    @CsvSource({"2", "1"})
    void undoChangesNothingIfRestorePointExpires(int remaining) {
        create();
        run("UPDATE t SET v = 0 ONLINE");
        List<String> script = new ArrayList<>();
        perform(() -> script.addAll(
                List.of(client.value("SELECT tarn_undo()").toString().split(";\n", 0))));
        int end = script.size() - remaining;
        run(script.subList(0, end).toArray(String[]::new));
        pass(TimeUnit.DAYS, 1);
        assertEquals(List.of(), engine.database().confirmedVersion().catalog().restorePoints());
        perform(() -> new Client(engine).run("VACUUM FULL"));
        check("error 72000", script.get(end));
        run("ROLLBACK");
        check("[[0]]", "SELECT sum(v) FROM t");
    }

    @Test
    void sharesRunsAndObeysSpaceLimits() {
        create();
        run("SET online_ddl = off", "CREATE TABLE big AS SELECT i, md5(i::text) AS s FROM generate_series(1, 60000) i");
        run("VACUUM", "SET online_ddl = prefer", "DROP TABLE t");
        long written = files.bytesWritten();
        run("ALTER TABLE big DROP i", "CHECKPOINT");
        assertTrue(files.bytesWritten() - written < 300_000);
        check("[[big]]", "SELECT table_name FROM information_schema.tarn_storage");
        run("SET DATABASE max_restore_point_size '1MB'", "DROP TABLE big");
        check("[[1], [3]]", "SELECT id" + VIEW + " WHERE restore_point_until IS NOT NULL AND id <> 2");

        files.setUsableBytes(1000);
        pass(TimeUnit.HOURS, 1);
        check("[[0]]", "SELECT count(restore_point_until)" + VIEW + " WHERE id = 1");
    }

    @Test
    void countsOldRowSchemasTowardSize() {
        create();
        for (int i = 0; i < 30; i++) {
            run("ALTER TABLE t ADD x int", "ALTER TABLE t DROP x");
        }
        check("[[true]]", "SELECT max(restore_point_bytes) > 4 * min(restore_point_bytes)" + VIEW + " WHERE id < 60");
    }

    @Test
    void keepsFewRolledBackMigrations() {
        perform(() -> {
            engine = new SqlEngine(Database.openInMemory("trials", env(), options), () -> {});
            client = new Client(engine);
            List.of(TABLE, "SET online_ddl = prefer").forEach(client::run);
            for (int i = 0; i < 120; i++) {
                List.of("BEGIN", "COMMENT ON TABLE t IS 'a trial'", "ROLLBACK").forEach(client::run);
            }
        });
        run("COMMENT ON TABLE t IS 'a comment'");
        check("[[100, 21]]", "SELECT count(*), min(id)" + VIEW + " WHERE outcome = 'rolled back'");
    }

    @Test
    void boundsHistory() {
        perform(() -> {
            engine = new SqlEngine(Database.openInMemory("bounded", env(), options), () -> {});
            client = new Client(engine);
            List.of(TABLE, "SET online_ddl = prefer").forEach(client::run);
            for (int i = 0; i < 1010; i++) {
                client.run("COMMENT ON TABLE t IS 'a comment'");
            }
        });
        check("[[1000, 1010, 100]]", "SELECT count(*), max(id), count(restore_point_until)" + VIEW);
        run("BEGIN", "COMMENT ON TABLE t IS '" + "x".repeat(100_000) + "'", "SELECT 1", "SELECT 2", "COMMIT");
        check("[[true]]", "SELECT length(statements::text) BETWEEN 15000 AND 17000" + VIEW + " WHERE id = 1011");
    }

    @ParameterizedTest
    @CsvSource({"memory, 3", "memory, 3000", "lsm, 3", "lsm, 3000"})
    void purgeRemovesValuesFromFiles(String engineName, int rows) {
        open(DIRECTORY);
        run("CREATE TABLE t (id int PRIMARY KEY, a text, b text) WITH (engine = '" + engineName + "')");
        run("INSERT INTO t SELECT i, 'Dropped!', 'Replaced' FROM generate_series(1, " + rows + ") i");
        run("CREATE TABLE u AS SELECT 'Vanished'::text AS s", "VACUUM", "SET DATABASE retention '1 hour'");
        run(
                "SET online_ddl = prefer",
                "ALTER TABLE t DROP a",
                "DROP TABLE u",
                "UPDATE t SET b = 'new' WHERE b = 'Replaced' ONLINE");
        List<String> values = List.of("Dropped!", "Replaced", "Vanished");
        run("VACUUM FULL");
        assertEquals(values, values.stream().filter(this::isOnDisk).toList());

        check("[[1]]", "SELECT tarn_purge_restore_points(2)");
        assertFalse(isOnDisk("Vanished"));
        check("error 42704", "SELECT tarn_purge_restore_points(9)");
        check("[[2]]", "SELECT tarn_purge_restore_points(NULL, true)");
        assertEquals(List.of(), values.stream().filter(this::isOnDisk).toList());
        cutPower(1);
        check("[[3, 0, 0]]", "SELECT count(*), count(restore_point_until), max(cardinality(statements))" + VIEW);
        check("[[" + rows + "]]", "SELECT count(*) FROM t WHERE b = 'new'");
    }

    @ParameterizedTest
    @CsvSource({"1, []", "500, [[1]]"})
    void purgeLeavesNoLaterRowInEarlierRestorePoint(int updatedRows, String kept) {
        options = options.withStorage(options.storage().withMemtableBytes(64 << 20));
        open(DIRECTORY);
        run(TABLE, "INSERT INTO t SELECT i, i, md5(i::text) FROM generate_series(1, 3000) i");
        run("SET online_ddl = prefer", "SET online_dml = on", "UPDATE t SET v = 0 WHERE id <= " + updatedRows);
        run("INSERT INTO t VALUES (0, 0, 'Vanished')", "CHECKPOINT", "DELETE FROM t WHERE id = 0");
        assertTrue(isOnDisk("Vanished"));
        check("[[1]]", "SELECT tarn_purge_restore_points(2)");
        assertFalse(isOnDisk("Vanished"));
        check(kept, "SELECT id" + VIEW + " WHERE restore_point_until IS NOT NULL");
    }

    @Test
    void obeysPrivilegesAndPolicies() {
        open(DIRECTORY);
        run("CREATE USER o", "CREATE USER r", "CREATE USER c", "GRANT CREATE ON SCHEMA public TO o");
        run("SET SESSION AUTHORIZATION o", TABLE, ROWS, "GRANT SELECT ON t TO r", "GRANT SELECT (id, s) ON t TO c");
        run("CREATE TABLE g AS TABLE t", "CREATE TABLE p AS TABLE t", "GRANT SELECT ON g, p TO r");
        run("ALTER TABLE p ENABLE ROW LEVEL SECURITY", "CREATE POLICY few ON p USING (v < 3)");
        run(
                "SET online_ddl = prefer",
                "BEGIN",
                "ALTER TABLE t DROP s",
                "DROP TABLE g",
                "ALTER TABLE p DROP s",
                "COMMIT");
        check("[[40]]", "SELECT count(s)" + asOf("g", "before", 1));
        check("[[true]]", "SELECT statements IS NOT NULL" + VIEW);

        run("SET SESSION AUTHORIZATION r");
        check("[[null]]", "SELECT statements" + VIEW);
        check("[[40]]", "SELECT count(s)" + asOf("t", "before", 1));
        check("[[2]]", "SELECT count(s)" + asOf("p", "before", 1));
        check("error 42501", "SELECT count(*)" + asOf("g", "before", 1));
        check("error 42501", "SELECT tarn_purge_restore_points()");
        run("SET SESSION AUTHORIZATION c");
        check("[[40]]", "SELECT count(id)" + asOf("t", "before", 1));
        check("error 42501", "SELECT count(s)" + asOf("t", "before", 1));

        run("SET SESSION AUTHORIZATION o", "REVOKE SELECT ON t FROM r");
        run("BEGIN", "ALTER TABLE p DROP v CASCADE", "CREATE POLICY every ON p USING (true)", "COMMIT");
        run("SET SESSION AUTHORIZATION r");
        check("error 42501", "SELECT count(*)" + asOf("t", "before", 1));
        check("error 42501", "SELECT count(*)" + asOf("p", "before", 3));
        run("SET SESSION AUTHORIZATION o", "DROP TABLE p");
        check("error 42501", "SELECT count(*)" + asOf("p", "before", 4));
    }

    @Test
    void hidesPasswords() {
        create();
        run("CREATE USER a PASSWORD 'hunter2'");
        run("DO $$ DECLARE p text := 'hunter2'; BEGIN EXECUTE format('ALTER USER a PASSWORD %L', p); END $$");
        check("error P0001", "DO $$ BEGIN CREATE USER b PASSWORD 'hunter2'; RAISE 'hunter2'; END $$");
        check("[[3, 0]]", "SELECT count(*), count(*) FILTER (WHERE m::text LIKE '%hunter%')" + VIEW + " m");
        assertFalse(isOnDisk("hunter2"));
    }

    @Test
    void templateAndSalvageOmitHistory() {
        create();
        run("ALTER TABLE t DROP s", "CHECKPOINT", "TRUNCATE t");
        perform(() -> {
            Database fork = engine.database().fork("fork", options);
            assertEquals(List.of(), fork.confirmedVersion().catalog().shadows());
            assertNull(fork.migrations().lastCommitted());
            fork.close();
            engine.database().close();
            Salvage.run(env(), DIRECTORY, DIRECTORY.resolveSibling("salvaged"));
        });
        open(DIRECTORY.resolveSibling("salvaged"));
        check("[[0]]", "SELECT count(*)" + VIEW);
        assertEquals(List.of(), engine.database().confirmedVersion().catalog().shadows());
    }
}
