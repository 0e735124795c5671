package org.tarndb.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs interleavings of a migration and a writer that once lost writes, embedded and over the network. */
class MigrationSessionsTest {
    private static final String WAITS = "SELECT count(*) FROM information_schema.tarn_locks WHERE is_granted = 'NO'";

    static Stream<Arguments> scripts() throws IOException {
        return Stream.of(Files.readString(Path.of("src/test/resources/migration-sessions.txt"))
                        .split("\n\n"))
                .skip(1)
                .flatMap(script -> Stream.of("off", "prefer", "require")
                        .flatMap(setting -> Stream.of("embedded", "simple", "extended")
                                .map(protocol -> Arguments.of(script, setting, protocol))));
    }

    @ParameterizedTest(name = "{index}: {1}, {2}")
    @MethodSource("scripts")
    void losesNoWrite(String script, String setting, String protocol) throws SQLException {
        String address = "mem:" + UUID.randomUUID();
        ExecutorService threads = Executors.newCachedThreadPool();
        try (TestServer server = new TestServer(address + ";listen=0");
                Connection migration = connect(server, address, protocol);
                Connection writer = connect(server, address, protocol)) {
            TestServer.run(migration, "SET online_ddl = " + setting);
            TestServer.run(writer, "SET lock_timeout = 0"); // It may wait for several statements in a cold JVM.
            CompletableFuture<?> write = CompletableFuture.completedFuture("");
            boolean rejected = false;
            for (String line : script.lines().skip(1).toList()) {
                if (line.startsWith("M")) {
                    rejected = rejected || !runUnlessRejected(migration, line, setting);
                    continue;
                }
                write.join();
                write = CompletableFuture.runAsync(() -> run(writer, line), threads);
                while (!write.isDone() && server.run(WAITS).equals("0")) {
                    LockSupport.parkNanos(1_000_000);
                }
            }
            write.join();
        } finally {
            threads.shutdownNow();
        }
    }

    /** The writer would fail with a lock timeout if the migration made it wait. */
    @ParameterizedTest
    @ValueSource(strings = {"simple", "extended"})
    void dataStatementsRunOnline(String protocol) throws SQLException {
        try (TestServer server = new TestServer("mem:;listen=0");
                Connection migration = server.connect("options=-c%20online_ddl=require&preferQueryMode=" + protocol);
                PreparedStatement fill = migration.prepareStatement("UPDATE t SET m = n + ?")) {
            server.run("CREATE TABLE t (id int PRIMARY KEY, n int); CREATE TABLE old AS SELECT 1 AS id");
            server.run("INSERT INTO t SELECT i, i FROM generate_series(1, 2100) i");
            migration.setAutoCommit(false);
            fill.setInt(1, 10);
            for (String missing : List.of("NULL", "0")) {
                TestServer.run(migration, "ALTER TABLE t ADD m int");
                fill.executeUpdate();
                server.run("DELETE FROM t WHERE id <= 1");
                TestServer.run(migration, """
        ALTER TABLE t ALTER m SET NOT NULL; DELETE FROM t WHERE n > 2090;
        CREATE TABLE copy AS SELECT id, m FROM t; TRUNCATE old; INSERT INTO old SELECT id FROM t""");
                server.run("INSERT INTO t VALUES (0, " + missing + "); INSERT INTO old VALUES (-1)");
                if (missing.equals("NULL")) {
                    TestServer.assertState("23502", migration::commit);
                } else {
                    migration.commit();
                }
            }
            migration.setAutoCommit(true);
            TestServer.run(migration, "UPDATE t SET m = m + 1 ONLINE");
            assertEquals(
                    "2090,2090,2090",
                    server.run(
                            "SELECT count(*) FILTER (WHERE m = id + 11) FROM t"
                                    + " UNION ALL SELECT count(*) FROM copy WHERE m = id + 10 UNION ALL SELECT count(*) FROM old"));
        }
    }

    private static Connection connect(TestServer server, String address, String protocol) throws SQLException {
        return protocol.equals("embedded")
                ? DriverManager.getConnection("jdbc:tarn:" + address)
                : server.connect("preferQueryMode=" + protocol);
    }

    /** Returns false after rolling back a migration that {@code require} has rejected. */
    private static boolean runUnlessRejected(Connection migration, String line, String setting) {
        try {
            run(migration, line);
            return true;
        } catch (CompletionException e) {
            if (!(setting.equals("require")
                    && e.getCause() instanceof SQLException error
                    && "0A000".equals(error.getSQLState()))) {
                throw e;
            }
            run(migration, "M: ROLLBACK");
            return false;
        }
    }

    private static void run(Connection connection, String line) {
        String[] step = line.substring("M: ".length()).split(" --> ", 2);
        try {
            String values = TestServer.run(connection, step[0]);
            assertEquals(step.length > 1 ? step[1] : values, values, line);
        } catch (SQLException e) {
            throw new CompletionException(line, e);
        }
    }
}
