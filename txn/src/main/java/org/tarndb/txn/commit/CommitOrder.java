package org.tarndb.txn.commit;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.env.Clock;
import org.tarndb.storage.env.HeapReserve;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.Durability;
import org.tarndb.storage.journal.Journal;
import org.tarndb.storage.journal.JournalRecord;
import org.tarndb.storage.type.DateTimes;
import org.tarndb.storage.type.TransactionSnapshot;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.capture.MigrationLog;
import org.tarndb.txn.capture.StreamRules;
import org.tarndb.txn.status.TransactionId;
import org.tarndb.txn.status.TransactionOutcomes;
import org.tarndb.txn.status.TransactionStatus;

/**
 * The state machine behind {@link CommitPipeline}: the confirmed version, the tip, the limbo between them, and the
 * transitions that add, confirm and roll back commits.
 *
 * <p>An exhausted heap can delay the outcome of a prepared commit, but never changes or loses it. Each transition
 * therefore consists of idempotent steps, and repeats them after an {@link OutOfMemoryError} while it holds the latch.
 *
 * <p>Guarded by the commit latch. The volatile fields may be read without it.
 */
final class CommitOrder {
    private final @Nullable Journal journal;
    private final Limbo limbo = new Limbo();

    private final DisclosedIds disclosed = new DisclosedIds();
    private final Set<ActiveTransaction> active;

    private final Consumer<DatabaseVersion> onConfirmed;

    private TransactionOutcomes outcomes;
    private long lastCsn;
    private CommitPipeline.Limit limit = (before, after) -> {};

    private volatile long epoch;
    private volatile @Nullable LogPosition position;
    private volatile @Nullable TarnException followerError;
    private volatile @Nullable TarnException failure;
    private volatile DatabaseVersion tip;
    private volatile DatabaseVersion confirmed;

    /**
     * A sequence lock for readers of the tip. Incremented before and after each cascading rollback, so it is odd while
     * a rollback is running.
     */
    private volatile long rollbackSequence;

    CommitOrder(
            ConfirmedState initial,
            @Nullable Journal journal,
            long epoch,
            Set<ActiveTransaction> active,
            Consumer<DatabaseVersion> onConfirmed) {
        this.tip = initial.version();
        this.confirmed = initial.version();
        this.outcomes = initial.outcomes();
        this.lastCsn = initial.lastCsn();
        this.position = initial.position();
        this.journal = journal;
        this.epoch = epoch;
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

    /** Returns why writes are rejected (journal failure, shutdown or the follower role), or null. */
    @Nullable
    TarnException writeError() {
        TarnException error = failure;
        return error != null ? error : followerError;
    }

    /** Returns why even local changes are rejected, or null. */
    @Nullable
    TarnException failure() {
        return failure;
    }

    long epoch() {
        return epoch;
    }

    @Nullable
    LogPosition position() {
        return position;
    }

    void setPosition(LogPosition applied) {
        position = applied;
    }

    void setLimit(CommitPipeline.Limit newLimit) {
        limit = newLimit;
    }

    Limbo limbo() {
        return limbo;
    }

    DisclosedIds disclosed() {
        return disclosed;
    }

    /** Adds a commit, whose preparation has changed the tip, to the limbo. Propagates errors from the journal. */
    PendingCommit add(
            Preparation preparation,
            DatabaseVersion changed,
            long nowNanos,
            Clock clock,
            LongUnaryOperator deadlines,
            @Nullable ActiveTransaction transaction) {

        DatabaseVersion before = tip;

        if (!preparation.isLocal()) {
            limit.check(before, changed);
        }
        TransactionSnapshot ended = preparation.transactions(before.transactions());
        if (transaction != null && transaction.xid() != 0 && preparation.transactionId() != null) {
            ended = disclosed.next(ended, transaction.xid());
        }
        DatabaseVersion version = preparation.isLocal()
                ? changed.withCsnsOf(before).withTransactions(ended)
                : nextVersion(preparation, changed, DateTimes.toMicros(clock.now()), ended);
        JournalRecord record = journal != null ? preparation.record() : null;
        if (record != null) {
            CommitRecord.setCommitMicros(record, version.commitMicros());
        }
        PendingCommit commit = new PendingCommit(before, version, preparation, record != null, nowNanos, deadlines);
        limbo.add(commit);
        append(commit, record, preparation.durability(), transaction != null);
        try {
            if (transaction != null) {
                beforeVisible(transaction, commit);
            }
        } finally {
            tip = version;
            confirmEligible();
        }
        return commit;
    }

    private DatabaseVersion nextVersion(
            Preparation preparation, DatabaseVersion changed, long micros, @Nullable TransactionSnapshot ended) {
        boolean hasLog =
                tip.catalog().streams().hasLog() || changed.catalog().streams().hasLog();
        DatabaseVersion logged = hasLog
                ? preparation.changes().capture(tip, changed, lastCsn + 1, micros, StreamRules.REVISED)
                : changed;
        return MigrationLog.apply(tip, logged, preparation.catalogChanges(), lastCsn + 1, micros)
                .withCommit(++lastCsn, micros, ended);
    }

    private static void beforeVisible(ActiveTransaction transaction, PendingCommit commit) {
        while (true) {
            try {
                transaction.beforeVisible(commit);
                return;
            } catch (OutOfMemoryError e) {
                HeapReserve.release();
            }
        }
    }

    /** Appends the record. On failure, removes the commit so that a later durable record cannot confirm it. */
    private void append(PendingCommit commit, @Nullable JournalRecord record, Durability durability, boolean deferred) {
        boolean appended = false;
        try {
            if (journal != null && record != null) {
                if (deferred) {
                    journal.appendDeferred(commit.csn(), record, durability);
                } else {
                    journal.append(commit.csn(), record, durability);
                }
            }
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

        confirmEligible();
    }

    private void confirmEligible() {
        for (PendingCommit commit = limbo.pollConfirmable(); commit != null; ) {
            try {
                confirm(commit.version(), commit.transactionId());
                commit.confirm();
                commit = limbo.pollConfirmable();
            } catch (OutOfMemoryError e) {
                HeapReserve.release();
            } catch (RuntimeException | Error e) {
                commit.confirm(); // It has already left the limbo.
                throw e;
            }
        }
    }

    private void confirm(DatabaseVersion version, @Nullable TransactionId id) {
        if (version.csn() < confirmed.csn()) {
            throw TarnException.internal("CSN " + version.csn() + " is confirmed after CSN " + confirmed.csn());
        }
        confirmed = version;
        if (id != null) {
            outcomes.markCommitted(id);
        }
        onConfirmed.accept(version);
    }

    /** Handles a journal failure; see {@link org.tarndb.storage.journal.Journal.Listener#failed}. */
    void handleJournalFailure(long fromCsn, boolean permanent, TarnException cause) {
        if (fromCsn <= limbo.durableCsn()) {
            throw TarnException.internal(
                    "journal rejected CSN " + fromCsn + " although CSN " + limbo.durableCsn() + " is durable");
        }
        if (!permanent) {
            Objects.requireNonNull(journal).discardQueued();
        } else if (failure == null) {
            failure = cause.wrap(
                            ErrorCode.DATABASE_READ_ONLY,
                            "database is read-only after a journal failure: " + cause.primaryMessage())
                    .withHint("Fix the cause, run SHUTDOWN or close all connections, and connect again.");
        }
        rollBackFrom(fromCsn, cause);
        confirmEligible(); // The failure may have interrupted the confirmation of durable commits.
    }

    /** Rolls back the prepared commits from a CSN onward, newest first, and aborts the transactions that read them. */
    private void rollBackFrom(long fromCsn, TarnException cause) {
        rollbackSequence++;
        try {
            while (!tryRollBackFrom(fromCsn, cause)) {
                HeapReserve.release();
            }
        } finally {
            rollbackSequence++;
        }
    }

    private boolean tryRollBackFrom(long fromCsn, TarnException cause) {
        try {
            for (PendingCommit commit; (commit = limbo.lastFrom(fromCsn)) != null; ) {
                tip = commit.before();
                rollBack(commit, cause, commit.isLocal() || commit.csn() != fromCsn);
                limbo.removeLast();
            }
            // Commits without a record may already be confirmed beyond the last durable record.
            long firstLostCsn = Math.max(fromCsn, confirmed.csn() + 1);
            active.forEach(transaction -> transaction.abortIfDependsOn(firstLostCsn, cause));
            return true;
        } catch (OutOfMemoryError e) {
            return false;
        }
    }

    private void rollBack(PendingCommit commit, TarnException cause, boolean cascaded) {
        TransactionId id = commit.transactionId();
        if (id != null && cause.code() == ErrorCode.OUTCOME_UNKNOWN) {
            outcomes.markUnknown(id);
        }
        commit.rollBack(cause, cascaded);
    }

    /** See {@link CommitPipeline#stepDown(TarnException, long)}. */
    void stepDown(TarnException writeError, long unsentCsn) {
        followerError = writeError;
        epoch = TransactionId.FOLLOWER_EPOCH;
        active.forEach(ActiveTransaction::abortIfWriting);
        String message = "this node is no longer the leader";
        rollBackFrom(unsentCsn, new TarnException(ErrorCode.COMMIT_ROLLED_BACK, message));
        rollBackFrom(confirmed.csn(), new TarnException(ErrorCode.OUTCOME_UNKNOWN, message));
    }

    void promote(long newEpoch) {
        outcomes.clearUnknown();
        disclosed.clear();
        epoch = newEpoch;
        followerError = null;
    }

    void applyCommitted(DatabaseVersion version, @Nullable TransactionId id) {
        if (epoch != TransactionId.FOLLOWER_EPOCH) {
            throw TarnException.internal("a leader cannot apply another node's commit");
        }
        lastCsn = version.csn();
        tip = version;
        confirm(version, id);
    }

    void install(ConfirmedState state) {
        outcomes = state.outcomes();
        position = state.position();
        applyCommitted(state.version(), null);
    }

    void close(TarnException reason) {
        failure = reason;
    }

    List<LimboEntry> describe(long nowNanos) {
        List<LimboEntry> entries = new ArrayList<>(limbo.size());
        limbo.forEach(commit -> entries.add(new LimboEntry(
                commit.csn(),
                commit.transactionId(),
                commit.isLocal(),
                nowNanos - commit.preparedNanos(),
                commit.writeSet().size(),
                waitReason(commit))));
        return entries;
    }

    private LimboEntry.WaitReason waitReason(PendingCommit commit) {
        if (limbo.isDurable(commit)) {
            return LimboEntry.WaitReason.EARLIER_COMMIT;
        }
        return position == null ? LimboEntry.WaitReason.JOURNAL : LimboEntry.WaitReason.QUORUM;
    }

    void recordEmptyCommit(TransactionId id) {
        if (id.epoch() == epoch && epoch != TransactionId.FOLLOWER_EPOCH) {
            outcomes.markCommitted(id);
        }
    }

    /** See {@link CommitPipeline#status}. */
    TransactionStatus status(TransactionId id, long lastNumber) {
        for (PendingCommit commit : limbo) {
            if (id.equals(commit.transactionId())) {
                return TransactionStatus.UNKNOWN;
            }
        }
        // No race: preparing needs the latch, and a transaction stays registered until it has prepared or rolled back.
        boolean inProgress = active.stream().anyMatch(transaction -> id.equals(transaction.id()));
        LogPosition applied = position;
        TransactionStatus status = applied != null && epoch == TransactionId.FOLLOWER_EPOCH
                ? outcomes.statusOf(id, applied.epoch(), 0)
                : outcomes.statusOf(id, epoch, lastNumber);
        return inProgress && status == TransactionStatus.ROLLED_BACK ? TransactionStatus.IN_PROGRESS : status;
    }

    /** Returns a snapshot of the confirmed version and the matching transaction outcomes. */
    ConfirmedState state() {
        return new ConfirmedState(confirmed, lastCsn, outcomes.copy(), position);
    }
}
