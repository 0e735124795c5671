package org.tarndb.snapshots.provider;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tarndb.snapshots.testkit.SqlClient;

/** Tests mixing statements with and without {@code manifest_store} on one location. */
@Tag("slow")
class CommitAuthoritySqlTest {
    @TempDir
    Path directory;

    private PublishingClient client;
    private String location;
    private String external;

    @BeforeEach
    void open() throws SQLException {
        client = new PublishingClient(SqlClient.directoryStore(directory.resolve("m")));
        location = "'" + directory.resolve("t") + "'";
        external = location + " WITH (manifest_store = 'directory')";
    }

    @AfterEach
    void close() throws SQLException {
        client.close();
    }

    private List<String> versions() throws SQLException {
        return client.query("SHOW SNAPSHOTS FROM " + location);
    }

    @Test
    void rejectsWriteThatOmitsManifestStore() throws SQLException {
        client.publish(external);
        client.publish(external);
        client.run("UPDATE t SET name = 'changed'");
        for (String statement : List.of(
                "PUBLISH TABLE t TO " + location,
                "CREATE TAG x ON " + location,
                "EXPIRE SNAPSHOTS FROM " + location + " RETAIN 1 VERSIONS")) {
            String message = client.fails("55000", statement);
            assertTrue(message.contains("manifest_store"), message);
        }
        assertEquals(2, versions().size());
        assertEquals(
                3, client.query("SELECT * FROM snapshot(" + location + ", 1)").size(), "reading needs no option");
        client.publish(external);
        client.run("CREATE TAG x ON " + external.replace(" WITH", " VERSION 1 WITH"));
        client.run("EXPIRE SNAPSHOTS FROM " + external.replace(" WITH", " RETAIN 1 VERSIONS WITH"));
        client.publish(external);
        assertEquals(3, versions().size(), "the tagged version and the last two");
    }

    @Test
    void manifestStoreAdoptsExistingTable() throws SQLException {
        client.publish(location);
        client.run("CREATE TAG x ON " + location);
        client.publish(location);
        client.publish(external);
        client.fails("55000", "CREATE TAG y ON " + location);
        client.publish(external);
        assertEquals(4, versions().size());
    }

    @Test
    void manifestStoreAdoptsUnchangedTable() throws SQLException {
        client.run("CREATE TABLE still (id INT PRIMARY KEY)", "INSERT INTO still VALUES (1)");
        String publish = "PUBLISH TABLE still TO " + location;
        String withStore = "PUBLISH TABLE still TO " + external;
        client.run(publish, publish);
        assertEquals(List.of("2"), client.column("version", withStore));
        assertEquals(List.of("2"), client.column("version", withStore), "adoption adds only one version");
        client.fails("55000", publish);
        assertEquals(List.of("1"), client.query("SELECT * FROM snapshot(" + location + ")"));
    }

    @Test
    void manifestStoreAdoptsTableOnCreateTag() throws SQLException {
        client.publish(location);
        client.run("CREATE TAG x ON " + external);
        client.run("UPDATE t SET name = 'changed'");
        client.fails("55000", "PUBLISH TABLE t TO " + location);
        client.publish(external);
        assertEquals(2, versions().size());
    }
}
