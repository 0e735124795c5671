package org.tarndb.txn.commit;

import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.index.SortSpace;
import org.tarndb.txn.status.TransactionId;

/**
 * A transaction in progress, as the pipeline tracks it. It is aborted if a prepared version that it read rolls back.
 */
public class ActiveTransaction {
    private final TransactionId id;
    private final Cancellation abortSignal = new Cancellation();
    /** Written only by the transaction's thread. */
    private volatile long newestCsn = -1;

    public ActiveTransaction(TransactionId id) {
        this.id = id;
    }

    public final TransactionId id() {
        return id;
    }

    /** Returns the read snapshot, or null if there is none. Other threads may see a stale value. */
    public @Nullable DatabaseVersion snapshot() {
        return null;
    }

    /** Returns the signal that is canceled when the transaction can no longer commit. */
    public final Cancellation abortSignal() {
        return abortSignal;
    }

    /** Returns the CSN of the newest tip that the transaction read, or -1. */
    public final long newestCsn() {
        return newestCsn;
    }

    /** Records a read of a prepared version; see {@link CommitPipeline#tipFor}. */
    void dependOn(long csn) {
        if (csn > newestCsn) {
            newestCsn = csn;
        }
    }

    void abortIfDependsOn(long fromCsn, TarnException cause) {
        if (newestCsn >= fromCsn) {
            abortSignal.cancel(dependencyError(cause));
        }
    }

    void abortIfWriting() {
        if (newestCsn >= 0) {
            abortSignal.cancel(leaderChangedError());
        }
    }

    static TarnException leaderChangedError() {
        return new TarnException(ErrorCode.DEPENDENCY_ROLLED_BACK, "leader changed during the transaction")
                .withHint("Retry the transaction on the leader.");
    }

    static TarnException dependencyError(TarnException cause) {
        return cause.wrap(
                        ErrorCode.DEPENDENCY_ROLLED_BACK,
                        "transaction read changes that were rolled back: " + cause.primaryMessage())
                .withHint("Retry the transaction.");
    }

    /** Returns the space that committing a spilled write set needs. */
    public SortSpace sorts() {
        return SortSpace.HEAP;
    }
}
