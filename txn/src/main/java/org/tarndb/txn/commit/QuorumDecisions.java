package org.tarndb.txn.commit;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * The progress of the decisions on synchronous commits. Guarded by the commit latch.
 *
 * <p>A commit is <em>acknowledged</em> when the quorum reports it, <em>decided</em> when a {@link JournalEntry.Confirm}
 * record for it has been appended, and <em>settled</em> when that record is durable. A decided commit can no longer
 * time out. Recovery rolls back commits that are not settled. This is the presumed-abort protocol of C. Mohan, B.
 * Lindsay and R. Obermarck, "Transaction Management in the R* Distributed Database Management System", ACM TODS 11
 * (1986).
 */
final class QuorumDecisions {
    private record PendingConfirm(long csn, long upToCsn) {}

    private record PendingRollback(long csn, JournalEntry.Rollback entry) {}

    private final Deque<PendingConfirm> confirms = new ArrayDeque<>();
    private final Deque<PendingRollback> rollbacks = new ArrayDeque<>();
    private long acknowledgedCsn = Long.MIN_VALUE;
    private long settledCsn = Long.MIN_VALUE;
    private boolean due;

    /** Records that the quorum holds all records up to the CSN. */
    void acknowledge(long csn) {
        if (csn > acknowledgedCsn) {
            acknowledgedCsn = csn;
            due = true;
        }
    }

    /** Returns whether a new decision may have become necessary since the last call. */
    boolean pollDue() {
        boolean wasDue = due;
        due = false;
        return wasDue;
    }

    long acknowledgedCsn() {
        return acknowledgedCsn;
    }

    long decidedCsn() {
        return confirms.isEmpty() ? settledCsn : confirms.getLast().upToCsn;
    }

    long settledCsn() {
        return settledCsn;
    }

    /** Records that the record at {@code csn} decides all commits up to {@code upToCsn}. */
    void addConfirm(long csn, long upToCsn) {
        confirms.addLast(new PendingConfirm(csn, upToCsn));
    }

    /** Settles commits directly, for a database without a journal. */
    void settle(long upToCsn) {
        settledCsn = upToCsn;
    }

    /** Records that the journal is durable up to the CSN. */
    void markDurable(long csn) {
        while (!confirms.isEmpty() && confirms.getFirst().csn <= csn) {
            settledCsn = confirms.removeFirst().upToCsn;
        }
        while (!rollbacks.isEmpty() && rollbacks.getFirst().csn <= csn) {
            rollbacks.removeFirst();
        }
    }

    /** Forgets the confirm records from the CSN onward, which the journal has lost. */
    void discardConfirms(long fromCsn) {
        while (!confirms.isEmpty() && confirms.getLast().csn >= fromCsn) {
            confirms.removeLast();
            due = true;
        }
    }

    /** Tracks a rollback record until it is durable. */
    void addRollback(long csn, JournalEntry.Rollback entry) {
        rollbacks.addLast(new PendingRollback(csn, entry));
    }

    /**
     * Forgets the rollback records from the CSN onward, which the journal has lost.
     *
     * @return the rollbacks of commits that may still be durable, in order. They must be appended again before any
     *     other record, or recovery would discard every later commit as well.
     */
    List<JournalEntry.Rollback> discardRollbacks(long fromCsn) {
        List<JournalEntry.Rollback> lost = new ArrayList<>();
        while (!rollbacks.isEmpty() && rollbacks.getLast().csn >= fromCsn) {
            JournalEntry.Rollback entry = rollbacks.removeLast().entry;
            if (entry.fromCsn() < fromCsn) {
                lost.add(0, new JournalEntry.Rollback(entry.fromCsn(), Math.min(entry.toCsn(), fromCsn - 1)));
            }
        }
        return lost;
    }
}
