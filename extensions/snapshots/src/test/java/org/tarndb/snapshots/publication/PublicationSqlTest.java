package org.tarndb.snapshots.publication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tarndb.snapshots.testkit.FaultyStores;
import org.tarndb.snapshots.testkit.ScriptedFaults;
import org.tarndb.snapshots.testkit.SqlClient;
import org.tarndb.snapshots.testkit.StoreCall.Operation;

/** Tests the publication life cycle and its monitoring views through SQL. */
class PublicationSqlTest {
    private static final String RUNS = " FROM information_schema.tarn_publication_runs ORDER BY id";

    @TempDir
    Path directory;

    private SqlClient sql;
    private String uri;

    @BeforeEach
    void open() throws SQLException {
        uri = "faulty-file://" + directory.resolve("t");
        sql = new SqlClient("jdbc:tarn:mem:publication_sql", SqlClient.directoryStore(directory.resolve("rows")));
        sql.run("CREATE TABLE t (id INT PRIMARY KEY)", "INSERT INTO t VALUES (1), (2)");
    }

    @AfterEach
    void close() throws SQLException {
        sql.run("SHUTDOWN");
        sql.close();
        FaultyStores.use(new ScriptedFaults());
    }

    private void createPublication(String clauses) throws SQLException {
        sql.run("CREATE PUBLICATION p FOR TABLE t TO '" + uri + "' " + clauses + " WITH (manifest_store = 'faulty')");
    }

    private void awaitStatus(String columns, String... rows) throws Exception {
        sql.await(
                "status " + List.of(rows),
                () -> sql.query("SELECT " + columns + " FROM information_schema.tarn_publications")
                        .equals(List.of(rows)));
    }

    private void awaitUnregistered() throws Exception {
        awaitStatus("state");
        assertEquals(0, manifestRowCount());
    }

    private long manifestRowCount() throws IOException {
        try (Stream<Path> files = Files.walk(directory.resolve("rows"))) {
            return files.filter(file -> file.getFileName().toString().matches("[0-9]{20}"))
                    .count();
        }
    }

    private static void failAlways(Operation operation) {
        FaultyStores.use(new ScriptedFaults().fail(operation, "", ScriptedFaults.ALWAYS));
    }

    @Test
    void publishesImmediatelyAndReportsStatus() throws Exception {
        createPublication("EVERY INTERVAL '5' MINUTE RETAIN 3 VERSIONS AND INTERVAL '7' DAY");
        awaitStatus(
                "publication_name, tables, location, every_millis, retain_versions, retain_millis, state,"
                        + " last_rows, failures, error",
                "p|t|" + uri + "|300000|3|604800000|WAITING|2|0|null");
        assertEquals(List.of("1"), sql.column("version", "SHOW SNAPSHOTS FROM '" + uri + "'"));
    }

    @Test
    void storesAbsoluteLocation() throws Exception {
        uri = Path.of("").toAbsolutePath().relativize(directory.resolve("t")).toString();
        createPublication("");
        awaitStatus("location, last_rows", directory.resolve("t") + "|2");
    }

    @Test
    void rejectsTimeWhoseVersionHasExpired() throws Exception {
        String publish = "PUBLISH TABLE t TO '" + uri + "'";
        sql.run(publish, "CREATE TAG first ON '" + uri + "'", "DELETE FROM t WHERE id = 1", publish);
        String read = "SELECT id FROM snapshot('" + uri + "', TIMESTAMPTZ '" + Instant.now() + "')";
        sql.run("SELECT pg_sleep(0.002)", "DELETE FROM t", publish);
        assertEquals(List.of("2"), sql.query(read));
        sql.run("EXPIRE SNAPSHOTS FROM '" + uri + "' RETAIN 1 VERSIONS");
        sql.fails("42704", read);
    }

    @Test
    void reportsFailure() throws Exception {
        failAlways(Operation.PUT_IF_ABSENT);
        createPublication("");
        awaitStatus(
                "state, failures > 0, error_code, sql_state, POSITION('injected failure' IN error) > 0",
                "RETRYING|true|1605|58030|true");
    }

    @Test
    void reportsPauseAndScheduleChanges() throws Exception {
        createPublication("");
        sql.awaitPublished(2);
        sql.run("ALTER PUBLICATION p PAUSE");
        awaitStatus("state, due", "PAUSED|null");
        sql.run(
                "ALTER PUBLICATION p RESUME",
                "ALTER PUBLICATION p SET (every = INTERVAL '2' HOUR, retain_versions = 5)");
        awaitStatus("state, every_millis, retain_versions", "WAITING|7200000|5");
    }

    @Test
    void dropDeletesManifestRowsAfterCommit() throws Exception {
        createPublication("");
        sql.awaitPublished(2);
        sql.run("BEGIN", "DROP PUBLICATION p");
        assertEquals(1, manifestRowCount());
        sql.run("COMMIT");
        awaitUnregistered();
    }

    @Test
    void forcedDropDeletesManifestRowsWhenStoreRecovers() throws Exception {
        createPublication("");
        sql.awaitPublished(2);
        failAlways(Operation.ROW_LATEST);
        sql.fails("58030", "DROP PUBLICATION p");
        sql.run("DROP PUBLICATION p FORCE");
        awaitStatus("state, failures > 0, sql_state", "DROPPING|true|58030");
        FaultyStores.use(new ScriptedFaults());
        awaitUnregistered();
    }

    @Test
    void dropTableCascadeDeletesManifestRows() throws Exception {
        createPublication("");
        sql.awaitPublished(2);
        sql.run("DROP TABLE t CASCADE");
        awaitUnregistered();
    }

    @Test
    void reportsProgressAndOutcomeOfStatements() throws SQLException {
        String publish = "PUBLISH TABLE t TO '" + uri + "'";
        List<String> progress = new ArrayList<>();
        ScriptedFaults.Action sample = () -> {
            try (SqlClient observer = new SqlClient(sql.url())) {
                progress.addAll(observer.query("SELECT publication_name, table_schema, table_name, location, phase,"
                        + " rows_done, rows_total, bytes_written" + RUNS));
            } catch (SQLException e) {
                throw new AssertionError(e);
            }
        };
        FaultyStores.use(new ScriptedFaults()
                .before(Operation.PUT, "-data.parquet", 1, sample)
                .before(Operation.PUT_IF_ABSENT, "metadata/v1", 1, sample));
        String bytes = sql.column("bytes", publish).get(0);
        assertEquals(
                List.of("null|public|t|" + uri + "|WRITING|0|2|0", "null|public|t|" + uri + "|COMMITTING|2|2|" + bytes),
                progress);

        failAlways(Operation.LIST);
        sql.fails("58030", publish);
        assertEquals(
                List.of("DONE|true|true|null|true", "FAILED|true|true|58030|false"),
                sql.query("SELECT phase, ended >= started, estimated_end IS NULL, sql_state, error IS NULL" + RUNS));
        assertTrue(sql.query("SELECT error" + RUNS).get(1).contains("injected failure"));
    }
}
