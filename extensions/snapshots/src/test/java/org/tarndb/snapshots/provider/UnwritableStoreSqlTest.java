package org.tarndb.snapshots.provider;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.snapshots.testkit.FaultyStores;
import org.tarndb.snapshots.testkit.ScriptedFaults;
import org.tarndb.snapshots.testkit.SqlClient;
import org.tarndb.snapshots.testkit.StoreCall.Operation;

/** Tests a read-only or full store. Writes must report a definite failure rather than an unknown outcome. */
@Tag("slow")
class UnwritableStoreSqlTest {
    @TempDir
    Path directory;

    private SqlClient sql;

    private enum RejectedWrites {
        ALL,
        CLAIMS
    }

    @BeforeEach
    void open() throws SQLException {
        FaultyStores.use(new ScriptedFaults());
        sql = new SqlClient("jdbc:tarn:mem:", SqlClient.directoryStore(directory.resolve("rows")));
    }

    @AfterEach
    void close() throws SQLException {
        FaultyStores.use(new ScriptedFaults());
        sql.close();
    }

    private String location(String manifestStore) {

        return "'faulty-file://" + directory.resolve("t") + "' %s WITH (manifest_store = '" + manifestStore + "')";
    }

    private static ScriptedFaults rejecting(RejectedWrites rejected) {
        ScriptedFaults faults = new ScriptedFaults().reject(Operation.PUT_IF_ABSENT, "", ScriptedFaults.ALWAYS);
        return rejected == RejectedWrites.ALL ? faults.reject(Operation.PUT, "", ScriptedFaults.ALWAYS) : faults;
    }

    private void publishVersions(String location) throws SQLException {
        sql.run("CREATE TABLE t (id INT PRIMARY KEY)");
        for (int id = 1; id < 4; id++) {
            sql.run("INSERT INTO t VALUES (" + id + ")", "PUBLISH TABLE t TO " + String.format(location, ""));
        }
        sql.run("CREATE TAG kept ON " + String.format(location, "VERSION 1"), "INSERT INTO t VALUES (4)");
    }

    private void assertWritesFail(String location, RejectedWrites rejected) throws SQLException {
        FaultyStores.use(rejecting(rejected));
        String published = "'faulty-file://" + directory.resolve("t") + "'";
        for (String text : new String[] {
            "PUBLISH TABLE t TO " + String.format(location, ""),
            "CREATE TAG other ON " + String.format(location, ""),
            "DROP TAG kept ON " + String.format(location, ""),
            "EXPIRE SNAPSHOTS FROM " + String.format(location, "RETAIN 1 VERSIONS")
        }) {
            String message = sql.fails("58030", text);
            assertEquals(2, message.split(Pattern.quote(directory.resolve("t").toString()), -1).length, message);
        }
        FaultyStores.use(new ScriptedFaults());
        assertEquals(
                "3",
                sql.query("SELECT count(*) FROM snapshot(" + published + ")").get(0));
    }

    @ParameterizedTest
    @EnumSource
    void rejectedWriteIsDefiniteFailure(RejectedWrites rejected) throws Exception {
        String location = location("object_store");
        publishVersions(location);
        assertWritesFail(location, rejected);
    }

    @ParameterizedTest
    @ValueSource(strings = "directory")
    void rejectedWriteIsDefiniteFailureWithManifestStore(String manifestStore) throws Exception {
        String location = location(manifestStore);
        publishVersions(location);
        assertWritesFail(location, RejectedWrites.ALL);
    }
}
