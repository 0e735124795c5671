package org.tarndb.txn;

import org.jspecify.annotations.Nullable;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.isolation.IsolationLevel;
import org.tarndb.txn.lock.LockOwner;
import org.tarndb.txn.statement.TransactionOwner;
import org.tarndb.txn.statement.TransactionState;
import org.tarndb.txn.status.TransactionId;

/**
 * A monitoring snapshot of a transaction in progress.
 *
 * @param statement the current or most recent writing statement, or an empty string
 * @param changedRows the number of rows in the write set
 * @param snapshotCsn the CSN of the read snapshot, or null if there is none
 * @param awaitedCsn the CSN of the prepared commit that the transaction is waiting for, or null
 * @param owner the transaction's identity in the lock table
 */
public record TransactionInfo(
        TransactionId id,
        State state,
        IsolationLevel isolation,
        boolean readOnly,
        long ageNanos,
        String statement,
        long changedRows,
        @Nullable Long snapshotCsn,
        @Nullable Long awaitedCsn,
        LockOwner owner) {
    /** Whether the transaction can still commit. */
    public enum State {
        IN_PROGRESS,
        /** The transaction can only roll back, because it read a rolled-back commit or the database is closing. */
        ABORTED
    }

    static TransactionInfo of(TransactionState transaction, long nowNanos) {
        DatabaseVersion snapshot = transaction.snapshot();
        TransactionOwner owner = transaction.owner();
        long awaitedCsn = owner.awaitedCsn();
        return new TransactionInfo(
                transaction.id(),
                transaction.abortSignal().isCancelled() ? State.ABORTED : State.IN_PROGRESS,
                transaction.isolation(),
                transaction.isReadOnly() || transaction.becameReadOnly(),
                nowNanos - transaction.startNanos(),
                owner.statement(),
                transaction.recentRowCount(),
                snapshot == null ? null : snapshot.csn(),
                awaitedCsn < 0 ? null : awaitedCsn,
                owner);
    }
}
