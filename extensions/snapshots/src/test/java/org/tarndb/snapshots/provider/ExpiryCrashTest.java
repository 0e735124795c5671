package org.tarndb.snapshots.provider;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.snapshots.testkit.FaultyStores;
import org.tarndb.snapshots.testkit.ScriptedFaults;
import org.tarndb.snapshots.testkit.SimulatedCrash;
import org.tarndb.snapshots.testkit.SqlClient;
import org.tarndb.snapshots.testkit.StoreCall;
import org.tarndb.storage.testkit.Sweep;

/**
 * Interrupts EXPIRE SNAPSHOTS at sampled store calls. Retained versions must stay readable, other versions must be
 * intact or absent, and a second run must complete the expiry.
 */
@Tag("slow")
class ExpiryCrashTest {
    private static final int VERSIONS = 4;
    private static final int TAGGED = 2;
    private static final String DATABASE = "jdbc:tarn:mem:expiry_crash";

    @TempDir
    Path directory;

    private enum Fault {
        CRASH,
        FAILURE,
        LOST_RESPONSE
    }

    private SqlClient sql;
    private final Map<Integer, List<String>> published = new TreeMap<>();
    /** The states whose rows have already been verified. */
    private final Set<String> verifiedStates = new HashSet<>();

    private String manifestStore = "";

    @BeforeEach
    void open() throws SQLException {
        sql = new SqlClient(DATABASE, SqlClient.directoryStore(directory.resolve("place/rows")));
    }

    @AfterEach
    void close() throws SQLException {
        FaultyStores.use(new ScriptedFaults());
        sql.run("SHUTDOWN");
        sql.close();
    }

    private void publishAll(String store) throws SQLException {
        manifestStore = store;
        sql.run("CREATE TABLE t (id INT PRIMARY KEY, x INT)");
        for (int id = 0; id < 20; id++) {
            sql.run("INSERT INTO t VALUES (" + id + ", 0)");
        }
        for (int version = 1; version <= VERSIONS; version++) {
            // Alternate between incremental updates and full rewrites.
            sql.run("UPDATE t SET x = " + version + (version % 2 == 0 ? " WHERE id < 3" : ""));
            sql.run("PUBLISH TABLE t TO " + location("file"));
            published.put(version, sql.query("SELECT id, x FROM t ORDER BY id"));
        }
        sql.run("CREATE TAG kept ON " + location("file").replace(" WITH", " VERSION " + TAGGED + " WITH"));
    }

    private String location(String scheme) {
        return "'" + scheme + "://" + directory.resolve("place/t") + "' WITH (manifest_store = '"
                + (scheme.equals("file") || manifestStore.equals("object_store") ? manifestStore : "faulty")
                + "')";
    }

    private String snapshot(String version) {
        return "snapshot('file://" + directory.resolve("place/t") + "?manifest_store=" + manifestStore + "'" + version
                + ")";
    }

    /** Returns the rows of a version, or null if it does not exist. */
    private @Nullable List<String> rows(String version) throws SQLException {
        try {
            return sql.query("SELECT id, x FROM " + snapshot(version) + " ORDER BY id");
        } catch (SQLException e) {
            assertEquals("42704", e.getSQLState(), e.toString());
            return null;
        }
    }

    private List<Integer> listVersions() throws SQLException {
        return sql.column("version", "SHOW SNAPSHOTS FROM " + location("file")).stream()
                .map(Integer::valueOf)
                .toList();
    }

    private void expire(ScriptedFaults faults) throws SQLException {
        FaultyStores.use(faults);
        try (SqlClient other = new SqlClient(DATABASE, SqlClient.directoryStore(directory.resolve("place/rows")))) {
            other.run("EXPIRE SNAPSHOTS FROM " + location("faulty-file").replace(" WITH", " RETAIN 1 VERSIONS WITH"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"object_store", "directory"})
    void resumesAfterFaultAtAnyCall(String store) throws Exception {
        publishAll(store);
        copy(directory.resolve("place"), directory.resolve("saved"));
        expire(new ScriptedFaults()); // caches the probe so that later runs make identical calls
        restore();
        ScriptedFaults noFaults = new ScriptedFaults();
        expire(noFaults);
        List<StoreCall> calls = List.copyOf(noFaults.calls());
        List<String> expectedFiles = files();
        assertEquals(List.of(TAGGED, VERSIONS), listVersions());
        for (int call = 0; call < calls.size(); call += Sweep.nightlyStride(5)) {
            for (Fault fault : Fault.values()) {
                // A crash at a read is equivalent to a crash after the preceding write.
                if (fault == Fault.FAILURE || calls.get(call).operation().isWrite()) {
                    runOnce(fault, call, expectedFiles);
                }
            }
        }
    }

    private void runOnce(Fault fault, int call, List<String> expectedFiles) throws Exception {
        restore();
        ScriptedFaults faults = new ScriptedFaults();
        plan(faults, fault, call);
        String id = fault + " at call " + call;
        boolean succeeded = tryToExpire(faults, id);
        assertTrue(faults.calls().size() > call, id);
        id += ", " + faults.calls().get(call);
        requireNothingIsLost(id);
        if (succeeded) {
            assertEquals(List.of(TAGGED, VERSIONS), listVersions(), id);
        }
        expire(new ScriptedFaults());
        assertEquals(List.of(TAGGED, VERSIONS), listVersions(), id);
        assertEquals(expectedFiles, files(), id);
        requireNothingIsLost(id);
    }

    /** Restores the saved directory, copying only files that differ. */
    private void restore() throws IOException {
        Path root = directory.resolve("place");
        Path saved = directory.resolve("saved");
        for (Path path : walk(root).stream().sorted(Comparator.reverseOrder()).toList()) {
            if (!Files.exists(saved.resolve(root.relativize(path)))) {
                Files.delete(path);
            }
        }
        for (Path path : walk(saved)) {
            Path copy = root.resolve(saved.relativize(path));
            if (!Files.exists(copy) || (Files.isRegularFile(path) && Files.mismatch(path, copy) >= 0)) {
                Files.copy(path, copy, StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }

    private static void plan(ScriptedFaults faults, Fault fault, int call) {
        switch (fault) {
            case CRASH -> faults.crashAt(call, false);
            case FAILURE -> faults.failAt(call);
            case LOST_RESPONSE -> faults.loseResponseAt(call);
        }
    }

    private boolean tryToExpire(ScriptedFaults faults, String id) throws SQLException {
        try {
            expire(faults);
            return true;
        } catch (SimulatedCrash e) {
            return false;
        } catch (SQLException e) {
            assertTrue(List.of("58030", "08007").contains(String.valueOf(e.getSQLState())), id + ": " + e);
            return false;
        }
    }

    private void requireNothingIsLost(String id) throws Exception {
        List<Integer> versions = listVersions();
        assertTrue(versions.containsAll(List.of(TAGGED, VERSIONS)), id + ": " + versions);
        if (!verifiedStates.add(files() + " " + versions)) {
            return; // this state was already verified
        }
        for (int version : versions) {
            assertEquals(published.get(version), rows(", " + version), id + ", version " + version);
        }
        assertEquals(published.get(VERSIONS), rows(""), id);
        assertEquals(published.get(TAGGED), rows(", 'kept'"), id);
    }

    /** Lists file names and sizes, excluding staging manifests and metadata added by tagging or expiry. */
    private List<String> files() throws IOException {
        Path table = directory.resolve("place/t");
        List<String> files = new ArrayList<>();
        for (Path file : walk(table)) {
            String name = table.relativize(file).toString();
            if (Files.isRegularFile(file) && !name.matches("metadata/v[5-9]\\.metadata\\.json|.*\\.json-.*")) {
                files.add(name + ", " + Files.size(file) + " bytes");
            }
        }
        files.sort(null);
        return files;
    }

    private static void copy(Path from, Path to) throws IOException {
        for (Path path : walk(from)) {
            Files.copy(path, to.resolve(from.relativize(path)));
        }
    }

    private static List<Path> walk(Path tree) throws IOException {
        try (Stream<Path> paths = Files.walk(tree)) {
            return paths.toList();
        }
    }
}
