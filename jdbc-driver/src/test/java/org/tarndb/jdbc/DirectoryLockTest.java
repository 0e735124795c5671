package org.tarndb.jdbc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.testkit.ChildJvm;
import org.tarndb.txn.check.DirectoryCheck;

/** Tests that a directory has one writer, whatever the application does with its files. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "concerns POSIX locks")
class DirectoryLockTest {
    @TempDir
    Path temporary;

    /** Runs statements in a database, prints the SQLSTATE, and exits without closing the database. */
    static final class Writer {
        public static void main(String[] args) {
            try {
                Sql.run(DriverManager.getConnection("jdbc:tarn:" + args[0]), args[1]);
                System.out.print("00000");
            } catch (SQLException e) {
                System.out.print(e.getSQLState());
            }
            System.out.flush();
            Runtime.getRuntime().halt(0);
        }
    }

    private String runElsewhere(String name, String sql) throws Exception {
        Process writer = ChildJvm.of(
                        Writer.class.getName(), temporary.resolve(name).toString(), sql)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String state = new String(writer.getInputStream().readAllBytes(), UTF_8);
        writer.waitFor();
        return state;
    }

    private Connection connect() throws SQLException {
        return DriverManager.getConnection("jdbc:tarn:" + temporary.resolve("db"));
    }

    private Connection create() throws SQLException {
        Connection connection = connect();
        Sql.run(connection, "CREATE TABLE t (id int PRIMARY KEY); INSERT INTO t VALUES (1)");
        return connection;
    }

    private void copy(String from, String to) throws IOException {
        Path source = temporary.resolve(from);
        try (Stream<Path> paths = Files.walk(source)) {
            for (Path path : paths.toList()) {
                Files.copy(path, temporary.resolve(to).resolve(source.relativize(path)));
            }
        }
    }

    private void replaceProcessId(long pid) throws IOException {
        Path owner = temporary.resolve("db/tarn.owner");
        List<String> lines = new ArrayList<>(Files.readAllLines(owner));
        lines.set(1, Long.toString(pid));
        Files.write(owner, lines);
    }

    private void assertRows(Object... ids) throws SQLException {
        Path directory = temporary.resolve("db");
        assertEquals(List.of(), DirectoryCheck.run(Env.system(), directory).problems());
        try (Connection connection = connect()) {
            assertEquals(List.of(ids), Sql.column(connection, "SELECT id FROM t ORDER BY 1"));
        }
    }

    @Test
    void exclusionSurvivesCopyAndDeletedLockFile() throws Exception {
        try (Connection owner = create()) {
            copy("db", "copy");
            assertEquals("08001", runElsewhere("db", "INSERT INTO t VALUES (2)"));
            Files.delete(temporary.resolve("db/tarn.lock"));
            assertEquals("08001", runElsewhere("db", "INSERT INTO t VALUES (2)"));
            Sql.run(owner, "INSERT INTO t VALUES (3)");
        }
        assertRows(1, 3);
    }

    @Test
    @Tag("slow")
    void copyOfOpenDirectoryOpensWhileOriginalIsOpen() throws Exception {
        try (Connection owner = create()) {
            copy("db", "copy");
            assertEquals("00000", runElsewhere("copy", "INSERT INTO t VALUES (2)"));
            Sql.run(owner, "INSERT INTO t VALUES (3)");
        }
        assertRows(1, 3);
    }

    @Test
    @Tag("slow")
    void crashNeedsNoCleanupEvenIfProcessIdIsReused() throws Exception {
        create().close();
        assertEquals("00000", runElsewhere("db", "INSERT INTO t VALUES (2)"));
        replaceProcessId(ProcessHandle.current().pid());
        assertEquals("00000", runElsewhere("db", "INSERT INTO t VALUES (3)"));
        replaceProcessId(ProcessHandle.current().pid());
        assertRows(1, 2, 3);
    }

    /** The changed ID makes the owner as invisible as a process in another PID namespace. */
    @ParameterizedTest
    @Tag("slow")
    @ValueSource(strings = {"INSERT INTO t VALUES (3)", "CHECKPOINT", ""})
    void invisibleOwnerStopsWritingAfterTakeover(String sql) throws Exception {
        try (Connection owner = create()) {
            copy("db", "copy");
            replaceProcessId(Integer.MAX_VALUE);
            assertEquals("00000", runElsewhere("db", "INSERT INTO t VALUES (2)"));
            if (!sql.isEmpty()) {
                SQLException error = assertThrows(SQLException.class, () -> Sql.run(owner, sql));
                assertTrue(String.valueOf(error.getMessage()).contains("lost the lock"), error::toString);
            }
        } catch (SQLException e) {
            assertTrue(String.valueOf(e.getMessage()).contains("lost the lock"), e::toString);
        }
        assertRows(1, 2);
    }

    @Test
    void formerOwnerServesNoStaleRows() throws Exception {
        try (Connection owner = create();
                PreparedStatement query = owner.prepareStatement("TABLE t")) {
            query.executeQuery().close();
            Files.delete(temporary.resolve("db/tarn.lock"));
            Files.delete(temporary.resolve("db/tarn.owner"));
            assertEquals("00000", runElsewhere("db", "INSERT INTO t VALUES (2)"));
            Sql.assertState("08001", query::executeQuery);
            Sql.assertState("08001", () -> Sql.run(owner, "DELETE FROM t WHERE id = 2"));
            Sql.assertState("08001", () -> Sql.column(owner, "SELECT count(*) FROM t"));
            assertThrows(SQLException.class, () -> Sql.run(owner, "SHUTDOWN")); // It cannot mark the journal as closed.
        }
        assertRows(1, 2);
    }
}
