package org.tarndb.txn.commit;

import java.util.ArrayDeque;
import java.util.Deque;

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
    private record Appended(long csn, long upToCsn) {}

    private final Deque<Appended> addConfirm = new ArrayDeque<>();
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
        return addConfirm.isEmpty() ? settledCsn : addConfirm.getLast().upToCsn;
    }

    long settledCsn() {
        return settledCsn;
    }

    /** Records that the record at {@code csn} decides all commits up to {@code upToCsn}. */
    void addConfirm(long csn, long upToCsn) {
        addConfirm.addLast(new Appended(csn, upToCsn));
    }

    /** Settles commits directly, for a database without a journal. */
    void settle(long upToCsn) {
        settledCsn = upToCsn;
    }

    /** Records that the journal is durable up to the CSN. */
    void markDurable(long csn) {
        while (!addConfirm.isEmpty() && addConfirm.getFirst().csn <= csn) {
            settledCsn = addConfirm.removeFirst().upToCsn;
        }
    }

    /** Forgets the confirm records from the CSN onward, which the journal has lost. */
    void discardConfirms(long fromCsn) {
        while (!addConfirm.isEmpty() && addConfirm.getLast().csn >= fromCsn) {
            addConfirm.removeLast();
            due = true;
        }
    }
}
