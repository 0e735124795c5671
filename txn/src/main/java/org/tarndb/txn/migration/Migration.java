package org.tarndb.txn.migration;

import java.time.Instant;
import java.util.Objects;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.SequencePosition;
import org.tarndb.txn.ddl.BlockingRequiredException;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.job.Jobs;
import org.tarndb.txn.job.StatementJob;
import org.tarndb.txn.sequence.SequenceAccess;
import org.tarndb.txn.statement.DeferredWork;
import org.tarndb.txn.statement.MigrationHooks;
import org.tarndb.txn.statement.RunningStatement;
import org.tarndb.txn.statement.TransactionState;
import org.tarndb.txn.statement.WorkRecorder;

/**
 * The state of a transaction that runs DDL under {@code online_ddl}. The migration is <em>active</em> once it has
 * locked a shared object or deferred that lock. See docs/internals/migrations.md. Not thread-safe.
 */
public final class Migration implements MigrationHooks {
    private final TransactionState transaction;
    private final MigrationGuard guard;
    private final DdlHistory history;
    private final SequenceCopies copies;
    private final OnlineDraws draws;
    private final Stages stages;
    private final MigrationJobs jobs;
    private final Supplier<MigrationSession> session;
    private boolean enabled;
    /** The job whose work the transaction does, or null. */
    private @Nullable StatementJob job;

    /** The value of {@code now()}, or null while it is the transaction's start time. */
    private @Nullable Instant time;
    /** The CSN of the tip before that time was taken. */
    private long timeCsn;

    public Migration(TransactionState transaction, Jobs jobs, Supplier<MigrationSession> session) {
        this.transaction = transaction;
        this.session = session;
        this.guard = new MigrationGuard(this, transaction);
        this.history = new DdlHistory(transaction, guard);
        this.copies = new SequenceCopies(transaction);
        this.draws = new OnlineDraws(this, transaction, copies);
        this.stages = new Stages(this, transaction);
        this.jobs = new MigrationJobs(this, transaction, jobs);
    }

    /**
     * Returns the error of work that has turned out to need its locks. It reaches the client only under {@code
     * online_ddl = require}, because the session otherwise replays the migration.
     */
    public static TarnException mustBlock(String reason) {
        return BlockingRequiredException.wouldBlock(reason).asDeferred();
    }

    /** Returns the error of stages that another run would compute differently. The session then replays them. */
    public static TarnException outdated(String message) {
        return new TarnException(ErrorCode.BACKFILL_OUTDATED, message)
                .withHint("Retry the transaction.")
                .asDeferred();
    }

    public MigrationGuard guard() {
        return guard;
    }

    public MigrationJobs jobs() {
        return jobs;
    }

    public Stages stages() {
        return stages;
    }

    OnlineDraws draws() {
        return draws;
    }

    MigrationSession session() {
        return session.get();
    }

    @Nullable
    StatementJob job() {
        return job;
    }

    /** Makes the work follow the pauses and the limits of a job. */
    public void setJob(StatementJob paced) {
        job = paced;
        stages.setDelay(paced.writeDelay());
    }

    /** Sets whether DDL on a shared object starts the migration. */
    public void setEnabled(boolean enabled) {
        this.enabled = enabled;
    }

    @Override
    public boolean isEnabled() {
        return enabled;
    }

    @Override
    public boolean isActive() {
        return guard.isActive();
    }

    /** Returns the newest version, which has every commit to the tables that the transaction has locked. */
    public DatabaseVersion tip() {
        return transaction.context().pipeline.tip();
    }

    /** Returns the committed version from which the rows of the running stage, or else of the locked tables, come. */
    public DatabaseVersion inputVersion() {
        return transaction.isInSandbox() ? stages().roundVersion() : tip();
    }

    RunningStatement newStatement(Cancellation cancellation) {
        return new RunningStatement(transaction, transaction.views().newestToRead(), cancellation);
    }

    // Time (invariant M6)

    /** Returns the value of {@code now()}, or null if it is the transaction's start time. */
    public @Nullable Instant time() {
        return time;
    }

    /**
     * Takes a new time if a version has newer rows of a table, so that no row is newer than {@code now()}. That includes
     * the rows that reference it, whose writers its lock would have stopped.
     */
    void follow(DatabaseVersion version, long tableId) {
        TableDef table = version.catalog().table(tableId);
        long seenCsn = Math.max(timeCsn, session().startCsn());
        if (table != null
                && Stream.concat(
                                Stream.of(table),
                                version.catalog().referencesToRowsOf(table).stream()
                                        .map(reference -> reference.table()))
                        .anyMatch(
                                found -> version.table(found.id()) != null && version.rowsCsn(found.id()) > seenCsn)) {
            timeCsn = version.csn();
            time = transaction.context().env.clock().now();
        }
    }

    /** Returns whether an error may be due to times or sequence values that a serial execution would not have. */
    public boolean mayCauseErrors() {
        return session().hasStaleTime() || draws.hasUnusedValues();
    }

    /** Returns whether the values that stages have drawn may be in another order than in a serial execution. */
    public boolean hasDrawsOutOfOrder() {
        return draws.areOutOfOrder();
    }

    // Locks

    @Override
    public void beforeLock(long objectId, Cancellation cancellation) {
        if (!transaction.isExplaining()) {
            session().beforeChange();
        }
        if (enabled && !isActive() && !transaction.isExplaining()) {
            session().beforeStart(objectId);
            guard.begin(cancellation);
        }
    }

    @Override
    public void afterLock(long objectId, boolean isDeferred) {
        if (isActive()) {
            follow(transaction.context().pipeline.tip(), objectId);
            if (isDeferred) {
                guard.requireDefinitionAsRead(objectId);
            }
        }
    }

    @Override
    public DatabaseVersion open(TableDef table, DatabaseVersion version) {
        return guard.open(table, version);
    }

    @Override
    public SequenceDef open(SequenceDef planned, SequenceAccess access, Cancellation cancellation) {
        if (!isActive()) {
            return planned;
        }
        if (transaction.context().sequences.isUsedByJob(planned) || !draws.tryClaim(planned)) {
            cutOverToRead(cancellation); // Fills and repairs draw values without locking it.
        }
        beforeRowAccess(planned.id(), cancellation);
        RunningStatement statement = newStatement(cancellation);
        SequenceDef sequence = statement.catalog().object(planned.id()) instanceof SequenceDef own ? own : planned;
        if (access == SequenceAccess.SET && copies.awaitsCopy(sequence)) {
            throw mustBlock("It sets altered " + sequence.describe() + " while a job draws from it."
                    + " Use ALTER SEQUENCE ... RESTART instead.");
        }
        if (!transaction.opened().contains(sequence.id())
                && !sequence.name().isTemporary()
                && statement.tip().catalog().object(sequence.id()) != null) {
            ObjectAddress column = sequence.owner();
            guard.lockOrCutOver(
                    statement,
                    sequence,
                    column != null && transaction.deferred().covers(column.id()));
        }
        return sequence;
    }

    @Override
    public void openDefinition(SchemaObject object, boolean isUsed, Cancellation cancellation) {
        if (isActive()) {
            RunningStatement statement = newStatement(cancellation);
            guard.lock(statement, object);
            if (isUsed && !object.equals(statement.tip().catalog().object(object.id()))) {
                throw MigrationGuard.staleError(object, "in the running statement")
                        .withHint("Retry the transaction.");
            }
        }
    }

    @Override
    public void beforeRowAccess(long objectId, Cancellation cancellation) {
        if (isActive() && transaction.deferred().covers(objectId)) {
            cutOverToRead(cancellation);
        }
    }

    /** Cuts over in the middle of a statement. */
    public void cutOverToRead(Cancellation cancellation) {
        WorkRecorder recorder = transaction.recorder();
        if (recorder != null) {
            recorder.requireBlocking("The statement evaluates an expression that reads an altered object.");
        } else if (!transaction.deferred().isEmpty()) {
            TransactionState.Mark before = transaction.mark();
            try {
                cutOver(newStatement(cancellation));
            } catch (RuntimeException e) {
                transaction.restore(before);
                throw e;
            }
        }
    }

    /** Takes the deferred locks, and makes the transaction read the stores of its jobs and stages. */
    public void cutOver(RunningStatement statement) {
        DeferredWork deferred = transaction.deferred();
        Runnable lock = () -> statement.locks().lockTables(deferred.locks());
        try {
            do {
                stages.catchUp(statement);
            } while (job != null && !job.lock(lock, statement.locks()::release));
            if (job == null) {
                lock.run();
            }
            Runnable adoptStages = stages.finish(statement);
            draws.cutOver(statement);
            jobs.cutOver(statement);
            for (long id : deferred.locks().keySet()) {
                if (statement.catalog().object(id) instanceof SequenceDef sequence) {
                    copies.cutOver(statement, sequence);
                }
            }
            if (!deferred.stages().isEmpty()) {
                guard.onStagesFinished(statement);
            }
            transaction.views().advanceReadVersion(statement.tip());
            transaction.setDeferred(DeferredWork.NONE);
            adoptStages.run();
        } catch (TarnException e) {
            throw e.asDeferred();
        }
    }

    // Statements

    @Override
    public void runDdl(RunningStatement statement, Runnable work) {
        history.run(statement, () -> {
            int earlierChanges = transaction.changes().catalogChanges().size();
            work.run();
            // DDL that does nothing must not make earlier reads fail.
            if (!statement.definesTemporaryObject()
                    && (transaction.changes().catalogChanges().size() != earlierChanges
                            || transaction.opened().mark().newest() == null)) {
                beforeLock(CatalogChange.NO_TABLE, statement.cancellation());
            }
        });
    }

    /**
     * Runs a data statement as stages, and returns the number of rows that it affects at present.
     *
     * @param mustNotBlock whether the statement or the cut-over fails instead of processing a table while writers wait
     */
    public long runBackfill(RunningStatement statement, DataStatement data, boolean mustNotBlock) {
        long[] count = {0};
        stages.setMustNotBlock(mustNotBlock);
        history.run(statement, () -> {
            beforeLock(data.target().id(), statement.cancellation());
            guard.watchWriters(mustNotBlock);
            try {
                count[0] = stages.run(statement, data);
            } finally {
                guard.watchWriters(false);
            }
        });
        return count[0];
    }

    @Override
    public void beforeScan(TableDef table) {
        history.beforeScan(table);
    }

    @Override
    public long objectId(LongSupplier fresh) {
        return history.objectId(fresh);
    }

    @Override
    public boolean tryFillFrom(SequenceDef sequence) {
        return draws.tryFillFrom(sequence);
    }

    @Override
    public SequencePosition beforeMove(SequenceDef sequence, SequencePosition move) {
        return transaction.isExplaining() ? move : draws.beforeMove(sequence, move);
    }

    /** Returns whether the transaction has created a table or changed its definition. */
    public boolean redefines(long tableId) {
        Catalog committed = transaction.context().pipeline.tip().catalog();
        return !Objects.equals(
                committed.table(tableId),
                transaction.views().withOwnChanges(committed).table(tableId));
    }

    // Failures

    @Override
    public void onError(RunningStatement statement, TarnException error) {
        history.onError(statement, error);
    }

    /** See {@link DdlHistory#onErrorCaught}. */
    public void onErrorCaught(TarnException error, Cancellation cancellation) {
        history.onErrorCaught(error, () -> beforeLock(CatalogChange.NO_TABLE, cancellation), cancellation);
    }

    @Override
    public void onDdlUndone() {
        guard.onDdlUndone();
    }

    @Override
    public void release() {
        guard.release();
    }

    @Override
    public void onUndo(boolean hasEnded) {
        history.onUndo();
        jobs.removeUndone();
        if (hasEnded) {
            stages.close();
        }
    }

    /** Takes the deferred locks without a cut-over. */
    public void lockDeferred(Cancellation cancellation) {
        if (!transaction.deferred().isEmpty()) {
            newStatement(cancellation).locks().lockTables(transaction.deferred().locks());
        }
    }

    /**
     * Prepares a replay of the statements from a number on, whose changes and reads have been undone, and makes the
     * migration active if it is enabled. Throws SERIALIZATION_FAILURE if an earlier read is stale.
     */
    public void rewind(long statementNumber, Cancellation cancellation) {
        history.rewind(statementNumber);
        draws.rewind();
        onUndo(false);
        jobs.awaitUndone(newStatement(cancellation));
        if (enabled) {
            guard.begin(cancellation);
        }
    }
}
