package org.tarndb.snapshots.catalog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.apache.iceberg.catalog.TableIdentifier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tarndb.snapshots.testkit.FaultyStores;
import org.tarndb.snapshots.testkit.ScriptedFaults;
import org.tarndb.snapshots.testkit.SimulatedCrash;
import org.tarndb.snapshots.testkit.SqlClient;
import org.tarndb.snapshots.testkit.StoreCall.Operation;

/** Tests that every statement and the catalog complete an interrupted publication, including its version hint. */
@Tag("slow")
class InterruptedPublicationTest {
    @TempDir
    Path directory;

    private SqlClient sql;

    @BeforeEach
    void open() throws SQLException {
        FaultyStores.use(new ScriptedFaults());
        sql = new SqlClient("jdbc:tarn:mem:", SqlClient.directoryStore(directory.resolve("rows")));
        sql.run("CREATE TABLE t (id INT PRIMARY KEY)");
    }

    @AfterEach
    void close() throws SQLException {
        FaultyStores.use(new ScriptedFaults());
        sql.close();
    }

    private String location(String store) {
        return "'faulty-file://" + directory.resolve("t") + "?manifest_store=" + store + "'";
    }

    private String hint() throws IOException {
        return Files.readString(directory.resolve("t/metadata/version-hint.text"));
    }

    /** Publishes a version and crashes after a step. */
    private void crash(String store, Operation step, int version) throws Exception {
        sql.run("INSERT INTO t VALUES (" + version + ")");
        ScriptedFaults faults = new ScriptedFaults();
        String target = step == Operation.PUT_IF_ABSENT ? ".metadata.json" : "";
        FaultyStores.use(faults.after(step, target, () -> faults.crashAt(0, false)));
        assertThrows(SimulatedCrash.class, () -> sql.run("PUBLISH TABLE t TO " + location(store)));
        FaultyStores.use(new ScriptedFaults());
        assertEquals(String.valueOf(version - 1), hint());
    }

    @ParameterizedTest
    @CsvSource({"object_store, PUT_IF_ABSENT", "faulty, ROW_ADD", "faulty, ROW_REPLACE"})
    void laterOperationCompletesPublication(String store, Operation step) throws Exception {
        sql.run("PUBLISH TABLE t TO " + location(store));
        int version = 1;
        for (String statement : List.of(
                "PUBLISH TABLE t TO ?",
                "SELECT * FROM snapshot(?, 1)",
                "SHOW SNAPSHOTS FROM ?",
                "DROP TAG IF EXISTS x ON ?",
                "EXPIRE SNAPSHOTS FROM ? RETAIN 100 VERSIONS")) {
            crash(store, step, ++version);
            sql.run(statement.replace("?", location(store)));
            assertEquals(String.valueOf(version), hint(), statement);
        }
        crash(store, step, ++version);
        try (TarnCatalog catalog = new TarnCatalog()) {
            String address = store.equals("faulty") ? "directory:" + directory.resolve("rows") : store;
            catalog.initialize("lake", Map.of("warehouse", directory.toString(), "manifest_store", address));
            Map<String, String> summary =
                    catalog.loadTable(TableIdentifier.of("t")).currentSnapshot().summary();
            assertEquals(String.valueOf(version), summary.get("tarn.version"));
            assertEquals(String.valueOf(version), hint());
        }
    }

    @Test
    void readOnlyConnectionLeavesHintAlone() throws Exception {
        sql.run("PUBLISH TABLE t TO " + location("object_store"));
        crash("object_store", Operation.PUT_IF_ABSENT, 2);
        sql.connection().setReadOnly(true);
        assertEquals(List.of("2"), sql.query("SELECT * FROM snapshot(" + location("object_store") + ")"));
        assertEquals("1", hint());
    }

    @Test
    void verifiedCommitWritesHint() throws Exception {
        FaultyStores.use(new ScriptedFaults().loseResponse(Operation.ROW_ADD, "", 1));
        sql.run("PUBLISH TABLE t TO " + location("faulty"));
        assertEquals("1", hint());
    }

    @Test
    void scheduledRunWithoutChangesRepairsHint() throws Exception {
        FaultyStores.use(new ScriptedFaults().fail(Operation.PUT, "version-hint", 2));
        sql.run("CREATE PUBLICATION p FOR TABLE t TO " + location("object_store") + " EVERY INTERVAL '1' SECOND");
        sql.await("the hint", () -> Files.exists(directory.resolve("t/metadata/version-hint.text")));
    }
}
