package org.tarndb.snapshots.provider;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.snapshots.testkit.FaultyStores;
import org.tarndb.snapshots.testkit.ScriptedFaults;
import org.tarndb.snapshots.testkit.SqlClient;
import org.tarndb.snapshots.testkit.StoreCall.Operation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.Sweep;

/**
 * Tests cleanup after a failed claim. Files are deleted after a definite failure and kept if the outcome is unknown.
 */
@Tag("slow")
class FailedClaimSqlTest {
    private static final String[] TABLES = {"t", "u", "v"};

    @TempDir
    Path directory;

    private SqlClient sql;
    private int locationCount;

    @BeforeEach
    void open() throws SQLException {
        FaultyStores.use(new ScriptedFaults());
        sql = new SqlClient("jdbc:tarn:mem:", SqlClient.directoryStore(directory.resolve("rows")));
        for (String table : TABLES) {
            sql.run(
                    "CREATE TABLE " + table + " (id INT PRIMARY KEY, x INT)",
                    "INSERT INTO " + table + " VALUES (1, 1), (2, 2), (3, 3)");
        }
    }

    @AfterEach
    void close() throws SQLException {
        FaultyStores.use(new ScriptedFaults());
        sql.close();
    }

    private Path root() {
        return directory.resolve("at" + locationCount);
    }

    private String uri(String table) {
        return "faulty-file://" + root() + "/" + table;
    }

    private String publishSql(String manifestStore) {
        String store = manifestStore.equals("directory") ? "faulty" : manifestStore;
        return "PUBLISH TABLE t, u, v TO 'faulty-file://" + root() + "' WITH (manifest_store = '" + store + "')";
    }

    private void change() throws SQLException {
        for (String table : TABLES) {
            sql.run("UPDATE " + table + " SET x = x + 1 WHERE id = 2");
        }
    }

    private Set<String> files() throws IOException {
        try (Stream<Path> all = Files.walk(root())) {
            return all.filter(Files::isRegularFile).map(Path::toString).collect(Collectors.toCollection(TreeSet::new));
        }
    }

    private List<String> publishedRows(String table) throws SQLException {
        return sql.query("SELECT * FROM snapshot('" + uri(table) + "') ORDER BY id");
    }

    /** Asserts for each table whether its latest snapshot is up to date. */
    private void assertPublished(boolean t, boolean u, boolean v) throws SQLException {
        boolean[] expected = {t, u, v};
        for (int i = 0; i < TABLES.length; i++) {
            List<String> rows = sql.query("SELECT * FROM " + TABLES[i] + " ORDER BY id");
            assertEquals(expected[i], rows.equals(publishedRows(TABLES[i])), TABLES[i]);
        }
    }

    private static void assertContains(String message, String... texts) {
        for (String text : texts) {
            assertTrue(message.contains(text), () -> "no '" + text + "' in: " + message);
        }
    }

    private static ScriptedFaults rejecting(Operation operation, String target) {
        return new ScriptedFaults().reject(operation, target, ScriptedFaults.ALWAYS);
    }

    @Test
    void rejectedClaimLeavesNoFiles() throws Exception {
        sql.run(publishSql("object_store"));
        change();
        Set<String> before = files();
        for (int attempt = 0; attempt < 3; attempt++) {
            FaultyStores.use(rejecting(Operation.PUT_IF_ABSENT, "/metadata/v"));
            sql.fails("58030", publishSql("object_store"));
            FaultyStores.use(new ScriptedFaults());
            assertEquals(before, files());
        }
        sql.run(publishSql("object_store"));
        assertPublished(true, true, true);
    }

    @Test
    void stagingFailureLeavesNoFiles() throws Exception {
        sql.run(publishSql("directory"));
        change();
        Set<String> before = files();
        FaultyStores.use(rejecting(Operation.PUT, "v/metadata/v"));
        sql.fails("58030", publishSql("directory"));
        FaultyStores.use(new ScriptedFaults());
        assertEquals(before, files());
        assertPublished(false, false, false);
    }

    /** Simulates a read-only file system. */
    @Test
    void lockFailureIsDefiniteAndLeavesNoFiles() throws Exception {
        sql.run(publishSql("directory"));
        change();
        Set<String> before = files();
        Path lock = directory.resolve("rows/lock");
        Files.delete(lock);
        Files.createDirectories(lock.resolve("x"));
        sql.fails("58030", publishSql("directory"));
        assertEquals(before, files());
    }

    @Test
    void partialFailureListsStatusOfEachTable() throws Exception {
        sql.run(publishSql("object_store"));
        change();
        FaultyStores.use(rejecting(Operation.PUT_IF_ABSENT, "u/metadata/v"));
        assertContains(
                sql.fails("08007", publishSql("object_store")),
                "Published: " + uri("t").substring("faulty-".length()) + ".",
                "Not published: " + uri("u").substring("faulty-".length()) + ", "
                        + uri("v").substring("faulty-".length()) + ".");
        FaultyStores.use(new ScriptedFaults());
        assertPublished(true, false, false);
        sql.run(publishSql("object_store"));
        assertPublished(true, true, true);
    }

    /** Simulates a canceled statement whose grace period has ended. */
    @Test
    void canceledCleanupDoesNotMaskError() throws Exception {
        sql.run(publishSql("object_store"));
        change();
        ScriptedFaults faults = rejecting(Operation.PUT_IF_ABSENT, "u/metadata/v");
        faults.before(Operation.DELETE, "", ScriptedFaults.ALWAYS, () -> {
            throw new TarnException(ErrorCode.QUERY_CANCELED, "canceled by test");
        });
        FaultyStores.use(faults);
        assertContains(
                sql.fails("08007", publishSql("object_store")),
                "Published: " + uri("t").substring("faulty-".length()) + ".");
    }

    @Test
    void unknownOutcomeKeepsFilesOfThatTableOnly() throws Exception {
        sql.run(publishSql("object_store"));
        change();
        Set<String> before = files();
        FaultyStores.use(new ScriptedFaults().fail(Operation.PUT_IF_ABSENT, "u/metadata/v", ScriptedFaults.ALWAYS));
        assertContains(
                sql.fails("08007", publishSql("object_store")),
                "Published: " + uri("t").substring("faulty-".length()) + ".",
                "Outcome unknown: " + uri("u").substring("faulty-".length()) + ".",
                "Not published: " + uri("v").substring("faulty-".length()) + ".");
        Set<String> written = files();
        written.removeAll(before);
        assertTrue(written.stream().anyMatch(file -> file.contains("/u/")), written::toString);
        assertTrue(written.stream().noneMatch(file -> file.contains("/v/")), written::toString);
    }

    @Test
    void failureDuringRetryListsPublishedTables() throws Exception {
        sql.run(publishSql("object_store"));
        change();
        Path taken = root().resolve("u/metadata/v2.metadata.json");
        ScriptedFaults faults = new ScriptedFaults();
        faults.before(Operation.PUT_IF_ABSENT, "u/metadata/v2", 1, () -> {
            Files.copy(root().resolve("u/metadata/v1.metadata.json"), taken);
            faults.reject(Operation.PUT, "u/", ScriptedFaults.ALWAYS);
        });
        FaultyStores.use(faults);
        assertContains(
                sql.fails("08007", publishSql("object_store")),
                "Published: " + uri("t").substring("faulty-".length()) + ", " + uri("v").substring("faulty-".length())
                        + ".",
                "Not published: " + uri("u").substring("faulty-".length()) + ".");
    }

    /** Injects failures, lost responses and rejections at the store calls. The nightly profile tries every pair. */
    @ParameterizedTest
    @ValueSource(strings = {"object_store", "directory"})
    void allVersionsStayReadableAfterFaultAtAnyCall(String manifestStore) throws Exception {
        ScriptedFaults noFaults = new ScriptedFaults();
        sql.run(publishSql(manifestStore));
        change();
        FaultyStores.use(noFaults);
        sql.run(publishSql(manifestStore));
        int calls = noFaults.calls().size();
        FaultyStores.use(new ScriptedFaults());
        for (int call = 0; call < calls; call += Sweep.nightlyStride(2)) {
            int index = call;
            List<Fault> kinds = List.of(
                    faults -> faults.failAt(index),
                    faults -> faults.loseResponseAt(index),
                    faults -> faults.rejectAt(index));
            int applicable = noFaults.calls().get(call).operation().isWrite() ? kinds.size() : 1;
            int stride = Sweep.nightlyStride(kinds.size());
            for (int kind = call % stride; kind < applicable; kind += stride) {
                faultAt(manifestStore, kinds.get(kind));
            }
        }
    }

    private interface Fault {
        void addTo(ScriptedFaults faults);
    }

    private void faultAt(String manifestStore, Fault fault) throws SQLException {
        locationCount++;
        sql.run(publishSql(manifestStore));
        change();
        ScriptedFaults faults = new ScriptedFaults();
        fault.addTo(faults);
        FaultyStores.use(faults);
        try {
            sql.run(publishSql(manifestStore));
        } catch (SQLException e) {
            assertTrue(Set.of("58030", "08007").contains(e.getSQLState()), e::toString);
        }
        FaultyStores.use(new ScriptedFaults());
        sql.run(publishSql(manifestStore));
        assertPublished(true, true, true);
        assertReadable();
    }

    private void assertReadable() throws SQLException {
        for (String table : TABLES) {
            for (String version : sql.column("version", "SHOW SNAPSHOTS FROM '" + uri(table) + "'")) {
                String rows = "SELECT id, x FROM snapshot('" + uri(table) + "', " + version + ")";
                assertEquals(3, sql.query(rows).size(), rows);
            }
        }
    }
}
