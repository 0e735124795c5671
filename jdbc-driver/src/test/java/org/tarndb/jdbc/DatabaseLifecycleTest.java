package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.jdbc.Sql.assertState;
import static org.tarndb.jdbc.Sql.column;
import static org.tarndb.jdbc.Sql.run;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.tarndb.storage.testkit.ChildJvm;

/** Tests how connections share a database, and when the database opens and closes. */
class DatabaseLifecycleTest {
    @TempDir
    Path directory;

    private static Connection connect(String url) throws SQLException {
        return DriverManager.getConnection(url);
    }

    private String url() {
        return "jdbc:tarn:" + directory.resolve("db");
    }

    private static void create(Connection connection) throws SQLException {
        run(connection, "CREATE TABLE t (id INT PRIMARY KEY)");
        run(connection, "INSERT INTO t VALUES (1)");
    }

    private static List<?> ids(Connection connection) throws SQLException {
        return column(connection, "SELECT id FROM t");
    }

    @Test
    void unnamedMemoryDatabaseIsPrivate() throws Exception {
        try (Connection first = connect("jdbc:tarn:mem:");
                Connection second = connect("jdbc:tarn:mem:")) {
            create(first);
            assertState("42P01", () -> run(second, "INSERT INTO t VALUES (1)"));
        }
    }

    @Test
    void namedMemoryDatabaseOutlivesConnections() throws Exception {
        try (Connection connection = connect("jdbc:tarn:mem:outlives")) {
            create(connection);
        }
        try (Connection connection = connect("jdbc:tarn:mem:outlives");
                Connection other = connect("jdbc:tarn:mem:OUTLIVES")) {
            assertEquals(List.of(1), ids(connection));
            assertState("42P01", () -> run(other, "INSERT INTO t VALUES (1)"));
            run(connection, "SHUTDOWN");
            run(other, "SHUTDOWN");
        }
        try (Connection connection = connect("jdbc:tarn:mem:outlives")) {
            create(connection);
            run(connection, "SHUTDOWN");
        }
    }

    @Test
    void shutdownEndsAllConnections() throws Exception {
        Connection first = connect("jdbc:tarn:mem:ended");
        Connection second = connect("jdbc:tarn:mem:ended");
        create(first);
        second.setAutoCommit(false);
        run(second, "INSERT INTO t VALUES (2)");
        run(first, "SHUTDOWN");
        for (Connection connection : List.of(first, second)) {
            assertFalse(connection.isValid(1));
            assertState("08006", () -> run(connection, "INSERT INTO t VALUES (3)"));
            connection.close();
            assertTrue(connection.isClosed());
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "requires symbolic links")
    void equivalentPathsShareDatabase() throws Exception {
        Files.createDirectories(directory.resolve("db"));
        Path link = Files.createSymbolicLink(directory.resolve("link"), directory.resolve("db"));
        try (Connection first = connect(url());
                Connection dotted = connect("jdbc:tarn:" + directory + "/./x/../db/");
                Connection linked = connect("jdbc:tarn:" + link)) {
            create(first);
            assertEquals(List.of(1), ids(dotted));
            assertEquals(List.of(1), ids(linked));
        }
    }

    @Test
    void resolvesRelativePath() throws Exception {
        Path relative = Path.of("").toAbsolutePath().relativize(directory.resolve("db"));
        try (Connection first = connect(url());
                Connection second = connect("jdbc:tarn:" + relative)) {
            create(first);
            assertEquals(List.of(1), ids(second));
        }
    }

    @Test
    void lastConnectionClosesDatabase() throws Exception {
        try (Connection first = connect(url())) {
            create(first);
            connect(url()).close();
            assertEquals(List.of(1), ids(first));
            assertTrue(isLockedForOtherProcesses());
        }
        assertFalse(isLockedForOtherProcesses());
        try (Connection reopened = connect(url())) {
            assertEquals(List.of(1), ids(reopened));
        }
    }

    @Test
    void keepOpenRequiresShutdown() throws Exception {
        try (Connection connection = connect(url() + ";keep_open=true")) {
            create(connection);
        }
        assertTrue(isLockedForOtherProcesses());
        try (Connection connection = connect(url())) {
            run(connection, "SHUTDOWN");
        }
        assertFalse(isLockedForOtherProcesses());
    }

    /** Returns whether a separate process finds the database in use. */
    private boolean isLockedForOtherProcesses() throws Exception {
        Process process = ChildJvm.of(OtherProcess.class.getName(), url())
                .redirectErrorStream(true)
                .start();
        StringBuilder log = new StringBuilder();
        try (BufferedReader output =
                new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
            output.lines().forEach(line -> log.append(line).append('\n'));
        }
        int status = process.waitFor();
        assertTrue(status == OtherProcess.OPENED || status == OtherProcess.IN_USE, log.toString());
        if (status == OtherProcess.IN_USE) {
            assertTrue(log.toString().startsWith("08001 "), log.toString());
            assertTrue(log.toString().contains(directory.resolve("db").toString()), log.toString());
        }
        return status == OtherProcess.IN_USE;
    }

    /** A program that tries to open the database and reports the outcome in its exit status. */
    static final class OtherProcess {
        static final int OPENED = 10;
        static final int IN_USE = 11;

        private OtherProcess() {}

        public static void main(String[] arguments) {
            int status = IN_USE;
            try (Connection connection = connect(arguments[0])) {
                status = connection.isValid(1) ? OPENED : 1;
            } catch (SQLTransientConnectionException e) {
                System.out.println(e.getSQLState() + " " + e.getMessage());
            } catch (SQLException e) {
                e.printStackTrace(System.out);
                status = 2;
            }
            System.exit(status);
        }
    }

    @Test
    void rejectsRegularFile() throws Exception {
        Path file = Files.writeString(directory.resolve("db"), "not a directory");
        SQLException e = assertState("08001", () -> connect(url()));
        assertTrue(String.valueOf(e.getMessage()).contains(file.toString()), e.getMessage());
        assertTrue(String.valueOf(e.getMessage()).contains("is not a directory"), e.getMessage());
        assertEquals("not a directory", Files.readString(file));
        assertState("08001", () -> connect(url() + "/below"));
    }

    @Test
    void rejectsConflictingDatabaseProperties() throws Exception {
        try (Connection first = connect(url() + ";lock_timeout=5s")) {
            SQLException e = assertState("08001", () -> connect(url() + ";lock_timeout=6s"));
            assertTrue(String.valueOf(e.getMessage()).contains("lock_timeout=5s"), e.getMessage());
            assertTrue(String.valueOf(e.getMessage()).contains("lock_timeout=6s"), e.getMessage());
            assertState("08001", () -> connect(url() + ";sync=off"));
            connect(url() + ";lock_timeout=5s;sync=sync").close();
            connect(url() + ";isolation=repeatable_read;user=me").close();
            assertTrue(first.isValid(1));
        }
        connect(url() + ";lock_timeout=6s").close();
    }

    @Test
    void failedConnectReleasesDatabase() throws Exception {
        assertState("3F000", () -> connect(url() + ";schema=nowhere"));
        assertFalse(isLockedForOtherProcesses());
    }

    @Test
    void opensAndClosesConcurrently() throws Exception {
        try (Connection connection = connect(url())) {
            run(connection, "CREATE TABLE t (id INT PRIMARY KEY)");
        }
        int threads = 4;
        int rounds = 10;
        CyclicBarrier start = new CyclicBarrier(threads);
        ExecutorService executor = Executors.newFixedThreadPool(threads);
        try {
            List<Future<?>> futures = new ArrayList<>();
            for (int thread = 0; thread < threads; thread++) {
                int first = thread * rounds;
                futures.add(executor.submit(() -> {
                    start.await();
                    for (int i = 0; i < rounds; i++) {
                        try (Connection connection = connect(url());
                                PreparedStatement insert = connection.prepareStatement("INSERT INTO t VALUES (?)")) {
                            insert.setInt(1, first + i);
                            insert.executeUpdate();
                        }
                    }
                    return null;
                }));
            }
            for (Future<?> future : futures) {
                future.get();
            }
        } finally {
            executor.shutdownNow();
        }
        try (Connection connection = connect(url())) {
            assertEquals(threads * rounds, ids(connection).size());
        }
    }

    @Test
    void dataSourceOpensConnections() throws Exception {
        TarnDataSource source = new TarnDataSource("jdbc:tarn:mem:source;keep_open=true");
        try (Connection first = source.getConnection();
                Connection second = source.getConnection("me", "secret");
                Statement statement = first.createStatement()) {
            create(first);
            assertEquals(List.of(1), ids(second));
            assertEquals("me", second.getMetaData().getUserName());
            statement.execute("SHUTDOWN");
        }
        assertState("08001", () -> new TarnDataSource().getConnection());
        assertState("08001", () -> new TarnDataSource("jdbc:other:x").getConnection());
    }

    @Test
    void driverIsDiscoveredAndDescribesProperties() throws Exception {
        assertInstanceOf(TarnDriver.class, DriverManager.getDriver("jdbc:tarn:mem:"));
        TarnDriver driver = new TarnDriver();
        assertEquals(null, driver.connect("jdbc:other:x", null));
        var properties = driver.getPropertyInfo("jdbc:tarn:mem:;sync=off", null);
        for (var property : properties) {
            assertFalse(property.description.isEmpty(), property.name);
            if (property.name.equals("sync")) {
                assertEquals("off", property.value);
                assertEquals(List.of("sync", "interval", "off"), List.of(property.choices));
            }
        }
        assertState("08001", () -> connect("jdbc:tarn:mem:;nosuch=1"));
    }

    @Test
    void staleConnectionKeepsSpillFilesOfReopenedDatabase(@TempDir Path files) throws SQLException {
        String url = "jdbc:tarn:" + files + ";sync=off;memory_limit=1MB";
        String query = "SELECT md5(i::text), count(*) FROM generate_series(1, 20000) i GROUP BY 1";
        Connection stale = DriverManager.getConnection(url);
        assertTrue(stale.createStatement().executeQuery(query).next());
        Sql.run(DriverManager.getConnection(url), "SHUTDOWN");
        try (Connection current = DriverManager.getConnection(url)) {
            ResultSet rows = current.createStatement().executeQuery(query);
            assertTrue(rows.next());
            stale.close();
            assertEquals(19_999, Sql.column(rows, 1).size());
        }
    }
}
