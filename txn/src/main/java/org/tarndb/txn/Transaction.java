package org.tarndb.txn;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.Lock;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.RowConversion;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.env.HeapReserve;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.Durability;
import org.tarndb.storage.run.Pin;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.activity.SessionActivity;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.commit.ChangesPreparation;
import org.tarndb.txn.commit.ConcurrentRegistrations;
import org.tarndb.txn.commit.PendingCommit;
import org.tarndb.txn.constraint.ForeignKeyEnforcer;
import org.tarndb.txn.ddl.BlockingRequiredException;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.ddl.DdlPlan;
import org.tarndb.txn.isolation.IsolationLevel;
import org.tarndb.txn.isolation.ReadSet;
import org.tarndb.txn.job.Job;
import org.tarndb.txn.job.JobSettings;
import org.tarndb.txn.job.JobStatus;
import org.tarndb.txn.job.Jobs;
import org.tarndb.txn.job.StatementJob;
import org.tarndb.txn.lock.LockKey;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.migration.DataStatement;
import org.tarndb.txn.migration.Migration;
import org.tarndb.txn.migration.MigrationSession;
import org.tarndb.txn.notify.NotificationQueue;
import org.tarndb.txn.sequence.SequenceAccess;
import org.tarndb.txn.statement.ConstraintModes;
import org.tarndb.txn.statement.ExportedSnapshot;
import org.tarndb.txn.statement.OpenedObjects;
import org.tarndb.txn.statement.ReplacedRoutines;
import org.tarndb.txn.statement.RowEvaluator;
import org.tarndb.txn.statement.RowTracker;
import org.tarndb.txn.statement.RunningStatement;
import org.tarndb.txn.statement.StatementFrame;
import org.tarndb.txn.statement.StatementRestart;
import org.tarndb.txn.statement.TransactionContext;
import org.tarndb.txn.statement.TransactionState;
import org.tarndb.txn.status.TransactionId;
import org.tarndb.txn.trigger.DeferredTriggers;
import org.tarndb.txn.view.ReadView;
import org.tarndb.txn.view.WriteSet;

/**
 * A transaction. An error of SQLSTATE class 40 rolls back the whole transaction; any other statement error undoes only
 * that statement. Not thread-safe.
 *
 * <p>The body of a statement may call {@link #execute}, {@link #queryView} and {@link #savepoint} for nested
 * statements. These methods first complete the rows that the outer statement has written, which can fail like that
 * statement.
 */
public final class Transaction {
    /** The prefixes of the SQLSTATEs that say nothing about the data. */
    private static final List<String> UNRELATED_TO_DATA =
            List.of("08", "25", "40", "55P03", "55006", "57", "53", "58", "XX");

    private final TransactionContext context;
    private final Jobs jobs;
    private final TransactionState state;

    private final boolean readOnly;
    private Pin pin;
    private boolean exportsSnapshots;
    private Durability durability = Durability.DEFAULT;

    private boolean registered;
    private boolean journalsOutcome;
    private boolean writing;

    private boolean allowsWrites;
    private boolean active = true;
    /** The current attempt of the innermost statement, or null between statements. */
    private @Nullable StatementScope running;
    /** An error of class 40. The rollback waits until the outermost statement has ended. */
    private @Nullable TarnException fatalError;

    private boolean conflictPending;
    private boolean committed;

    /** The locks of the transaction's session, if it has one. */
    @Nullable
    SessionLocks sessionLocks;

    /** Created by the first statement that may start a job or a migration. */
    private @Nullable Migration migration;

    private MigrationSession session = MigrationSession.NONE;

    Transaction(
            TransactionContext context, Jobs jobs, IsolationLevel isolation, boolean readOnly, RowEvaluator evaluator) {
        this.context = context;
        this.jobs = jobs;
        this.state = new TransactionState(context, isolation, readOnly, evaluator);

        this.readOnly = readOnly;
        this.pin = context.stores.pin();
    }

    /** Returns the ID, which is unique within the database across restarts. */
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
        journalsOutcome = !isReadOnly() && id().epoch() != TransactionId.FOLLOWER_EPOCH;
        return id();
    }

    /**
     * Lets other transactions import the read snapshot until this one ends, and returns its ID. At READ COMMITTED, that
     * is the newest confirmed version.
     */
    public String exportSnapshot() {
        requireActive();
        DatabaseVersion version =
                isolation() == IsolationLevel.READ_COMMITTED ? context.pipeline.confirmed() : state.versionToRead();
        String name = id() + "-" + version.csn();
        exportsSnapshots = true;
        context.exportedSnapshots.put(name, new ExportedSnapshot(version, pin));
        return name;
    }

    /** Imports a read snapshot before the first statement. Throws UNDEFINED_OBJECT or INVALID_PARAMETER_VALUE. */
    public void importSnapshot(String name) {
        // The exporter removes the entry before it closes its pin, so it waits for the copy.
        ExportedSnapshot found = context.exportedSnapshots.computeIfPresent(name, (unused, exported) -> {
            pin.close();
            pin = exported.pin().copy();
            return exported;
        });
        if (found == null) {
            throw name.matches("[0-9A-F-]+")
                    ? new TarnException(ErrorCode.UNDEFINED_OBJECT, "snapshot \"" + name + "\" does not exist")
                    : new TarnException(
                            ErrorCode.INVALID_PARAMETER_VALUE, "invalid snapshot identifier: \"" + name + "\"");
        }
        state.setSnapshot(found.version());
    }

    public IsolationLevel isolation() {
        return state.isolation();
    }

    public boolean isReadOnly() {
        return readOnly;
    }

    public boolean becameReadOnly() {
        return state.becameReadOnly();
    }

    /** Returns whether the transaction began as read-only or has become so. */
    public boolean isReadOnlyNow() {
        return readOnly || state.becameReadOnly();
    }

    /** Records whether the caller has stopped admitting writes, which monitoring reports as read-only. */
    public void setBecameReadOnly(boolean value) {
        state.setBecameReadOnly(value);
    }

    /**
     * Lets a read-only transaction execute writing statements. Its reads are not validated, so the caller must admit
     * only statements that change no data that other sessions can see.
     */
    public void allowPrivateWrites() {
        allowsWrites = true;
    }

    /** Returns the table that a running ALTER TABLE is rewriting, or null. Its rows are incomplete meanwhile. */
    public @Nullable TableDef rewrittenTable() {
        return state.rewrittenTable();
    }

    /** Returns whether the running statement is in a sandbox or has a {@link #rewrittenTable}. */
    public boolean hidesTables() {
        return state.isInSandbox() || state.rewrittenTable() != null;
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

    public boolean isRunningStatement() {
        return state.frame() != null;
    }

    /** Overrides the database's lock timeout for later statements. Zero restores it. */
    public void setLockTimeoutNanos(long nanos) {
        state.setLockTimeoutNanos(nanos);
    }

    /** Returns the read snapshot with this transaction's catalog changes, or null if none has been taken. */
    public @Nullable DatabaseVersion snapshot() {
        DatabaseVersion snapshot = state.snapshot();
        return snapshot == null ? null : snapshot.withCatalog(state.viewCatalog(snapshot));
    }

    /** Returns the newest committed catalog with this transaction's changes, regardless of the read snapshot. */
    public Catalog catalog() {
        return state.viewCatalog(state.newestToRead());
    }

    /** Returns {@link #catalog} without the transaction's own changes. */
    public Catalog sharedCatalog() {
        return state.newestToRead().catalog();
    }

    /** Returns the catalog of the read snapshot without the transaction's own changes, or null if it has none. */
    public @Nullable Catalog sharedSnapshotCatalog() {
        DatabaseVersion snapshot = state.snapshot();
        return snapshot == null ? null : snapshot.catalog();
    }

    public boolean hasChanges() {
        return !state.changes().isEmpty();
    }

    /**
     * Returns the read view for a new statement, which stays valid after the transaction ends. It may include
     * unconfirmed commits, so use {@link #queryView} for results that the user sees.
     */
    public ReadView view() {
        requireActive();
        try {
            return state.viewForReading(state.versionToRead());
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
        suspendOuterStatement();
        try {
            awaitDependencies(cancellation);
        } catch (TarnException e) {
            throw onError(e, cancellation);
        }
        return state.viewForReading(state.versionToRead());
    }

    /** Waits and fails like {@link #queryView}, but leaves the rollback to the caller. */
    public void awaitDependencies(Cancellation cancellation) {
        DatabaseVersion awaited = state.minimumVersion();
        if (awaited != null) {
            new RunningStatement(state, awaited, cancellation).awaitDecided(awaited);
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
        return run(description, cancellation, body);
    }

    /**
     * Executes DDL as an online job, which commits independently and leaves this transaction without changes. The
     * caller must end the transaction, and can then wait for the job.
     *
     * @return null if the statement reads no rows, in which case it takes effect when this transaction commits
     * @throws BlockingRequiredException if no job can do the work
     */
    public @Nullable Job startJob(
            String description, Cancellation cancellation, JobSettings settings, StatementBody<?> ddl) {
        return execute(
                        description,
                        cancellation,
                        scope -> Optional.ofNullable(
                                migration().jobs().start(scope.statement(), settings, () -> ddl.run(scope))))
                .orElse(null);
    }

    /**
     * Executes DDL without excluding writers. Provisional jobs read the rows, and their errors are the statement's. The
     * locks are left to {@link #cutOver}, and the commit applies the changes atomically. The body must not access rows.
     *
     * @param listener receives the progress of the jobs on this thread
     * @throws BlockingRequiredException if no job can do the work
     */
    public void executeProvisional(
            String description,
            Cancellation cancellation,
            JobSettings settings,
            Consumer<JobStatus> listener,
            StatementBody<?> ddl) {
        setOnlineDdl(true);
        execute(description, cancellation, scope -> {
            migration().jobs().build(scope.statement(), settings, listener, () -> ddl.run(scope));
            return true;
        });
    }

    /**
     * Executes a data statement without excluding writers, which makes the transaction a migration. The result stays
     * private, and {@link #cutOver} repairs it to include the rows that have been written meanwhile.
     *
     * @param mustNotBlock whether the statement or the cut-over fails instead of processing a table while writers wait
     * @param planner plans the statement, and may first create its target
     * @return the number of rows that the statement affects at present
     * @throws BlockingRequiredException if the statement needs its locks at once
     */
    public long executeBackfill(
            String description, Cancellation cancellation, boolean mustNotBlock, StatementBody<DataStatement> planner) {
        setOnlineDdl(true);
        return execute(description, cancellation, scope -> {
            scope.statement().record(false);
            return migration().runBackfill(scope.statement(), planner.run(scope), mustNotBlock);
        });
    }

    /**
     * Does the work of a job at its pace, and cuts over. The commit then also completes the job.
     *
     * @param backfill calls {@link #executeBackfill} or {@link #executeProvisional}, and returns the affected rows
     */
    public void executeJob(StatementJob job, Cancellation cancellation, LongSupplier backfill) {
        migration().setJob(job);
        job.setAbortSignal(state.abortSignal());
        if (job.request().isDdl()) { // A table with a job rejects DDL.
            state.setChanges(state.changes().with(job.completion()));
        }
        job.afterScan(backfill.getAsLong());
        cutOver(cancellation);
        if (!job.request().isDdl()) {
            state.setChanges(state.changes().with(job.completion()));
        }
    }

    /** Returns why {@link #executeBackfill} would need its locks at once, or null. Takes no lock and reads no rows. */
    public @Nullable String explainBackfill(
            String description, Cancellation cancellation, StatementBody<List<DataStatement>> planner) {
        return explain(description, cancellation, false, false, scope -> {
                    for (DataStatement data : planner.run(scope)) {
                        migration().backfills().run(scope.statement(), data);
                    }
                    return true;
                })
                .blockingReason();
    }

    /** A position between two statements, from which a migration can be replayed. */
    public record Position(TransactionState.Mark state, OpenedObjects.Mark reads, int lockCount, long statementNumber) {
        public static final Position START = new Position(TransactionState.Mark.START, OpenedObjects.Mark.START, 0, 0);
    }

    public Position position() {
        return new Position(state.mark(), state.opened().mark(), state.owner().heldCount(), state.statementNumber());
    }

    /**
     * Undoes the statements after a position, even after a conflict, and makes the transaction a migration. The caller
     * must run them again, and compare their results. Fails like {@link #execute}.
     *
     * @param keptLocks the number of locks to keep, if that exceeds the position's
     */
    public void rewind(Position position, int keptLocks, Cancellation cancellation) {
        fatalError = null;
        requireWritable();
        state.restore(position.state);
        state.opened().forgetAfter(position.reads);
        state.releaseLocksAfter(Math.max(keptLocks, position.lockCount));
        state.trimMemory();
        guarded(cancellation, () -> migration().rewind(position.statementNumber, cancellation));
    }

    /** Returns the conflict that awaits a {@link #rewind} or a rollback, or null. */
    public @Nullable TarnException pendingConflict() {
        return active ? fatalError : null;
    }

    /** Returns whether a {@link #rewind} is possible, because the transaction has neither ended nor been aborted. */
    public boolean canRewind() {
        return active
                && !state.abortSignal().isCancelled()
                && (migration == null || !migration.jobs().hasLostJob());
    }

    /** Runs an action outside a statement, but fails like {@link #execute}. */
    private void guarded(Cancellation cancellation, Runnable action) {
        try {
            action.run();
        } catch (TarnException e) {
            throw onError(e, cancellation);
        }
    }

    /** Returns whether the running statement belongs to a stage, and works on private tables. */
    public boolean isInSandbox() {
        return state.isInSandbox();
    }

    /** Returns whether rows that the transaction has written to a table await a deferred foreign key check. */
    public boolean hasDeferredReferences(TableDef table) {
        return state.constraintModes().hasPending(table.id())
                || ForeignKeyEnforcer.hasDeferredReferences(state.changes(), table);
    }

    public boolean hasStages() {
        return !state.deferred().stages().isEmpty();
    }

    /** Returns a number that changes whenever the transaction reads a table or sequence, writes or notifies. */
    public long progress() {
        NotificationQueue.Batch notifications = state.notifications();
        return state.opened().opens() + state.statementNumber() + (notifications == null ? 0 : notifications.size());
    }

    /** Sets whether DDL on a shared object makes the transaction a {@link Migration}. */
    public void setOnlineDdl(boolean enabled) {
        if (enabled || migration != null) {
            migration().setEnabled(enabled);
        }
    }

    public void setSession(MigrationSession services) {
        session = services;
    }

    public boolean isMigration() {
        return migration != null && migration.isActive();
    }

    /** Returns the value of {@code now()} if a migration has replaced the start time, and otherwise null. */
    public @Nullable Instant migrationTime() {
        return migration == null ? null : migration.time();
    }

    public OpenedObjects opened() {
        return state.opened();
    }

    /** Returns the result of {@code nextval}, which a stage may take from an earlier round instead of {@code next}. */
    public long draw(SequenceDef sequence, LongSupplier next) {
        return state.draw(sequence, next);
    }

    /** Acts like {@link #cutOver}, in the middle of a statement. */
    public void cutOverToRead(Cancellation cancellation) {
        guarded(cancellation, () -> migration().cutOverToRead(cancellation));
    }

    /** Returns the migration, which need not be active. */
    public Migration migration() {
        if (migration == null) {
            migration = new Migration(state, jobs, () -> session);
            state.setMigration(migration);
        }
        return migration;
    }

    /**
     * Opens a table for a migration before a statement chooses its read view (rule S3). The view would otherwise do so
     * in the middle of the statement. Fails like {@link #execute}.
     */
    public void open(TableDef table, Cancellation cancellation) {
        guarded(cancellation, () -> {
            if (isMigration()) {
                migration().guard().lockToRead(table, cancellation);
                view().catalog().partitionsOf(table).forEach(partition -> open(partition, cancellation));
            }
        });
    }

    /** Reports that a statement is about to use a sequence, and returns its definition. Fails like {@link #execute}. */
    public SequenceDef open(SequenceDef sequence, SequenceAccess access, Cancellation cancellation) {
        try {
            return state.opened().open(sequence, access, cancellation);
        } catch (TarnException e) {
            throw onError(e, cancellation);
        }
    }

    /** See {@link Migration#onErrorCaught}. Fails like {@link #execute}. */
    public void onErrorCaught(TarnException error, Cancellation cancellation) {
        if (migration != null) {
            guarded(cancellation, () -> migration().onErrorCaught(error, cancellation));
        }
    }

    /** See {@link OpenedObjects#openDefinition}. Fails like {@link #execute}. */
    public void openDefinition(SchemaObject object, boolean isUsed, Cancellation cancellation) {
        try {
            state.opened().openDefinition(object, isUsed, cancellation);
        } catch (TarnException e) {
            throw onError(e, cancellation);
        }
    }

    /** See {@link ReplacedRoutines#afterCall}. Fails like {@link #execute}. */
    public void afterCall(RoutineDef routine, @Nullable TarnException failure) {
        try {
            ReplacedRoutines.afterCall(state, routine, failure);
        } catch (TarnException e) {
            throw onError(e, Cancellation.never());
        }
    }

    /**
     * Returns the plan of a DDL statement, without waiting for locks or reading rows. The transaction may be read-only.
     *
     * @param plansJobs whether to find out if jobs can read the rows
     * @param provisional whether stages may read them instead, as in {@link #executeProvisional}
     */
    public DdlPlan explain(
            String description,
            Cancellation cancellation,
            boolean plansJobs,
            boolean provisional,
            StatementBody<?> ddl) {
        register();
        return run(
                description,
                cancellation,
                scope -> migration().jobs().explain(scope.statement(), plansJobs, provisional, () -> ddl.run(scope)));
    }

    /** Returns the IDs of the tables, views, sequences and types whose writers the transaction excludes. */
    public Stream<Long> exclusiveObjectIds() {
        return state.exclusiveObjectIds();
    }

    /** Sets an action that runs for each row change, including referential actions. Its errors fail the statement. */
    public void setWriteListener(@Nullable Runnable listener) {
        state.setWriteListener(listener);
    }

    /** Sets the recorder of row changes, and of the searches for foreign keys and ON CONFLICT. */
    public void setActivity(SessionActivity activity) {
        state.setActivity(activity);
    }

    public boolean hasChangedSchema() {
        return !state.recentChanges().catalogChanges().isEmpty()
                || !state.deferred().isEmpty();
    }

    /** Returns the IDs of the objects whose locks are left to {@link #cutOver}. */
    public Set<Long> deferredObjectIds() {
        return state.deferred().locks().keySet();
    }

    /**
     * Takes the locks that provisional statements have deferred, so that the transaction can access their tables. From
     * then on, other writers wait. Does nothing if no lock is deferred. Fails like {@link #execute}.
     */
    public void cutOver(Cancellation cancellation) {
        if (!state.deferred().isEmpty()) {
            execute("the cut-over of its schema changes", cancellation, scope -> {
                migration().cutOver(scope.statement());
                return true;
            });
        }
    }

    private void removeUndoneJobs() {
        if (state.isInSandbox()) {
            return;
        }
        if (migration != null) {
            migration.onUndo(!active);
        }
        if (writing && !active) {
            context.abandonedObjects.drop();
        }
    }

    /** Runs the body until it needs no restart. A restart keeps the locks that prevent its cause from recurring. */
    private <R> R run(String description, Cancellation cancellation, StatementBody<R> body) {
        suspendOuterStatement();
        StatementScope outer = running;
        StatementFrame frame = state.beginStatement(description, cancellation, false);
        boolean inMigration = isMigration();
        int sessionLockCount = sessionLocks == null ? 0 : sessionLocks.transactionLockCount();
        boolean done = false;
        try {
            for (DatabaseVersion version = state.versionForAttempt(false); ; ) {
                StatementScope scope = beginAttempt(version, cancellation);
                try {
                    R result = body.run(scope);
                    requireActive(); // The body may have caught the fatal error of a nested statement.
                    scope.rows().finish();
                    if (hasDdlSince(frame)) {
                        state.protectDdl(frame);
                    }
                    scope.rows().flushCount(); // Nothing may fail once the statement is done.
                    done = true;
                    return result;
                } catch (TarnException e) {
                    version = restartOrThrow(e, scope, frame, sessionLockCount);
                } catch (StatementRestart e) {
                    version = restart(e, scope, frame);
                } finally {
                    if (!done) {
                        scope.rows().flushCount();
                    }
                }
                state.advanceReadVersion(version); // Functions and later statements must not read an older version.
            }
        } catch (TarnException e) {
            if (!inMigration && migration != null && !(e.code().isTransactionRollback() && awaitsReplay())) {
                migration.guard().onDdlUndone();
            }
            throw onError(e, cancellation);
        } finally {
            endStatement(frame, outer, done, cancellation);
        }
    }

    /** Starts following the rows of a cursor that is about to choose its read version. */
    public RowTracker trackRows() {
        requireActive();
        return state.trackRows();
    }

    private void suspendOuterStatement() {
        requireActive();
        if (running != null) {
            Objects.requireNonNull(state.frame()).suspend(running.rows()::uses);
            running.rows().suspend();
        }
    }

    private void endStatement(
            StatementFrame frame, @Nullable StatementScope outer, boolean succeeded, Cancellation cancellation) {
        if (!succeeded && active) {
            undoStatement(frame);
        }
        running = outer;
        state.endStatement(frame);
        rollBackIfFailed(cancellation);
    }

    private void undoStatement(StatementFrame frame) {
        for (int attempt = 1; ; attempt++) {
            try {
                state.restore(frame);
                removeUndoneJobs();
                return;
            } catch (OutOfMemoryError e) {
                HeapReserve.releaseOrThrow(e, attempt);
            }
        }
    }

    /** Returns the reason for an abort instead of SCHEMA_CHANGED, because a cascading rollback also undoes DDL. */
    private TarnException rootCause(TarnException error) {
        TarnException abort = state.abortSignal().reason();
        return abort != null && error.code() == ErrorCode.SCHEMA_CHANGED
                ? abort.wrap(abort.code(), abort.primaryMessage())
                : error;
    }

    /** Fails the transaction if the error is of SQLSTATE class 40, and returns the error. */
    private TarnException onError(TarnException thrown, Cancellation cancellation) {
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
        if (error != null && active && !isRunningStatement() && !awaitsReplay()) {
            rollback();
            awaitConflictingCommits(error, cancellation);
        }
    }

    /** Returns whether the session decides between a {@link #rewind} and a rollback after a conflict. */
    private boolean awaitsReplay() {
        return session.canReplay() && canRewind();
    }

    /**
     * Delays the report of a conflict until the prepared commits are decided. Conflicts are found in the tip, but a
     * retry reads the confirmed version, and would fail again because of the same commit. The transaction must have
     * ended. The lock timeout, a cancellation and an interrupt only end the wait.
     */
    private void awaitConflictingCommits(TarnException error, Cancellation cancellation) {
        // The cause of a cascading rollback has already been decided.
        boolean isConflict =
                error.code().sqlState().equals("40001") && error.code() != ErrorCode.DEPENDENCY_ROLLED_BACK;
        PendingCommit newest = isConflict ? context.pipeline.lastPendingUpTo(Long.MAX_VALUE) : null;
        if (newest != null) {
            try {
                newest.awaitDecided(
                        context.env.waits(), context.env.clock().deadlineAfter(state.lockTimeoutNanos()), cancellation);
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

    /**
     * Continues a locking query whose {@link #execute} has returned, and waits until the rows that it has read are
     * confirmed. The action may lock rows in the query's scope, but must not write in it.
     */
    public <R> R resume(String description, StatementScope scope, Supplier<R> action) {
        suspendOuterStatement();
        StatementScope outer = running;
        StatementFrame frame = state.beginStatement(description, Cancellation.never(), true);
        running = scope;
        boolean done = false;
        try {
            R result;
            try {
                result = action.get();
            } catch (TarnException e) {
                awaitReadsBeforeError(e, scope);
                throw e;
            }
            requireActive();
            scope.awaitReadsConfirmed();
            done = true;
            return result;
        } catch (TarnException e) {
            throw onError(e, scope.statement().cancellation());
        } catch (StatementRestart e) {
            throw onError(
                    RunningStatement.concurrentBulkChange(), scope.statement().cancellation());
        } finally {
            endStatement(frame, outer, done, scope.statement().cancellation());
        }
    }

    private StatementScope beginAttempt(DatabaseVersion version, Cancellation cancellation) {
        state.abortSignal().throwIfCancelled();
        cancellation.throwIfCancelled();
        StatementScope scope = new StatementScope(state, version, cancellation);
        running = scope;
        return scope;
    }

    /** Returns the version for the next attempt if a restart can avoid an error, and otherwise throws the error. */
    private DatabaseVersion restartOrThrow(
            TarnException error, StatementScope scope, StatementFrame frame, int sessionLockCount) {
        RunningStatement statement = scope.statement();
        if (error.code() == ErrorCode.SCHEMA_CHANGED
                && isolation() == IsolationLevel.READ_COMMITTED
                && hasDdlSince(frame)
                && context.pipeline.tip().catalog() != statement.readVersion().catalog()) {
            return restart(StatementRestart.INSTANCE, scope, frame); // An online build has just started.
        }
        if (statement.canRestartAfter(error) && undoAndWait(scope, frame, sessionLockCount)) {
            return state.versionForAttempt(true);
        }
        if (migration != null) {
            migration.onError(statement, error);
        }
        awaitReadsBeforeError(error, scope);
        awaitDefinitions(error, statement);
        throw error;
    }

    /** Delays an error that a prepared commit may explain, because it would be untrue if that commit rolled back. */
    private void awaitReadsBeforeError(TarnException error, StatementScope scope) {
        if (error.code().isKeyConflict()) {
            // Uniqueness checks have already waited for the commits that matter, which may have rolled back.
            state.abortSignal().throwIfCancelled();
        } else if (UNRELATED_TO_DATA.stream().noneMatch(error.code().sqlState()::startsWith)) {
            scope.awaitReadsConfirmed();
        }
    }

    /** Undoes an attempt, and returns the version for the next one. */
    private DatabaseVersion restart(StatementRestart cause, StatementScope scope, StatementFrame frame) {
        if (cause == StatementRestart.FOR_PARTITION
                ? scope.statement().hadLastingSideEffects()
                : scope.statement().hadSideEffects()) {
            throw new TarnException(
                            ErrorCode.OBJECT_IN_USE, "could not complete the statement due to a concurrent change")
                    .withHint("Retry the statement.");
        }
        state.restore(frame);
        DatabaseVersion version = state.versionForAttempt(true);
        if (version == scope.statement().readVersion() && cause != StatementRestart.ANY_VERSION) {
            state.abortSignal().throwIfCancelled();
            throw TarnException.internal("statement restarts without a concurrent change");
        }
        return version;
    }

    /** Undoes the changes, jobs and locks of a statement that has lost a conflict. Returns whether it can run again. */
    private boolean undoAndWait(StatementScope scope, StatementFrame frame, int sessionLockCount) {
        Runnable undo = () -> {
            state.restore(frame);
            removeUndoneJobs();
            if (sessionLocks != null) {
                sessionLocks.releaseTransactionLocksAfter(sessionLockCount);
            }
        };
        if (!scope.statement().undoAndWait(undo)) {
            return false;
        }
        fatalError = null;
        return true;
    }

    /** Prevents prepared DDL, which may still roll back, from rejecting a row permanently (invariant M3). */
    private void awaitDefinitions(TarnException error, RunningStatement statement) {
        if (RowConversion.isRowError(error)
                && context.exclusiveCommits.isPending(
                        id -> context.locks.holds(state.owner(), LockKey.table(id), LockMode.ACCESS_SHARE))) {
            statement.awaitConfirmed(statement.tip());
        }
    }

    private boolean hasDdlSince(TransactionState.Mark mark) {
        List<CatalogChange> now = state.changes().catalogChanges();
        List<CatalogChange> before = mark.changes().catalogChanges();
        return now != before && now.size() > before.size();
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

    /**
     * Records that the running statement has had an effect that a restart would repeat.
     *
     * @param onlyGaps whether the repetition would only leave gaps in a sequence
     */
    public void onSideEffect(boolean onlyGaps) {
        state.onSideEffect(onlyGaps);
    }

    /** Sets a savepoint. One that a running statement sets is valid only until that statement writes again or ends. */
    public Savepoint savepoint() {
        suspendOuterStatement();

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
        state.releaseLocksAfter(savepoint.lockCount());
        ReadSet reads = state.reads();
        if (reads != null) {
            reads.onRollback(savepoint.lockedReadCount());
        }
        if (migration != null && !savepoint.isInMigration()) {
            migration.guard().onDdlUndone();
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
            cutOver(cancellation);
        } catch (RuntimeException | Error e) {
            rollback();
            throw e;
        }
        try {
            prepareAndConfirm(cancellation);
        } catch (TarnException e) {
            awaitConflictingCommits(e, cancellation);
            throw e;
        } catch (OutOfMemoryError e) {
            if (!committed) { // Otherwise only statistics or background work are missing, which later commits start.
                throw e;
            }
        }
    }

    private void prepareAndConfirm(Cancellation cancellation) {
        NotificationQueue.Batch notifications = state.notifications();
        // A quorum must confirm that this node is still the leader, to which all listeners are connected.
        journalsOutcome |= notifications != null && context.pipeline.isReplicated() && notifications.needsLeader();
        boolean own = false;
        Lock groupLock = state.changes().affectsSharedCatalog() ? context.group.beginCommit() : null;
        try {
            Changes changes = state.changes();
            DatabaseVersion before = context.pipeline.confirmed();
            boolean timed = !isMigration() && changes.catalogChanges().isEmpty();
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
                throw rootCause(e);
            } finally {
                endAndFlush(!changes.isEmpty() || journalsOutcome);
            }
            if (commit != null) {
                awaitConfirmed(commit, own);
            }
            committed = true;
            if (commit != null) {
                pin.close();
                context.afterCommit(changes, before);
                if (!changes.catalogChanges().isEmpty()) {
                    jobs.completeIndexes();
                }
            }
            if (registered && !own) {
                context.pipeline.recordEmptyCommit(state.id());
            }
            if (writing && timed) {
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
                if (hasChanges()) {
                    state.afterPrepare(commit);
                }
                context.releasedLocks.add(state.owner(), commit.csn());
                if (sessionLocks != null) {
                    sessionLocks.afterPrepare(commit.csn());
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
        pin.close();
        state.releaseMemory();
        count(committed ? context.commits : context.aborts);
        removeUndoneJobs();
    }

    private void count(LongAdder outcome) {
        if (writing) {
            outcome.increment();
        }
    }

    private void awaitConfirmed(PendingCommit commit, boolean own) {
        if (own) {
            try {
                commit.awaitConfirmed(context.env.waits());
            } finally {
                commit.releaseWhenDecided();
            }
        } else {
            commit.awaitConfirmedForReader(context.env.waits());
        }
    }

    /** Releases the locks before it writes the record. */
    private void endAndFlush(boolean hasRecord) {
        try {
            end();
        } finally {
            if (hasRecord) {
                context.pipeline.flush();
            }
        }
    }

    /**
     * Prepares the commit, first checking any foreign keys that were added since the rows were written. Returns the
     * commit to wait for, if any.
     */
    private @Nullable PendingCommit prepare(Cancellation cancellation) {
        try {
            checkDeferredConstraints();
        } catch (TarnException e) {
            awaitDefinitions(e, new RunningStatement(state, state.newestToRead(), Cancellation.never()));
            throw e;
        }
        if (!hasChanges()) {
            return journalsOutcome ? context.pipeline.prepare(state.changes(), durability, state) : lastPendingRead();
        }
        if (context.pipeline.isReplicated()) {
            state.reserveIndexEntries(); // An exhausted heap would stop the node.
            context.pipeline.awaitCapacity(context.env.waits());
        }
        Changes changes = state.changes();
        context.throttle(changes, state.abortSignal());
        if (!context.pipeline.writeDelays().isEmpty()) {
            context.awaitJobs(changes.writeSet(), state.abortSignal());
        }
        context.releaseDiskReserveFor(changes);
        Catalog known = state.firstCatalog();
        while (true) {
            Catalog checked = context.pipeline.tipFor(state).catalog();
            if (known != null && (known != checked || !checked.tablesWithJobs().isEmpty())) {
                followRegistrations(known, checked, cancellation);
            }
            try {
                return ChangesPreparation.prepare(
                        context.pipeline, state.changes(), durability, state, state.reads(), checked, true);
            } catch (ConcurrentRegistrations.MissedException e) {
                known = checked;
            } catch (TarnException e) {
                requireRegistrationSince(checked, e);
                known = checked; // A job that was registered meanwhile has found a row without its fills.
            }
        }
    }

    /** Throws the error of a preparation unless a registration since a catalog may have caused it. */
    private void requireRegistrationSince(Catalog checked, TarnException error) {
        state.abortSignal().throwIfCancelled(); // The rows may belong to DDL that has been rolled back.
        if (ConcurrentRegistrations.between(
                        checked,
                        context.pipeline.tip().catalog(),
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
            commitTimeWriter().checkLateConstraints(late);
        }
        if (!late.isEmpty() || !checked.tablesWithJobs().isEmpty()) {
            commitTimeWriter().fillLateRows(late, cancellation);
        }
    }

    private void checkDeferredConstraints() {
        if (hasDeferredTriggers()) {
            throw TarnException.internal("deferred triggers have not fired");
        }
        Catalog catalog = state.withOwnChanges(context.pipeline.tip().catalog());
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
            commitTimeWriter().checkForeignKeys(key -> true);
        }
    }

    /** Returns whether the caller must run {@link StatementScope#fireDeferredTriggers} before it commits. */
    public boolean hasDeferredTriggers() {
        return DeferredTriggers.exist(state.changes());
    }

    /**
     * Returns the newest unconfirmed commit that the transaction read, or null. Even without changes, a result such as
     * "0 rows updated" is valid only once that commit is confirmed.
     */
    private @Nullable PendingCommit lastPendingRead() {
        if (!writing) {
            return null;
        }
        PendingCommit last = context.pipeline.lastPendingUpTo(state.newestCsn());
        state.abortSignal().throwIfCancelled();
        return last;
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
    private void end() {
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
            context.exportedSnapshots.keySet().removeIf(name -> name.startsWith(id() + "-"));
        }
        state.clear();
        if (registered) {
            context.pipeline.unregister(state);
        }
        if (migration != null) {
            migration.guard().release();
        }
        if (writing) {
            context.locks.releaseAll(state.owner());
            context.group.unlock(state);
        }
    }

    private void requireActive() {
        if (!active) {
            throw new TarnException(ErrorCode.NO_ACTIVE_TRANSACTION, "transaction has already ended");
        }
        if (fatalError != null) {
            throw fatalError;
        }
    }

    private void requireWritable() {
        requireActive();
        if (readOnly && !allowsWrites) {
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

    /** Returns a row writer for the foreign key checks at commit. */
    private RowWriter commitTimeWriter() {
        return new StatementScope(state, state.versionToRead(), Cancellation.never()).rows();
    }

    TransactionState state() {
        return state;
    }
}
