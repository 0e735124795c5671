package org.tarndb.snapshots.dynamodb;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tarndb.snapshots.testkit.SqlClient;

/** Tests PUBLISH TABLE end to end with a DynamoDB manifest store. */
@Tag("slow")
class DynamoDbSqlTest {
    @TempDir
    Path directory;

    private final FakeDynamoDb server = new FakeDynamoDb();
    private SqlClient sql;

    @BeforeEach
    void open() throws SQLException {
        sql = new SqlClient("jdbc:tarn:mem:", Map.of("manifest_store.dynamo", manifestStore()));
        sql.run("CREATE TABLE t (id INT PRIMARY KEY, name VARCHAR(20))", "CREATE TABLE u (x INT)");
        sql.run("INSERT INTO t VALUES (1, 'one'), (2, NULL)", "INSERT INTO u VALUES (7)");
    }

    @AfterEach
    void close() throws SQLException {
        sql.close();
        server.close();
    }

    private String manifestStore() {
        return "dynamodb:manifests?create=true&access_key_id=" + System.getProperty("aws.accessKeyId")
                + "&secret_access_key=secret&region=eu-west-1&endpoint=" + server.endpoint();
    }

    private void publish() throws SQLException {
        publish("t, u");
    }

    private void publish(String tables) throws SQLException {
        sql.run("PUBLISH TABLE " + tables + " TO '" + directory + "' WITH (manifest_store = 'dynamo')");
    }

    @Test
    void publishesAndReadsSeveralTables() throws Exception {
        publish();
        sql.run("UPDATE t SET name = 'two' WHERE id = 2");
        sql.run("INSERT INTO u VALUES (8)");
        publish();
        String t = "'" + directory.resolve("t") + "?manifest_store=dynamo'";
        assertEquals(List.of("two"), sql.query("SELECT name FROM snapshot(" + t + ") WHERE id = 2"));
        assertEquals(List.of("null"), sql.query("SELECT name FROM snapshot(" + t + ", 1) WHERE id = 2"));
        assertEquals(List.of("2"), sql.query("SELECT COUNT(*) FROM snapshot('" + directory.resolve("u") + "')"));
        for (int version = 1; version <= 2; version++) {
            assertItem("t", version);
            assertItem("u", version);
        }
    }

    private void assertItem(String table, int version) throws Exception {
        String base = directory.resolve(table).toUri().toString();
        JsonNode item = server.item("manifests", base.endsWith("/") ? base : base + "/", String.valueOf(version));
        String path = "metadata/v" + version + ".metadata.json";
        byte[] manifest = Files.readAllBytes(directory.resolve(table).resolve(path));
        assertEquals(path, item.path("path").path("S").asText());
        assertEquals(manifest.length, item.path("size").path("N").asInt());
        assertEquals(
                HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(manifest)),
                item.path("sha256").path("S").asText());
        assertTrue(!item.has("e_tag"), item::toString);
    }

    @Test
    void rejectsTooManyTablesBeforeWriting() throws SQLException, IOException {
        List<String> names = new ArrayList<>();
        for (int i = 0; i < 34; i++) {
            names.add("t" + i);
            sql.run("CREATE TABLE t" + i + " (id INT PRIMARY KEY)");
        }
        SQLException error = assertThrows(SQLException.class, () -> publish(String.join(", ", names)));
        assertEquals("54000", error.getSQLState());
        assertTrue(String.valueOf(error.getMessage()).contains("at most 33"), error::toString);
        try (Stream<Path> written = Files.walk(directory)) {
            assertEquals(List.of(), written.filter(Files::isRegularFile).toList());
        }
    }

    @Test
    void outageFailsStatementAndPublishesNothing() throws SQLException, IOException {
        publish();
        sql.run("DELETE FROM u");
        server.injectFault("Query", 1000, FakeDynamoDb.Fault.THROTTLED);
        SQLException error = assertThrows(SQLException.class, this::publish);
        assertEquals("58030", error.getSQLState());
        assertTrue(String.valueOf(error.getMessage()).contains("manifests"), error::toString);
        server.injectFault("", 0, FakeDynamoDb.Fault.THROTTLED);
        assertEquals(List.of("1"), sql.query("SELECT COUNT(*) FROM snapshot('" + directory.resolve("u") + "')"));
    }
}
