package org.tarndb.snapshots.provider;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.snapshots.testkit.SqlClient;

/** Tests attempts to get around the external-access policy. */
class ExternalAccessSqlTest {
    private static final String STATUS = "SELECT state, sql_state FROM information_schema.tarn_publications";

    @TempDir
    Path directory;

    private Path allowed;
    private Path outside;
    private SqlClient owner;

    @BeforeEach
    void open() throws IOException, SQLException {
        allowed = Files.createDirectory(directory.resolve("allowed"));
        outside = Files.createDirectory(directory.resolve("allowed-not"));
        owner = new SqlClient("jdbc:tarn:" + directory.resolve("db") + ";sync=off");
        owner.run("CREATE TABLE t (id INT PRIMARY KEY)", "INSERT INTO t VALUES (1), (2)");
        owner.run("PUBLISH TABLE t TO '" + outside + "/t'");
    }

    @AfterEach
    void close() throws SQLException {
        owner.close();
    }

    private SqlClient allowing(Object locations) throws SQLException {
        return new SqlClient(owner.url(), Map.of("allowed_locations", locations.toString()));
    }

    private static List<String> statements(String location) {
        return Stream.of(
                        "PUBLISH TABLE t TO @",
                        "CREATE PUBLICATION p FOR TABLE t TO @",
                        "CREATE TAG x ON @",
                        "DROP TAG x ON @",
                        "EXPIRE SNAPSHOTS FROM @ RETAIN 1 VERSIONS",
                        "SHOW SNAPSHOTS FROM @",
                        "SELECT * FROM snapshot(@)",
                        "EXPLAIN SELECT * FROM snapshot(@)",
                        "CREATE TABLE u AS SELECT * FROM snapshot(@)")
                .map(statement -> statement.replace("@", "'" + location + "'"))
                .toList();
    }

    private static List<Path> tree(Path root) throws IOException {
        try (Stream<Path> paths = Files.walk(root)) {
            return paths.sorted().toList();
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "requires symbolic links")
    void deniesEverySpellingOfOutsideLocation() throws Exception {
        Files.createSymbolicLink(allowed.resolve("link"), outside);
        Files.createSymbolicLink(allowed.resolve("dangling"), outside.resolve("new"));
        List<Path> before = tree(outside);
        try (SqlClient sql = allowing(allowed + ", s3://bucket/in")) {
            for (String location : List.of(
                    outside + "/t",
                    "FILE:" + outside + "/t",
                    allowed + "/../allowed-not/t",
                    allowed + "/missing/../link/t",
                    allowed + "/dangling/t",
                    allowed.toUri() + "%2e%2e/allowed-not/t",
                    allowed.toUri() + "..%2Fallowed-not/t",
                    "faulty-" + allowed.toUri() + "t",
                    "~/t",
                    "t",
                    "s3://bucket/inside/t",
                    "s3://bucket/in/../t",
                    "s3://bucket/in/%2E%2E/t",
                    "s3://bucket/in/..%5Cx/t",
                    "s3://bucket.example/in/t",
                    "s3://bucket/t#/in/t")) {
                for (String statement : statements(location)) {
                    assertTrue(sql.fails("42501", statement).contains("allowed_locations"), statement);
                }
            }
        }
        assertEquals(before, tree(outside));
    }

    @Test
    void allowingOnlyTableDirectoryIsSufficient() throws SQLException {
        try (SqlClient sql = allowing(allowed.resolve("new/a b%41"))) {
            for (String statement : statements(allowed + "/new/a b%41")) {
                if (!statement.startsWith("CREATE PUBLICATION")) {
                    sql.run(statement);
                }
            }
        }
    }

    @Test
    void tableNameCannotLeaveParentLocation() throws SQLException {
        owner.run("CREATE TABLE \"../allowed-not/u\" (id INT)");
        owner.fails("22023", "PUBLISH TABLE t, \"../allowed-not/u\" TO '" + allowed + "'");
    }

    @Test
    void checksPlanCachedByAnotherConnection() throws SQLException {
        String query = "SELECT * FROM snapshot('" + outside + "/t')";
        try (Connection connection = DriverManager.getConnection(owner.url())) {
            for (String text : List.of(query, query + " WHERE false", "EXPLAIN " + query)) {
                owner.query(text);
                assertEquals(
                        "42501",
                        assertThrows(SQLException.class, () -> connection.prepareStatement(text), text)
                                .getSQLState());
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"t", "t/data", "t/metadata"})
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "requires symbolic links")
    void checksSymbolicLinksAtEveryExecution(String moved) throws Exception {
        String publish = "PUBLISH TABLE t TO '" + allowed + "/t'";
        owner.run(publish, "INSERT INTO t VALUES (3)");
        try (SqlClient sql = allowing(allowed);
                PreparedStatement query =
                        sql.connection().prepareStatement("SELECT id FROM snapshot('" + allowed + "/t')")) {
            assertTrue(query.executeQuery().next());
            Files.createSymbolicLink(
                    allowed.resolve(moved), Files.move(allowed.resolve(moved), outside.resolve("moved")));
            List<Path> before = tree(outside);
            assertEquals(
                    "42501",
                    assertThrows(SQLException.class, () -> query.executeQuery().next())
                            .getSQLState());
            sql.fails("42501", publish);
            assertEquals(before, tree(outside));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"/t/", "/foreign/../t/"})
    void metadataCannotReferToOtherFiles(String path) throws Exception {
        String location = "'" + outside + "/foreign'";
        owner.run("PUBLISH TABLE t TO " + location, "DELETE FROM t", "PUBLISH TABLE t TO " + location);
        List<Path> victims = tree(outside.resolve("t"));
        Path manifestList = victims.stream()
                .filter(file -> file.getFileName().toString().startsWith("snap-"))
                .findFirst()
                .orElseThrow();
        for (String name : List.of("v1.metadata.json", "v2.metadata.json")) {
            Path file = outside.resolve("foreign/metadata").resolve(name);
            Files.writeString(
                    file,
                    Files.readString(file)
                            .replaceFirst("\"tarn-crc32c\":\"\\w+\",", "")
                            .replaceFirst(
                                    "/foreign/metadata/snap-[^\"]+", path + "metadata/" + manifestList.getFileName()));
        }
        assertEquals(
                "XX001",
                assertThrows(SQLException.class, () -> owner.query("SELECT * FROM snapshot(" + location + ", 1)"))
                        .getSQLState());
        owner.fails("XX001", "EXPIRE SNAPSHOTS FROM " + location + " RETAIN 1 VERSIONS");
        assertEquals(victims, tree(outside.resolve("t")));
    }

    @Test
    void sqlCannotSupplyStoreOrCredentials() throws Exception {
        Map<String, String> states = Map.of(
                outside + "/t?manifest_store=jdbc:h2:" + allowed + "/h2;PASSWORD=hunter2",
                "42501",
                outside + "/t?manifest_store=directory:" + allowed + "/rows",
                "42501",
                outside + "/t?object_store=undefined",
                "42501",
                "s3://bucket/t?secret_access_key=hunter2",
                "22023",
                "s3://key:hunter2@bucket/t",
                "22023",
                "s3://key:hunter2/x@bucket/t",
                "22023");
        states.forEach((location, state) -> statements(location)
                .forEach(statement -> assertFalse(owner.fails(state, statement).contains("hunter2"), statement)));
        assertEquals(List.of(allowed), tree(allowed));
        assertNoSecret();
    }

    @Test
    void publicationStoresOnlyTheStoreName() throws Exception {
        owner.close();
        owner = new SqlClient(owner.url(), Map.of("manifest_store.Main", "jdbc:h2:mem:x;NO_SUCH=1;PASSWORD=hunter2"));
        owner.run("CREATE PUBLICATION p FOR TABLE t TO '" + allowed + "/t' WITH (manifest_store = 'main')");
        owner.await("a failure", () -> owner.query(STATUS).equals(List.of("RETRYING|58030")));
        owner.run("ALTER PUBLICATION p PAUSE", "BACKUP TO '" + allowed + "/backup'");
        assertNoSecret();
    }

    private void assertNoSecret() throws IOException, SQLException {
        for (String view : List.of("tarn_publications", "tarn_publication_runs")) {
            assertFalse(
                    owner.query("SELECT * FROM information_schema." + view)
                            .toString()
                            .contains("hunter2"),
                    view);
        }
        for (Path file : tree(directory)) {
            assertFalse(
                    Files.isRegularFile(file)
                            && Files.readString(file, StandardCharsets.ISO_8859_1)
                                    .contains("hunter2"),
                    file::toString);
        }
    }

    @Test
    void readOnlyConnectionDoesNotOpenManifestStore() throws Exception {
        try (SqlClient sql = new SqlClient(
                owner.url(), Map.of("read_only", "true", "manifest_store.h2", "jdbc:h2:" + allowed + "/h2"))) {
            assertEquals(
                    2,
                    sql.query("SELECT * FROM snapshot('" + outside + "/t?manifest_store=h2')")
                            .size());
        }
        assertEquals(List.of(allowed), tree(allowed));
    }

    @Test
    void storedPublicationNeedsPermissionAfterReopen() throws Exception {
        owner.run("CREATE PUBLICATION p FOR TABLE t TO '" + outside + "/t'");
        owner.awaitPublished(2);
        owner.run("INSERT INTO t VALUES (3)");
        owner.close();
        List<Path> before = tree(outside);
        try (SqlClient sql = allowing(allowed);
                SqlClient later = allowing("*")) {
            sql.await("a denial", () -> sql.query(STATUS).equals(List.of("RETRYING|42501")));
            sql.fails("42501", "ALTER PUBLICATION p SET (retain_versions = 1)");
            sql.fails("42501", "ALTER PUBLICATION p RESUME");
            assertTrue(later.fails("42501", "CREATE PUBLICATION q FOR TABLE t TO '" + outside + "/q'")
                    .contains("opened the database"));
            sql.run("DROP PUBLICATION p");
            sql.await("the drop", () -> sql.query(STATUS).isEmpty());
        }
        assertEquals(before, tree(outside));
    }
}
