package org.tarndb.txn.migration;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.JobDef;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TableEngine;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.IndexVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.commit.ChangeApplier;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.constraint.ReferenceScan;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.ddl.DdlPlan;
import org.tarndb.txn.ddl.MigrationEntry;
import org.tarndb.txn.job.Job;
import org.tarndb.txn.job.JobSettings;
import org.tarndb.txn.job.JobStatus;
import org.tarndb.txn.job.Jobs;
import org.tarndb.txn.job.StatementJob;
import org.tarndb.txn.schema.JobPlanner;
import org.tarndb.txn.statement.DeferredWork;
import org.tarndb.txn.statement.RunningStatement;
import org.tarndb.txn.statement.TransactionState;
import org.tarndb.txn.statement.WorkRecorder;

/** The jobs of one transaction: their start, the cut-over of provisional ones, and their removal. Not thread-safe. */
public final class MigrationJobs {
    private final TransactionState transaction;
    private final Jobs jobs;
    private final Migration migration;
    private final List<Job> provisional = new ArrayList<>();

    /** The jobs of undone statements, whose removal may still await a quorum. */
    private final List<Job> undone = new ArrayList<>();

    MigrationJobs(Migration migration, TransactionState transaction, Jobs jobs) {
        this.migration = migration;
        this.transaction = transaction;
        this.jobs = jobs;
    }

    /** Runs DDL without locks or passes over rows, undoes it, and returns what it would do. */
    public DdlPlan explain(RunningStatement statement, boolean plansJobs, boolean allowsStages, Runnable ddl) {
        TransactionState.Mark before = transaction.mark();
        WorkRecorder recorder = statement.record(true);
        if (allowsStages) {
            planProvisional(statement, recorder, ddl);
        } else if (plansJobs) {
            plan(statement, recorder, ddl);
        } else {
            apply(statement, ddl);
        }
        DdlPlan plan = recorder.plan();
        transaction.restore(before);
        return plan;
    }

    private void apply(RunningStatement statement, Runnable ddl) {
        removeUndone(); // The statement may have restarted.
        awaitUndone(statement);
        ddl.run();
        transaction.checkJobConflicts(statement.tip().catalog());
    }

    private List<JobPlanner.Plan> plan(RunningStatement statement, WorkRecorder recorder, Runnable ddl) {
        apply(statement, ddl);
        return JobPlanner.plan(statement, recorder);
    }

    /** Runs DDL and returns its jobs, or runs its stages and returns nothing. */
    private List<JobPlanner.Plan> planProvisional(RunningStatement statement, WorkRecorder recorder, Runnable ddl) {
        TransactionState.Mark before = transaction.mark();
        recorder.allowStages();
        apply(statement, ddl);
        List<JobPlanner.Plan> plans = recorder.needsStages() ? List.of() : JobPlanner.plan(statement, recorder);
        if (!recorder.needsStages()) {
            return plans;
        }
        migration.stages().runDdl(statement, recorder, before);
        return List.of();
    }

    /** Moves the changes of DDL to a new job. Returns null, and leaves them in the transaction, if it needs none. */
    public @Nullable Job start(
            RunningStatement statement, JobSettings settings, MigrationEntry.@Nullable Origin origin, Runnable ddl) {
        if (!transaction.changes().isEmpty()) {
            throw new TarnException(ErrorCode.ACTIVE_TRANSACTION, "an online change cannot follow other changes");
        }
        TransactionState.Mark before = transaction.mark();
        WorkRecorder recorder = statement.record(false);
        List<JobPlanner.Plan> plans = plan(statement, recorder, ddl);
        if (plans.isEmpty()) {
            return null;
        }
        if (plans.size() > 1 || !transaction.changes().writeSet().isEmpty()) {
            recorder.requireBlocking("The statement must read the rows of several tables.");
        }
        JobPlanner.Plan plan = plans.get(0);
        DeferredWork deferred = transaction.deferred();
        JobDef job = plan.job()
                .withCompletion(new JobDef.Completion(
                        CatalogChange.encode(transaction
                                .withChangedKeys(transaction.changes())
                                .catalogChanges()),
                        List.copyOf(deferred.locks().keySet()),
                        recorder.locks().keySet().stream()
                                .filter(id -> !deferred.covers(id))
                                .toList(),
                        newNames(statement, plan.job().target())));
        Job started = register(
                statement,
                plan,
                job.withOptions(settings.toOptions()),
                plan.table().name().isTemporary() ? null : origin);
        transaction.restore(before);
        return started;
    }

    private static List<ObjectName> newNames(RunningStatement statement, TableDef target) {
        Catalog committed = statement.tip().catalog();
        Catalog own = statement.transaction().views().withOwnChanges(committed);
        return Stream.of(
                        Stream.of(target.name()),
                        Stream.concat(target.indexes().stream(), Stream.of(target.primaryKeyIndex()))
                                .map(index -> new ObjectName(target.name().schema(), index.name())),
                        own.sequencesOf(target).stream().map(sequence -> sequence.name()))
                .flatMap(names -> names)
                .filter(name -> own.isNameInUse(name) && !committed.isNameInUse(name))
                .toList();
    }

    private Job register(
            RunningStatement statement, JobPlanner.Plan plan, JobDef job, MigrationEntry.@Nullable Origin origin) {
        TableDef table = plan.table();
        if (transaction.context().stores.engineOf(table) == TableEngine.MEMORY
                && job.tasks().stream().anyMatch(task -> task.kind() == JobDef.Task.Kind.COPY)) {
            // Fails, like the blocking form, if a second copy of the rows exceeds the memory limit.
            transaction.reserveMemory(Objects.requireNonNull(statement.tip().table(table.id()))
                    .rows()
                    .heapBytes());
        }
        table.jobs().with(job).entries().forEach(entries -> entries.compile());
        // If a commit that the statement has read rolled back later, the statement would fail but the job would not.
        statement.waits().awaitConfirmed(statement.tip());
        StatementJob statementJob = migration.job();
        JobDef registered = statementJob == null ? job : job.withParentId(statementJob.id());
        return jobs.startAlteration(table, registered, plan.foreignKeys(), origin, statement.cancellation());
    }

    /** Runs DDL, and then the provisional jobs that it needs. */
    public void build(RunningStatement statement, JobSettings settings, Consumer<JobStatus> listener, Runnable ddl) {
        for (JobPlanner.Plan plan : planProvisional(statement, statement.record(false), ddl)) {
            Job job = register(statement, plan, plan.job().withOptions(settings.toOptions()), null);
            provisional.add(job);
            transaction.setChanges(transaction.changes().withJob(job.tableId(), job.id()));
            Cancellation stop = transaction.abortSignal().newChild();
            try (Cancellation.Registration registration = stop.follow(statement.cancellation())) {
                job.awaitReady(stop, listener);
            }
            StatementJob statementJob = migration.job();
            if (statementJob != null) {
                statementJob.afterPart(job);
            }
            // The client may stay idle for long after an abort, while the job keeps rejecting writers.
            transaction.abortSignal().onCancel(() -> job.cancel("its transaction was aborted"));
            transaction.views().advanceReadVersion(statement.tip());
        }
        checkConstantKeys(statement);
    }

    /** Makes the transaction read the stores of its jobs. The deferred locks must be held. */
    void cutOver(RunningStatement statement) {
        checkConstantKeys(statement);
        for (long id : transaction.deferred().locks().keySet()) {
            CatalogChange.CutOver cutOver = transaction.changes().cutOverOf(id);
            if (cutOver != null && statement.catalog().object(id) instanceof TableDef table) {
                adoptStores(statement, table, cutOver);
            }
        }
    }

    private static void checkConstantKeys(RunningStatement statement) {
        TransactionState transaction = statement.transaction();
        DatabaseVersion tip = statement.tip();
        Changes changes = transaction.changes();
        if (!transaction.deferred().stages().isEmpty()) {
            return; // Stages check these keys.
        }
        for (TableDef committed : tip.catalog().tablesWithJobs()) {
            TableDef target = statement.catalog().table(committed.id());
            if (target == null || committed.foreignKeys().containsAll(target.foreignKeys())) {
                continue;
            }
            CatalogChange.CutOver cutOver = changes.cutOverOf(committed.id());
            if (cutOver != null && transaction.deferred().covers(committed.id())) {
                ReferenceScan.checkConstantKeys(
                        committed,
                        target,
                        cutOver.applyTo(tip).rows(),
                        () -> ChangeApplier.apply(tip, changes, transaction.sorts()));
            }
        }
    }

    private static void adoptStores(RunningStatement statement, TableDef table, CatalogChange.CutOver cutOver) {
        TransactionState transaction = statement.transaction();
        statement.waits().awaitConfirmed(statement.tip());
        DatabaseVersion tip = statement.tip();
        TableDef committed = Objects.requireNonNull(tip.catalog().table(table.id()));
        TableVersion data = cutOver.applyTo(tip);
        Changes changes = transaction.changes();
        if (changes.writeSet().contains(table.id())) {
            throw TarnException.internal("the cut-over of " + table.describe() + " would discard changed rows");
        }
        if (cutOver.lastJobIn(committed).stores().containsKey(table.id())) {
            changes = changes.withWriteSet(changes.writeSet().withBase(table.id(), data));
        } else {
            for (IndexDef index : table.indexes()) {
                IndexVersion built = data.index(index.id());
                if (built != null && committed.index(index.id()) == null) {
                    changes = changes.withEntries(index.id(), built.entries());
                }
            }
        }
        transaction.setChanges(changes);
    }

    /** Returns whether a provisional job has failed or been canceled, which the transaction cannot survive. */
    public boolean hasLostJob() {
        return provisional.stream().anyMatch(Job::isEnded);
    }

    /** Removes the provisional jobs of statements that have been undone. */
    void removeUndone() {
        for (Job job : provisional.stream()
                .sorted((a, b) -> Long.compare(b.id(), a.id()))
                .toList()) {
            CatalogChange.CutOver cutOver = transaction.changes().cutOverOf(job.tableId());
            if (cutOver == null || !cutOver.jobIds().contains(job.id())) {
                provisional.remove(job);
                job.cancel("its statement or transaction was rolled back");
                job.awaitRemoval();
                undone.add(job);
            }
        }
    }

    /** Waits until the catalog has no undone job, which would reject a repetition of its statement. */
    void awaitUndone(RunningStatement statement) {
        for (Job job : undone) {
            while (!job.isEnded()) {
                statement.waits().awaitConfirmed(statement.tip());
                job.awaitRemoval();
            }
            if (job.existsIn(statement.tip().catalog())) {
                transaction.context().pipeline.requireWritable(); // Only the next leader can remove it.
            }
        }
        undone.clear();
    }
}
