package org.tarndb.snapshots.manifeststore;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;

/** How connections end. */
final class Connections {
    private static final Logger LOGGER = System.getLogger(Connections.class.getName());

    private Connections() {}

    /** Closes a connection. A failure is only logged because it cannot affect committed work. */
    static void closeQuietly(Connection connection) {
        try {
            connection.close();
        } catch (SQLException e) {
            LOGGER.log(Level.DEBUG, () -> "could not close connection, SQLSTATE " + SqlFailure.state(e));
        }
    }

    /** Pings the server with a five-second timeout. */
    static boolean isValid(Connection connection) {
        try {
            return connection.isValid(5);
        } catch (SQLException e) {
            return false;
        }
    }

    /** Rolls back and returns whether the connection can be reused. */
    static boolean rollBack(Connection connection) {
        try {
            connection.rollback();
            return true;
        } catch (SQLException e) {
            LOGGER.log(Level.DEBUG, () -> "could not roll back transaction, SQLSTATE " + SqlFailure.state(e));
            return false;
        }
    }
}
