package org.tarndb.snapshots.provider;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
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
import org.tarndb.snapshots.testkit.StoreCall;
import org.tarndb.snapshots.testkit.StoreCall.Operation;
import org.tarndb.snapshots.testkit.StoreFaults;
import org.tarndb.storage.testkit.Sweep;

/**
 * Publishes and expires concurrently before sampled store calls of a statement. The statement must succeed or report a
 * missing version, never corruption.
 */
@Tag("slow")
class ConcurrentExpirySqlTest {
    private static final int ROWS = 20;

    @TempDir
    Path directory;

    private SqlClient sql;
    private SqlClient other;
    private int locationCount;

    @BeforeEach
    void open() throws SQLException {
        String url = "jdbc:tarn:mem:expired_while_read";
        sql = new SqlClient(url);
        other = new SqlClient(url);
        sql.run("CREATE TABLE t (id INT PRIMARY KEY, x INT)");
    }

    @AfterEach
    void close() throws SQLException {
        FaultyStores.use(new ScriptedFaults());
        other.close();
        sql.run("SHUTDOWN");
        sql.close();
    }

    /** Runs an action before {@code times} consecutive store calls, starting at the zero-based call {@code from}. */
    private static final class Interference implements StoreFaults {
        private final int from;
        private final int times;
        private final ScriptedFaults.Action action;
        private final AtomicInteger calls = new AtomicInteger();
        private volatile boolean running;

        Interference(int from, int times, ScriptedFaults.Action action) {
            this.from = from;
            this.times = times;
            this.action = action;
        }

        @Override
        public void before(StoreCall call) throws IOException {
            if (running || call.target().contains("version-hint")) {
                return; // ignore the action's own calls, and the hint, which cannot affect the outcome
            }
            int number = calls.getAndIncrement();
            if (number >= from && number < from + times) {
                running = true;
                action.run();
                running = false;
            }
        }

        @Override
        public void after(StoreCall call) {}

        boolean wasReached() {
            return calls.get() > from;
        }
    }

    private String at(String name) {
        return "'faulty-file://" + directory.resolve(name) + "'";
    }

    /** Publishes a table with several data files, manifests and deletes. Returns its latest version. */
    private int publish(String name, int files) throws SQLException {
        FaultyStores.use(new ScriptedFaults());
        sql.run("DELETE FROM t");
        for (int file = 0; file < files; file++) {
            for (int id = file; id < ROWS; id += files) {
                sql.run("INSERT INTO t VALUES (" + id + ", 1)");
            }
            sql.run("PUBLISH TABLE t TO " + at(name));
        }
        sql.run("DELETE FROM t WHERE id = 3", "PUBLISH TABLE t TO " + at(name));
        return files + 1;
    }

    private void replaceAndExpire(String name) {
        try {
            sql.run("UPDATE t SET x = x + 1", "PUBLISH TABLE t TO " + at(name));
            sql.run("EXPIRE SNAPSHOTS FROM " + at(name) + " RETAIN 1 VERSIONS");
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    /**
     * Runs a statement with an expiry at sampled store calls and returns the unexpected errors. {@code #at} and
     * {@code #version} are placeholders.
     */
    private List<String> unexpectedErrors(String text, int files, int times) throws SQLException {
        List<String> unexpectedErrors = new ArrayList<>();
        boolean isDone = false;
        for (int call = 0; !isDone; call += Sweep.nightlyStride(5)) {
            String name = "t" + locationCount++;
            int version = publish(name, files);
            Interference interference = new Interference(call, times, () -> replaceAndExpire(name));
            String statement = text.replace("#at", at(name)).replace("#version", String.valueOf(version));
            if (statement.startsWith("PUBLISH")) {
                sql.run("UPDATE t SET x = 100 WHERE id = 4");
            }
            FaultyStores.use(interference);
            try {
                other.run(statement);
            } catch (SQLException e) {
                String message = String.valueOf(e.getMessage());
                boolean isExpired = "42704".equals(e.getSQLState()) && message.contains("version " + version);
                if (!isExpired || !text.contains("#version")) {
                    unexpectedErrors.add(call + ": " + e.getSQLState() + " " + message);
                }
            }
            FaultyStores.use(new ScriptedFaults());
            if (statement.startsWith("PUBLISH")) {
                assertEquals(
                        sql.query("SELECT * FROM t ORDER BY id"),
                        sql.query("SELECT * FROM snapshot(" + at(name) + ") ORDER BY id"));
            }
            isDone = !interference.wasReached();
            assertTrue(call > 0 || !isDone, statement);
        }
        return unexpectedErrors;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT * FROM snapshot(#at, #version) WHERE x < 2",
                "SHOW SNAPSHOTS FROM #at",
                "CREATE TAG kept ON #at VERSION #version",
                "EXPIRE SNAPSHOTS FROM #at RETAIN 1 VERSIONS",
                "EXPIRE SNAPSHOTS FROM #at RETAIN 2 VERSIONS",
                "PUBLISH TABLE t TO #at"
            })
    void concurrentExpiryIsNotReportedAsCorruption(String statement) throws Exception {
        for (int times : Sweep.sample(List.of(1, 2), 2)) {
            assertEquals(List.of(), unexpectedErrors(statement, 2, times));
        }
    }

    @Test
    void concurrentlyDeletedTableIsReportedAsMissing() throws Exception {
        boolean isDone = false;
        for (int call = 0; !isDone; call++) {
            String name = "t" + locationCount++;
            publish(name, 2);
            Interference interference = new Interference(call, 1, () -> deleteAll(directory.resolve(name)));
            FaultyStores.use(interference);
            try {
                other.query("SELECT * FROM snapshot(" + at(name) + ", 3) WHERE x < 2");
            } catch (SQLException e) {
                assertEquals("42704", e.getSQLState(), call + ": " + e);
            }
            isDone = !interference.wasReached();
        }
    }

    private static void deleteAll(Path name) throws IOException {
        try (Stream<Path> files = Files.walk(name)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    @Test
    void reportsStoreFailureDuringExpiryCheck() throws Exception {
        String name = "t" + locationCount++;
        publish(name, 2);
        ScriptedFaults faults = new ScriptedFaults();
        faults.before(Operation.GET, "data/", 1, () -> {
            replaceAndExpire(name);
            faults.fail(Operation.LIST, "", ScriptedFaults.ALWAYS);
        });
        FaultyStores.use(faults);
        SQLException failed = assertThrows(
                SQLException.class, () -> other.query("SELECT * FROM snapshot(" + at(name) + ", 3) WHERE x < 2"));
        assertEquals("58030", failed.getSQLState(), failed.toString());
    }

    /** Ten manifests are enough for Iceberg's worker pool to be used. */
    @ParameterizedTest
    @ValueSource(strings = "SELECT * FROM snapshot(#at, #version) WHERE x < 2")
    void handlesExpiryDuringParallelManifestReads(String statement) throws Exception {
        assertEquals(List.of(), unexpectedErrors(statement, 10, 1));
    }
}
