package org.tarndb.snapshots.provider;

import java.sql.SQLException;
import java.util.Map;
import org.tarndb.snapshots.testkit.SqlClient;

/** A client of a private database that has a three-row table {@code t}. */
final class PublishingClient extends SqlClient {
    PublishingClient() throws SQLException {
        this(Map.of());
    }

    PublishingClient(Map<String, String> properties) throws SQLException {
        super("jdbc:tarn:mem:", properties);
        run(
                "CREATE TABLE t (id INT PRIMARY KEY, name VARCHAR(20))",
                "INSERT INTO t VALUES (1, 'one'), (2, 'two'), (3, 'three')");
    }

    /** Modifies and publishes the table, which always creates a new version. */
    void publish(String to) throws SQLException {
        run("UPDATE t SET name = name || '.'", "PUBLISH TABLE t TO " + to);
    }
}
