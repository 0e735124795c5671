package org.tarndb.jdbc;

import java.sql.SQLException;
import java.util.Optional;
import java.util.function.Supplier;
import org.tarndb.storage.metrics.Metrics;

/** Access to the metrics of a connection's database. Unwrap it from the connection. Thread-safe. */
public interface MetricsProbe {
    /**
     * Returns a source of metrics that outlives the connection and follows the database when it is reopened. The source
     * does not keep the database open or reachable. It is empty while the database is closed, and for a private database.
     */
    Supplier<Optional<Metrics>> metrics() throws SQLException;
}
