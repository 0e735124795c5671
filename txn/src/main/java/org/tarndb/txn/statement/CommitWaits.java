package org.tarndb.txn.statement;

import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.Signal;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.IndexVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.commit.CommitPipeline;
import org.tarndb.txn.commit.PendingCommit;

/** The waits of a statement for prepared commits, and for the indexes that a new leader is still building. */
public final class CommitWaits {
    private static final long INDEX_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private final RunningStatement statement;
    private final TransactionState transaction;

    CommitWaits(RunningStatement statement) {
        this.statement = statement;
        this.transaction = statement.transaction();
    }

    /** Waits, up to the lock timeout, until all commits in the version are confirmed or rolled back. */
    public void awaitDecided(DatabaseVersion version) {
        long deadlineNanos = transaction
                .context()
                .env
                .clock()
                .deadlineAfter(transaction.owner().lockTimeoutNanos());
        CommitPipeline pipeline = transaction.context().pipeline;
        // Checking again takes the commit latch, so a cascading rollback has aborted its readers before this returns.
        for (PendingCommit pending; (pending = pipeline.lastPendingUpTo(version.csn())) != null; ) {
            await(pending, deadlineNanos);
        }
    }

    /** Waits like {@link #awaitDecided}, then throws DEPENDENCY_ROLLED_BACK if the version was rolled back. */
    public void awaitConfirmed(DatabaseVersion version) {
        awaitDecided(version);
        statement.throwIfCancelled();
    }

    private void await(PendingCommit pending, long deadlineNanos) {
        Cancellation combined = transaction.abortSignal().newChild();
        transaction.owner().setAwaited(pending);
        try (Cancellation.Registration registration = combined.follow(statement.cancellation())) {
            if (!pending.awaitDecided(transaction.context().env.waits(), deadlineNanos, combined)) {
                throw new TarnException(ErrorCode.LOCK_TIMEOUT, "canceling statement due to lock timeout")
                        .withDetail("The statement was waiting for the prepared transaction at CSN " + pending.csn()
                                + " to be confirmed.")
                        .withHint("Retry the statement.");
            }
        } finally {
            transaction.owner().setAwaited(null);
        }
    }

    /** Waits, up to the lock timeout, until a new leader has finished its copies of a table's active unique indexes. */
    public void awaitUniqueIndexes(long tableId) {
        awaitIndexes((table, index) -> table.id() == tableId && index.unique());
    }

    /** Waits like {@link #awaitUniqueIndexes} for all keys that foreign key checks and actions may need. */
    public void awaitForeignKeyIndexes() {
        if (statement.confirmed().hasIncompleteIndexes()) {
            awaitIndexes((table, index) -> index.unique()
                    && (!table.foreignKeys().isEmpty()
                            || !statement.catalog().referencesToRowsOf(table).isEmpty()));
        }
    }

    private void awaitIndexes(BiPredicate<TableDef, IndexDef> needed) {
        Env env = transaction.context().env;
        long startNanos = env.clock().nanoTime();
        for (IndexDef index; (index = findIncompleteIndex(needed)) != null; ) {
            statement.throwIfCancelled();
            if (env.clock().nanoTime() - startNanos >= transaction.owner().lockTimeoutNanos()) {
                throw new TarnException(ErrorCode.LOCK_TIMEOUT, "canceling statement due to lock timeout")
                        .withDetail("This node is still building its copy of index \"" + index.name() + "\".")
                        .withHint("Retry the statement.");
            }
            pause(INDEX_POLL_NANOS);
        }
    }

    /** Sleeps between two checks of a background task's progress. */
    private void pause(long nanos) {
        Env env = transaction.context().env;
        statement.throwIfCancelled();
        try {
            env.waits().await(new Signal(), env.clock().deadlineAfter(nanos));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new TarnException(ErrorCode.INTERRUPTED, "interrupted while waiting for a background task", e);
        }
    }

    private @Nullable IndexDef findIncompleteIndex(BiPredicate<TableDef, IndexDef> needed) {
        DatabaseVersion confirmed = statement.confirmed();
        for (TableDef table : statement.catalog().tables()) {
            TableVersion stored = confirmed.table(table.id());
            for (IndexDef index : table.storedIndexes()) {
                IndexVersion entries = stored == null ? null : stored.index(index.id());
                if (entries != null && !entries.isComplete() && index.isActive() && needed.test(table, index)) {
                    return index;
                }
            }
        }
        return null;
    }
}
