package org.tarndb.snapshots.provider;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ReadOnlySessionSqlTest {
    @TempDir
    Path directory;

    @Test
    void readOnlySessionCannotModifyPublishedTables() throws Exception {
        String location = "'" + directory.resolve("t") + "'";
        List<String> changes = List.of(
                "PUBLISH TABLE t TO " + location,
                "CREATE TAG y ON " + location,
                "DROP TAG x ON " + location,
                "DROP TAG IF EXISTS y ON " + location,
                "EXPIRE SNAPSHOTS FROM " + location + " RETAIN 1 VERSIONS",
                "CREATE PUBLICATION p FOR TABLE t TO " + location);
        try (PublishingClient client = new PublishingClient()) {
            client.publish(location);
            client.run("CREATE TAG x ON " + location);
            client.connection().setReadOnly(true);
            for (String change : changes) {
                client.fails("25006", change);
            }
            assertEquals(List.of("1"), client.column("version", "SHOW SNAPSHOTS FROM " + location));
            assertEquals(
                    3,
                    client.query("SELECT * FROM snapshot(" + location + ", 'x')")
                            .size());
            client.connection().setReadOnly(false);
            client.run("START TRANSACTION READ ONLY");
            for (String change : changes) {
                client.fails("25006", change);
            }
            client.run("ROLLBACK");
            for (String change : changes) {
                client.run(change);
            }
            // Let the background run finish before the directory is deleted.
            client.awaitPublished(3);
        }
    }
}
