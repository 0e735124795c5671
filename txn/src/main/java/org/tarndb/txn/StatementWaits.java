package org.tarndb.txn;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.commit.PendingCommit;
import org.tarndb.txn.lock.LockKey;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.lock.LockTable;
import org.tarndb.txn.lock.LockWait;

/**
 * The services that row operations and DDL share during one execution of a statement: locking, waiting for prepared
 * commits, and access to the newest catalog. Waits end when the statement is canceled or the transaction is aborted.
 * Not thread-safe.
 */
final class StatementWaits {
    private final Transaction transaction;
    private final Cancellation cancellation;
    private long[] lockedTables = {};

    StatementWaits(Transaction transaction, Cancellation cancellation) {
        this.transaction = transaction;
        this.cancellation = cancellation;
    }

    /** Returns the newest prepared version. The transaction is aborted if that version rolls back. */
    DatabaseVersion tip() {
        return transaction.context().pipeline.tipFor(transaction.dependent());
    }

    void lockForWriting(long tableId) {
        for (long locked : lockedTables) {
            if (locked == tableId) {
                return;
            }
        }
        lock(LockKey.table(tableId), LockMode.INTENTION_EXCLUSIVE);
        lockedTables = Arrays.copyOf(lockedTables, lockedTables.length + 1);
        lockedTables[lockedTables.length - 1] = tableId;
    }

    void lock(LockKey key, LockMode mode) {
        lock(key, mode, LockWait.DEFAULT);
    }

    /** Acquires a lock. Returns false only if the lock is unavailable and the policy is SKIP LOCKED. */
    boolean lock(LockKey key, LockMode mode, LockWait wait) {
        transaction.holdMemory(0);
        LockTable locks = transaction.context().locks;
        if (locks.tryAcquire(transaction.owner(), key, mode)) {
            return true;
        }
        switch (wait.rule()) {
            case DEFAULT -> waitFor(key, mode, transaction.context().lockTimeoutNanos);
            case AT_MOST -> waitFor(key, mode, wait.nanos());
            case NOWAIT -> locks.acquireNow(transaction.owner(), key, mode);
            case SKIP_LOCKED -> {
                return false;
            }
        }
        return true;
    }

    private void waitFor(LockKey key, LockMode mode, long timeoutNanos) {
        Cancellation either = transaction.dependent().abortSignal().nested();
        try (Cancellation.Registration registration = either.follow(cancellation)) {
            transaction.context().locks.acquire(transaction.owner(), key, mode, timeoutNanos, either);
        }
    }

    /** Waits, up to the lock timeout, until all commits in the version are confirmed or rolled back. */
    void awaitDecided(DatabaseVersion version) {
        long deadlineNanos = transaction.context().env.clock().deadlineAfter(transaction.context().lockTimeoutNanos);
        // Checking again takes the commit latch, so a cascading rollback has aborted its readers before this returns.
        for (PendingCommit pending; (pending = lastPendingUpTo(version)) != null; ) {
            await(pending, deadlineNanos);
        }
    }

    private @Nullable PendingCommit lastPendingUpTo(DatabaseVersion version) {
        return transaction.context().pipeline.lastPendingUpTo(version.csn());
    }

    private void await(PendingCommit pending, long deadlineNanos) {
        Cancellation either = transaction.dependent().abortSignal().nested();
        transaction.owner().setAwaitedCsn(pending.csn());
        try (Cancellation.Registration registration = either.follow(cancellation)) {
            if (!pending.awaitDecided(transaction.context().env.waits(), deadlineNanos, either)) {
                throw new TarnException(ErrorCode.LOCK_TIMEOUT, "canceling statement due to lock timeout")
                        .withDetail("The statement was waiting for the prepared transaction at CSN " + pending.csn()
                                + " to be confirmed.")
                        .withHint("Retry the statement.");
            }
        } finally {
            transaction.owner().setAwaitedCsn(-1);
        }
    }

    /** Throws if the statement is canceled or the transaction is aborted. */
    void throwIfCancelled() {
        transaction.dependent().abortSignal().throwIfCancelled();
        cancellation.throwIfCancelled();
    }
}
