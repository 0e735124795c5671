package org.tarndb.txn.commit;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.Durability;
import org.tarndb.storage.journal.JournalRecord;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.status.TransactionId;
import org.tarndb.txn.status.TransactionOutcomes;
import org.tarndb.txn.status.TransactionStatus;

/**
 * The state machine behind {@link CommitPipeline}: the confirmed version, the tip, the limbo between them, and the
 * transitions that add, confirm and roll back commits.
 *
 * <p>Guarded by the commit latch. The volatile fields may be read without it.
 */
final class CommitOrder {
    private final CommitLog log;
    private final Limbo limbo = new Limbo();
    private final QuorumDecisions decisions = new QuorumDecisions();
    private final Set<ActiveTransaction> active;
    private final TransactionOutcomes outcomes;
    private final Consumer<DatabaseVersion> onConfirmed;

    private volatile @Nullable TarnException writeError;
    private volatile DatabaseVersion tip;
    private volatile DatabaseVersion confirmed;

    /**
     * A sequence lock for readers of the tip. Incremented before and after each cascading rollback, so it is odd while
     * a rollback is running.
     */
    private volatile long rollbackSequence;

    CommitOrder(
            ConfirmedState initial,
            CommitLog log,
            Set<ActiveTransaction> active,
            Consumer<DatabaseVersion> onConfirmed) {
        this.tip = initial.version();
        this.confirmed = initial.version();
        this.outcomes = initial.outcomes();
        this.log = log;
        this.active = active;
        this.onConfirmed = onConfirmed;
    }

    DatabaseVersion tip() {
        return tip;
    }

    DatabaseVersion confirmed() {
        return confirmed;
    }

    long rollbackSequence() {
        return rollbackSequence;
    }

    /** Returns why writes are rejected (journal failure or shutdown), or null if they are accepted. */
    @Nullable
    TarnException writeError() {
        return writeError;
    }

    Limbo limbo() {
        return limbo;
    }

    /** Prepares a commit at the end of the limbo. Propagates errors from the preparation and the journal. */
    PendingCommit add(Preparation preparation, KeyGuard guard, long nowNanos, PendingCommit.Expiry expiry) {
        DatabaseVersion before = tip;
        DatabaseVersion version = preparation.applyTo(before, guard).withCsn(log.nextCsn());
        JournalRecord record = log.isJournaled() ? preparation.record() : null;
        PendingCommit commit = new PendingCommit(before, version, preparation, record != null, nowNanos, expiry);
        limbo.add(commit);
        append(commit, record, preparation.durability());
        tip = version;
        advance();
        return commit;
    }

    /** Appends the record. On failure, removes the commit so that a later durable record cannot confirm it. */
    private void append(PendingCommit commit, @Nullable JournalRecord record, Durability durability) {
        boolean appended = false;
        try {
            log.append(commit.csn(), record, durability);
            appended = true;
        } finally {
            if (!appended) {
                limbo.removeLast();
            }
        }
    }

    /** Records that the journal is durable up to the CSN and confirms the eligible commits. */
    void markDurable(long csn) {
        limbo.markDurable(csn);
        decisions.markDurable(csn);
        confirmEligible();
    }

    /** Records a quorum acknowledgment, which takes effect in {@link #advance}. */
    void acknowledge(long csn) {
        decisions.acknowledge(Math.min(csn, log.lastCsn()));
    }

    /** Writes any pending quorum decision and confirms the eligible commits. */
    void advance() {
        decide();
        confirmEligible();
    }

    private void confirmEligible() {
        for (PendingCommit commit; (commit = limbo.pollConfirmable(decisions.settledCsn())) != null; ) {
            if (commit.csn() <= confirmed.csn()) {
                throw TarnException.internal("CSN " + commit.csn() + " is confirmed after CSN " + confirmed.csn());
            }
            confirmed = commit.version();
            try {
                TransactionId id = commit.transactionId();
                if (id != null) {
                    outcomes.markCommitted(id);
                }
                onConfirmed.accept(confirmed);
            } finally {
                // Wake the committer even after an OutOfMemoryError: the commit has already left the limbo.
                commit.confirm();
            }
        }
    }

    /**
     * Writes one decision record for all acknowledged commits. Loops because the quorum may acknowledge more commits
     * while that record is being appended.
     */
    private void decide() {
        while (writeError == null && decisions.pollDue()) {
            PendingCommit last = limbo.lastSynchronousUpTo(decisions.acknowledgedCsn());
            if (last != null && last.csn() > decisions.decidedCsn()) {
                decideUpTo(last.csn());
            }
        }
    }

    /** Tracks the decision before appending it, so that a commit with a journaled decision is never rolled back. */
    private void decideUpTo(long csn) {
        if (!log.isJournaled()) {
            decisions.settle(csn);
            return;
        }
        long recordCsn = log.nextCsn();
        decisions.addConfirm(recordCsn, csn);
        boolean appended = false;
        try {
            log.append(recordCsn, new JournalEntry.Confirm(csn));
            appended = true;
        } finally {
            if (!appended) {
                decisions.discardConfirms(recordCsn);
            }
        }
    }

    /** Handles a journal failure; see {@link org.tarndb.storage.journal.Journal.Listener#failed}. */
    void handleJournalFailure(long fromCsn, boolean permanent, TarnException cause) {
        if (fromCsn <= limbo.durableCsn()) {
            throw TarnException.internal(
                    "journal rejected CSN " + fromCsn + " although CSN " + limbo.durableCsn() + " is durable");
        }
        if (!permanent) {
            log.discardQueued();
        } else if (writeError == null) {
            writeError = cause.wrap(
                            ErrorCode.DATABASE_READ_ONLY,
                            "database is read-only after a journal failure: " + cause.primaryMessage())
                    .withHint("Close the database, fix the cause, and reopen it.");
        }
        // Recovery discards synchronous commits without a decision, so their rollback is certain.
        long certainFrom = csnOf(limbo.firstSynchronousAfter(decisions.decidedCsn()));
        decisions.discardConfirms(fromCsn);
        // After a permanent failure or during shutdown, no further decision can be written.
        long undecidable =
                writeError != null ? csnOf(limbo.firstSynchronousAfter(decisions.decidedCsn())) : Long.MAX_VALUE;
        rollBackFrom(Math.min(fromCsn, undecidable), cause, certainFrom);
        decisions.discardRollbacks(fromCsn).forEach(this::appendRollback);
        if (cause.code().isFileResourceShortage()) {
            // Roll back the undecided commits: retrying their decision record would block the committers until the
            // shortage ends.
            rollBackUndecided(cause);
        }
        advance();
    }

    private static long csnOf(@Nullable PendingCommit commit) {
        return commit == null ? Long.MAX_VALUE : commit.csn();
    }

    /**
     * Rolls back the prepared commits from a CSN onward, newest first, and aborts the transactions that read them.
     *
     * @param certainFrom the first CSN whose rollback is certain even if the cause is OUTCOME_UNKNOWN
     */
    private void rollBackFrom(long fromCsn, TarnException cause, long certainFrom) {
        TarnException certain = cause.code() == ErrorCode.OUTCOME_UNKNOWN
                ? cause.wrap(
                        ErrorCode.COMMIT_ROLLED_BACK,
                        "journal failed before the quorum decided: " + cause.primaryMessage())
                : cause;
        rollbackSequence++;
        try {
            for (PendingCommit commit; (commit = limbo.lastFrom(fromCsn)) != null; ) {
                tip = commit.before();
                rollBack(commit, commit.csn() >= certainFrom ? certain : cause, commit.csn() != fromCsn);
                limbo.removeLast();
            }
            // Commits without a record may already be confirmed beyond the last durable record.
            long firstLostCsn = Math.max(fromCsn, confirmed.csn() + 1);
            active.forEach(transaction -> transaction.abortIfDependsOn(firstLostCsn, cause));
        } finally {
            rollbackSequence++;
        }
    }

    private void rollBack(PendingCommit commit, TarnException cause, boolean cascaded) {
        TransactionId id = commit.transactionId();
        if (id != null && cause.code() == ErrorCode.OUTCOME_UNKNOWN) {
            outcomes.markUnknown(id);
        }
        commit.rollBack(cause, cascaded);
    }

    /** Rolls back the first undecided synchronous commit and all later commits, and journals the rollback. */
    private void rollBackUndecided(TarnException cause) {
        PendingCommit first = limbo.firstSynchronousAfter(decisions.decidedCsn());
        if (first == null) {
            return;
        }
        long lastCsn = log.lastCsn();
        rollBackFrom(first.csn(), cause, first.csn());
        appendRollback(new JournalEntry.Rollback(first.csn(), lastCsn));
    }

    /** Appends a rollback record without waiting. If a crash loses it, recovery discards the same commits anyway. */
    void appendRollback(JournalEntry.Rollback entry) {
        if (log.isJournaled() && writeError == null) {
            long recordCsn = log.nextCsn();
            decisions.addRollback(recordCsn, entry);
            log.append(recordCsn, entry);
        }
    }

    /** Handles a quorum timeout by starting a cascading rollback, unless the commit is already decided. */
    void expire(PendingCommit commit, TarnException cause) {
        if (!commit.isDecided() && commit.csn() > decisions.decidedCsn()) {
            rollBackUndecided(cause);
        }
    }

    /** Rolls back the commits that are waiting for the quorum and rejects further writes. */
    void close(TarnException reason) {
        rollBackUndecided(new TarnException(
                ErrorCode.COMMIT_ROLLED_BACK,
                "no quorum acknowledgment before shutdown: " + reason.primaryMessage(),
                reason));
        writeError = reason;
    }

    List<LimboEntry> describe(long nowNanos) {
        List<LimboEntry> entries = new ArrayList<>(limbo.size());
        limbo.forEach(commit -> entries.add(new LimboEntry(
                commit.csn(),
                commit.transactionId(),
                commit.isSynchronous(),
                commit.isStep(),
                nowNanos - commit.preparedNanos(),
                commit.writeSet().size(),
                waitReason(commit))));
        return entries;
    }

    private LimboEntry.WaitReason waitReason(PendingCommit commit) {
        if (!limbo.isDurable(commit)) {
            return LimboEntry.WaitReason.JOURNAL;
        }
        if (!commit.isSynchronous() || commit.csn() <= decisions.settledCsn()) {
            return LimboEntry.WaitReason.EARLIER_COMMIT;
        }
        return commit.csn() <= decisions.decidedCsn() ? LimboEntry.WaitReason.DECISION : LimboEntry.WaitReason.QUORUM;
    }

    void recordEmptyCommit(TransactionId id) {
        outcomes.markCommitted(id);
    }

    /** See {@link CommitPipeline#status}. */
    TransactionStatus status(TransactionId id, long epoch, long lastNumber) {
        for (PendingCommit commit : limbo) {
            if (id.equals(commit.transactionId())) {
                return TransactionStatus.UNKNOWN;
            }
        }
        // No race: preparing needs the latch, and a transaction stays registered until it has prepared or rolled back.
        boolean inProgress = active.stream().anyMatch(transaction -> id.equals(transaction.id()));
        TransactionStatus status = outcomes.statusOf(id, epoch, lastNumber);
        return inProgress && status == TransactionStatus.ROLLED_BACK ? TransactionStatus.IN_PROGRESS : status;
    }

    /** Returns a snapshot of the confirmed version and the matching transaction outcomes. */
    ConfirmedState state() {
        return new ConfirmedState(confirmed, log.lastCsn(), outcomes.copy());
    }
}
