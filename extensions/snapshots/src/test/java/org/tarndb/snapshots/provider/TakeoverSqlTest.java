package org.tarndb.snapshots.provider;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.iceberg.Schema;
import org.apache.iceberg.TableMetadataParser;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.snapshots.testkit.FaultyStores;
import org.tarndb.snapshots.testkit.ScriptedFaults;
import org.tarndb.snapshots.testkit.SimulatedCrash;
import org.tarndb.snapshots.testkit.SqlClient;
import org.tarndb.snapshots.testkit.StoreCall.Operation;

/** Tests {@code PUBLISH TABLE ... WITH (takeover = true)}. */
@Tag("slow")
class TakeoverSqlTest {
    private static final String TAKEOVER = " WITH (takeover = true)";

    @TempDir
    Path directory;

    private Map<String, String> stores;
    private PublishingClient old;
    private PublishingClient next;
    private String location;
    private String publish;

    @BeforeEach
    void open() throws SQLException {
        FaultyStores.use(new ScriptedFaults());
        stores = SqlClient.directoryStore(directory.resolve("rows"));
        old = new PublishingClient(stores);
        next = new PublishingClient(stores);
        next.run("UPDATE t SET name = 'next'");
        use("t", "object_store");
    }

    @AfterEach
    void close() throws SQLException {
        FaultyStores.use(new ScriptedFaults());
        old.close();
        next.close();
    }

    private void use(String name, String manifestStore) {
        location = "'faulty-file://" + directory.resolve(name) + "?manifest_store=" + manifestStore + "'";
        publish = "PUBLISH TABLE t TO " + location;
    }

    private static List<String> rows(SqlClient client) throws SQLException {
        return client.query("SELECT * FROM t ORDER BY id");
    }

    private List<String> published(String version) throws SQLException {
        return next.query("SELECT * FROM snapshot(" + location + version + ") ORDER BY id");
    }

    /** Runs a statement from a fault rule. */
    private static ScriptedFaults.Action running(SqlClient client, String sql) {
        return () -> {
            try {
                client.run(sql);
            } catch (SQLException e) {
                throw new AssertionError(e);
            }
        };
    }

    private void copy(String from, String to) throws IOException {
        Path source = directory.resolve(from);
        try (Stream<Path> files = Files.walk(source)) {
            for (Path file : files.toList()) {
                Files.copy(file, directory.resolve(to).resolve(source.relativize(file)));
            }
        }
    }

    private String restore(String name) throws IOException {
        copy("backup", name);
        return "jdbc:tarn:" + directory.resolve(name);
    }

    @Test
    void outdatedCopyCannotReuseFieldForAnotherType() throws Exception {
        try (SqlClient sql = new SqlClient("jdbc:tarn:" + directory.resolve("backup"))) {
            sql.run("CREATE TABLE t (id int PRIMARY KEY)", "INSERT INTO t VALUES (1)", publish);
        }
        try (SqlClient first = new SqlClient(restore("first"));
                SqlClient second = new SqlClient(restore("second"))) {
            first.run("ALTER TABLE t ADD a int DEFAULT 5", publish + TAKEOVER);
            second.run("ALTER TABLE t ADD b text DEFAULT 'x'", "UPDATE t SET b = 'y'");
            SQLException error = assertThrows(SQLException.class, () -> second.run(publish));
            assertEquals("55000", error.getSQLState(), error.getMessage());
            second.run(publish + TAKEOVER);
            assertEquals(rows(second), published(""));
        }
    }

    @Test
    void takesOverWithRestoredManifestStore() throws Exception {
        use("t", "faulty");
        old.publish(location);
        copy("rows", "restored-rows");
        old.publish(location);
        old.publish(location);
        old.run("EXPIRE SNAPSHOTS FROM " + location + " RETAIN 1 VERSIONS");
        try (PublishingClient restored =
                new PublishingClient(SqlClient.directoryStore(directory.resolve("restored-rows")))) {
            for (String stale : List.of(
                    "EXPIRE SNAPSHOTS FROM " + location + " RETAIN 9 VERSIONS",
                    "CREATE TAG x ON " + location,
                    "SELECT * FROM snapshot(" + location + ")",
                    publish)) {
                String message = restored.fails("55000", stale);
                assertTrue(message.contains("manifest store has no row for version 4"), message);
            }
            restored.run(publish + TAKEOVER);
            assertEquals(rows(restored), restored.query("SELECT * FROM snapshot(" + location + ") ORDER BY id"));
            assertEquals(List.of("3", "6"), restored.column("version", "SHOW SNAPSHOTS FROM " + location));
        }
        old.run("DELETE FROM t");
        old.fails("55000", publish);
    }

    @Test
    void publicationOfCopiedDirectoryRequiresTakeover() throws Exception {
        String originalUrl = "jdbc:tarn:" + directory.resolve("backup");
        try (SqlClient original = new SqlClient(originalUrl)) {
            original.run(
                    "CREATE TABLE t AS SELECT 1 AS id",
                    "CREATE PUBLICATION p FOR TABLE t TO " + location + " RETAIN 1 VERSIONS");
            original.awaitPublished(1);
        }
        String status = "SELECT error FROM information_schema.tarn_publications";
        try (SqlClient copy = new SqlClient(restore("copy"))) {
            copy.await("the error", () -> copy.query(status).toString().contains("does not belong"));
            try (SqlClient original = new SqlClient(originalUrl)) {
                original.awaitPublished(1);
            }
            copy.run(
                    "INSERT INTO t VALUES (2)",
                    publish + TAKEOVER,
                    "ALTER PUBLICATION p PAUSE",
                    "ALTER PUBLICATION p RESUME");
            copy.awaitPublished(2);
        }
        assertEquals(List.of("1", "2"), published(""));
    }

    @Test
    void copyAtSamePathRequiresTakeover() throws Exception {
        Path home = directory.resolve("backup");
        try (SqlClient original = new SqlClient("jdbc:tarn:" + home)) {
            original.run(
                    "CREATE TABLE t AS SELECT 1 AS id",
                    "CREATE PUBLICATION p FOR TABLE t TO " + location + " RETAIN 1 VERSIONS");
            original.awaitPublished(1);
        }
        copy("backup", "copy");
        Files.move(home, directory.resolve("original"));
        Files.move(directory.resolve("copy"), home);
        try (SqlClient copy = new SqlClient("jdbc:tarn:" + home)) {
            copy.run("DELETE FROM t");
            copy.await(
                    "the error",
                    () -> copy.query("SELECT error FROM information_schema.tarn_publications")
                            .toString()
                            .contains("does not belong"));
            assertEquals(
                    "55000",
                    assertThrows(SQLException.class, () -> copy.run(publish)).getSQLState());
        }
        assertEquals(List.of("1"), published(""));
        Files.move(home, directory.resolve("copy"));
        Files.move(directory.resolve("original"), home);
        try (SqlClient original = new SqlClient("jdbc:tarn:" + home)) {
            original.run("INSERT INTO t VALUES (2)", publish);
        }
        assertEquals(List.of("1", "2"), published(""));
    }

    /** The two restored databases have the same database ID, and each is behind the location. */
    @Test
    void restoredBackupFencesOriginalAndEarlierRestore() throws Exception {
        String backups = "'" + directory.resolve("backups") + "'";
        old.run("BACKUP TO " + backups, "RESTORE FROM " + backups + " TO '" + directory.resolve("backup") + "'");
        old.publish(location);
        old.run("CREATE TAG original ON " + location);
        String secondUrl = restore("second");
        try (SqlClient first = new SqlClient(restore("first"))) {
            assertTrue(first.fails("55000", publish).contains("takeover"));
            first.run(publish + TAKEOVER, "DELETE FROM t WHERE id = 1", "DELETE FROM t WHERE id = 2", publish);
            old.fails("55000", publish);
            try (SqlClient second = new SqlClient(secondUrl)) {
                second.fails("55000", publish);
                second.connection().setAutoCommit(false);
                second.run(publish + TAKEOVER);
                second.connection().rollback();
                assertEquals(rows(second), published(""));
            }
            first.run("INSERT INTO t VALUES (4, 'four')");
            first.fails("55000", publish);
        }
        try (SqlClient second = new SqlClient(secondUrl)) {
            second.run("INSERT INTO t VALUES (5, 'five')");
            assertEquals(List.of("1"), second.column("files", publish));
            assertEquals(rows(second), published(""));
        }
        assertEquals(rows(old), published(", 'original'"));
        assertEquals(List.of("1", "4", "5", "7", "8"), next.column("version", "SHOW SNAPSHOTS FROM " + location));
    }

    /** A reloaded dump numbers its columns afresh, so the same column ID can have another name and type. */
    @Test
    void keepsFieldIdsOfMatchingColumnsAndNeverReusesOthers() throws Exception {
        old.run(
                "ALTER TABLE t ADD COLUMN born DATE DEFAULT '2001-02-03'",
                "ALTER TABLE t ADD COLUMN size BIGINT DEFAULT 7",
                "ALTER TABLE t ADD COLUMN doc JSON DEFAULT '{}'",
                publish + " WITH (partition_by = 'year(born), truncate(2, size), name')");
        next.run(
                "DROP TABLE t",
                "CREATE TABLE t (born DATE, size TEXT, doc TEXT, id INT PRIMARY KEY, extra INT)",
                "INSERT INTO t SELECT DATE '2020-01-01', 'big', 'x', i, i FROM generate_series(1, 20) i",
                publish + " WITH (takeover = true, partition_by = 'year(born), size')",
                "ALTER TABLE t ADD COLUMN name TEXT",
                "ALTER TABLE t RENAME COLUMN extra TO more",
                "UPDATE t SET name = 'added' WHERE id = 1",
                publish + " WITH (partition_by = 'year(born), size')");

        assertEquals(rows(next), published(""));
        assertEquals(rows(old), published(", 1"));
        String filter = ", 1) WHERE born = '2001-02-03' AND size = 7 AND name = 'two'";
        assertEquals(List.of("2"), next.query("SELECT id FROM snapshot(" + location + filter));
        Schema before = schema(1);
        Schema after = schema(4);
        for (String name : List.of("id", "born")) {
            assertEquals(before.findField(name).fieldId(), after.findField(name).fieldId());
        }
        for (String name : List.of("size", "doc", "more", "name")) {
            assertTrue(after.findField(name).fieldId() > before.highestFieldId(), name);
        }
    }

    @Test
    void reloadedPublicationContinuesAfterTakeover() throws Exception {
        old.run(
                "ALTER TABLE t DROP COLUMN name",
                "ALTER TABLE t ADD COLUMN size INT DEFAULT 7",
                publish + TAKEOVER,
                "CREATE PUBLICATION p FOR TABLE t TO " + location);
        old.awaitPublished(3);
        try (SqlClient reloaded = new SqlClient()) {
            for (String sql : old.query("SHOW CREATE DATABASE")) {
                reloaded.run(sql.startsWith("COPY") ? "INSERT INTO t VALUES (4, 8)" : sql);
            }
            String status = "SELECT error FROM information_schema.tarn_publications";
            reloaded.await("the error", () -> reloaded.query(status).toString().contains("does not belong"));
            reloaded.run(
                    "INSERT INTO t VALUES (5, 9)",
                    publish + TAKEOVER,
                    "ALTER PUBLICATION p PAUSE",
                    "ALTER PUBLICATION p RESUME");
            reloaded.awaitPublished(2);
        }
        assertEquals(List.of("4|8", "5|9"), published(""));
        assertEquals(rows(old), published(", 2"));
    }

    private Schema schema(int version) throws IOException {
        Path file = directory.resolve("t/metadata/v" + version + ".metadata.json");
        return TableMetadataParser.fromJson(Files.readString(file)).schema();
    }

    @ParameterizedTest
    @CsvSource({
        "object_store, PUT, data/, false",
        "object_store, PUT_IF_ABSENT, v2.metadata.json, false",
        "object_store, PUT, version-hint, true",
        "faulty, ROW_ADD, '', false",
        "faulty, PUT_IF_ABSENT, v2.metadata.json, true"
    })
    void fencesOwnerInTheMiddleOfPublishing(String store, Operation operation, String target, boolean isClaimed)
            throws Exception {
        use("t", store);
        old.publish(location);
        old.run("DELETE FROM t WHERE id = 1");
        FaultyStores.use(new ScriptedFaults().before(operation, target, 1, () -> {
            running(next, publish + TAKEOVER).run();
            running(next, "EXPIRE SNAPSHOTS FROM " + location + " RETAIN " + (isClaimed ? 2 : 1) + " VERSIONS")
                    .run();
        }));
        if (isClaimed) {
            old.run(publish);
            assertEquals(rows(old), published(", 2"));
        } else {
            old.fails("55000", publish);
        }
        String hint = Files.readString(directory.resolve("t/metadata/version-hint.text"));
        assertEquals(isClaimed ? "5" : "4", hint);
        assertEquals(rows(next), published(""));
        old.fails("55000", publish);
    }

    @Test
    void retriesWithoutWritingRowsIfOwnerCommitsFirst() throws Exception {
        old.publish(location);
        old.run("DELETE FROM t WHERE id = 1");
        FaultyStores.use(new ScriptedFaults().before(Operation.PUT_IF_ABSENT, "v2.", 1, running(old, publish)));
        next.run(publish + TAKEOVER);
        assertEquals(rows(old), published(", 2"));
        assertEquals(rows(next), published(", 4"));
    }

    @Test
    void fencedPublicationDoesNotExpireVersions() throws Exception {
        old.publish(location);
        old.run("DELETE FROM t WHERE id = 1");
        FaultyStores.use(new ScriptedFaults().after(Operation.PUT, "version-hint", running(next, publish + TAKEOVER)));
        old.run("CREATE PUBLICATION p FOR TABLE t TO " + location + " RETAIN 1 VERSIONS");
        String status = "SELECT error FROM information_schema.tarn_publications";
        old.await("the error", () -> old.query(status).toString().contains("does not belong"));
        old.close();
        assertEquals(List.of("1", "2", "4"), next.column("version", "SHOW SNAPSHOTS FROM " + location));
    }

    /** Crashes after each write. Either the old owner is unaffected, or the new one continues without the option. */
    @ParameterizedTest
    @ValueSource(strings = {"object_store", "faulty"})
    void survivesCrashAtEveryStep(String store) throws Exception {
        next.run(publish); // caches the probe of the object store
        use("trace", store);
        old.run(publish);
        ScriptedFaults trace = new ScriptedFaults();
        FaultyStores.use(trace);
        next.run(publish + TAKEOVER);
        List<Integer> writes = IntStream.range(0, trace.calls().size() - 1)
                .filter(call -> trace.calls().get(call).operation().isWrite())
                .boxed()
                .toList();
        for (int call : writes) {
            use("t" + call, store);
            FaultyStores.use(new ScriptedFaults());
            old.run(publish);
            ScriptedFaults faults = new ScriptedFaults();
            faults.crashAt(call, true);
            FaultyStores.use(faults);
            assertThrows(SimulatedCrash.class, () -> next.run(publish + TAKEOVER));
            FaultyStores.use(new ScriptedFaults());

            assertTrue(List.of(rows(old), rows(next)).contains(published("")));
            if (Files.exists(directory.resolve("t" + call + "/metadata/v2.metadata.json"))) {
                next.run(publish);
            } else {
                old.run(publish);
                next.run(publish + TAKEOVER);
            }
            old.fails("55000", publish);
            assertEquals(rows(next), published(""));
            assertEquals(rows(old), published(", 1"));
        }
    }

    @Test
    void takesOverSeveralTablesIncludingNewOnes() throws Exception {
        use("shop/t", "faulty");
        old.run(publish);
        next.run("CREATE TABLE u (x INT)", "PUBLISH TABLE t, u TO " + location.replace("shop/t", "shop") + TAKEOVER);
        assertEquals(rows(next), published(""));
        assertEquals(List.of(), next.query("SELECT * FROM snapshot('" + directory.resolve("shop/u") + "')"));
        old.fails("55000", publish);
    }

    @Test
    void invalidTakeoverDoesNotFenceOwner() throws Exception {
        old.publish(location);
        next.fails("42703", publish + " WITH (takeover = true, partition_by = 'missing')");
        next.fails("22023", publish + " WITH (takeover = 'maybe')");
        next.fails("55000", publish + " WITH (takeover = false)");
        next.fails("22023", "CREATE PUBLICATION p FOR TABLE t TO " + location + TAKEOVER);
        old.publish(location);
    }
}
