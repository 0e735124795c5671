package org.tarndb.txn.commit;

import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.env.Signal;
import org.tarndb.storage.env.Waits;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.status.TransactionId;
import org.tarndb.txn.view.WriteSet;

/** A prepared commit in the limbo. Its outcome is decided once, and any thread may wait for it. */
public final class PendingCommit {
    private final DatabaseVersion before;
    private final DatabaseVersion version;
    private final Preparation preparation;
    private final boolean journaled;
    private final long preparedNanos;
    private final LongUnaryOperator deadlines;
    private final Signal decided = new Signal();
    /** A waiter adds its signal here before it checks {@code decided}, so no wakeup is lost. */
    private volatile @Nullable Queue<Signal> cancellableWaiters;
    /** Written under the commit latch before the signal is set. */
    private volatile @Nullable TarnException rollbackCause;

    /** Written under the commit latch before the signal is set. */
    private volatile boolean cascadingRollback;

    private volatile boolean confirmed;
    private volatile boolean abandoned;

    /** @param deadlines maps the time of the prepare to the committer's current deadline */
    PendingCommit(
            DatabaseVersion before,
            DatabaseVersion version,
            Preparation preparation,
            boolean journaled,
            long preparedNanos,
            LongUnaryOperator deadlines) {
        this.before = before;
        this.version = version;
        this.preparation = preparation;
        this.journaled = journaled;
        this.preparedNanos = preparedNanos;
        this.deadlines = deadlines;
    }

    public long csn() {
        return version.csn();
    }

    /** Returns the version that this commit produced. */
    public DatabaseVersion version() {
        return version;
    }

    /** Returns the previous tip, which a rollback restores. */
    DatabaseVersion before() {
        return before;
    }

    WriteSet writeSet() {
        return preparation.writeSet();
    }

    /** Returns the committing transaction, or null for a commit by an online build. */
    public @Nullable TransactionId transactionId() {
        return preparation.transactionId();
    }

    boolean isLocal() {
        return preparation.isLocal();
    }

    /** Returns the time of the prepare on the pipeline's clock. */
    long preparedNanos() {
        return preparedNanos;
    }

    /** Returns whether the commit has a journal record to wait for. */
    boolean isJournaled() {
        return journaled;
    }

    public boolean isConfirmed() {
        return confirmed;
    }

    public boolean isDecided() {
        return decided.isSet();
    }

    /** Returns the cause of the rollback, or null if the commit is undecided or confirmed. */
    public @Nullable TarnException rollbackCause() {
        return rollbackCause;
    }

    /** Returns the signal that is set when the commit is confirmed or rolled back. */
    public Signal decided() {
        return decided;
    }

    void confirm() {
        confirmed = true;
        decide();
    }

    /** Returns whether the commit was rolled back only because an earlier commit was. */
    public boolean isCascadingRollback() {
        return cascadingRollback;
    }

    void rollBack(TarnException cause, boolean cascaded) {
        cascadingRollback = cascaded;
        rollbackCause = cause;
        decide();
    }

    private void decide() {
        try {
            preparation.onDecided(confirmed);
        } finally {
            decided.set();
            Queue<Signal> waiters = cancellableWaiters;
            if (waiters != null) {
                waiters.forEach(Signal::set);
            }
        }
        if (abandoned) {
            preparation.release();
        }
    }

    /** Deletes the commit's temporary files: now, or with the outcome if the committer has timed out. */
    public void releaseWhenDecided() {
        abandoned = true;
        if (isDecided()) {
            preparation.release();
        }
    }

    /**
     * Waits until the commit is confirmed. The wait is uninterruptible; the interrupt status is preserved.
     *
     * @throws TarnException COMMIT_ROLLED_BACK, or OUTCOME_UNKNOWN if the record may or may not become durable
     */
    public void awaitConfirmed(Waits waits) {
        TarnException cause = awaitFailure(waits);
        if (cause != null) {
            throw asCommitFailure(cause);
        }
    }

    /**
     * Waits like {@link #awaitConfirmed}, for a transaction that read this commit and has no changes of its own.
     *
     * @throws TarnException DEPENDENCY_ROLLED_BACK or OUTCOME_UNKNOWN
     */
    public void awaitConfirmedForReader(Waits waits) {
        TarnException cause = awaitFailure(waits);
        if (cause != null) {
            throw cause.code() == ErrorCode.OUTCOME_UNKNOWN
                    ? asCommitFailure(cause)
                    : ActiveTransaction.dependencyError(cause);
        }
    }

    /** Returns null once the commit is confirmed. A timeout leaves it in the limbo, because it may still commit. */
    private @Nullable TarnException awaitFailure(Waits waits) {
        return isDecided() || awaitWithinTimeout(waits)
                ? rollbackCause
                : new TarnException(ErrorCode.OUTCOME_UNKNOWN, "no quorum responded within limbo_timeout");
    }

    /** Waits uninterruptibly for either outcome. Returns false if a replicated journal makes no progress in time. */
    public boolean awaitWithinTimeout(Waits waits) {
        long deadlineNanos = deadlines.applyAsLong(preparedNanos);
        while (!waits.awaitUninterruptibly(decided, deadlineNanos)) {
            long extended = deadlines.applyAsLong(preparedNanos);
            if (extended == deadlineNanos) {
                return false;
            }
            deadlineNanos = extended;
        }
        return true;
    }

    /**
     * Waits for either outcome until a deadline.
     *
     * @return false if the deadline passed first
     * @throws TarnException INTERRUPTED or the cancellation error
     */
    public boolean awaitDecided(Waits waits, long deadlineNanos, Cancellation cancellation) {
        Signal wake = new Signal();
        cancellableWaiters().add(wake);
        try (Cancellation.Registration registration = cancellation.onCancel(wake::set)) {
            if (!decided.isSet()) {
                waits.await(wake, deadlineNanos);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new TarnException(
                    ErrorCode.INTERRUPTED, "interrupted while waiting for another transaction to commit", e);
        } finally {
            cancellableWaiters().remove(wake);
        }
        if (!decided.isSet()) {
            cancellation.throwIfCancelled();
        }
        return decided.isSet();
    }

    private synchronized Queue<Signal> cancellableWaiters() {
        Queue<Signal> waiters = Objects.requireNonNullElseGet(cancellableWaiters, ConcurrentLinkedQueue::new);
        cancellableWaiters = waiters;
        return waiters;
    }

    private TarnException asCommitFailure(TarnException cause) {
        TransactionId id = transactionId();
        String name = id == null ? "the change" : "transaction " + id;
        if (cause.code() != ErrorCode.OUTCOME_UNKNOWN) {
            return cause.wrap(ErrorCode.COMMIT_ROLLED_BACK, name + " was rolled back: " + cause.primaryMessage());
        }
        boolean replicated = deadlines.applyAsLong(preparedNanos) != Waits.NO_DEADLINE;
        String hint = "Before retrying, " + (replicated ? "connect to the leader" : "reopen the database")
                + (id == null
                        ? " and check whether the change took effect."
                        : " and run SELECT tarn_transaction_status('" + id + "').");
        return cause.wrap(ErrorCode.OUTCOME_UNKNOWN, "outcome of " + name + " is unknown: " + cause.primaryMessage())
                .withHint(hint);
    }
}
