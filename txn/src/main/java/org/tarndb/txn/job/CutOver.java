package org.tarndb.txn.job;

import java.util.ArrayList;
import java.util.List;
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
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.lock.LockKey;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.lock.LockOwner;
import org.tarndb.txn.statement.TransactionContext;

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

    /** Prepares the commit. The locks must be held. */
    StepOutcome prepare() {
        long tableId = job.target().id();
        List<CatalogChange> changes = new ArrayList<>(CatalogChange.decode(completion.changes()));
        changes.add(0, new CatalogChange.CutOver(tableId, List.of(job.id())));
        StepOutcome outcome = CatalogCommit.prepareIf(context.pipeline, tip -> {
            TableDef table = tip.catalog().table(tableId);
            return table == null || table.job(job.id()) == null ? null : changes;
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

    /** Releases the locks. */
    @Override
    public void close() {
        context.locks.releaseAll(this);
    }
}
