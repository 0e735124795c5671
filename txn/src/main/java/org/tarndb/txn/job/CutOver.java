package org.tarndb.txn.job;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.tarndb.storage.catalog.JobDef;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.env.Waits;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.run.Pin;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.commit.ChangeApplier;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.constraint.ReferenceScan;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.lock.LockKey;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.lock.LockOwner;
import org.tarndb.txn.statement.TransactionContext;
import org.tarndb.txn.view.WriteSet;

/** One attempt to lock a job's tables under rule S2 and to swap their definitions and stores. Not thread-safe. */
final class CutOver extends LockOwner implements AutoCloseable {
    private static final long BRIEF_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(25);
    private static final long MAX_BRIEF_WAIT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final TransactionContext context;
    private final JobDef job;
    private final JobDef.Completion completion;

    CutOver(TransactionContext context, JobDef job) {
        super(job.id(), context.env.clock().nanoTime());
        this.context = context;
        this.job = job;
        this.completion = Objects.requireNonNull(job.completion());
    }

    @Override
    public String describe() {
        return "the cut-over of " + job.target().describe();
    }

    @Override
    public boolean backsOff() {
        return true;
    }

    /**
     * Acquires all locks. It waits for one without limit. If another is not available soon, it releases its locks and
     * waits for that one first, so that it neither stalls nor deadlocks the writers of the others.
     */
    void lock(Cancellation cancellation) {
        long first = job.target().id();
        for (long briefNanos = BRIEF_WAIT_NANOS; ; briefNanos += BRIEF_WAIT_NANOS) {
            long next = first;
            try {
                acquire(first, Waits.NO_DEADLINE, cancellation);
                for (long id : completion.lockedIds()) {
                    next = id;
                    acquire(id, Math.min(briefNanos, MAX_BRIEF_WAIT_NANOS), cancellation);
                }
                return;
            } catch (TarnException e) {
                if (e.code() != ErrorCode.LOCK_TIMEOUT && e.code() != ErrorCode.DEADLOCK_DETECTED) {
                    throw e;
                }
                close();
                first = next;
            }
        }
    }

    private void acquire(long id, long timeoutNanos, Cancellation cancellation) {
        context.locks.acquire(this, LockKey.table(id), LockMode.ACCESS_EXCLUSIVE, timeoutNanos, cancellation);
    }

    /** Prepares the commit. The locks must be held. Throws FOREIGN_KEY_VIOLATION for the default of a new column. */
    StepOutcome prepare() {
        long tableId = job.target().id();
        List<CatalogChange> changes = new ArrayList<>(CatalogChange.decode(completion.changes()));
        changes.add(0, new CatalogChange.CutOver(tableId, List.of(job.id())));
        try (Pin pin = context.stores.pin()) {
            DatabaseVersion before = context.pipeline.tip();
            try {
                checkConstantKeys(before, changes);
            } catch (TarnException e) {
                if (haveSameRows(context.pipeline.confirmed(), before)) {
                    throw e;
                }
                return new StepOutcome.WaitFor(before.csn());
            }
            return commit(changes, before);
        }
    }

    private void checkConstantKeys(DatabaseVersion before, List<CatalogChange> changes) {
        TableDef table = before.catalog().table(job.target().id());
        if (table != null && table.job(job.id()) != null) {
            DatabaseVersion after = ChangeApplier.apply(before, new Changes(changes, WriteSet.EMPTY, Map.of()));
            ReferenceScan.checkConstantKeys(
                    table,
                    job.target(),
                    Objects.requireNonNull(after.table(table.id())).rows(),
                    () -> after);
        }
    }

    /** Abandons the attempt if a cascading rollback has changed the checked rows. */
    private StepOutcome commit(List<CatalogChange> changes, DatabaseVersion checked) {
        long tableId = job.target().id();
        StepOutcome outcome = CatalogCommit.prepareIf(context.pipeline, tip -> {
            TableDef table = tip.catalog().table(tableId);
            return table != null && table.job(job.id()) != null && haveSameRows(tip, checked) ? changes : null;
        });
        if (outcome instanceof StepOutcome.Prepared prepared) {
            context.exclusiveCommits.add(
                    Set.copyOf(completion.lockedIds()), prepared.commit().csn());
            for (CatalogChange change : changes) {
                if (change instanceof CatalogChange.PutObject put && put.object() instanceof SequenceDef sequence) {
                    context.sequences.register(sequence, null);
                }
            }
        }
        return outcome;
    }

    private boolean haveSameRows(DatabaseVersion first, DatabaseVersion second) {
        return completion.lockedIds().stream()
                .allMatch(id -> first.table(id) == null || first.rowsCsn(id) == second.rowsCsn(id));
    }

    /** Releases the locks. */
    @Override
    public void close() {
        context.locks.releaseAll(this);
    }
}
