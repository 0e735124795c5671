package org.tarndb.jdbc;

import java.sql.BatchUpdateException;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import org.tarndb.jdbc.error.SqlErrors;
import org.tarndb.planner.api.Session;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * One execution of a batch, under the session lock. In auto-commit mode the entries form one transaction. Only an entry
 * that cannot run in a transaction divides it.
 */
final class Batch {
    /** The execution of the entries. */
    interface Entries {
        /** Runs one or more entries from an index, stores their update counts, and returns the index of the next. */
        int run(int index, long[] counts) throws SQLException;
    }

    private final Session session;
    private final List<String> statements;
    private final Entries entries;
    private final long[] counts;

    /** The number of entries that have run. */
    private int next;
    /** The number of entries that a rollback would not undo. */
    private int committed;

    Batch(Session session, List<String> statements, Entries entries) {
        this.session = session;
        this.statements = statements;
        this.entries = entries;
        this.counts = new long[statements.size()];
    }

    /** Runs the entries until one fails. The exception has the counts of those whose changes remain. */
    long[] run(Cancellation cancellation) throws BatchUpdateException {
        boolean joinsTransaction = !session.autoCommit() || session.inTransaction();
        while (next < counts.length) {
            try {
                if (next == counts.length - 1 || runsAlone(next)) {
                    next = entries.run(next, counts);
                } else {
                    session.runAsUnit(() -> runUnit(joinsTransaction), cancellation);
                }
                committed = session.inTransaction() ? committed : next;
            } catch (SQLException e) {
                boolean keepsEntries = joinsTransaction
                        && (session.inTransaction() || !session.autoCommit())
                        && !String.valueOf(e.getSQLState()).startsWith("40");
                throw failure(
                        "batch entry " + (next + 1) + " of " + counts.length + " failed",
                        e,
                        keepsEntries ? next : committed);
            } catch (TarnException e) {
                throw failure("could not commit batch", SqlErrors.of(e), committed);
            }
        }
        return counts;
    }

    /** Runs entries up to one that needs the earlier ones to be committed. */
    private void runUnit(boolean joinsTransaction) throws SQLException {
        int first = next;
        do {
            boolean wasOpen = session.inTransaction();
            try {
                next = entries.run(next, counts);
            } catch (SQLException e) {
                if (next > first
                        && !joinsTransaction
                        && ErrorCode.INVALID_TRANSACTION_TERMINATION.sqlState().equals(e.getSQLState())
                        && session.mayEndTransaction(statements.get(next))) {
                    return; // The call has been undone. As the first of the next unit, it may commit.
                }
                throw e;
            }
            committed = wasOpen && !session.inTransaction() ? next : committed;
        } while (next < counts.length && (isRepetition(next) || !runsAlone(next)));
    }

    private boolean isRepetition(int index) {
        return statements.get(index).equals(statements.get(index - 1));
    }

    private boolean runsAlone(int index) {
        return session.needsEarlierCommit(statements.get(index));
    }

    private BatchUpdateException failure(String message, SQLException cause, int remaining) {
        BatchUpdateException failure = new BatchUpdateException(
                message + ": " + cause.getMessage(),
                cause.getSQLState(),
                cause.getErrorCode(),
                Arrays.copyOf(counts, remaining),
                cause);
        failure.setNextException(cause);
        return failure;
    }
}
