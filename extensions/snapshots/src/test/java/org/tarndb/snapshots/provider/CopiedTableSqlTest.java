package org.tarndb.snapshots.provider;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.snapshots.testkit.SqlClient;

/** Tests access to a published table through a path other than its original location. */
@Tag("slow")
class CopiedTableSqlTest {
    @TempDir
    Path directory;

    private PublishingClient client;

    @BeforeEach
    void publish() throws SQLException {
        client = new PublishingClient(SqlClient.directoryStore(directory.resolve("m")));
        client.publish("'" + directory.resolve("pub/t") + "'");
        client.publish("'" + directory.resolve("pub/t") + "'");
    }

    @AfterEach
    void close() throws SQLException {
        client.close();
    }

    /** Returns the size of each file under a directory, keyed by relative path. */
    private Map<String, Long> files(Path root) throws IOException {
        Map<String, Long> found = new TreeMap<>();
        try (Stream<Path> paths = Files.walk(root)) {
            for (Path path : paths.filter(Files::isRegularFile).toList()) {
                found.put(root.relativize(path).toString(), Files.size(path));
            }
        }
        return found;
    }

    private void copy(Path from, Path to) throws IOException {
        try (Stream<Path> paths = Files.walk(from)) {
            for (Path path : paths.toList()) {
                Path target = to.resolve(from.relativize(path).toString());
                Files.createDirectories(path.toFile().isDirectory() ? target : target.getParent());
                if (Files.isRegularFile(path)) {
                    Files.copy(path, target);
                }
            }
        }
    }

    /** Covers a copy in the same object store as the original and one in a different store. */
    @ParameterizedTest
    @ValueSource(strings = {"pub/copy", "elsewhere/t"})
    void rejectsAllStatementsOnCopy(String copyPath) throws Exception {
        Path original = directory.resolve("pub/t");
        Path copy = directory.resolve(copyPath);
        copy(original, copy);
        Map<String, Long> before = files(original);
        String location = "'" + copy + "'";
        for (String statement : List.of(
                "PUBLISH TABLE t TO " + location,
                "CREATE TAG x ON " + location,
                "DROP TAG x ON " + location,
                "EXPIRE SNAPSHOTS FROM " + location + " RETAIN 1 VERSIONS",
                "SHOW SNAPSHOTS FROM " + location,
                "SELECT * FROM snapshot(" + location + ")",
                "PUBLISH TABLE t TO " + location + " WITH (manifest_store = 'directory')")) {
            String message = client.fails("55000", statement);
            assertTrue(message.contains(original.toString()) && message.contains(copy.toString()), message);
        }
        assertEquals(before, files(copy), "the copy is unchanged");
        assertEquals(before, files(original), "the original is unchanged");
        assertEquals(
                3, client.query("SELECT * FROM snapshot('" + original + "', 1)").size());
    }

    @Test
    void acceptsEquivalentLocationSpellings() throws Exception {
        Path original = directory.resolve("pub/t");
        for (String form : List.of(original + "/", "file:" + original, "file://" + original + "/")) {
            client.publish("'" + form + "'");
            client.run("CREATE TAG x ON '" + form + "'");
        }
        client.run("EXPIRE SNAPSHOTS FROM 'file:" + original + "' RETAIN 1 VERSIONS");
        assertEquals(
                3, client.query("SELECT * FROM snapshot('" + original + "')").size());
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "requires symbolic links")
    void rejectsAccessThroughSymbolicLink() throws Exception {
        Map<String, Long> before = files(directory.resolve("pub/t"));
        Path link = directory.resolve("pub/link");
        Files.createSymbolicLink(link, directory.resolve("pub/t"));
        client.fails("55000", "EXPIRE SNAPSHOTS FROM '" + link + "' RETAIN 1 VERSIONS");
        assertEquals(before, files(directory.resolve("pub/t")));
    }
}
