package org.tarndb.jdbc;

import java.sql.SQLException;

/** Access to a connection's transaction state, which JDBC does not expose. Unwrap it from the connection. */
public interface TransactionProbe {
    /** Returns whether a transaction is open, after {@code BEGIN} or after a statement in manual-commit mode. */
    boolean inTransaction() throws SQLException;
}
