package org.tarndb.jdbc;

import java.sql.SQLException;
import java.sql.Savepoint;
import org.tarndb.jdbc.error.SqlErrors;
import org.tarndb.planner.api.SessionSavepoint;
import org.tarndb.storage.error.ErrorCode;

/** A JDBC savepoint, valid only on the connection that created it. */
final class TarnSavepoint implements Savepoint {
    private final TarnConnection connection;
    private final SessionSavepoint savepoint;

    TarnSavepoint(TarnConnection connection, SessionSavepoint savepoint) {
        this.connection = connection;
        this.savepoint = savepoint;
    }

    /** Returns the underlying savepoint after checking that it belongs to the connection. */
    static SessionSavepoint of(Savepoint savepoint, TarnConnection connection) throws SQLException {
        if (savepoint instanceof TarnSavepoint candidate && candidate.connection == connection) {
            return candidate.savepoint;
        }
        throw SqlErrors.of(ErrorCode.INVALID_SAVEPOINT, "savepoint belongs to another connection");
    }

    @Override
    public int getSavepointId() throws SQLException {
        if (savepoint.name() != null) {
            throw SqlErrors.of(ErrorCode.INVALID_SAVEPOINT, "cannot retrieve the ID of a named savepoint");
        }
        return savepoint.id();
    }

    @Override
    public String getSavepointName() throws SQLException {
        String name = savepoint.name();
        if (name == null) {
            throw SqlErrors.of(ErrorCode.INVALID_SAVEPOINT, "cannot retrieve the name of an unnamed savepoint");
        }
        return name;
    }
}
