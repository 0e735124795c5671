package org.tarndb.txn.job;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.StatementJobDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TableEngine;
import org.tarndb.storage.env.Clock;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.lsm.StorageUsage;
import org.tarndb.storage.lsm.StoreManager;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.NamedStore;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.commit.WriteDelayControl;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.recovery.Checkpointer;

/**
 * One attempt of the job of an UPDATE, a DELETE or DDL on a partitioned table. The SQL layer runs the statement as a
 * migration on the job thread, and reports its work to this object, which paces it until the cut-over has its locks.
 * At the end of each step, it has the statement's scans store their {@link SavedProgress}. Not thread-safe.
 */
public final class StatementJob {
    private final JobContext context;
    private final Job job;
    private final StatementJobDef definition;
    private final JobPacer pacer;
    private final JobProgress progress;
    private final long rowsTotal;
    private final Clock clock;
    private final WriteDelayControl delay;
    private long idleNanos;
    private Cancellation abortSignal = Cancellation.never();
    private long rowsRead;
    private long rowsAdmitted;
    private long rowsBeforeStep;
    private boolean isRepairing;
    private boolean locked;

    /** The action that saves each scan which is running or has unsaved rows. */
    private final List<Runnable> scans = new ArrayList<>();

    private boolean maySave;
    private boolean hasSaved;
    private boolean isResumed;
    private String settings = "";
    /** The catalog from before the statement was planned, because not every object that it uses is locked. */
    private final Catalog firstCatalog;

    private @Nullable String definitions;

    /** Whether the job has been paused since it last asked for its locks, so that it may be far behind the writers. */
    private boolean wasPaused;

    StatementJob(JobContext context, Job job, StatementJobDef definition) {
        this.context = context;
        this.job = job;
        this.definition = definition;
        this.pacer = job.pacer();
        this.progress = job.progress();
        this.clock = job.clock;
        this.delay = WriteDelayControl.forBackfill(job.pipeline);
        progress.setPhase(JobPhase.SCANNING);
        pacer.awaitResume();
        this.rowsTotal = job.tableRowCount();
        DatabaseVersion confirmed = job.pipeline.confirmed();
        firstCatalog = confirmed.catalog();
        maySave = (context.checkpointer() != null || job.pipeline.isReplicated()) && hasMemoryForCopies(confirmed);
        rowsRead = SavedProgress.rowsDone(confirmed, job.id());
        rowsAdmitted = rowsRead;
        rowsBeforeStep = rowsRead;
        pacer.startTask(0, 1);
        pacer.startScan(rowsRead, rowsTotal);
        nextStep();
    }

    /** Checks the memory limit. Recovery loads each copy separately, and a cluster also counts that of the cut-over. */
    private boolean hasMemoryForCopies(DatabaseVersion version) {
        StoreManager stores = context.transactions().stores;
        long bytes = Stream.ofNullable(job.tableIn(version))
                .flatMap(table -> version.catalog().leavesOf(table).stream())
                .filter(leaf -> stores.engineOf(leaf) == TableEngine.MEMORY)
                .flatMap(leaf -> NamedStore.of(version, leaf).stream())
                .mapToLong(named -> named.store().heapBytes())
                .sum();
        long otherBytes = job.pipeline.isReplicated()
                ? bytes + StorageUsage.of(stores, version).memoryTableBytes()
                : 0;
        return bytes == 0
                || 2 * bytes + otherBytes <= context.transactions().memory.limitBytes();
    }

    public long id() {
        return job.id();
    }

    public StatementJobDef.Request request() {
        return definition.request();
    }

    public long tableId() {
        return job.tableId();
    }

    /** Returns the signal that is set when the job is canceled or the database closes. */
    public Cancellation cancellation() {
        return pacer.cancellation();
    }

    /** Sets the signal of the transaction that runs the statement. */
    public void setAbortSignal(Cancellation signal) {
        abortSignal = signal;
    }

    /** Counts rows that the statement has read, and waits while the job is paused or ahead of its rate limit. */
    public void afterRead(int rows) {
        if (isRepairing || progress.phase() != JobPhase.SCANNING) {
            poll(); // Catching up must outpace the writers.
            return;
        }
        rowsRead += rows;
        awaitAdmission(rowsRead);
    }

    /** Waits like {@link #afterRead}, but before a read. Returns the number of rows that may follow, at least 1. */
    public int admit(int maxRows) {
        awaitAdmission(rowsRead + 1);
        return (int) Math.min(maxRows, rowsAdmitted - rowsRead);
    }

    /** Counts rows that {@link #admit} has allowed. */
    public void afterAdmittedRead(int rows) {
        rowsRead += rows;
    }

    private void awaitAdmission(long rows) {
        while (rows > rowsAdmitted || pacer.isPaused()) {
            abortSignal.throwIfCancelled(); // A slow scan would notice the abort much later.
            long admitted = pacer.admit(rowsInStep());
            if (admitted == 0) {
                nextStep();
            }
            rowsAdmitted += admitted;
        }
    }

    private long rowsInStep() {
        return Math.min(rowsRead, rowsAdmitted) - rowsBeforeStep;
    }

    private void nextStep() {
        pacer.endScan(rowsInStep());
        rowsBeforeStep += rowsInStep();
        save();
        pacer.awaitResume();
        pacer.limitScan(JobWorker.SAVE_NANOS);
        pacer.startScan(rowsBeforeStep, rowsTotal);
    }

    /** Registers the action that saves the progress of a scan. */
    public void addScan(Runnable save) {
        if (maySave) {
            scans.add(save);
        }
    }

    /** Reports the end of a scan. A job that has not needed a second step saves nothing, unless it is paused. */
    public void endScan() {
        if (hasSaved || isResumed) {
            save();
            scans.clear();
        }
    }

    private void save() {
        scans.forEach(Runnable::run);
        hasSaved |= !scans.isEmpty();
    }

    /** Stops saving progress, because the results may now depend on the identity of this attempt. */
    public void stopSaving() {
        maySave = false;
        scans.clear();
    }

    /** Dumps a large memtable, because its copies would count as a backlog and delay the writers. */
    public void beforeCopy(TableDef table) {
        Checkpointer checkpointer = context.checkpointer();
        StoreManager stores = context.transactions().stores;
        TableVersion data = job.pipeline.confirmed().table(table.id());
        if (checkpointer != null
                && data != null
                && stores.engineOf(table) == TableEngine.LSM
                && data.rows().heapBytes() > stores.memtableBytes() / 8) {
            checkpointer.checkpoint(cancellation());
        }
    }

    /** Sets a description of the session's settings and identity, which belongs to the {@link #fingerprint}. */
    public void setSettings(String description) {
        settings = description;
    }

    /** Returns a digest of the definitions and settings on which the statement's effect on a table may depend. */
    public String fingerprint(TableDef table) {
        if (definitions == null) {
            definitions = definitionsIn(firstCatalog);
        }
        return definitions + digest(table.toBuilder().statementJob(null, 0).build());
    }

    /** Includes all objects, because the objects that a routine uses are known only when it runs. */
    private String definitionsIn(Catalog catalog) {
        String text = catalog.objects().stream()
                .filter(object -> !object.name().isTemporary())
                .map(StatementJob::definitionOf)
                .collect(Collectors.joining("\n", settings, ""));
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
    }

    /** Describes the only part of another table that a single scan can use. */
    private static String rowTypeOf(TableDef table) {
        return table.columns().stream()
                .map(column -> column.name() + " " + column.type())
                .collect(Collectors.joining(",", table.name() + "(", ")"));
    }

    /** Returns a text that changes whenever the meaning of an object in an expression does. */
    public static String definitionOf(SchemaObject object) {
        return object instanceof TableDef table ? rowTypeOf(table) : digest(object);
    }

    private static String digest(SchemaObject object) {
        return UUID.nameUUIDFromBytes(CatalogChange.encode(List.of(new CatalogChange.PutObject(object))))
                .toString();
    }

    /** Reports that a scan continues from a position. Throws if the position is outdated. */
    public void resume(SavedProgress.Position position, TableDef table) {
        isResumed = true;
        requireCurrent(position.fingerprint().equals(fingerprint(table)));
    }

    private static void requireCurrent(boolean isCurrent) {
        if (!isCurrent) {
            throw new TarnException(ErrorCode.OBJECT_NOT_IN_STATE, "saved progress of the job is outdated");
        }
    }

    boolean isResumed() {
        return isResumed;
    }

    /** Runs a repair between two scans, without the rate limit. */
    public void catchUp(Runnable repair) {
        isRepairing = true;
        repair.run();
        isRepairing = false;
    }

    /** Throws if the job is canceled, and applies the CPU limit but no pause. */
    public void check() {
        abortSignal.throwIfCancelled();
        pacer.check();
    }

    /** Counts the rows of a provisional job that is ready. */
    public void afterPart(Job part) {
        rowsRead += part.tableRowCount();
        rowsAdmitted = rowsRead;
        progress.setRows(Math.min(rowsRead, rowsTotal), rowsTotal, clock.nanoTime());
    }

    /** Reports that the statement has computed its first result. */
    public void afterScan(long affectedRows) {
        job.setAffectedRows(affectedRows);
        pacer.endScan(rowsTotal);
        progress.setPhase(JobPhase.CATCHING_UP);
    }

    /** Applies a pause and the CPU limit, unless writers are waiting or delayed. Throws if the job is canceled. */
    public void poll() {
        if (locked || (delay.isImposed() && !pacer.isPaused())) {
            return;
        }
        delay.lift();
        long start = clock.nanoTime();
        if (pacer.isPaused()) {
            wasPaused = true;
            save();
            pacer.awaitResume();
        }
        pacer.check();
        idleNanos += clock.nanoTime() - start;
    }

    /** Returns the control with which the statement slows down writers. A pause lifts its delay. */
    public WriteDelayControl writeDelay() {
        return delay;
    }

    /** Returns the total time that {@link #poll} has waited. */
    public long idleNanos() {
        return idleNanos;
    }

    /**
     * Takes the locks of the cut-over, unless the job has been paused. In that case, returns false without holding
     * them, and the caller must catch up again.
     */
    public boolean lock(Runnable acquire, Runnable release) {
        poll();
        if (wasPaused) {
            wasPaused = false;
            return false;
        }
        progress.setPhase(JobPhase.ACTIVATING);
        progress.startWait(JobWait.Reason.LOCK, JobWait.NO_CSN);
        try {
            acquire.run();
        } finally {
            progress.endWait();
        }
        locked = !pacer.isPaused();
        if (!locked) {
            release.run();
            progress.setPhase(JobPhase.CATCHING_UP);
        } else if (isResumed) {
            // This attempt has not locked the objects that only the earlier ones have used.
            requireCurrent(definitionsIn(job.pipeline.tip().catalog()).equals(definitions));
        }
        return locked;
    }

    /** Returns the change that the commit of the statement's rows must include. */
    public CatalogChange completion() {
        return new CatalogChange.CompleteStatementJob(job.tableId(), job.id());
    }
}
