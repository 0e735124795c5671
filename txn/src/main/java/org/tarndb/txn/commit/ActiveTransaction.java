package org.tarndb.txn.commit;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.index.SortSpace;
import org.tarndb.txn.notify.NotificationQueue;
import org.tarndb.txn.status.TransactionId;
import org.tarndb.txn.view.WriteSet;

/**
 * A transaction in progress, as the pipeline tracks it. It is aborted if a prepared version that it read rolls back.
 */
public class ActiveTransaction {
    private final TransactionId startId;
    /** The ID that a client has been told, or null. */
    private volatile @Nullable TransactionId disclosedId;
    /** Whether a client has been told its numeric form too. Written only by the transaction's thread. */
    private boolean isXidDisclosed;

    private final Cancellation abortSignal = new Cancellation();
    /** Written only by the transaction's thread. */
    private volatile long newestCsn = -1;
    /** The DDL of the completed statements, until the transaction prepares. Read under the commit latch. */
    private Changes pendingDdl = Changes.NONE;

    private volatile boolean hasWrittenRows;

    public ActiveTransaction(TransactionId id) {
        this.startId = id;
    }

    /** Returns whether a new replication slot must wait for the transaction, which may have unrecorded changes. */
    public final boolean hasWrittenRows() {
        return hasWrittenRows;
    }

    /** Must precede the test of whether a slot exists, so that the writer or the slot's creator sees the other. */
    public final void setHasWrittenRows() {
        if (!hasWrittenRows) {
            hasWrittenRows = true;
        }
    }

    /** Returns the ID under which the outcome is recorded. {@link CommitPipeline#disclose} may replace it once. */
    public final TransactionId id() {
        TransactionId disclosed = disclosedId;
        return disclosed != null ? disclosed : startId;
    }

    /** Returns the ID at the start, for uses that need a value that never changes. */
    public final TransactionId startId() {
        return startId;
    }

    public final boolean isDisclosed() {
        return disclosedId != null;
    }

    final void setDisclosedId(TransactionId id) {
        disclosedId = id;
    }

    /** Returns the numeric ID if it has been disclosed, and otherwise 0. */
    public final long xid() {
        return isXidDisclosed ? id().xid() : 0;
    }

    /** Makes snapshots report the end of this transaction, whose ID must have been disclosed. */
    public final void discloseXid() {
        isXidDisclosed = true;
    }

    /** Avoids an identity hash code, which the JVM is slow to create for each new transaction. */
    @Override
    public final int hashCode() {
        return Long.hashCode(startId.number());
    }

    @Override
    public final boolean equals(@Nullable Object other) {
        return this == other;
    }

    /** Returns the read snapshot, or null if there is none. Other threads may see a stale value. */
    public @Nullable DatabaseVersion snapshot() {
        return null;
    }

    /** Returns the LISTEN and NOTIFY actions that await the outcome of the commit, or null. */
    public NotificationQueue.@Nullable Batch notifications() {
        return null;
    }

    /**
     * Runs under the commit latch once the commit is prepared, and before another thread can read its version. The call
     * is repeated if it throws OutOfMemoryError.
     */
    protected void beforeVisible(PendingCommit commit) {}

    /** Returns the signal that is canceled when the transaction can no longer commit. */
    public final Cancellation abortSignal() {
        return abortSignal;
    }

    /** Returns the CSN of the newest tip that the transaction read. If none, returns 0 for a writer, else -1. */
    public final long newestCsn() {
        return newestCsn;
    }

    /** Sets the catalog changes with which no online build may conflict. New changes require the commit latch. */
    public final void setPendingDdl(List<CatalogChange> changes) {
        if (changes != pendingDdl.catalogChanges()) {
            pendingDdl = changes.isEmpty() ? Changes.NONE : new Changes(changes, WriteSet.EMPTY, Map.of());
        }
    }

    /** Throws SCHEMA_CHANGED if the transaction's DDL cannot be applied to a catalog. */
    public final void checkPendingDdl(Catalog catalog) {
        Changes ddl = pendingDdl;
        ddl.requireUnreferenced(ddl.applyTo(catalog), 0);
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

    /** Marks the transaction as a writer, so that a step-down aborts it even before it reads the tip. */
    public final void markWriting() {
        dependOn(0);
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
