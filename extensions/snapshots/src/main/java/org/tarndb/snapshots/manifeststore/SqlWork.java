package org.tarndb.snapshots.manifeststore;

import java.sql.Connection;
import java.sql.SQLException;

/** The body of a transaction, which runs again on each retry. */
@FunctionalInterface
interface SqlWork<T> {
    T run(Connection connection) throws SQLException;
}
