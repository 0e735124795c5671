package org.tarndb.snapshots.manifeststore;

import java.sql.Connection;
import java.sql.SQLException;

/** A source of JDBC connections. Thread-safe. */
interface ConnectionSource extends AutoCloseable {
    Connection acquire() throws SQLException;

    /**
     * Releases a connection that has no open transaction.
     *
     * @param usable whether it can be reused; if not, idle connections are discarded too
     */
    void release(Connection connection, boolean usable);

    @Override
    void close();
}
