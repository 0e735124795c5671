package org.tarndb.snapshots.manifeststore;

import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;

/** Connections from a user-supplied data source, which is responsible for any pooling. */
record DataSourceConnections(DataSource dataSource) implements ConnectionSource {
    @Override
    public Connection take() throws SQLException {
        return dataSource.getConnection();
    }

    @Override
    public void giveBack(Connection connection, boolean usable) {
        Connections.close(connection);
    }

    /** Does nothing, because the user owns the data source. */
    @Override
    public void close() {}
}
