package org.tarndb.txn;

import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.env.HeapReserve;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.Durability;
import org.tarndb.storage.run.Pin;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.commit.PendingCommit;
import org.tarndb.txn.isolation.IsolationLevel;
import org.tarndb.txn.isolation.ReadSet;
import org.tarndb.txn.job.Jobs;
import org.tarndb.txn.lock.LockKey;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.notify.NotificationQueue;
import org.tarndb.txn.shared.DatabaseContext;
import org.tarndb.txn.shared.ExportedSnapshots;
import org.tarndb.txn.shared.RunningMigration;
import org.tarndb.txn.statement.RowEvaluator;
import org.tarndb.txn.statement.RowTracker;
import org.tarndb.txn.statement.RunningStatement;
import org.tarndb.txn.statement.TransactionState;
import org.tarndb.txn.status.TransactionId;
import org.tarndb.txn.trigger.DeferredTriggers;
import org.tarndb.txn.view.ReadView;

/**
 * A transaction. An error of SQLSTATE class 40 rolls back the whole transaction; any other statement error undoes only
 * that statement. Not thread-safe.
 *
 * <p>The body of a statement may call {@link #execute}, {@link #queryView} and {@link #savepoint} for nested
 * statements. These methods first complete the rows that the outer statement has written, which can fail like that
 * statement.
 */
public final class Transaction {

    private final DatabaseContext context;
    final Jobs jobs;
    private final TransactionState state;
    private final StatementRunner statements;
    private @Nullable MigrationRunner migrations;

    /** The migration whose outcome the commit records, or null. */
    @Nullable
    RunningMigration recorded;

    private Pin pin;
    private boolean exportsSnapshots;
    private Durability durability = Durability.DEFAULT;

    private boolean registered;
    private boolean journalsOutcome;
    private boolean writing;

    private boolean allowsWrites;
    private boolean active = true;
    /** An error of class 40. The rollback waits until the outermost statement has ended. */
    private @Nullable TarnException fatalError;

    private boolean conflictPending;

    /** The locks of the transaction's session, if it has one. */
    @Nullable
    SessionLocks sessionLocks;

    Transaction(
            DatabaseContext context, Jobs jobs, IsolationLevel isolation, boolean readOnly, RowEvaluator evaluator) {
        this.context = context;
        this.jobs = jobs;
        this.state = new TransactionState(context, isolation, readOnly, evaluator);
        this.statements = new StatementRunner(this);

        this.pin = context.stores.pin();
    }

    public TransactionState state() {
        return state;
    }

    public StatementRunner statements() {
        return statements;
    }

    public MigrationRunner migrations() {
        if (migrations == null) {
            migrations = new MigrationRunner(this);
        }
        return migrations;
    }

    public boolean isRecorded() {
        return recorded != null;
    }

    /** Makes the commit record a migration as committed, with its restore point. The caller records any other end. */
    public void setRecorded(RunningMigration migration) {
        recorded = migration;
        state.owner().resetAbandonedWaits();
    }

    /** Returns the ID, which is unique within the database across restarts. {@link #discloseId} may replace it. */
    public TransactionId id() {
        return state.id();
    }

    /**
     * Makes the transaction visible to status queries and {@link Database#transactions()}. It must then be committed or
     * rolled back. Writing registers a transaction automatically.
     */
    public void register() {
        requireActive();
        if (registered) {
            return;
        }
        try {
            context.pipeline.register(state);
            registered = true;
        } finally {
            if (!registered) {
                context.pipeline.unregister(state);
            }
        }
    }

    /**
     * Registers the transaction and returns its ID for a client that may ask for the outcome. The commit is then
     * journaled even without changes, unless the transaction is read-only or began on a follower.
     */
    public TransactionId discloseId() {
        register();
        if (!state.isDisclosed()) {
            context.pipeline.disclose(state, context::nextTransactionId);
        }
        journalsOutcome = !isReadOnly() && id().epoch() != TransactionId.FOLLOWER_EPOCH;
        return id();
    }

    /**
     * Behaves like {@link #discloseId}, but returns the numeric form, which can be compared with the {@linkplain
     * DatabaseVersion#transactions snapshot} of any version. Fails like a write unless the transaction began on the leader.
     */
    public long discloseXid() {
        if (state.xid() == 0) {
            if (!context.pipeline.isLeader()) {
                context.pipeline.requireWritable();
            }
            context.pipeline.requireCurrentEpoch(state);
            discloseId();
            state.discloseXid();
        }
        return state.xid();
    }

    /** Returns whether PostgreSQL would have assigned an ID, because the transaction has written or asked for it. */
    public boolean hasXid() {
        return state.xid() != 0 || hasChanges() || (writing && isRunningStatement());
    }

    /**
     * Lets other transactions import the read snapshot until this one ends, and returns its ID. At READ COMMITTED, that
     * is the newest confirmed version.
     */
    public String exportSnapshot() {
        requireActive();
        exportsSnapshots = true;
        DatabaseVersion version = isolation() == IsolationLevel.READ_COMMITTED
                ? context.pipeline.confirmed()
                : state.views().versionToRead();
        return context.exportedSnapshots.add(state.startId(), version, pin);
    }

    /** Imports a read snapshot before the first statement. Throws UNDEFINED_OBJECT or INVALID_PARAMETER_VALUE. */
    public void importSnapshot(String name) {
        ExportedSnapshots.Exported imported = context.exportedSnapshots.open(name);
        state.views().setSnapshot(imported.version());
        pin.close();
        pin = imported.pin();
    }

    public IsolationLevel isolation() {
        return state.isolation();
    }

    public boolean isReadOnly() {
        return state.isReadOnly();
    }

    /** Returns whether the transaction began as read-only or has become so. */
    public boolean isReadOnlyNow() {
        return isReadOnly() || state.becameReadOnly();
    }

    /**
     * Lets a read-only transaction execute writing statements. Its reads are not validated, so the caller must admit
     * only statements that change no data that other sessions can see.
     */
    public void allowPrivateWrites() {
        allowsWrites = true;
    }

    /** Sets the guarantees that {@link #commit} waits for. */
    public void setDurability(Durability durability) {
        this.durability = durability;
    }

    public Durability durability() {
        return durability;
    }

    /** Returns whether the transaction has neither committed nor failed nor rolled back. */
    public boolean isActive() {
        return active && fatalError == null;
    }

    boolean hasEnded() {
        return !active;
    }

    boolean isRegistered() {
        return registered;
    }

    boolean isWriting() {
        return writing;
    }

    public boolean isRunningStatement() {
        return state.frame() != null;
    }

    /** Returns the read snapshot with this transaction's catalog changes, or null if none has been taken. */
    public @Nullable DatabaseVersion snapshot() {
        DatabaseVersion snapshot = state.snapshot();
        return snapshot == null ? null : snapshot.withCatalog(state.views().viewCatalog(snapshot));
    }

    /** Returns the newest committed catalog with this transaction's changes, regardless of the read snapshot. */
    public Catalog catalog() {
        return state.views().viewCatalog(state.views().newestToRead());
    }

    /** Returns {@link #catalog} without the transaction's own changes. */
    public Catalog sharedCatalog() {
        return state.views().newestToRead().catalog();
    }

    /** Returns the catalog of the read snapshot without the transaction's own changes, or null if it has none. */
    public @Nullable Catalog sharedSnapshotCatalog() {
        DatabaseVersion snapshot = state.snapshot();
        return snapshot == null ? null : snapshot.catalog();
    }

    public boolean hasChanges() {
        return !state.changes().isEmpty() || !state.operations().isEmpty();
    }

    /** Returns whether the creation of a replication slot would wait for this transaction. */
    public boolean hasWrittenRows() {
        return state.hasWrittenRows();
    }

    /**
     * Returns the read view for a new statement, which stays valid after the transaction ends. It may include
     * unconfirmed commits, so use {@link #queryView} for results that the user sees.
     */
    public ReadView view() {
        requireActive();
        try {
            return state.views().viewForReading(state.views().versionToRead());
        } catch (TarnException e) {
            if (e.code() == ErrorCode.SCHEMA_CHANGED) {
                // The catalog changes conflict with a commit, so no later statement could be planned.
                throw onError(e, Cancellation.never());
            }
            throw e;
        }
    }

    /**
     * Returns the read view for a new query. The view stays valid after the transaction ends. First waits for the
     * confirmation of any prepared commits that this transaction's changes depend on.
     *
     * @throws TarnException DEPENDENCY_ROLLED_BACK, LOCK_TIMEOUT, INTERRUPTED or the cancellation error
     */
    public ReadView queryView(Cancellation cancellation) {
        statements.suspendOuterStatement();
        try {
            awaitDependencies(cancellation);
        } catch (TarnException e) {
            throw onError(e, cancellation);
        }
        return state.views().viewForReading(state.views().versionToRead());
    }

    /** Waits and fails like {@link #queryView}, but leaves the rollback to the caller. */
    public void awaitDependencies(Cancellation cancellation) {
        DatabaseVersion awaited = state.views().minimumVersion();
        if (awaited != null) {
            new RunningStatement(state, awaited, cancellation).waits().awaitDecided(awaited);
        }
        state.abortSignal().throwIfCancelled();
    }

    /**
     * Executes a writing statement atomically. The body is restarted on a newer version if the version that it reads
     * predates a change that it waited for, such as DDL on its target table.
     *
     * @param description the SQL text, shown in lock errors and monitoring views
     * @param cancellation ends waits; the body should also check it in long loops
     * @throws TarnException the body's error, READ_ONLY_TRANSACTION, a constraint violation or SERIALIZATION_FAILURE
     */
    public <R> R execute(String description, Cancellation cancellation, StatementBody<R> body) {
        requireWritable();
        return statements.run(description, cancellation, body);
    }

    /** Returns the conflict that awaits a {@link MigrationRunner#rewind} or a rollback, or null. */
    public @Nullable TarnException pendingConflict() {
        return active ? fatalError : null;
    }

    /** Forgets a conflict whose cause has been undone. */
    void forgetConflict() {
        fatalError = null;
    }

    /** Runs an action outside a statement, but fails like {@link #execute}. */
    void guarded(Cancellation cancellation, Runnable action) {
        try {
            action.run();
        } catch (TarnException e) {
            throw onError(e, cancellation);
        }
    }

    void removeUndoneJobs() {
        if (state.isInSandbox()) {
            return;
        }
        state.migration().onUndo(!active);
        if (writing && !active) {
            context.abandonedObjects.drop();
        }
    }

    /** Starts following the rows of a cursor that is about to choose its read version. */
    public RowTracker trackRows() {
        requireActive();
        return state.trackRows();
    }

    /** Returns the reason for an abort instead of SCHEMA_CHANGED, because a cascading rollback also undoes DDL. */
    TarnException rootCause(TarnException error) {
        TarnException abort = state.abortSignal().reason();
        return abort != null && error.code() == ErrorCode.SCHEMA_CHANGED
                ? abort.wrap(abort.code(), abort.primaryMessage())
                : error;
    }

    /** Fails the transaction if the error is of SQLSTATE class 40, and returns the error. */
    TarnException onError(TarnException thrown, Cancellation cancellation) {
        TarnException error = rootCause(thrown);
        if (error.code().isTransactionRollback()) {
            fatalError = error;
            rollBackIfFailed(cancellation);
        }
        return error;
    }

    /** Rolls back after a conflict, unless a statement is running or the session may still replay the transaction. */
    public void rollBackIfFailed(Cancellation cancellation) {
        TarnException error = fatalError;
        if (error != null && active && !isRunningStatement() && !migrations().awaitsReplay()) {
            rollback();
            awaitConflictingCommits(error, cancellation);
        }
    }

    /**
     * Delays the report of a conflict until the prepared commits are decided. Conflicts are found in the tip, but a
     * retry reads the confirmed version, and would fail again because of the same commit. The transaction must have
     * ended. The lock timeout, a cancellation and an interrupt only end the wait.
     */
    void awaitConflictingCommits(TarnException error, Cancellation cancellation) {
        // The cause of a cascading rollback has already been decided.
        boolean isConflict =
                error.code().sqlState().equals("40001") && error.code() != ErrorCode.DEPENDENCY_ROLLED_BACK;
        PendingCommit newest = isConflict ? context.pipeline.lastPendingUpTo(Long.MAX_VALUE) : null;
        if (newest != null) {
            try {
                newest.awaitDecided(
                        context.env.waits(),
                        context.env.clock().deadlineAfter(state.owner().lockTimeoutNanos()),
                        cancellation);
            } catch (TarnException e) {
                error.addSuppressed(e); // Only the conflict tells the caller that the transaction has been rolled back.
            }
            conflictPending = !newest.isDecided();
        }
    }

    /** Returns whether a conflict was reported while its cause may still be in the limbo, so a retry might fail too. */
    public boolean isConflictPending() {
        return conflictPending;
    }

    /** Acquires a lock that is released at prepare, and returns false if that requires a wait or nothing is written. */
    public boolean tryLock(LockKey key, LockMode mode) {
        return active && writing && context.locks.tryAcquire(state.owner(), key, mode);
    }

    /** Adds LISTEN, UNLISTEN or NOTIFY, which takes effect when the commit is confirmed. Throws LIMIT_EXCEEDED. */
    public void addNotification(NotificationQueue.Action action) {
        requireActive();
        state.addNotification(action);
    }

    /** Sets a savepoint. One that a running statement sets is valid only until that statement writes again or ends. */
    public Savepoint savepoint() {
        statements.suspendOuterStatement();

        return new Savepoint(this, state.mark(), state.owner().heldCount());
    }

    /** Undoes the changes and releases the locks since the savepoint. Later savepoints must not be used again. */
    public void rollbackTo(Savepoint savepoint) {
        requireActive();
        if (!savepoint.isValidIn(this)) {
            throw new TarnException(
                    ErrorCode.INVALID_SAVEPOINT, "savepoint belongs to another transaction or statement");
        }

        state.restore(savepoint.mark());
        removeUndoneJobs();
        state.owner().releaseLocksAfter(savepoint.lockCount());
        ReadSet reads = state.views().reads();
        if (reads != null) {
            reads.onRollback(savepoint.lockedReadCount());
        }
        if (!savepoint.isInMigration()) {
            state.migration().onDdlUndone();
        }
        state.trimMemory();
    }

    /**
     * Commits and waits for the requested durability. The transaction ends even on failure.
     *
     * @throws TarnException OUTCOME_UNKNOWN if only recovery can determine the outcome. After any other error, such as
     *     SERIALIZATION_FAILURE, a constraint violation or COMMIT_ROLLED_BACK, the changes are rolled back.
     */
    public void commit() {
        commitCancellable(Cancellation.never());
    }

    /**
     * Commits like {@link #commit()}. The cancellation ends only the cut-over, the calls of indexed functions, and the
     * wait after a conflict.
     */
    public void commitCancellable(Cancellation cancellation) {
        requireActive();
        if (isRunningStatement()) {
            throw new TarnException(ErrorCode.ACTIVE_TRANSACTION, "cannot commit while a statement is running");
        }
        try {
            if (writing) {
                HeapReserve.restore();
            }
            if (migrations != null) {
                migrations.cutOver(cancellation);
            }
        } catch (RuntimeException | Error e) {
            rollback();
            throw e;
        }
        new Committer(this, journalsOutcome).commit(cancellation);
    }

    /** Lets the files that only this transaction could read be deleted. */
    void unpin() {
        pin.close();
    }

    void count(LongAdder outcome) {
        if (writing) {
            outcome.increment();
        }
    }

    /** Returns whether the caller must run {@link StatementScope#fireDeferredTriggers} before it commits. */
    public boolean hasDeferredTriggers() {
        return DeferredTriggers.exist(state.changes());
    }

    /** Rolls back and releases all locks. Does nothing if the transaction has already ended. */
    public void rollback() {
        if (!active) {
            return;
        }
        for (int attempt = 1; ; attempt++) {
            try {
                undo();
                return;
            } catch (OutOfMemoryError e) {
                HeapReserve.releaseOrThrow(e, attempt);
            }
        }
    }

    private void undo() {
        if (recorded != null) {
            recorded.measureWaits(state.owner());
        }
        state.clear();
        state.decideNotifications(false);
        removeUndoneJobs(); // Other DDL would otherwise get the locks and still find the jobs.
        try {
            end();
            removeUndoneJobs();
        } finally {
            pin.close();
            state.releaseMemory();
        }
        count(context.aborts);
        context.afterRollback();
    }

    /** Ends the transaction and releases its locks, even if the heap is exhausted. */
    void end() {
        for (int attempt = 1; ; attempt++) {
            try {
                release();
                return;
            } catch (OutOfMemoryError e) {
                HeapReserve.releaseOrThrow(e, attempt);
            }
        }
    }

    private void release() {
        active = false;
        if (exportsSnapshots) {
            context.exportedSnapshots.removeAll(state.startId());
        }
        state.clear();
        if (registered) {
            context.pipeline.unregister(state);
        }
        state.migration().release();
        if (writing) {
            context.locks.releaseAll(state.owner());
            state.owner().releaseServerLocks();
        }
    }

    void requireActive() {
        if (!active) {
            throw new TarnException(ErrorCode.NO_ACTIVE_TRANSACTION, "transaction has already ended");
        }
        if (fatalError != null) {
            throw fatalError;
        }
    }

    void requireWritable() {
        requireActive();
        if (isReadOnly() && !allowsWrites) {
            throw new TarnException(ErrorCode.READ_ONLY_TRANSACTION, "cannot write in a read-only transaction");
        }
        if (!writing) {
            context.pipeline.requireWritable();
            register(); // Register first, so that a cascading rollback can abort this writer.
            state.markWriting();
            context.pipeline.requireWritable(); // A step-down may have missed the mark.
            writing = true;
        }
    }
}
