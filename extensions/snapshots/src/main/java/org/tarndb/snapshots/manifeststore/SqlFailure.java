package org.tarndb.snapshots.manifeststore;

import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.sql.SQLRecoverableException;
import java.sql.SQLTransientException;
import java.util.Set;

/** Classification of errors by SQLSTATE (ISO/IEC 9075-2, subclause 24.1, and PostgreSQL's classes 53, 55 and 57). */
final class SqlFailure {
    private static final String STATEMENT_COMPLETION_UNKNOWN = "40003";
    /** Lock timeouts and "too many connections". */
    private static final Set<String> BUSY = Set.of("55P03", "HYT00", "53300");
    /** The server is shutting down, has crashed or is starting. */
    private static final Set<String> SERVER_UNAVAILABLE = Set.of("57P01", "57P02", "57P03");

    private SqlFailure() {}

    static boolean isDuplicateKey(SQLException e) {
        String state = state(e);
        return state.equals("23505")
                || (state.equals("23000") && e instanceof SQLIntegrityConstraintViolationException);
    }

    /** Returns whether the database reported that it rolled the transaction back. */
    static boolean isRolledBack(SQLException e) {
        return state(e).startsWith("40") && !state(e).equals(STATEMENT_COMPLETION_UNKNOWN);
    }

    static boolean isConnectionLost(SQLException e) {
        return state(e).startsWith("08")
                || SERVER_UNAVAILABLE.contains(state(e))
                || e instanceof SQLRecoverableException;
    }

    /** Returns whether a retry of an uncommitted transaction may succeed. */
    static boolean isTransient(SQLException e) {
        return isRolledBack(e)
                || isConnectionLost(e)
                || BUSY.contains(state(e))
                || (e instanceof SQLTransientException && !state(e).equals("57014"));
    }

    static String state(SQLException e) {
        String state = e.getSQLState();
        return state == null ? "" : state;
    }
}
