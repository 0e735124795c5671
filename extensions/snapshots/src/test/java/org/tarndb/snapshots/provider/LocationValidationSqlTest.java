package org.tarndb.snapshots.provider;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests validation of locations, options and tag names. */
@Tag("slow")
class LocationValidationSqlTest {
    @TempDir
    Path directory;

    private PublishingClient client;

    @BeforeEach
    void open() throws SQLException {
        client = new PublishingClient(Map.of(
                "manifest_store.directory",
                "directory:" + directory.resolve("rows"),
                "manifest_store.unreachable",
                "jdbc:postgresql://localhost:1/nobody",
                "manifest_store.h2",
                "jdbc:h2:mem:too_long"));
    }

    @AfterEach
    void close() throws SQLException {
        client.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "file:rel",
                "file:",
                "s3:x",
                "s3://",
                "file:///",
                "file:///DIRECTORY/f%00x",
                "file:///DIRECTORY/f%zz",
                "file://host/t",
                "/DIRECTORY/.tarn-tmp-x",
                "/DIRECTORY/..",
                "/",
                " ",
                "nowhere://bucket/t"
            })
    void allStatementsRejectInvalidLocation(String template) {
        String location = "'" + template.replace("/DIRECTORY", directory.toString()) + "'";
        for (String statement : List.of(
                "PUBLISH TABLE t TO " + location,
                "CREATE TAG x ON " + location,
                "DROP TAG x ON " + location,
                "EXPIRE SNAPSHOTS FROM " + location + " RETAIN 1 VERSIONS",
                "SHOW SNAPSHOTS FROM " + location,
                "SELECT * FROM snapshot(" + location + ")")) {
            client.fails("22023", statement);
        }
    }

    @Test
    void rejectsBranchNameAsTag() throws SQLException {
        String location = "'" + directory.resolve("t") + "'";
        client.publish(location);
        assertTrue(client.fails("22023", "CREATE TAG main ON " + location).contains("branch"));
    }

    /** The last statement names an unreachable server, which shows that validation does not connect. */
    @Test
    void createPublicationValidatesOptions() throws Exception {
        String to = "CREATE PUBLICATION p FOR TABLE t TO '" + directory.resolve("t") + "' WITH (";
        for (String store : List.of("etcd:x", "nothing", "directory:", "jdbc:tarn:mem:", "jdbc:h2:mem:")) {
            try (PublishingClient other = new PublishingClient(Map.of("manifest_store.m", store))) {
                other.fails("22023", to + "manifest_store = 'm')");
            }
        }
        client.fails("0A000", to + "format = 'lance')");
        client.fails("0A000", to + "format = 'csv')");
        client.fails("22023", "CREATE PUBLICATION p FOR TABLE t TO 's3:x'");
        assertFalse(Files.exists(directory.resolve("t")), "nothing is written");
        client.run(to + "manifest_store = 'unreachable')");
        client.await(
                "the first run to fail",
                () -> client.query("SELECT state FROM information_schema.tarn_publications")
                        .equals(List.of("RETRYING")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"nonsense", "region", "endpoint", "partition", "partition_by_x"})
    void unknownOptionErrorListsValidOptions(String option) {
        String to = " TABLE t TO '" + directory.resolve("t") + "' WITH (" + option + " = 'x')";
        for (String statement : List.of("CREATE PUBLICATION p FOR" + to, "PUBLISH" + to)) {
            String message = client.fails("22023", statement);
            for (String name : List.of(option, "format", "manifest_store", "partition_by", "sort_by")) {
                assertTrue(message.contains(name), message);
            }
        }
        assertFalse(Files.exists(directory.resolve("t")), "nothing is written");
    }

    @Test
    void rejectsOverlongLocationBeforeWriting() throws IOException {
        String location = directory + ("/" + "x".repeat(200)).repeat(6);
        String message = client.fails("54000", "PUBLISH TABLE t TO '" + location + "' WITH (manifest_store = 'h2')");
        assertTrue(message.contains("1000"), message);
        try (Stream<Path> files = Files.walk(directory)) {
            assertEquals(List.of(), files.filter(Files::isRegularFile).toList());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"object_store", "directory"})
    void reportsDirectoryAtManifestPath(String store) throws IOException, SQLException {

        String to = "'" + directory.resolve("t") + "' WITH (manifest_store = '" + store + "')";
        Path version = directory.resolve("t/metadata/v2.metadata.json");
        client.publish(to);
        Files.createDirectories(version);
        client.run("DELETE FROM t WHERE id = 1");
        // With a manifest store the version is already claimed, and is finalized once the path is free.
        String state = store.equals("object_store") ? "55000" : "08007";
        String message = client.fails(state, "PUBLISH TABLE t TO " + to);
        assertTrue(message.contains(version + "\" is a directory"), message);
        Files.delete(version);
        client.publish(to);
        assertTrue(Files.isRegularFile(version));
    }
}
