package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.jdbc.Sql.assertState;
import static org.tarndb.jdbc.Sql.column;
import static org.tarndb.jdbc.Sql.run;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.planner.registry.DatabaseRegistry;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.env.SimulatedFileSystem.Fault;
import org.tarndb.storage.env.SimulatedFileSystem.Operation;
import org.tarndb.txn.Database;

/** Tests index builds that exceed their memory limit and spill to disk, including when the disk is full. */
@Timeout(60)
@Tag("slow")
class SpillingBuildTest {
    private static final int KEY_LENGTH = 8000;
    private static final String ONLINE = "CREATE UNIQUE INDEX i ON t (v) ONLINE WITH (memory = '1MB')";
    private static final String VIEW = " FROM information_schema.tarn_jobs ORDER BY started, id";
    private static final Path DATABASE_DIRECTORY = Path.of("/db").toAbsolutePath();
    private static final Path TEMP_DIRECTORY = DATABASE_DIRECTORY.resolve("tmp");

    @TempDir
    private Path directory;

    private final SimulatedFileSystem files = new SimulatedFileSystem();
    private final MergeBlocker merges = new MergeBlocker();
    private Connection connection;

    @BeforeEach
    void openOnSimulatedFiles() throws SQLException {
        openSimulated(merges.files());
    }

    /** Switches from the simulated file system to the real one. */
    private void openOnRealFiles(String properties) throws SQLException {
        close();
        connection = DriverManager.getConnection("jdbc:tarn:" + directory + properties);
    }

    private void openSimulated(FileSystem fileSystem) throws SQLException {
        DatabaseRegistry.registerInMemory(
                "spilling",
                (url, options) -> Database.open(DATABASE_DIRECTORY, Env.system().withFiles(fileSystem), options));
        connection = DriverManager.getConnection("jdbc:tarn:mem:spilling");
    }

    @AfterEach
    void close() throws SQLException {
        run(connection, "SHUTDOWN");
        connection.close();
    }

    /** Inserts rows whose index keys have the specified length and sort differently from the primary key. */
    private void fill(int rows, int length) throws SQLException {
        run(connection, "CREATE TABLE t (id INT PRIMARY KEY, v VARCHAR)");
        try (PreparedStatement insert = connection.prepareStatement("INSERT INTO t VALUES (?, ?)")) {
            for (int id = 0; id < rows; id++) {
                insert.setInt(1, id);
                insert.setString(2, value(id, length));
                insert.addBatch();
                if (id % 100 == 99) {
                    insert.executeBatch();
                }
            }
            insert.executeBatch();
        }
    }

    private static String value(int id, int length) {
        String start = new StringBuilder().append(100_000 + id).reverse().toString();
        return start + "x".repeat(length - start.length());
    }

    private List<?> view(String columns) throws SQLException {
        return column(connection, "SELECT " + columns + VIEW);
    }

    /** Verifies the index with CHECK TABLE and with a query. */
    private void assertConsistent(int rows) throws SQLException {
        assertTrue(column(connection, "CHECK TABLE t").stream().allMatch("OK"::equals));
        assertEquals(List.of((long) rows), column(connection, "SELECT count(*) FROM t WHERE v >= ''"));
        assertEquals(
                List.of("ACTIVE"),
                column(connection, "SELECT state FROM information_schema.indexes WHERE index_name = 'i'"));
    }

    private static List<Path> list(Path path) throws IOException {
        try (Stream<Path> found = Files.list(path)) {
            return found.toList();
        }
    }

    private void assertNoTemporaryFiles() {
        assertEquals(
                List.of(),
                files.allFiles().stream()
                        .filter(file -> file.startsWith(TEMP_DIRECTORY))
                        .toList());
    }

    @Test
    void buildsIndexTenTimesItsMemoryLimit() throws SQLException, IOException {
        int rows = 1_300;
        openOnRealFiles(";sync=off");
        fill(rows, KEY_LENGTH);
        run(connection, ONLINE);
        assertEquals(List.of("DONE"), view("phase"));
        long spilled = (Long) view("spilled_bytes").get(0);
        assertTrue(spilled > (long) rows * KEY_LENGTH && spilled < 2L * rows * KEY_LENGTH, "spilled " + spilled);
        assertEquals(List.of(), list(directory.resolve("tmp")));
        assertConsistent(rows);
    }

    /** A build that requests more memory than is available must spill instead of failing. */
    @Test
    void spillsWhenRequestedMemoryIsUnavailable() throws SQLException, IOException {
        int rows = 3_000;
        openOnRealFiles(";sync=off;memory_limit=2MB");
        fill(rows, 1000);
        run(connection, "CREATE UNIQUE INDEX i ON t (v) ONLINE WITH (memory = '1GB')");
        assertEquals(List.of("DONE"), view("phase"));
        long spilled = (Long) view("spilled_bytes").get(0);
        assertTrue(spilled > rows * 1000L, "spilled " + spilled);
        assertEquals(List.of(0L), column(connection, "SELECT transaction_bytes FROM information_schema.tarn_database"));
        assertEquals(List.of(), list(directory.resolve("tmp")));
        assertConsistent(rows);
    }

    /** The disk fills up at the first write or after several. The statement succeeds once space is available again. */
    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                ONLINE + "; 0; true",
                ONLINE + "; 25; true",
                "CREATE INDEX i ON t (v) WITH (memory = '1MB'); 25; false",
                "ALTER TABLE t ADD CONSTRAINT i UNIQUE (v) ONLINE WITH (memory = '1MB'); 25; true",
            })
    void failsCleanlyWhenDiskIsFull(String sql, int successfulWrites, boolean online) throws SQLException {
        int rows = 320;
        fill(rows, KEY_LENGTH);
        files.fail(
                Operation.WRITE, TEMP_DIRECTORY + "/*", successfulWrites, SimulatedFileSystem.ALWAYS, Fault.DISK_FULL);
        assertState("53100", () -> run(connection, sql));
        assertEquals(online ? List.of("FAILED 53100") : List.of(), view("phase || ' ' || sql_state"));
        assertEquals(
                List.of(),
                column(connection, "SELECT index_name FROM information_schema.indexes WHERE index_name = 'i'"));
        assertNoTemporaryFiles();
        run(connection, "INSERT INTO t VALUES (" + rows + ", 'y')");
        files.clearFaults();
        run(connection, sql);
        assertConsistent(rows + 1);
        assertNoTemporaryFiles();
        run(connection, "SHUTDOWN");
        connection.close();
        openSimulated(files.kill());
        assertConsistent(rows + 1);
    }

    @Test
    void failedReindexKeepsOldIndex() throws SQLException {
        int rows = 320;
        fill(rows, KEY_LENGTH);
        run(connection, ONLINE);
        files.fail(Operation.WRITE, TEMP_DIRECTORY + "/*", 5, SimulatedFileSystem.ALWAYS, Fault.DISK_FULL);
        assertState("53100", () -> run(connection, "REINDEX INDEX i ONLINE WITH (memory = '1MB')"));
        assertEquals(List.of("INDEX DONE", "REINDEX FAILED"), view("kind || ' ' || phase"));
        assertNoTemporaryFiles();
        assertConsistent(rows);
    }

    /** A file system hook that holds a build in its merge phase by blocking reads of temporary files. */
    private final class MergeBlocker implements AutoCloseable {
        private volatile boolean enabled;
        private final CountDownLatch reached = new CountDownLatch(1);
        private final CountDownLatch released = new CountDownLatch(1);

        FileSystem files() {
            return (FileSystem) Proxy.newProxyInstance(
                    FileSystem.class.getClassLoader(),
                    new Class<?>[] {FileSystem.class},
                    (proxy, method, arguments) -> {
                        if (enabled && method.getName().equals("open") && isReadOfTemporary(arguments)) {
                            reached.countDown();
                            released.await();
                        }
                        try {
                            return method.invoke(files, arguments);
                        } catch (InvocationTargetException e) {
                            throw e.getTargetException();
                        }
                    });
        }

        void hold() {
            enabled = true;
        }

        void awaitBlocked() throws InterruptedException {
            reached.await();
        }

        /** Unblocks the build. */
        @Override
        public void close() {
            released.countDown();
        }

        private boolean isReadOfTemporary(Object[] openArguments) {
            return ((Path) openArguments[0]).startsWith(TEMP_DIRECTORY) && openArguments[1] == FileSystem.OpenMode.READ;
        }
    }

    private void awaitState(String phaseAndWait) throws SQLException {
        Sql.await(() -> view("phase || ' ' || coalesce(wait_reason, '')").equals(List.of(phaseAndWait)));
    }

    /** A pause during the sort keeps the scanned rows, whereas a cancel discards them. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void pausesOrCancelsDuringSort(boolean pause) throws SQLException, InterruptedException {
        int rows = 320;
        fill(rows, KEY_LENGTH);
        try (MergeBlocker held = merges) {
            held.hold();
            run(connection, ONLINE.replace("ONLINE", "ONLINE NOWAIT"));
            held.awaitBlocked();
            assertEquals(List.of("SORTING"), view("phase"));
            long spilled = (Long) view("spilled_bytes").get(0);
            assertTrue(spilled > (long) rows * KEY_LENGTH, "all entries should be spilled: " + spilled);
            if (pause) {
                run(connection, "ALTER JOB i PAUSE");
            } else {
                // The cancel takes effect, but the statement times out waiting for the blocked merge.
                try (PreparedStatement cancel = connection.prepareStatement("ALTER JOB i CANCEL")) {
                    cancel.setQueryTimeout(1);
                    assertState("08007", cancel::execute);
                }
            }
            assertEquals(List.of(pause ? "PAUSED" : "SORTING"), view("phase"));
        }
        if (pause) {
            awaitState("PAUSED RESUME");
            assertEquals(List.of(rows), view("CAST(rows_done AS INT)"));
            run(connection, "ALTER JOB i RESUME");
            awaitState("DONE ");
            assertConsistent(rows);
        } else {
            awaitState("CANCELED ");
            assertEquals(
                    List.of(),
                    column(connection, "SELECT index_name FROM information_schema.indexes WHERE index_name = 'i'"));
        }
        assertNoTemporaryFiles();
    }
}
