package org.tarndb.txn.job;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.JobDef;
import org.tarndb.storage.catalog.RowConversion.Step;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.env.Waits;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.run.Pin;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.commit.ChangeApplier;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.constraint.ReferenceScan;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.lock.LockOwner;
import org.tarndb.txn.shared.DatabaseContext;
import org.tarndb.txn.shared.RunningMigration;
import org.tarndb.txn.view.WriteSet;

/** One attempt to lock a job's tables under rule S2 and to swap their definitions and stores. Not thread-safe. */
final class CutOver extends LockOwner implements AutoCloseable {
    private final DatabaseContext context;
    private final JobDef job;
    private final JobDef.Completion completion;

    private final @Nullable RunningMigration migration;

    CutOver(DatabaseContext context, JobDef job) {
        super(job.id(), context.env.clock().nanoTime());
        this.context = context;
        this.job = job;
        this.migration = context.migrations.ofJob(job.id());
        this.completion = Objects.requireNonNull(job.completion());
    }

    @Override
    public String describe() {
        return "the cut-over of " + job.target().describe();
    }

    /** Acquires all locks without causing a deadlock. */
    void lock(Cancellation cancellation) {
        Map<Long, LockMode> modes = new TreeMap<>(Map.of(job.target().id(), LockMode.ACCESS_EXCLUSIVE));
        completion.lockedIds().forEach(id -> modes.put(id, LockMode.ACCESS_EXCLUSIVE));
        context.locks.acquireTables(this, job.target().id(), modes, Waits.NO_DEADLINE, cancellation);
    }

    /**
     * Prepares the commit. The locks must be held. Throws FOREIGN_KEY_VIOLATION for the default of a new column, and
     * INVALID_PARAMETER_VALUE for a sequence that has passed its new bounds.
     */
    StepOutcome prepare() {
        long tableId = job.target().id();
        List<CatalogChange> changes = new ArrayList<>(CatalogChange.decode(completion.changes()));
        changes.add(0, new CatalogChange.CutOver(tableId, List.of(job.id())));
        try (Pin pin = context.stores.pin()) {
            DatabaseVersion before = context.pipeline.tip();
            for (CatalogChange change : changes) {
                if (change instanceof CatalogChange.PutObject put
                        && put.object() instanceof SequenceDef sequence
                        && before.catalog().object(sequence.id()) instanceof SequenceDef committed
                        && committed.counterId() == sequence.counterId()) {
                    context.sequences.position(committed).checkBounds(sequence);
                }
            }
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
        if (table != null && table.jobs().find(job.id()) != null) {
            DatabaseVersion after = ChangeApplier.apply(before, new Changes(changes, WriteSet.EMPTY, Map.of()));
            ReferenceScan.checkConstantKeys(
                    table,
                    job.target(),
                    Objects.requireNonNull(after.table(table.id())).rows(),
                    () -> after);
        }
    }

    /** Abandons the attempt if a cascading rollback has changed the checked rows. */
    private StepOutcome commit(List<CatalogChange> own, DatabaseVersion checked) {
        long tableId = job.target().id();
        TableDef current = checked.catalog().table(tableId);
        if (current == null || current.jobs().find(job.id()) == null) {
            return new StepOutcome.Dropped();
        }
        boolean reassigns = job.conversion().steps().stream().anyMatch(Step::mayReassignKeys);
        List<CatalogChange> changes = migration == null
                ? own
                : migration
                        .complete(
                                new Changes(own, WriteSet.EMPTY, Map.of()),
                                reassigns ? Set.of(tableId) : Set.of(),
                                Set.of(),
                                this)
                        .catalogChanges();
        StepOutcome outcome = CatalogCommit.prepareIf(context.pipeline, tip -> {
            TableDef table = tip.catalog().table(tableId);
            return table != null && table.jobs().find(job.id()) != null && haveSameRows(tip, checked) ? changes : null;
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
