package org.tarndb.snapshots.lance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.memory.RootAllocator;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.ipc.ArrowReader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.lance.Dataset;
import org.tarndb.snapshots.testkit.SqlClient;

/** Tests PUBLISH TABLE with {@code format = 'lance'} end to end. */
class LancePublishSqlTest {
    @TempDir
    Path directory;

    private final BufferAllocator allocator = new RootAllocator();
    private SqlClient sql;

    @BeforeEach
    void open() throws SQLException {
        sql = new SqlClient(
                "jdbc:tarn:mem:",
                Map.of(
                        "allowed_locations",
                        directory.toString(),
                        "manifest_store.directory",
                        "directory:" + directory.resolve("rows"),
                        "manifest_store.jdbc",
                        "jdbc:tarn:" + directory.resolve("db")));
        sql.run("CREATE TABLE t (id INT PRIMARY KEY, name VARCHAR(20), price DECIMAL(10, 2))");
        sql.run("INSERT INTO t VALUES (1, 'one', 1.50), (2, NULL, NULL), (3, 'three', -3.00)");
    }

    @AfterEach
    void close() throws SQLException {
        sql.close();
        allocator.close();
    }

    private String to(String name) {
        return " TO '" + directory.resolve(name) + "' WITH (format = 'lance'";
    }

    /** Reads the rows with Lance, in the format of {@link SqlClient#query}. */
    private List<String> rows(String name) throws IOException {
        List<String> rows = new ArrayList<>();
        try (Dataset dataset = Dataset.open(directory.resolve(name).toString(), allocator);
                ArrowReader reader = dataset.sql("SELECT * FROM dataset").intoBatchRecords()) {
            while (reader.loadNextBatch()) {
                for (int i = 0; i < reader.getVectorSchemaRoot().getRowCount(); i++) {
                    List<String> row = new ArrayList<>();
                    for (FieldVector vector : reader.getVectorSchemaRoot().getFieldVectors()) {
                        row.add(String.valueOf(vector.getObject(i)));
                    }
                    rows.add(String.join("|", row));
                }
            }
        }
        return rows;
    }

    private Map<String, String> metadata(String name) {
        try (Dataset dataset = Dataset.open(directory.resolve(name).toString(), allocator)) {
            return dataset.getSchema().getCustomMetadata();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ", manifest_store = 'directory'", ", manifest_store = 'jdbc'"})
    void publishesSuccessiveVersions(String store) throws SQLException, IOException {
        String options = store + ")";
        for (int version = 1; version <= 3; version++) {
            sql.run("UPDATE t SET name = 'version " + version + "' WHERE id = 1");
            String published =
                    sql.query("PUBLISH TABLE t" + to("t.lance") + options).get(0);
            assertTrue(published.matches("t\\|.*/t\\.lance/?\\|" + version + "\\|1\\|3\\|[0-9]+"), published);
            assertEquals(sql.query("SELECT * FROM t ORDER BY id"), rows("t.lance"));
        }
    }

    @Test
    void takeoverFencesPreviousOwner() throws Exception {
        String publish = "PUBLISH TABLE t" + to("t");
        sql.run("DELETE FROM t WHERE id = 1", "DELETE FROM t WHERE id = 2", publish + ")");
        try (SqlClient next = new SqlClient()) {
            next.run("CREATE TABLE t (id INT PRIMARY KEY)");
            next.fails("55000", publish + ")");
            next.run(publish + ", takeover = true)", "INSERT INTO t VALUES (7)");
            assertEquals(List.of("3"), next.column("version", publish + ")"));
        }
        sql.fails("55000", publish + ")");
        assertEquals(List.of("7"), rows("t"));
    }

    @Test
    void manifestStoreIsRequiredAndCatchesUpOnTakeover() throws Exception {
        String publish = "PUBLISH TABLE t" + to("t");
        String withStore = publish + ", manifest_store = 'directory'";
        sql.run(withStore + ")");
        sql.fails("55000", publish + ")");
        sql.run(publish + ", manifest_store = 'object_store')", "DELETE FROM t WHERE id > 1");
        sql.fails("55000", withStore + ")");
        assertEquals(List.of("3"), sql.column("version", withStore + ", takeover = true)"));
        assertEquals(sql.query("TABLE t"), rows("t"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"_rowid", "_row_created_at_version", "a`b"})
    void rejectsUnreadableColumnName(String name) throws SQLException {
        sql.run("ALTER TABLE t RENAME name TO \"" + name + "\"");
        sql.fails("0A000", "PUBLISH TABLE t" + to("t") + ")");
    }

    @Test
    void rejectsSecondFormatInLocation() throws SQLException {
        String iceberg = "PUBLISH TABLE t TO '" + directory;
        sql.run("PUBLISH TABLE t" + to("a") + ")", iceberg + "/b'");
        sql.fails("55000", iceberg + "/a'");
        sql.fails("55000", "PUBLISH TABLE t" + to("b") + ")");
    }

    @Test
    void tablesPublishedTogetherShareMetadata() throws SQLException, IOException {
        sql.run("CREATE TABLE u AS SELECT id FROM t");
        assertEquals(2, sql.query("PUBLISH TABLE t, u" + to("both") + ")").size());
        assertEquals(sql.query("SELECT * FROM t ORDER BY id"), rows("both/t"));
        Map<String, String> first = metadata("both/t");
        Map<String, String> second = metadata("both/u");
        for (String name : List.of("tarn.csn", "tarn.publication-id", "tarn.publication-tables", "tarn.database-id")) {
            assertEquals(first.get(name), second.get(name), name);
        }
        assertEquals("2", first.get("tarn.publication-tables"));
    }

    @Test
    void publicationPublishesLaterChanges() throws Exception {
        sql.run("CREATE PUBLICATION p FOR TABLE t TO '" + directory.resolve("t.lance")
                + "' EVERY INTERVAL '1' SECOND WITH (format = 'lance')");
        sql.awaitPublished(3);
        assertEquals(sql.query("SELECT * FROM t ORDER BY id"), rows("t.lance"));
        sql.run("INSERT INTO t VALUES (4, 'four', 4)");
        sql.awaitPublished(4);
        assertEquals(sql.query("SELECT * FROM t ORDER BY id"), rows("t.lance"));
        sql.run("DROP PUBLICATION p");
    }

    @Test
    void rejectsPublicationWithUnsupportedOptions() {
        sql.fails("22023", "CREATE PUBLICATION p FOR TABLE t" + to("t") + ", sort_by = 'name')");
        sql.fails(
                "0A000",
                "CREATE PUBLICATION p FOR TABLE t TO '" + directory.resolve("t") + "' WITH (format = 'delta')");
        sql.fails(
                "0A000",
                "CREATE PUBLICATION p FOR TABLE t TO '" + directory.resolve("t")
                        + "' RETAIN 2 VERSIONS WITH (format = 'lance')");
    }

    @Test
    void deniesLinkThatLeavesAllowedLocation(@TempDir Path outside) throws IOException {
        Files.createSymbolicLink(Files.createDirectory(directory.resolve("t")).resolve("data"), outside);
        sql.fails("42501", "PUBLISH TABLE t" + to("t") + ")");
    }

    @Test
    void rejectsIcebergOnlyStatements() throws SQLException {
        sql.query("PUBLISH TABLE t" + to("t.lance") + ")");
        String from = " FROM '" + directory.resolve("t.lance") + "'";
        for (String statement : List.of(
                "SHOW SNAPSHOTS" + from + " WITH (format = 'lance')",
                "EXPIRE SNAPSHOTS" + from + " RETAIN 1 VERSIONS WITH (format = 'lance')",
                "SELECT * FROM snapshot('" + directory.resolve("t.lance") + "?format=lance')")) {
            sql.fails("0A000", statement);
        }
        sql.fails("42704", "SHOW SNAPSHOTS" + from);
    }

    @Test
    void rejectsMixingFormatsAtOneLocation() throws SQLException, IOException {
        String store = "manifest_store = 'directory')";
        sql.query("PUBLISH TABLE t" + to("t") + ", " + store);
        sql.fails("55000", "PUBLISH TABLE t TO '" + directory.resolve("t") + "' WITH (" + store);
        sql.query("PUBLISH TABLE t TO '" + directory.resolve("other") + "' WITH (" + store);
        sql.fails("55000", "PUBLISH TABLE t" + to("other") + ", " + store);
        assertEquals(sql.query("SELECT * FROM t ORDER BY id"), rows("t"));
        assertEquals(
                3,
                sql.query("SELECT * FROM snapshot('" + directory.resolve("other") + "?" + "manifest_store=directory')")
                        .size());
    }

    @Test
    void unknownFormatErrorListsAvailableFormats() {
        String message =
                sql.fails("0A000", "PUBLISH TABLE t TO '" + directory.resolve("t") + "' WITH (format = 'delta')");
        assertTrue(message.contains("[iceberg, lance]"), message);
    }
}
