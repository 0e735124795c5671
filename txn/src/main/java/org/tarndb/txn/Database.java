package org.tarndb.txn;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.IndexEvaluator;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.WorkerPool;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.Durability;
import org.tarndb.storage.journal.Journal;
import org.tarndb.storage.journal.JournalStatistics;
import org.tarndb.storage.lsm.StoreManager;
import org.tarndb.storage.metrics.Metrics;
import org.tarndb.storage.run.Pin;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.NamedStore;
import org.tarndb.txn.access.ExternalAccess;
import org.tarndb.txn.activity.DatabaseActivity;
import org.tarndb.txn.backup.Backups;
import org.tarndb.txn.capture.ChangeLog;
import org.tarndb.txn.capture.MigrationLog;
import org.tarndb.txn.cluster.Cluster;
import org.tarndb.txn.cluster.ClusterOptions;
import org.tarndb.txn.commit.ActiveTransaction;
import org.tarndb.txn.commit.CommitPipeline;
import org.tarndb.txn.commit.LimboEntry;
import org.tarndb.txn.ddl.CatalogLocks;
import org.tarndb.txn.history.VersionHistory;
import org.tarndb.txn.isolation.IsolationLevel;
import org.tarndb.txn.job.JobOptions;
import org.tarndb.txn.job.Jobs;
import org.tarndb.txn.lock.LockOwner;
import org.tarndb.txn.lock.LockTable;
import org.tarndb.txn.memory.MemoryAccount;
import org.tarndb.txn.memory.SessionMemory;
import org.tarndb.txn.notify.NotificationQueue;
import org.tarndb.txn.recovery.RecoveredDatabase;
import org.tarndb.txn.replica.ReplicatedLog;
import org.tarndb.txn.schema.TransientObjects;
import org.tarndb.txn.sequence.Sequences;
import org.tarndb.txn.shared.MigrationHistory;
import org.tarndb.txn.snapshot.PublicationService;
import org.tarndb.txn.statement.RowEvaluator;
import org.tarndb.txn.statement.TransactionState;
import org.tarndb.txn.status.TransactionId;
import org.tarndb.txn.status.TransactionStatus;
import org.tarndb.txn.stream.Slots;
import org.tarndb.txn.view.ReadView;
import org.tarndb.txn.view.VersionReadView;

/** An open database: the entry point for transactions, backups and monitoring. Thread-safe. */
public final class Database implements AutoCloseable {
    final DatabaseRuntime runtime;
    /** Cached so that readers of the same version share one view. */
    private volatile VersionReadView confirmedView;

    Database(DatabaseRuntime runtime) {
        this.runtime = runtime;
        runtime.metrics.defer(() -> DatabaseMetrics.register(runtime, runtime.metrics));
        this.confirmedView = VersionReadView.of(runtime.pipeline.confirmed());
    }

    /** Creates an empty in-memory database. */
    public static Database openInMemory(String name, Env env, DatabaseOptions options) {
        return withJournal(name, env, options, JobOptions.DEFAULT, null);
    }

    /**
     * Creates an empty in-memory database whose commits wait for a custom journal.
     *
     * @param journal a journal that has not been started, or null
     */
    public static Database withJournal(
            String name, Env env, DatabaseOptions options, JobOptions jobOptions, @Nullable Journal journal) {
        return new Database(
                DatabaseRuntime.startInMemory(name, env, options, jobOptions, journal, DatabaseVersion.empty(), null));
    }

    /**
     * Creates an independent in-memory copy of the newest confirmed version of this in-memory database. The trees are
     * shared, so the cost depends only on the size of the catalog. Unfinished jobs start over in the copy. Publications
     * are omitted, because both databases would write to the same location.
     */
    public Database fork(String name, DatabaseOptions options) {

        DatabaseVersion version = detachedCopy();
        Catalog catalog = version.catalog();
        return new Database(DatabaseRuntime.startInMemory(
                name,
                env(),
                options,
                JobOptions.DEFAULT,
                null,
                version.withCatalog(catalog.withAccess(catalog.access().asMainDatabase()))
                        .withTransactions(version.transactions()),
                null));
    }

    /** Returns the first version of an in-memory copy. */
    DatabaseVersion detachedCopy() {
        try (Pin pin = stores().pin()) {
            return NamedStore.replaceAll(versionToCopy(), named -> named.store().detach())
                    .withTransactions(confirmedVersion().transactions());
        }
    }

    /** Returns the newest confirmed version without the state that a copy must not share. Requires a pin. */
    DatabaseVersion versionToCopy() {
        DatabaseVersion version =
                MigrationLog.without(ChangeLog.withoutSlots(sequences().withCurrentPositions(confirmedVersion())));
        Catalog catalog = version.catalog().withoutArchive();
        for (String publication : catalog.publications().keySet()) {
            catalog = catalog.withoutPublication(publication);
        }
        return version.withCatalog(catalog).withBuildsRestarted();
    }

    /**
     * Opens the database in a directory, creating or recovering it as necessary.
     *
     * @throws TarnException DATABASE_IN_USE, CANNOT_CONNECT, FILE_FORMAT_UNKNOWN, FILE_CORRUPTED or IO_ERROR
     */
    public static Database open(Path directory, Env env, DatabaseOptions options) {
        return open(directory, env, options, JobOptions.DEFAULT);
    }

    static Database open(Path directory, Env env, DatabaseOptions options, JobOptions jobOptions) {
        return open(directory, env, options, jobOptions, null);
    }

    /**
     * Opens a database as a node of a cluster, initially as a follower.
     *
     * @throws TarnException CLUSTER_MISMATCH, INVALID_PROPERTY, or an error of
     *     {@link #open(Path, Env, DatabaseOptions)}
     */
    public static Database openReplicated(Path directory, Env env, DatabaseOptions options, ClusterOptions cluster) {
        return open(directory, env, options, JobOptions.DEFAULT, ReplicatedLog.create(directory, cluster));
    }

    static Database open(
            Path directory, Env env, DatabaseOptions options, JobOptions jobOptions, @Nullable ReplicatedLog log) {
        int members = log == null ? 0 : log.storedMemberCount();
        RecoveredDatabase recovered = members == 0
                ? RecoveredDatabase.open(env, directory, options.storage())
                : RecoveredDatabase.openMember(env, directory, options.storage(), members > 1);
        try {
            return new Database(
                    log != null
                            ? DatabaseRuntime.startReplica(recovered, env, options, jobOptions, log)
                            : DatabaseRuntime.startWriter(recovered, env, options, jobOptions, null));
        } catch (RuntimeException | Error e) {
            recovered.close();
            throw e;
        }
    }

    /** Returns the warnings from recovery, such as a truncated journal tail or undeletable temporary files. */
    public List<String> recoveryWarnings() {
        return runtime.recoveryWarnings;
    }

    /** Returns the directory or the in-memory name, for use in messages. */
    public String name() {
        return runtime.name;
    }

    public Env env() {
        return runtime.env;
    }

    /** Returns the policy under which publications run in the background. */
    public ExternalAccess externalAccess() {
        return runtime.externalAccess;
    }

    /** Begins a transaction that cannot evaluate CHECK constraints or column defaults. */
    public Transaction begin(IsolationLevel isolation, boolean readOnly) {
        return begin(isolation, readOnly, RowEvaluator.NONE);
    }

    /**
     * Begins a transaction. Until it ends, it keeps obsolete runs on disk.
     *
     * @param evaluator evaluates CHECK constraints and column defaults
     */
    public Transaction begin(IsolationLevel isolation, boolean readOnly, RowEvaluator evaluator) {
        return new Transaction(runtime.context, runtime.jobs, isolation, readOnly, evaluator);
    }

    /**
     * Returns the status of a transaction. Outcomes survive restarts: the last 131,072 transactions of each of the last
     * 64 {@linkplain TransactionId epochs} are tracked.
     */
    public TransactionStatus status(TransactionId id) {
        return runtime.context.status(id);
    }

    /** Returns the active transactions that write or are {@linkplain Transaction#register registered}. Never blocks. */
    public List<TransactionInfo> transactions() {
        long now = runtime.env.clock().nanoTime();
        List<TransactionInfo> infos = new ArrayList<>();
        for (ActiveTransaction transaction : runtime.pipeline.activeTransactions()) {
            if (transaction instanceof TransactionState state) {
                infos.add(TransactionInfo.of(state, now));
            }
        }
        return infos;
    }

    /** Returns the held and requested locks. Briefly latches each stripe of the lock table. */
    public List<LockStatus> lockStatuses() {
        return runtime.context.locks.snapshot().stream()
                .map(lock -> new LockStatus(
                        CatalogLocks.describe(runtime.pipeline.tip().catalog(), lock.key()),
                        lock.key(),
                        lock.mode(),
                        lock.owner(),
                        lock.granted(),
                        lock.waitsFor()))
                .toList();
    }

    /** Returns the prepared, unconfirmed commits in CSN order. Briefly holds the commit latch. */
    public List<LimboEntry> limbo() {
        return runtime.pipeline.limbo();
    }

    /** Returns a read view of the newest confirmed version. Never blocks. */
    public ReadView confirmed() {
        DatabaseVersion version = runtime.pipeline.confirmed();
        VersionReadView view = confirmedView;
        if (view.version() != version) {
            view = VersionReadView.of(version);
            confirmedView = view;
        }
        return view;
    }

    /** Returns the newest confirmed version. Never blocks. */
    public DatabaseVersion confirmedVersion() {
        return runtime.pipeline.confirmed();
    }

    /**
     * Checkpoints the newest confirmed version without blocking writers. The checkpoint is durable on return. Does
     * nothing for an in-memory database.
     */
    public void checkpoint() {
        if (runtime.checkpointer != null) {
            runtime.checkpointer.checkpoint();
        }
    }

    /** Returns the backup and restore operations. */
    public Backups backups() {
        return runtime.backups;
    }

    /** Returns the storage. A caller that reads a version outside a transaction must hold one of its pins. */
    public StoreManager stores() {
        return runtime.stores;
    }

    /** Writes all confirmed changes of LSM tables to runs, and then a checkpoint. Throws DISK_FULL or IO_ERROR. */
    public void dump() {
        if (runtime.scheduler != null) {
            runtime.scheduler.dump();
        }
    }

    /**
     * Merges the runs of the selected tables and their indexes, without blocking writers.
     *
     * @throws TarnException DISK_FULL, IO_ERROR, FILE_CORRUPTED or the cancellation error
     */
    public void compact(Predicate<TableDef> tables, Cancellation cancellation) {
        if (runtime.scheduler != null) {
            runtime.scheduler.compact(tables, cancellation);
        }
    }

    /** Returns the journal counters since the database was opened. They are zero without a journal. */
    public JournalStatistics journalStatistics() {
        return runtime.journal == null ? JournalStatistics.NONE : runtime.journal.statistics();
    }

    /** Returns why writes are rejected (journal failure or shutdown), or null if they are accepted. */
    public @Nullable TarnException writeError() {
        return runtime.pipeline.writeError();
    }

    public NotificationQueue notifications() {
        return runtime.context.notifications;
    }

    public Slots slots() {
        return runtime.slots;
    }

    public MigrationHistory migrations() {
        return runtime.context.migrations;
    }

    /**
     * Releases the restore point of a migration, or all for null, and rewrites the files that may still have the values
     * which it has dropped or overwritten. The old files are deleted once no reader uses them.
     *
     * @param erasesText whether to also remove the statements and error messages from the history
     * @return the number of restore points that existed
     */
    public int purgeRestorePoints(@Nullable Long migrationId, boolean erasesText, Cancellation cancellation) {
        if (runtime.journal != null) {
            runtime.journal.startNewFile();
        }
        return migrations().purge(migrationId, erasesText, tables -> {
            dump();
            compact(tables, cancellation);
            checkpoint();
        });
    }

    /** Returns the versions retained for time travel. */
    public VersionHistory history() {
        return runtime.history;
    }

    /** Returns the current database status. */
    public DatabaseStatus status() {
        return new DatabaseStatus(
                runtime.name,
                runtime.files == null ? null : runtime.files.directory(),
                runtime.pipeline.tip().csn(),
                runtime.pipeline.confirmed().csn(),
                runtime.pipeline.limboSize(),
                runtime.history.currentStatus(),
                runtime.memory.transactionBytes(),
                runtime.memory.limitBytes(),
                runtime.journal == null ? 0 : runtime.journal.sizeBytes(),
                journalStatistics(),
                runtime.checkpointer == null ? null : runtime.checkpointer.lastError());
    }

    /** Returns the memory account of the transactions and the version history. */
    public MemoryAccount memory() {
        return runtime.memory;
    }

    /** Creates the memory accounting for the statements of a session. The caller must close it. */
    public SessionMemory newSessionMemory() {
        return new SessionMemory(runtime.memory, runtime.context.sorts.files());
    }

    /** Returns the threads for parallel work, which the databases of one directory share. */
    public WorkerPool workers() {
        return runtime.workers;
    }

    /** Returns the manager of online jobs. */
    public Jobs jobs() {
        return runtime.jobs;
    }

    /** Sets the source of the sessions in which jobs and commits evaluate the stored functions of indexes. */
    public void setIndexEvaluators(BiFunction<@Nullable LockOwner, List<Cancellation>, IndexEvaluator> source) {
        runtime.context.indexEvaluators = source;
    }

    /** Returns the counters and gauges. */
    public Metrics metrics() {
        return runtime.metrics;
    }

    public DatabaseActivity activity() {
        return runtime.activity;
    }

    /** Returns whether commits reach the disk by default, at once or after an interval. */
    public boolean syncsJournal() {
        return runtime.journal != null && runtime.options.sync().durability() != Durability.OFF;
    }

    /** Returns the lock timeout of the sessions that set none. */
    public long lockTimeoutNanos() {
        return runtime.context.lockTimeoutNanos;
    }

    /** Creates the holder of a new session's advisory and table locks. */
    public SessionLocks newSessionLocks(long sessionId) {
        return new SessionLocks(runtime.context, sessionId);
    }

    /** Returns the counters of the sequences. */
    public Sequences sequences() {
        return runtime.context.sequences;
    }

    /** Returns a new, unique name for a session's temporary schema. Does not create the schema. */
    public String newTemporarySchemaName() {
        runtime.pipeline.requireWritable();
        return SearchPath.TEMPORARY_ALIAS + "_" + runtime.context.nextObjectId();
    }

    /** Drops the temporary schema of a session that has ended. If that fails, a later write repeats it. */
    public void dropTemporarySchema(String name) {
        try {
            TransientObjects.dropSchemas(runtime.pipeline, name::equals);
        } catch (TarnException e) {
            if (writeError() == null) {
                throw e;
            }
        } finally {
            runtime.context.abandonedObjects.add(
                    version -> TransientObjects.removalOf(version.catalog(), name::equals));
        }
    }

    /** Returns the service that publishes table snapshots. */
    public PublicationService publications() {
        return runtime.publications;
    }

    /** Returns whether this node leads its cluster. Always true for a database that is not replicated. */
    public boolean isLeader() {
        return runtime.pipeline.isLeader();
    }

    public boolean isReplicated() {
        return runtime.log != null;
    }

    /** Returns the cluster. Throws OBJECT_NOT_IN_STATE if the database is not replicated. */
    public Cluster cluster() {
        if (runtime.log == null) {
            throw new TarnException(ErrorCode.OBJECT_NOT_IN_STATE, "database is not replicated");
        }
        return runtime.log.cluster();
    }

    /** Adds an action that runs whenever this node stops leading. It must not block. */
    public void onStepDown(Runnable action) {
        runtime.pipeline.addRoleListener(() -> {
            if (!isLeader()) {
                action.run();
            }
        });
    }

    /**
     * Waits until the confirmed version includes every commit that any node has acknowledged so far.
     *
     * @throws TarnException NO_QUORUM, NODE_STOPPED, DATABASE_IN_USE, INTERRUPTED or the cancellation error
     */
    public void awaitCurrent(Cancellation cancellation) {
        if (runtime.log != null) {
            runtime.log.awaitCurrent(runtime.quorumTimeoutNanos, cancellation);
        } else if (runtime.files != null) {
            runtime.files.requireLock(); // Another process may have committed since.
        }
    }

    CommitPipeline pipeline() {
        return runtime.pipeline;
    }

    LockTable locks() {
        return runtime.context.locks;
    }

    /**
     * Aborts active transactions, waits for prepared commits, and releases the directory. Unfinished jobs
     * resume when the database is reopened. Idempotent.
     *
     * @throws TarnException if the last journal records could not be made durable; the directory is still released
     */
    @Override
    public void close() {
        runtime.close();
    }

    /** Counts work that {@code online_ddl = prefer} has run with its locks. */
    public void countFallback() {
        runtime.context.fallbacks.increment();
    }
}
