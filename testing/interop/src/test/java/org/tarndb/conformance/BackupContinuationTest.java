package org.tarndb.conformance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tarndb.server.InProcessDataSource;

/** Tests that a server continues a repository that has no stamps and only the main database. */
@Tag("slow")
class BackupContinuationTest {
    @TempDir
    Path files;

    private List<String> run(String server, String database, String... statements) throws SQLException {
        InProcessDataSource source = new InProcessDataSource(files.resolve(server) + ";allowed_locations=" + files);
        source.setDatabaseName(database);
        try (Connection connection = source.getConnection()) {
            return run(connection, statements);
        }
    }

    private static List<String> run(Connection connection, String... statements) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                if (statement.execute(sql)) {
                    for (ResultSet rows = statement.getResultSet(); rows.next(); ) {
                        values.add(rows.getString(1));
                    }
                }
            }
        }
        return values;
    }

    private void checkAndRestore(String target, String options) throws SQLException {
        String backups = "'" + files.resolve("backups") + "'";
        try (Connection connection = DriverManager.getConnection("jdbc:tarn:mem:;allowed_locations=" + files)) {
            assertEquals(Set.of("OK"), Set.copyOf(run(connection, "CHECK BACKUPS FROM " + backups)));
            run(connection, "RESTORE FROM " + backups + " TO '" + files.resolve(target) + "'" + options);
        }
    }

    /** Unpacks a server and the repository, and returns the quoted location. */
    private String unpack(String server) throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(Path.of("src/test/formats/0.1.0/databases.zip"))) {
            for (String name : List.of(server, "backups")) {
                try (Stream<Path> paths = Files.walk(zip.getPath(name))) {
                    for (Path path : paths.toList()) {
                        Files.copy(path, files.resolve(path.toString()));
                    }
                }
            }
        }
        // The repository must take the server's new path for the one that it has recorded.
        try (Stream<Path> nodes = Files.list(files.resolve("backups/nodes"))) {
            Files.writeString(
                    nodes.findAny().orElseThrow(),
                    files.resolve(server).toRealPath().toString());
        }
        return "'" + files.resolve("backups") + "'";
    }

    /** This copy was taken before the last archived commits. */
    @Test
    void rejectsOutdatedCopy() throws Exception {
        String backups = unpack("crashed");
        SQLException error = assertThrows(SQLException.class, () -> run("crashed", "tarn", "BACKUP TO " + backups));
        assertEquals("42710", error.getSQLState(), error::toString);
    }

    @Test
    void continuesArchiveAndBackups() throws Exception {
        String server = "closed";
        String backups = unpack(server);
        run(server, "tarn", "SET DATABASE archive " + backups, "CREATE TABLE later AS SELECT 1 AS n");
        run(server, "other", "UPDATE t SET name = 'archived'");
        checkAndRestore("first", " WITH (backup = 1)");
        assertEquals(List.of("1"), run("first", "tarn", "TABLE later"));
        assertEquals(List.of("archived"), run("first", "other", "TABLE t"));

        run(server, "tarn", "BACKUP TO " + backups + " RETAIN 1 VERSIONS", "UPDATE later SET n = 2");
        checkAndRestore("second", "");
        assertEquals(List.of("2"), run("second", "tarn", "TABLE later"));
        assertEquals(List.of("archived"), run("second", "other", "TABLE t"));
    }
}
