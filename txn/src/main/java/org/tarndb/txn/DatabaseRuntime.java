package org.tarndb.txn;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.checkpoint.DatabaseFiles;
import org.tarndb.storage.checkpoint.DirectoryLineage;
import org.tarndb.storage.checkpoint.Lineage;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.HeapReserve;
import org.tarndb.storage.env.Waits;
import org.tarndb.storage.env.WorkerPool;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.FileJournal;
import org.tarndb.storage.journal.Journal;
import org.tarndb.storage.journal.JournalOptions;
import org.tarndb.storage.lsm.StoreMaintenance;
import org.tarndb.storage.lsm.StoreManager;
import org.tarndb.storage.metrics.Metrics;
import org.tarndb.storage.run.Pin;
import org.tarndb.storage.sort.SortFiles;
import org.tarndb.storage.type.TransactionSnapshot;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.access.ExternalAccess;
import org.tarndb.txn.activity.DatabaseActivity;
import org.tarndb.txn.backup.Archiver;
import org.tarndb.txn.backup.Backups;
import org.tarndb.txn.cluster.Peers;
import org.tarndb.txn.commit.ActiveTransaction;
import org.tarndb.txn.commit.ClusterLineage;
import org.tarndb.txn.commit.CommitPipeline;
import org.tarndb.txn.commit.ConfirmedState;
import org.tarndb.txn.commit.LogPosition;
import org.tarndb.txn.commit.PendingCommit;
import org.tarndb.txn.ddl.CatalogLocks;
import org.tarndb.txn.history.VersionHistory;
import org.tarndb.txn.index.SortSpace;
import org.tarndb.txn.job.JobContext;
import org.tarndb.txn.job.JobOptions;
import org.tarndb.txn.job.Jobs;
import org.tarndb.txn.job.RunningJobs;
import org.tarndb.txn.lock.LockTable;
import org.tarndb.txn.memory.MemoryAccount;
import org.tarndb.txn.recovery.Checkpointer;
import org.tarndb.txn.recovery.InlineMaintenance;
import org.tarndb.txn.recovery.MaintenanceScheduler;
import org.tarndb.txn.recovery.RecoveredDatabase;
import org.tarndb.txn.recovery.Recovery;
import org.tarndb.txn.replica.LeaderPublications;
import org.tarndb.txn.replica.Replica;
import org.tarndb.txn.replica.ReplicatedJournal;
import org.tarndb.txn.replica.ReplicatedLog;
import org.tarndb.txn.schema.TransientObjects;
import org.tarndb.txn.shared.DatabaseContext;
import org.tarndb.txn.snapshot.PublicationService;
import org.tarndb.txn.snapshot.Snapshots;
import org.tarndb.txn.statement.TransactionState;
import org.tarndb.txn.status.TransactionId;
import org.tarndb.txn.stream.Slots;

/** The components of a running {@link Database}, with the order in which they start and stop. Thread-safe. */
final class DatabaseRuntime {
    final String name;
    final Env env;
    final DatabaseOptions options;
    final ExternalAccess externalAccess;
    final Metrics metrics = new Metrics();
    final DatabaseActivity activity;
    final MemoryAccount memory;
    final WorkerPool workers;
    private final boolean ownsWorkers;
    final VersionHistory history;
    final CommitPipeline pipeline;
    final DatabaseContext context;
    final Jobs jobs;
    final Slots slots;
    final PublicationService publications;

    final @Nullable Journal journal;
    final Peers peers;
    final @Nullable ReplicatedLog log;
    final long quorumTimeoutNanos;
    private final @Nullable Replica replica;
    final StoreManager stores;
    final @Nullable StoreMaintenance maintenance;
    final @Nullable MaintenanceScheduler scheduler;
    final @Nullable Checkpointer checkpointer;
    final @Nullable DatabaseFiles files;
    final @Nullable Archiver archiver;
    final Backups backups;
    final Lineage lineage;
    final List<String> recoveryWarnings;

    @GuardedBy("this")
    private boolean closed;

    private DatabaseRuntime(
            String name,
            Env env,
            DatabaseOptions options,
            JobOptions jobOptions,
            @Nullable Journal journal,
            @Nullable RecoveredDatabase stored,
            DatabaseVersion template,
            long epoch,
            @Nullable DatabaseRuntime main) {
        ConfirmedState initial = (stored == null
                        ? ConfirmedState.of(template)
                        : stored.recovered().state())
                .atStartOf(epoch);

        DatabaseVersion version = initial.version();
        HeapReserve.restore();
        this.name = name;
        this.env = env;
        this.options = options;
        this.externalAccess = options.externalAccess();
        this.journal = journal;
        this.log = journal instanceof ReplicatedJournal replicated ? replicated.log() : null;
        this.peers = log == null ? Peers.NONE : log;
        this.quorumTimeoutNanos = options.limboTimeout().toNanos();
        this.files = stored == null ? null : stored.files();
        this.recoveryWarnings = stored == null ? List.of() : stored.warnings();
        this.memory = main == null ? new MemoryAccount(options.memoryLimitBytes()) : new MemoryAccount(main.memory);
        this.workers = main == null ? new WorkerPool(env) : main.workers;
        this.ownsWorkers = main == null;
        this.history = new VersionHistory(version, env.clock(), memory, VersionHistory::retentionMicros);

        this.stores = stored == null
                ? StoreManager.inMemory(env, options.storage())
                : stored.maintenance().stores();
        if (stores.hasDirectory()) {
            stores.directory().setWorkers(workers);
        }
        this.maintenance = stored != null
                ? stored.maintenance()
                : stores.hasDirectory() ? new StoreMaintenance(stores, null) : null;
        stores.addRoots(history::stores);
        RunningJobs running = new RunningJobs(version);
        Supplier<UUID> nodeId = files == null ? env.entropy().lazyUuid() : files::databaseId;
        DirectoryLineage own = files == null ? null : new DirectoryLineage(env, files.directory());
        this.lineage = log != null ? new ClusterLineage(this::confirmedVersion) : own != null ? own : Lineage.NONE;
        this.archiver = stored == null
                ? null
                : new Archiver(
                        env,
                        stored,
                        Objects.requireNonNull(own),
                        log == null ? null : lineage,
                        externalAccess,
                        this::backups,
                        main == null ? null : main.archiver);
        this.publications = log != null
                ? new LeaderPublications(id -> attachPublications(() -> id, tipCsn()))
                : attachPublications(nodeId, version.csn());
        this.slots = new Slots(this::context, lineage);
        this.pipeline = new CommitPipeline(initial, journal, env.clock(), epoch, quorumTimeoutNanos, confirmed -> {
            workers.onCommit();
            history.onConfirmed(confirmed);
            running.onConfirmed(confirmed);
            publications.onConfirmed(confirmed);
            notifyArchiver(confirmed);
            slots.onConfirmed();
        });
        pipeline.addRoleListener(slots::wakeReaders);
        pipeline.setLimit(new MemoryTableLimit(stores, memory.limitBytes(), log != null));

        this.activity =
                new DatabaseActivity(env.clock(), metrics, () -> pipeline.tip().catalog(), this::ddlAgeNanos);

        // A session that outlives this database must not delete the files of the next one in the directory.
        String sortPrefix = Long.toHexString(env.clock().nanoTime()) + "-";
        SortSpace sorts = new SortSpace(
                files == null
                        ? SortFiles.inSystemDirectory(env.files(), env.entropy()::nextUuid)
                        : SortFiles.in(env.files(), files.temporaryDirectory(), sortPrefix),
                memory,
                stores,
                workers);
        this.backups = new Backups(env, pipeline, sorts, nodeId, archiver); // The first checkpoint may need it.

        if (journal != null) {
            journal.start(pipeline);
        }

        this.checkpointer = journal == null || stored == null
                ? null
                : new Checkpointer(
                        env,
                        pipeline,
                        stored.maintenance(),
                        journal,
                        options.checkpointJournalBytes(),
                        Objects.requireNonNull(archiver)::beforeCheckpoint);
        this.scheduler = checkpointer != null || maintenance == null
                ? checkpointer
                : new InlineMaintenance(env.waits(), pipeline, maintenance);
        LockTable locks = new LockTable(
                env.clock(),
                env.waits(),
                key -> CatalogLocks.describe(pipeline.tip().catalog(), key));
        this.context = new DatabaseContext(
                env,
                pipeline,
                locks,
                options.lockTimeout().toNanos(),
                memory,
                sorts,
                history,
                scheduler,
                checkpointer == null ? null : checkpointer.throttle());
        this.jobs = new Jobs(new JobContext(context, jobOptions, checkpointer, peers), running);
        this.replica = journal instanceof ReplicatedJournal replicated
                ? new Replica(
                        context,
                        replicated,
                        Objects.requireNonNull(checkpointer),
                        Objects.requireNonNull(archiver),
                        Objects.requireNonNull(files),
                        running::beforeInstall)
                : null;
        if (publications instanceof LeaderPublications onLeader) {
            pipeline.addRoleListener(() -> onLeader.onRoleChange(pipeline));
        } else {
            try (Pin pin = stores.pin()) {
                TransientObjects.dropAll(pipeline);
            }
            context.migrations.failInterrupted();
        }
        if (checkpointer != null) {
            checkpointer.setExpiry(context::enforceRetention);
        }
        jobs.resumeAll();
        startPublications();
    }

    /** A cluster node keeps no state file, which would miss what other leaders publish. */
    private PublicationService attachPublications(Supplier<UUID> databaseId, long recoveredCsn) {
        return Snapshots.attach(new PublicationService.Source(
                name,
                databaseId,
                env.plain(),
                externalAccess,
                files == null || log != null
                        ? null
                        : files.directory().resolve(PublicationService.Source.STATE_FILE_NAME),
                lineage,
                files == null ? Path.of(System.getProperty("java.io.tmpdir")) : files.temporaryDirectory(),
                recoveredCsn,
                this::confirmedVersion,
                this::tipCsn,
                memory,
                stores));
    }

    /** Holds the commit latch, because a resumed job may be reporting a newer version at the same time. */
    private void startPublications() {
        pipeline.holdLatch();
        try {
            publications.onConfirmed(confirmedVersion());
            notifyArchiver(confirmedVersion());
        } finally {
            pipeline.releaseLatch();
        }
    }

    /** Starts a database without files from an initial version. */
    static DatabaseRuntime startInMemory(
            String name,
            Env env,
            DatabaseOptions options,
            JobOptions jobOptions,
            @Nullable Journal journal,
            DatabaseVersion template,
            @Nullable DatabaseRuntime main) {
        // The rows of a fork may contain the transaction IDs of its source.
        TransactionSnapshot source = template.transactions();
        TransactionId used = source == null ? null : TransactionId.ofXid(source.xmax());
        long epoch = used == null ? 1 : used.epoch() + 1;
        return new DatabaseRuntime(name, env, options, jobOptions, journal, null, template, epoch, main);
    }

    /**
     * Starts a recovered database as its writer: begins a new transaction ID epoch, opens the journal for appending,
     * and resumes background work. On success the runtime owns the directory lock.
     */
    static DatabaseRuntime startWriter(
            RecoveredDatabase stored,
            Env env,
            DatabaseOptions options,
            JobOptions jobOptions,
            @Nullable DatabaseRuntime main) {
        DatabaseFiles files = stored.files();
        Recovery.RecoveredState recovered = stored.recovered();
        LogPosition position = recovered.state().position();
        if (position != null) {
            throw new TarnException(
                            ErrorCode.CLUSTER_MISMATCH,
                            "database \"" + files.directory() + "\" is a member of cluster " + position.clusterId())
                    .withHint(
                            "Open it with the node and peers properties. Restoring a backup creates a standalone copy.");
        }
        stored.checkpoints().removeLeftovers();
        long epoch = files.incrementOpenCount(
                env.files(), recovered.state().outcomes().lastEpoch());
        files.requireLock(); // From here on, a former owner serves no queries.
        Journal journal = FileJournal.open(
                env,
                files.journalFiles(),
                JournalOptions.of(options.sync(), options.checkpointJournalBytes()),
                recovered.journalEnd());
        return new DatabaseRuntime(
                files.directory().toString(),
                env,
                options,
                jobOptions,
                journal,
                stored,
                DatabaseVersion.empty(),
                epoch,
                main);
    }

    /** Starts a recovered database as a follower. On success the runtime owns the log and the directory lock. */
    static DatabaseRuntime startReplica(
            RecoveredDatabase stored, Env env, DatabaseOptions options, JobOptions jobOptions, ReplicatedLog log) {
        ConfirmedState state = stored.recovered().state();
        if (state.position() == null) {
            Databases.requireOnlyMain(
                    env.files(), stored.files().directory(), state.version().catalog());
        }
        stored.checkpoints().removeLeftovers();
        stored.files().requireLock();
        DatabaseRuntime runtime = new DatabaseRuntime(
                stored.files().directory().toString(),
                env,
                options,
                jobOptions,
                new ReplicatedJournal(log, stored.checkpoints()),
                stored,
                DatabaseVersion.empty(),
                TransactionId.FOLLOWER_EPOCH,
                null);
        runtime.history.useCommitTimes();
        try {
            log.start(Objects.requireNonNull(runtime.replica));
        } catch (RuntimeException | Error e) {
            runtime.close();
            throw e;
        }
        runtime.metrics.defer(() -> log.cluster().registerMetrics(runtime.metrics));
        return runtime;
    }

    /** Stops background work and new commits first, then the checkpointer and the journal that they depend on. */
    void close() {
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
        }
        boolean journalHealthy = (replica == null ? pipeline.writeError() : replica.failure()) == null;
        try {
            jobs.close();
            publications.close();
            context.sequences.releaseBlocks();
            TarnException reason = new TarnException(ErrorCode.DATABASE_CLOSED, "database \"" + name + "\" is closed");
            pipeline.close(reason);
            if (replica != null) {
                replica.close();
            }
            awaitPrepared();
            publications.awaitTermination();
            closeCheckpointer(journalHealthy);
        } finally {
            try (files) {
                if (ownsWorkers) {
                    workers.close();
                }
                closeJournal(journalHealthy);
            } finally {
                memory.close();
                Snapshots.release(env.plain());
            }
        }
    }

    private void awaitPrepared() {
        PendingCommit last = pipeline.lastPendingUpTo(pipeline.tip().csn());
        if (last != null) {
            env.waits().awaitUninterruptibly(last.decided(), Waits.NO_DEADLINE);
        }
    }

    private void closeCheckpointer(boolean journalHealthy) {
        try (archiver;
                scheduler) {
            if (checkpointer != null && journalHealthy) {
                checkpointer.checkpointBeforeClose();
            }
        }
    }

    /** Closes the journal. Ignores errors if it had already failed, because that failure has been reported. */
    private void closeJournal(boolean journalHealthy) {
        if (journal == null) {
            return;
        }
        try {
            journal.close();
        } catch (TarnException e) {
            if (journalHealthy) {
                throw e;
            }
        }
    }

    private void notifyArchiver(DatabaseVersion confirmed) {
        if (archiver != null) {
            archiver.onConfirmed(confirmed);
        }
    }

    /**
     * Returns the age of the oldest open transaction with DDL. Reading another thread's immutable changes is safe here:
     * the caller holds the monitor under which that thread has created the counters of its new tables.
     */
    private long ddlAgeNanos() {
        long ageNanos = 0;
        for (ActiveTransaction transaction : pipeline.activeTransactions()) {
            if (transaction instanceof TransactionState state
                    && !state.recentChanges().catalogChanges().isEmpty()) {
                ageNanos = Math.max(ageNanos, env.clock().nanoTime() - state.startNanos() + 1);
            }
        }
        return ageNanos;
    }

    private DatabaseContext context() {
        return context;
    }

    private Backups backups() {
        return backups;
    }

    private long tipCsn() {
        return pipeline.tip().csn();
    }

    private DatabaseVersion confirmedVersion() {
        return pipeline.confirmed();
    }
}
