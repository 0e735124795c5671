package org.tarndb.txn;

import java.util.Set;
import java.util.concurrent.locks.Lock;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.env.HeapReserve;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.capture.CommitEffects;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.commit.ChangesPreparation;
import org.tarndb.txn.commit.ConcurrentRegistrations;
import org.tarndb.txn.commit.PendingCommit;
import org.tarndb.txn.notify.NotificationQueue;
import org.tarndb.txn.shared.DatabaseContext;
import org.tarndb.txn.shared.RunningMigration;
import org.tarndb.txn.statement.ConstraintModes;
import org.tarndb.txn.statement.IndexEntryMemory;
import org.tarndb.txn.statement.RunningStatement;
import org.tarndb.txn.statement.TransactionState;
import org.tarndb.txn.view.WriteSet;

/** The commit of one transaction: its last checks, its preparation and the wait for its confirmation. */
final class Committer {
    private final Transaction transaction;
    private final TransactionState state;

    private boolean journalsOutcome;
    private boolean committed;

    /** @param journalsOutcome whether the commit needs a record even if it has no changes */
    Committer(Transaction transaction, boolean journalsOutcome) {
        this.transaction = transaction;
        this.state = transaction.state();

        this.journalsOutcome = journalsOutcome || transaction.recorded != null;
    }

    /** Commits, and ends the transaction even on failure. */
    void commit(Cancellation cancellation) {
        try {
            prepareAndConfirm(cancellation);
        } catch (TarnException e) {
            transaction.awaitConflictingCommits(e, cancellation);
            throw e;
        } catch (OutOfMemoryError e) {
            if (!committed) { // Otherwise only statistics or background work are missing, which later commits start.
                throw e;
            }
        }
    }

    private void prepareAndConfirm(Cancellation cancellation) {
        DatabaseContext context = state.context();
        NotificationQueue.Batch notifications = state.notifications();
        // A quorum must confirm that this node is still the leader, to which all listeners are connected.
        journalsOutcome |= notifications != null && context.pipeline.isReplicated() && notifications.needsLeader();
        boolean own = false;
        Lock groupLock = state.changes().affectsSharedCatalog() ? context.group.beginCommit() : null;
        try {
            Changes changes = state.changes();
            boolean hasRecord = transaction.hasChanges() || journalsOutcome;
            DatabaseVersion before = context.pipeline.confirmed();
            boolean timed =
                    !state.migration().isActive() && changes.catalogChanges().isEmpty();
            PendingCommit commit;
            try {
                if (groupLock != null) {
                    context.group.requireWritable(context);
                }
                commit = prepare(cancellation);
                if (commit != null) {
                    own = commit.transactionId() == state.id();
                    recordReleasedLocks(commit);
                }
            } catch (TarnException e) {
                throw transaction.rootCause(e);
            } finally {
                endAndFlush(hasRecord);
            }
            if (commit != null) {
                awaitConfirmed(commit, own);
            }
            committed = true;
            if (transaction.recorded != null) {
                transaction.recorded.onCommitted();
            }
            if (commit != null) {
                transaction.unpin();
                context.afterCommit(changes, before);
                if (!changes.catalogChanges().isEmpty()) {
                    transaction.jobs.completeIndexes();
                }
            }
            if (transaction.isRegistered() && !own) {
                context.pipeline.recordEmptyCommit(state.id());
            }
            if (transaction.isWriting() && timed) {
                context.recordWriter(state.startNanos());
            }
        } catch (TarnException e) {
            if (groupLock != null) {
                context.group.onFailure(groupLock, e);
            }
            throw e;
        } finally {
            try {
                afterCommit(own);
            } finally {
                if (groupLock != null) {
                    context.group.endCommit(groupLock, committed);
                }
            }
        }
    }

    /** Makes the next holders of the locks wait for a commit, which an exhausted heap can no longer prevent. */
    private void recordReleasedLocks(PendingCommit commit) {
        while (true) {
            try {
                if (transaction.hasChanges()) {
                    state.owner().afterPrepare(commit);
                }
                state.context().releasedLocks.add(state.owner(), commit.csn());
                if (transaction.sessionLocks != null) {
                    transaction.sessionLocks.afterPrepare(commit.csn());
                }
                return;
            } catch (OutOfMemoryError e) {
                HeapReserve.release();
            }
        }
    }

    private void afterCommit(boolean own) {
        if (!own) {
            state.decideNotifications(committed);
        }
        transaction.unpin();
        state.releaseMemory();
        transaction.count(committed ? state.context().commits : state.context().aborts);
        transaction.removeUndoneJobs();
    }

    private void awaitConfirmed(PendingCommit commit, boolean own) {
        if (own) {
            try {
                commit.awaitConfirmed(state.context().env.waits());
            } finally {
                commit.releaseWhenDecided();
            }
        } else {
            commit.awaitConfirmedForReader(state.context().env.waits());
        }
    }

    /** Releases the locks before it writes the record. */
    private void endAndFlush(boolean hasRecord) {
        try {
            transaction.end();
        } finally {
            if (hasRecord) {
                state.context().pipeline.flush();
            }
        }
    }

    /**
     * Prepares the commit, first checking any foreign keys that were added since the rows were written. Returns the
     * commit to wait for, if any.
     */
    private @Nullable PendingCommit prepare(Cancellation cancellation) {
        DatabaseContext context = state.context();
        try {
            checkDeferredConstraints();
        } catch (TarnException e) {
            StatementRunner.awaitDefinitions(
                    e, new RunningStatement(state, state.views().newestToRead(), Cancellation.never()));
            throw e;
        }
        if (!transaction.hasChanges()) {
            return journalsOutcome
                    ? context.pipeline.prepare(withOutcome(state.changes()), transaction.durability(), state)
                    : lastPendingRead();
        }
        if (context.pipeline.isReplicated()) {
            IndexEntryMemory.reserve(state); // An exhausted heap would stop the node.
            context.pipeline.awaitCapacity(context.env.waits());
        }
        Changes changes = state.changes();
        context.throttle(changes, state.abortSignal());
        if (!context.pipeline.writeDelays().isEmpty()) {
            context.awaitJobs(changes.writeSet(), state.abortSignal());
        }
        context.releaseDiskReserveFor(changes);
        Catalog known = state.views().firstCatalog();
        while (true) {
            DatabaseVersion tip = context.pipeline.tipFor(state);
            Catalog checked = tip.catalog();
            if (known != null && (known != checked || !checked.tablesWithJobs().isEmpty())) {
                followRegistrations(known, checked, cancellation);
            }
            try {
                CommitEffects.requireStreamable(tip, state.changes().catalogChanges(), state.operations());
                return ChangesPreparation.prepare(
                        context.pipeline,
                        state.withChangedKeys(withOutcome(state.changes()))
                                .withOperations(state.operations(), state.startId()),
                        transaction.durability(),
                        state,
                        state.views().reads(),
                        checked,
                        true);
            } catch (ConcurrentRegistrations.MissedException e) {
                known = checked;
            } catch (TarnException e) {
                requireRegistrationSince(checked, e);
                known = checked; // A job that was registered meanwhile has found a row without its fills.
            }
        }
    }

    /** Adds the outcome and the restore point of a migration. */
    private Changes withOutcome(Changes changes) {
        RunningMigration migration = transaction.recorded;
        return migration == null
                ? changes
                : migration.complete(
                        changes,
                        state.changedKeys().reassignedTables(),
                        state.changedKeys().renumberedTables(),
                        state.owner());
    }

    /** Throws the error of a preparation unless a registration since a catalog may have caused it. */
    private void requireRegistrationSince(Catalog checked, TarnException error) {
        state.abortSignal().throwIfCancelled(); // The rows may belong to DDL that has been rolled back.
        if (ConcurrentRegistrations.between(
                        checked,
                        state.context().pipeline.tip().catalog(),
                        state.changes().writeSet())
                .isEmpty()) {
            throw error;
        }
    }

    /** Applies the foreign keys and the fills of a catalog to the rows that were written under an earlier one. */
    private void followRegistrations(Catalog known, Catalog checked, Cancellation cancellation) {
        Set<Long> late =
                ConcurrentRegistrations.between(known, checked, state.changes().writeSet());
        if (!late.isEmpty()) {
            commitTimeWriter().foreignKeys().checkLate(key -> late.contains(key.id()));
        }
        if (!late.isEmpty() || !checked.tablesWithJobs().isEmpty()) {
            commitTimeWriter().lateChecks().fillLateRows(late, cancellation);
        }
    }

    private void checkDeferredConstraints() {
        if (transaction.hasDeferredTriggers()) {
            throw TarnException.internal("deferred triggers have not fired");
        }
        Catalog catalog =
                state.views().withOwnChanges(state.context().pipeline.tip().catalog());
        WriteSet writeSet = state.changes().writeSet();
        ConstraintModes modes = state.constraintModes();
        for (int i = 0; i < writeSet.tableCount(); i++) {
            TableDef table = catalog.table(writeSet.tableId(i));
            if (table != null && !table.deferrableKeys().isEmpty()) {
                commitTimeWriter().uniqueChecks().checkWriteSet(index -> UniqueChecks.isDeferred(index, modes));
                break;
            }
        }
        if (!writeSet.isEmpty() && !state.changes().builtIndexes().isEmpty()) {
            commitTimeWriter().uniqueChecks().checkRepaired(index -> true);
        }
        if (!state.changes().deferredKeys().isEmpty()) {
            commitTimeWriter().foreignKeys().checkDeferred(key -> true);
        }
    }

    /**
     * Returns the newest unconfirmed commit that the transaction read, or null. Even without changes, a result such as
     * "0 rows updated" is valid only once that commit is confirmed.
     */
    private @Nullable PendingCommit lastPendingRead() {
        if (!transaction.isWriting()) {
            return null;
        }
        PendingCommit last = state.context().pipeline.lastPendingUpTo(state.newestCsn());
        state.abortSignal().throwIfCancelled();
        return last;
    }

    /** Returns a row writer for the foreign key checks at commit. */
    private RowWriter commitTimeWriter() {
        return new StatementScope(state, state.views().versionToRead(), Cancellation.never()).rows();
    }
}
