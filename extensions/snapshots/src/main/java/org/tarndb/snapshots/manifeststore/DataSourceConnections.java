package org.tarndb.snapshots.manifeststore;

import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;

/** Connections from a user-supplied data source, which is responsible for any pooling. */
record DataSourceConnections(DataSource dataSource) implements ConnectionSource {
    @Override
    public Connection acquire() throws SQLException {
        return dataSource.getConnection();
    }

    @Override
    public void release(Connection connection, boolean usable) {
        Connections.closeQuietly(connection);
    }

    /** Does nothing, because the user owns the data source. */
    @Override
    public void close() {}
}
