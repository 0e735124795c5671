package org.tarndb.txn;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.constraint.ForeignKeyEnforcer;
import org.tarndb.txn.ddl.BlockingRequiredException;
import org.tarndb.txn.ddl.DdlPlan;
import org.tarndb.txn.ddl.MigrationEntry;
import org.tarndb.txn.job.Job;
import org.tarndb.txn.job.JobSettings;
import org.tarndb.txn.job.JobStatus;
import org.tarndb.txn.job.StatementJob;
import org.tarndb.txn.migration.DataStatement;
import org.tarndb.txn.migration.Migration;
import org.tarndb.txn.migration.MigrationSession;
import org.tarndb.txn.notify.NotificationQueue;
import org.tarndb.txn.sequence.SequenceAccess;
import org.tarndb.txn.shared.RunningMigration;
import org.tarndb.txn.statement.OpenedObjects;
import org.tarndb.txn.statement.ReplacedRoutines;
import org.tarndb.txn.statement.TransactionState;

/**
 * The operations through which a transaction runs statements without excluding writers, and so becomes a {@link
 * Migration}. They fail like {@link Transaction#execute}. Not thread-safe.
 */
public final class MigrationRunner {
    /** A position between two statements, from which a migration can be replayed. */
    public record Position(TransactionState.Mark state, OpenedObjects.Mark reads, int lockCount, long statementNumber) {
        public static final Position START = new Position(TransactionState.Mark.START, OpenedObjects.Mark.START, 0, 0);
    }

    private final Transaction transaction;
    private final TransactionState state;
    /** Created by the first statement that may start a job or a migration. */
    private @Nullable Migration migration;

    private MigrationSession session = MigrationSession.NONE;

    MigrationRunner(Transaction transaction) {
        this.transaction = transaction;
        this.state = transaction.state();
    }

    /** Returns the migration, which need not be active. */
    public Migration migration() {
        if (migration == null) {
            migration = new Migration(state, transaction.jobs, () -> session);
            state.setMigration(migration);
        }
        return migration;
    }

    public void setSession(MigrationSession services) {
        session = services;
    }

    /** Sets whether DDL on a shared object makes the transaction a {@link Migration}. */
    public void setOnlineDdl(boolean enabled) {
        if (enabled || migration != null) {
            migration().setEnabled(enabled);
        }
    }

    public boolean isMigration() {
        return migration != null && migration.isActive();
    }

    /** Returns the value of {@code now()} if a migration has replaced the start time, and otherwise null. */
    public @Nullable Instant migrationTime() {
        return migration == null ? null : migration.time();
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
        return startJob(description, cancellation, settings, null, ddl);
    }

    /** Starts a job that has an entry in the history of migrations, unless its origin is null. */
    public @Nullable Job startJob(
            String description,
            Cancellation cancellation,
            JobSettings settings,
            MigrationEntry.@Nullable Origin origin,
            StatementBody<?> ddl) {
        return transaction
                .execute(
                        description,
                        cancellation,
                        scope -> Optional.ofNullable(
                                migration().jobs().start(scope.statement(), settings, origin, () -> ddl.run(scope))))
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
        transaction.execute(description, cancellation, scope -> {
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
        return transaction.execute(description, cancellation, scope -> {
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
        RunningMigration recorded = state.context().migrations.ofJob(job.id());
        if (recorded != null) {
            transaction.setRecorded(recorded);
        }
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
        transaction.register();
        return transaction
                .statements()
                .run(
                        description,
                        cancellation,
                        scope -> migration()
                                .jobs()
                                .explain(scope.statement(), plansJobs, provisional, () -> ddl.run(scope)));
    }

    /** Returns why {@link #executeBackfill} would need its locks at once, or null. Takes no lock and reads no rows. */
    public @Nullable String explainBackfill(
            String description, Cancellation cancellation, StatementBody<List<DataStatement>> planner) {
        return explain(description, cancellation, false, false, scope -> {
                    for (DataStatement data : planner.run(scope)) {
                        migration().stages().run(scope.statement(), data);
                    }
                    return true;
                })
                .blockingReason();
    }

    /**
     * Takes the locks that provisional statements have deferred, so that the transaction can access their tables. From
     * then on, other writers wait. Falls back if change streams need the operations of the stages.
     */
    public void cutOver(Cancellation cancellation) {
        if (!state.deferred().isEmpty()) {
            transaction.execute("the cut-over of its schema changes", cancellation, scope -> {
                migration().cutOver(scope.statement());
                return true;
            });
        } else if (state.operations().hasStages()) {
            transaction.execute("the check of its change streams", cancellation, scope -> {
                migration().stages().requireStreamable(scope.statement());
                return true;
            });
        }
    }

    /** Acts like {@link #cutOver}, in the middle of a statement. */
    public void cutOverToRead(Cancellation cancellation) {
        transaction.guarded(cancellation, () -> migration().cutOverToRead(cancellation));
    }

    /** Returns whether the transaction has changed a definition other than that of a temporary object. */
    public boolean hasChangedSharedSchema() {
        return state.changes()
                .definesSharedObject(state.context().pipeline.tip().catalog());
    }

    public boolean hasChangedSchema() {
        return !state.recentChanges().catalogChanges().isEmpty()
                || !state.deferred().isEmpty();
    }

    /** Returns the IDs of the objects whose locks are left to {@link #cutOver}. */
    public Set<Long> deferredObjectIds() {
        return state.deferred().locks().keySet();
    }

    public boolean hasStages() {
        return !state.deferred().stages().isEmpty();
    }

    /** Returns whether rows that the transaction has written to a table await a deferred foreign key check. */
    public boolean hasDeferredReferences(TableDef table) {
        return state.constraintModes().hasPending(table.id())
                || ForeignKeyEnforcer.hasDeferredReferences(state.changes(), table);
    }

    /**
     * Opens a table for a migration before a statement chooses its read view (rule S3). The view would otherwise do so
     * in the middle of the statement.
     */
    public void open(TableDef table, Cancellation cancellation) {
        transaction.guarded(cancellation, () -> {
            if (isMigration()) {
                migration().guard().lockToRead(table, cancellation);
                transaction.view().catalog().partitionsOf(table).forEach(partition -> open(partition, cancellation));
            }
        });
    }

    /** Reports that a statement is about to use a sequence, and returns its definition. */
    public SequenceDef open(SequenceDef sequence, SequenceAccess access, Cancellation cancellation) {
        try {
            return state.opened().open(sequence, access, cancellation);
        } catch (TarnException e) {
            throw transaction.onError(e, cancellation);
        }
    }

    /** See {@link OpenedObjects#openDefinition}. */
    public void openDefinition(SchemaObject object, boolean isUsed, Cancellation cancellation) {
        try {
            state.opened().openDefinition(object, isUsed, cancellation);
        } catch (TarnException e) {
            throw transaction.onError(e, cancellation);
        }
    }

    /** See {@link ReplacedRoutines#afterCall}. */
    public void afterCall(RoutineDef routine, @Nullable TarnException failure) {
        try {
            ReplacedRoutines.afterCall(state, routine, failure);
        } catch (TarnException e) {
            throw transaction.onError(e, Cancellation.never());
        }
    }

    /** See {@link Migration#onErrorCaught}. */
    public void onErrorCaught(TarnException error, Cancellation cancellation) {
        if (migration != null) {
            transaction.guarded(cancellation, () -> migration().onErrorCaught(error, cancellation));
        }
    }

    /** Returns a number that changes whenever the transaction reads a table or sequence, writes or notifies. */
    public long progress() {
        NotificationQueue.Batch notifications = state.notifications();
        return state.opened().opens() + state.statementNumber() + (notifications == null ? 0 : notifications.size());
    }

    public Position position() {
        return new Position(state.mark(), state.opened().mark(), state.owner().heldCount(), state.statementNumber());
    }

    /**
     * Undoes the statements after a position, even after a conflict, and makes the transaction a migration if {@link
     * #setOnlineDdl} is on. The caller must run them again, and compare their results.
     *
     * @param keptLocks the number of locks to keep, if that exceeds the position's
     */
    public void rewind(Position position, int keptLocks, Cancellation cancellation) {
        transaction.forgetConflict();
        transaction.requireWritable();
        state.restore(position.state);
        state.opened().forgetAfter(position.reads);
        state.owner().releaseLocksAfter(Math.max(keptLocks, position.lockCount));
        state.trimMemory();
        transaction.guarded(cancellation, () -> migration().rewind(position.statementNumber, cancellation));
    }

    /** Returns whether a {@link #rewind} is possible, because the transaction has neither ended nor been aborted. */
    public boolean canRewind() {
        return !transaction.hasEnded()
                && !state.abortSignal().isCancelled()
                && (migration == null || !migration.jobs().hasLostJob());
    }

    /** Returns whether the session decides between a {@link #rewind} and a rollback after a conflict. */
    boolean awaitsReplay() {
        return session.canReplay() && canRewind();
    }
}
