package org.tarndb.conformance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.conformance.FormatCompatibilityTest.assertAllOk;
import static org.tarndb.conformance.FormatCompatibilityTest.assertSameResults;
import static org.tarndb.conformance.FormatCompatibilityTest.await;
import static org.tarndb.conformance.FormatCompatibilityTest.connectToOther;
import static org.tarndb.conformance.FormatCompatibilityTest.copy;
import static org.tarndb.conformance.FormatCompatibilityTest.list;
import static org.tarndb.conformance.FormatCompatibilityTest.openNode;
import static org.tarndb.conformance.FormatCompatibilityTest.query;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.planner.registry.DatabaseRegistry;
import org.tarndb.storage.catalog.CatalogCodec;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.env.SimulatedFileSystem.Fault;
import org.tarndb.storage.env.SimulatedFileSystem.Operation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.lsm.StorageOptions;
import org.tarndb.storage.testkit.Sweep;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.NamedStore;
import org.tarndb.txn.Database;
import org.tarndb.txn.backup.Salvage;
import org.tarndb.txn.check.CheckReport;
import org.tarndb.txn.check.DirectoryCheck;
import org.tarndb.txn.recovery.RecoveredDatabase;

/**
 * Upgrades the files that commit ed210bbb9 wrote, whose catalog has version 7. That build also wrote {@code
 * expected.txt}, the results of {@code checks.sql}. {@code Recorder.java} beside them shows how.
 */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class FormatUpgradeTest {
    private static final Path FIXTURES = Path.of("src/test/formats/catalog-7");
    private static final Path SIMULATED = Path.of("/db").toAbsolutePath();

    private final Path files;

    FormatUpgradeTest(@TempDir Path temporary) throws IOException {
        files = temporary.resolve("files");
        try (FileSystem zip = FileSystems.newFileSystem(FIXTURES.resolve("databases.zip"))) {
            copy(zip.getPath("/"), files);
        }
        try (FileSystem zip = FileSystems.newFileSystem(FIXTURES.resolve("cases.zip"))) {
            copy(zip.getPath("/"), files.resolve("cases"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"closed", "crashed", "crashed;memtable_size=32KB"})
    void upgradesDirectory(String database) throws Exception {
        try (Connection connection = open(database)) {
            check(connection);
            try (Connection other =
                    connectToOther(files.resolve(database.split(";")[0]).toString())) {
                assertEquals(List.of("other"), query(other, "SELECT * FROM t WHERE upper(name) = 'OTHER'"));
            }
        }
    }

    @Test
    @Tag("slow")
    void leavesOnlyCurrentFiles() throws Exception {
        RecoveredDatabase.open(Env.system(), files.resolve("crashed"), StorageOptions.defaults())
                .close();

        for (Path path : list(files.resolve("crashed/checkpoint"))) {
            if (path.toString().endsWith(".run")) {
                assertEquals(3, ByteBuffer.wrap(Files.readAllBytes(path)).getInt(8), path.toString());
            }
        }
        assertFalse(checkDirectory("crashed").contains("earlier format"));
        try (Connection connection = open("crashed")) {
            check(connection);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"view-journal", "index-journal"})
    void upgradesJournalWithoutCheckpoint(String database) throws Exception {
        assertTrue(checkDirectory(database).contains("earlier format"));
        Salvage.run(Env.system(), files.resolve(database), files.resolve("salvaged"));

        for (String name : List.of(database, "salvaged")) {
            try (Connection connection = open(name)) {
                assertEquals(List.of("21"), query(connection, "SELECT n FROM t WHERE twice(n) = 42"));
                query(connection, "ALTER TABLE t RENAME n TO m; ALTER FUNCTION twice RENAME TO doubled");
                assertEquals(List.of("42"), query(connection, "TABLE v"));
                assertAllOk(query(connection, "CHECK TABLE t"));
            }
        }
    }

    @Test
    void recognizesJournalByItsCollation() throws Exception {
        Salvage.run(Env.system(), files.resolve("cases/collation"), files.resolve("salvaged"));

        for (String name : List.of("cases/collation", "salvaged")) {
            try (Connection connection = open(name)) {
                assertEquals(List.of("A|pg_c_utf8"), query(connection, "SELECT upper(a), pg_collation_for(a) FROM t"));
            }
        }
    }

    @Test
    void bindsIndexesBeforeRoutinesThatUseThem() throws Exception {
        try (Connection connection = open("cases/planned")) {
            assertEquals(List.of("1"), query(connection, "SELECT id FROM t WHERE words(body) @@ 'lake'"));
            query(connection, "CALL purge()");
            assertEquals(List.of(), query(connection, "TABLE t"));
        }
    }

    @Test
    void resumesJobThatChangesTypeOfIndexedResult() throws Exception {
        try (Connection connection = open("cases/retyped")) {
            query(connection, "ALTER JOB t SET (max_rows_per_second = DEFAULT)");
            query(connection, "ALTER JOB t WAIT");
            assertEquals(List.of("4"), query(connection, "SELECT id FROM t WHERE same(n) = 4.5"));
            checkTables(connection);
        }
    }

    @Test
    void leavesCurrentJournalAlone() throws Exception {
        try (Connection connection = open("new")) {
            query(connection, "CREATE EXTENSION citext; CREATE TYPE mood AS ENUM ('sad')");
            query(connection, "CREATE TABLE t (id serial CHECK (id > 0), c citext DEFAULT 'a', m mood DEFAULT 'sad')");
            query(connection, "CREATE INDEX ON t (lower(c)); CREATE VIEW v AS TABLE t");
            copy(files.resolve("new"), files.resolve("copy"));
        }
        String report = checkDirectory("copy");
        assertTrue(report.contains("checkpoint: none") && !report.contains("earlier format"), report);
    }

    /** That commit had no encryption, so a key cannot be right. */
    @Test
    void rejectsKeyWithoutUpgrading() throws Exception {
        Map<Path, Integer> before = contents("crashed");

        assertThrows(SQLException.class, () -> open("crashed" + FormatCompatibilityTest.PASSPHRASE));

        assertEquals(before, contents("crashed"));
    }

    @Test
    void keepsPublicationAndViewOfTableSnapshot() throws Exception {
        try (Connection connection = open("publisher")) {
            // The view lists a publication once its worker has started.
            FormatCompatibilityTest.await(connection, "SELECT count(*) > 0 FROM information_schema.tarn_publications");
            assertEquals(
                    List.of("feed"),
                    query(connection, "SELECT publication_name FROM information_schema.tarn_publications"));
            query(connection, "ALTER FUNCTION twice RENAME TO doubled");
            assertEquals(
                    List.of(" SELECT public.doubled(id) FROM snapshot('/tmp/catalog-7/lake');"),
                    query(connection, "SELECT pg_get_viewdef('published')"));
        }
    }

    @Test
    @Tag("slow")
    void checksAndSalvagesWithoutModifyingSource() throws Exception {
        Map<Path, Integer> before = contents("crashed");

        assertTrue(checkDirectory("crashed").contains("earlier format"));
        Salvage.Report report = Salvage.run(Env.system(), files.resolve("crashed"), files.resolve("salvaged"));

        assertEquals(before, contents("crashed"));
        assertEquals(List.of(), report.ranges());
        try (Connection connection = open("salvaged")) {
            assertTrue(expected().containsAll(query(connection, digestOf("item"))));
            assertEquals(List.of("2"), query(connection, "SELECT id FROM item WHERE folded(title) = 'UPDATED'"));
            checkTables(connection);
        }
    }

    @Test
    @Tag("slow")
    void keepsDamagedDirectoryForSalvage() throws Exception {
        for (Path path : list(files.resolve("crashed/checkpoint"))) {
            if (path.toString().endsWith(".run")) {
                byte[] bytes = Files.readAllBytes(path);
                bytes[30] ^= 1;
                Files.write(path, bytes);
            }
        }
        Map<Path, Integer> before = contents("crashed");

        assertEquals(
                "XX001", assertThrows(SQLException.class, () -> open("crashed")).getSQLState());

        // Only the runs that the manifest does not list are gone.
        assertTrue(before.entrySet().containsAll(contents("crashed").entrySet()));
        assertFalse(Salvage.run(Env.system(), files.resolve("crashed"), files.resolve("salvaged"))
                .ranges()
                .isEmpty());
        try (Connection connection = open("salvaged")) {
            checkTables(connection);
        }
    }

    @Test
    void restoresBackupAndArchive() throws Exception {
        try (Connection connection = restore("backups")) {
            check(connection);
        }
    }

    @Test
    @Tag("slow")
    void restoresBackupWithEncryption() throws Exception {
        String secret = FormatCompatibilityTest.RAW_KEY; // Each use of a passphrase takes seconds.
        try (Connection connection = open("keyholder;allowed_locations=*" + secret)) {
            query(
                    connection,
                    "RESTORE FROM '" + files.resolve("backups") + "' TO '" + files.resolve("new")
                            + "' WITH (encryption = 'add')");
        }
        assertThrows(SQLException.class, () -> open("new"));
        try (Connection connection = open("new" + secret)) {
            assertTrue(expected().containsAll(query(connection, digestOf("item"))));
            checkTables(connection);
        }
    }

    /** The archive then has records of both formats, and those that the upgrade has taken from the journal. */
    @Test
    @Tag("slow")
    void continuesArchive() throws Exception {
        Path repository = files.resolve("crashed-backups");
        for (Path node : list(repository.resolve("nodes"))) {
            if (Files.isRegularFile(node)) {
                Files.delete(node); // The database has moved.
            }
        }
        try (Connection connection = open("crashed;allowed_locations=" + repository)) {
            query(connection, "SET DATABASE archive '" + repository + "'");
            query(connection, "SET DATABASE archive_interval INTERVAL '0.1' SECOND");
            query(connection, "UPDATE item SET id = id WHERE id < 20 AND m = 'sad'");
            query(connection, "UPDATE finished SET n = n + 1; UPDATE finished SET n = n - 1");
            query(connection, "ALTER FUNCTION emotion RENAME TO moved; ALTER FUNCTION moved RENAME TO emotion");
            query(connection, "CREATE SCHEMA later; CREATE TABLE later.t AS SELECT 1");
            await(connection, "SELECT archived_csn = confirmed_csn FROM information_schema.tarn_database");
        }
        try (Connection connection = restore("crashed-backups")) {
            assertEquals(List.of("1"), query(connection, "TABLE later.t"));
            check(connection);
        }
        try (Connection connection = open("crashed;allowed_locations=" + repository)) {
            query(connection, "BACKUP TO '" + repository + "'");
            assertAllOk(query(connection, "CHECK BACKUPS FROM '" + repository + "'"));
        }
    }

    @Test
    @Tag("slow")
    void upgradesClusterNodeAndReplaysItsLog() throws Exception {
        try (Connection connection = openNode(files.resolve("node").toString())) {
            query(connection, "CREATE SCHEMA later");
        }
        try (Connection connection = openNode(files.resolve("node").toString())) {
            query(connection, "DROP SCHEMA later");
            // A node starts the jobs of the log in the background.
            await(
                    connection,
                    "SELECT count(DISTINCT name) = 10 FROM information_schema.tarn_jobs WHERE name IN ('keyed',"
                            + " 'indexed_code', 'rebuilt', 'rewritten', 'filled', 'referencing', 'converted', 'coded_code',"
                            + " 'rekeyed', 'recoded_code')");
            check(connection);
        }
    }

    /** A killed upgrade leaves unsynced files, so the one that follows it is tested with a power failure too. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("both-tiers")
    @Timeout(900)
    void survivesCrashAtEveryStep(boolean killed) throws Exception {
        SimulatedFileSystem crashed = simulated();
        long start = crashed.changes();
        String upgraded = upgrade(crashed);
        long steps = crashed.changes() - start;

        for (long step = steps - 1; step >= 0; step -= Math.max(Sweep.stride(61), Sweep.nightlyStride(7))) {
            SimulatedFileSystem failing = simulated();
            failing.cutPowerAt(failing.changes() + step);
            try {
                upgrade(failing);
            } catch (TarnException e) {
                // Only the deletion of obsolete files tolerates the failure.
            }
            crashed = killed ? failing.kill() : failing.crash(Sweep.seed() + step);
            assertEquals(upgraded, upgrade(crashed), "crash at step " + step);
            if (killed) {
                assertEquals(upgraded, upgrade(crashed.crash(Sweep.seed() + step)), "power loss after step " + step);
            }
        }
    }

    @Test
    @Tag("slow")
    void upgradesOnceDiskHasSpace() throws Exception {
        SimulatedFileSystem full = simulated();
        full.fail(Operation.WRITE, "**.run", 20, SimulatedFileSystem.ALWAYS, Fault.DISK_FULL);
        assertEquals(
                ErrorCode.DISK_FULL,
                assertThrows(TarnException.class, () -> upgrade(full)).code());
        full.clearFaults();

        String name = UUID.randomUUID().toString();
        Env env = Env.system().withFiles(full);
        DatabaseRegistry.registerInMemory(name, (address, options) -> Database.open(SIMULATED, env, options));
        try (Connection connection = DriverManager.getConnection("jdbc:tarn:mem:" + name + ";keep_open=false")) {
            check(connection);
        }
    }

    private SimulatedFileSystem simulated() throws IOException {
        SimulatedFileSystem simulated = new SimulatedFileSystem();
        Path source = files.resolve("crashed");
        for (Path path : list(source)) {
            Path target = SIMULATED.resolve(source.relativize(path));
            if (Files.isDirectory(path)) {
                simulated.createDirectories(target);
            } else {
                simulated.setContents(target, Files.readAllBytes(path));
            }
        }
        return simulated;
    }

    /** Recovers a database, and returns a digest of its catalog, its stores and the files that await archiving. */
    private static String upgrade(SimulatedFileSystem files) {
        try (RecoveredDatabase database = RecoveredDatabase.open(files.env(1), SIMULATED, StorageOptions.defaults())) {
            DatabaseVersion version = database.recovered().state().version();
            CRC32C digest = new CRC32C();
            digest.update(CatalogCodec.encode(version.catalog()));
            for (NamedStore named : NamedStore.allOf(version)) {
                for (Cursor<byte[]> entry = named.store().cursor(KeyRange.all());
                        entry.next() && !named.table().name().isTemporary(); ) {
                    digest.update(entry.key());
                    digest.update(entry.value());
                }
            }
            List<Path> pending = files.list(database.files().archiveDirectory());
            pending.forEach(file -> digest.update(files.contents(file)));
            return version.csn() + " " + version.sequencePositions() + " " + pending + " " + digest.getValue();
        }
    }

    private Connection open(String database) throws SQLException {
        return DriverManager.getConnection("jdbc:tarn:" + files + "/" + database);
    }

    private Connection restore(String repository) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:tarn:mem:;allowed_locations=*")) {
            assertAllOk(query(connection, "CHECK BACKUPS FROM '" + files.resolve(repository) + "'"));
            query(connection, "RESTORE FROM '" + files.resolve(repository) + "' TO '" + files.resolve("new") + "'");
        }
        Connection connection = open("new");
        for (String job : query(connection, "SELECT name FROM information_schema.tarn_jobs WHERE phase = 'PAUSED'")) {
            query(connection, "ALTER JOB " + job + " RESUME");
        }
        return connection;
    }

    private String checkDirectory(String name) {
        CheckReport report = DirectoryCheck.run(Env.system(), files.resolve(name));
        assertEquals(List.of(), report.problems());
        return report.toString();
    }

    private Map<Path, Integer> contents(String name) throws IOException {
        Map<Path, Integer> contents = new TreeMap<>();
        for (Path path : list(files.resolve(name))) {
            if (Files.isRegularFile(path) && !path.toString().contains("tarn.lock")) {
                contents.put(files.relativize(path), Arrays.hashCode(Files.readAllBytes(path)));
            }
        }
        return contents;
    }

    private static String digestOf(String table) {
        return "SELECT count(*), md5(string_agg(t::text, '' ORDER BY id)) FROM " + table + " t";
    }

    private static List<String> expected() throws IOException {
        return Files.readAllLines(FIXTURES.resolve("expected.txt"));
    }

    private static void check(Connection connection) throws Exception {
        assertSameResults(expected(), results(connection, FIXTURES.resolve("checks.sql")));
        checkTables(connection);
    }

    /** Runs a script, and returns the rows of its statements, or the SQLSTATE of each one that fails. */
    static List<String> results(Connection connection, Path script) throws IOException {
        List<String> rows = new ArrayList<>();
        for (String sql : Files.readString(script).replaceAll("--[^\\n]*", "").split(";\\R")) {
            try {
                query(connection, sql).stream()
                        .map(row -> row.replace("\n", "\\n"))
                        .sorted()
                        .forEach(rows::add);
            } catch (SQLException e) {
                rows.add(sql.strip() + ": " + e.getSQLState());
            }
        }
        return rows;
    }

    private static void checkTables(Connection connection) throws SQLException {
        for (String table : query(
                connection,
                "SELECT schemaname || '.' || tablename FROM pg_tables WHERE schemaname IN ('public', 'sales')")) {
            assertAllOk(query(connection, "CHECK TABLE " + table));
        }
    }
}
