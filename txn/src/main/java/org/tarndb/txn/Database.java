package org.tarndb.txn;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.checkpoint.CheckpointStore;
import org.tarndb.storage.checkpoint.DatabaseFiles;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.Waits;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.FileJournal;
import org.tarndb.storage.journal.Journal;
import org.tarndb.storage.journal.JournalOptions;
import org.tarndb.storage.journal.JournalStatistics;
import org.tarndb.storage.sort.SortFiles;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.commit.ActiveTransaction;
import org.tarndb.txn.commit.CommitPipeline;
import org.tarndb.txn.commit.ConfirmedState;
import org.tarndb.txn.commit.LimboEntry;
import org.tarndb.txn.commit.PendingCommit;
import org.tarndb.txn.commit.QuorumOptions;
import org.tarndb.txn.ddl.CatalogLocks;
import org.tarndb.txn.history.VersionHistory;
import org.tarndb.txn.index.SortSpace;
import org.tarndb.txn.indexbuild.BuildOptions;
import org.tarndb.txn.indexbuild.IndexBuilds;
import org.tarndb.txn.indexbuild.RunningBuilds;
import org.tarndb.txn.isolation.IsolationLevel;
import org.tarndb.txn.lock.LockTable;
import org.tarndb.txn.memory.MemoryAccount;
import org.tarndb.txn.publication.PublicationScheduler;
import org.tarndb.txn.publication.PublicationStateFile;
import org.tarndb.txn.publication.PublishedVersionCache;
import org.tarndb.txn.quorum.Quorum;
import org.tarndb.txn.recovery.BackupResult;
import org.tarndb.txn.recovery.BackupWriter;
import org.tarndb.txn.recovery.Checkpointer;
import org.tarndb.txn.recovery.Recovery;
import org.tarndb.txn.snapshot.PublishListener;
import org.tarndb.txn.snapshot.PublishRequest;
import org.tarndb.txn.snapshot.SnapshotCall;
import org.tarndb.txn.snapshot.SnapshotLocation;
import org.tarndb.txn.snapshot.Snapshots;
import org.tarndb.txn.statement.RowEvaluator;
import org.tarndb.txn.statement.TransactionContext;
import org.tarndb.txn.statement.TransactionState;
import org.tarndb.txn.status.TransactionId;
import org.tarndb.txn.status.TransactionStatus;
import org.tarndb.txn.view.ReadView;
import org.tarndb.txn.view.VersionReadView;

/** An open database: the entry point for transactions, backups and monitoring. Thread-safe. */
public final class Database implements AutoCloseable {
    private final String name;
    private final Env env;
    private final MemoryAccount memory;
    private final VersionHistory history;
    private final CommitPipeline pipeline;
    private final TransactionContext context;
    private final IndexBuilds builds;
    private final PublicationScheduler publications;
    private final PublishedVersionCache published;
    /** Of a database in memory one that lasts as long as it does. */
    private final UUID id;

    private final @Nullable Journal journal;
    private final @Nullable Quorum quorum;
    private final @Nullable Checkpointer checkpointer;
    private final @Nullable DatabaseFiles files;
    private final List<String> recoveryWarnings;
    /** Cached so that readers of the same version share one view. */
    private volatile VersionReadView confirmedView;

    @GuardedBy("this")
    private boolean closed;

    /**
     * What a database starts from.
     *
     * @param open which opening this is
     * @param undecided see {@link Recovery.Recovered}
     */
    private record Start(ConfirmedState origin, long open, List<Long> undecided) {
        /** A database without files. */
        static Start empty() {
            return new Start(ConfirmedState.of(DatabaseVersion.empty()), 1, List.of());
        }
    }

    private Database(
            String name,
            Env env,
            DatabaseOptions options,
            BuildOptions buildOptions,
            Start start,
            @Nullable Journal journal,
            @Nullable DatabaseFiles files,
            @Nullable CheckpointStore checkpoints,
            List<String> recoveryWarnings) {
        DatabaseVersion version = start.origin.version();
        this.name = name;
        this.env = env;
        this.journal = journal;
        this.files = files;
        this.recoveryWarnings = List.copyOf(recoveryWarnings);
        this.memory = new MemoryAccount(options.memoryLimitBytes());
        this.history = new VersionHistory(version, env.clock(), memory, VersionHistory::retentionMicros);
        this.quorum = options.quorum();
        QuorumOptions quorumOptions =
                new QuorumOptions(quorum, options.limboTimeout().toNanos(), env.clock());
        RunningBuilds running = new RunningBuilds();
        this.id = files == null ? env.entropy().nextUuid() : files.databaseId();
        this.published = files == null
                ? PublishedVersionCache.inMemory()
                : PublishedVersionCache.open(new PublicationStateFile(env.files(), files.directory()), version.csn());
        memory.setCache(published);
        this.publications =
                new PublicationScheduler(name, env, this::confirmedVersion, Snapshots::provider, this::publishRequest);
        this.pipeline = new CommitPipeline(start.origin, journal, quorumOptions, confirmed -> {
            history.onConfirmed(confirmed);
            running.onConfirmed(confirmed);
            publications.confirmed(confirmed);
        });
        this.confirmedView = VersionReadView.of(version);
        if (quorum != null) { // first, since it may fail and nothing has to be ended yet
            quorum.start(pipeline::acknowledge);
        }
        if (journal != null) {
            journal.start(pipeline);
        }
        if (!start.undecided.isEmpty()) {
            pipeline.rollBackUndecided(start.undecided.get(0), start.origin.lastCsn());
        }
        this.checkpointer = journal == null || checkpoints == null
                ? null
                : new Checkpointer(env, pipeline, checkpoints, journal, options.checkpointJournalBytes());
        LockTable locks = new LockTable(
                env.clock(),
                env.waits(),
                key -> CatalogLocks.describe(pipeline.tip().catalog(), key));
        SortSpace sorts = new SortSpace(
                files == null
                        ? SortFiles.inSystemDirectory(env.files(), env.entropy()::nextUuid)
                        : SortFiles.in(env.files(), files.temporaryDirectory()),
                memory);
        this.context = new TransactionContext(
                env,
                start.open,
                pipeline,
                locks,
                options.lockTimeout().toNanos(),
                memory,
                sorts,
                history,
                checkpointer);
        this.builds = new IndexBuilds(pipeline, locks, env, buildOptions, sorts, context::nextObjectId, running);
        builds.resumeAll();
        publications.start();
    }

    /** Creates an empty in-memory database. */
    public static Database openInMemory(String name, Env env, DatabaseOptions options) {
        return withJournal(name, env, options, BuildOptions.DEFAULT, null);
    }

    /**
     * Creates an empty in-memory database whose commits wait for a custom journal.
     *
     * @param journal a journal that has not been started, or null
     */
    public static Database withJournal(
            String name, Env env, DatabaseOptions options, BuildOptions buildOptions, @Nullable Journal journal) {
        return new Database(name, env, options, buildOptions, Start.empty(), journal, null, null, List.of());
    }

    /**
     * Opens the database in a directory, creating or recovering it as necessary.
     *
     * @throws TarnException DATABASE_IN_USE, CANNOT_CONNECT, FILE_FORMAT_UNKNOWN, FILE_CORRUPTED or IO_ERROR
     */
    public static Database open(Path directory, Env env, DatabaseOptions options) {
        return open(directory, env, options, BuildOptions.DEFAULT);
    }

    static Database open(Path directory, Env env, DatabaseOptions options, BuildOptions buildOptions) {
        DatabaseFiles files = DatabaseFiles.open(env, directory);
        try {
            CheckpointStore checkpoints = CheckpointStore.open(env, files.checkpointDirectory(), files.databaseId());
            List<String> leftovers = SortFiles.deleteLeftovers(env.files(), files.temporaryDirectory());
            SortFiles sorts = SortFiles.in(env.files(), files.temporaryDirectory());
            Recovery.RecoveredState recovered = Recovery.run(env, files, checkpoints, sorts);
            checkpoints.removeLeftovers();
            long open = files.incrementOpenCount(
                    env.files(), recovered.state().outcomes().lastEpoch());
            Journal journal = FileJournal.open(
                    env,
                    files.journalDirectory(),
                    files.databaseId(),
                    JournalOptions.of(options.sync(), options.checkpointJournalBytes()),
                    recovered.journalEnd());
            return new Database(
                    files.directory().toString(),
                    env,
                    options,
                    buildOptions,
                    new Start(recovered.state(), open, recovered.undecided()),
                    journal,
                    files,
                    checkpoints,
                    recoveryWarnings(recovered, leftovers));
        } catch (RuntimeException | Error e) {
            files.close();
            throw e;
        }
    }

    private static List<String> recoveryWarnings(Recovery.RecoveredState recovered, List<String> leftovers) {
        List<String> notes = new ArrayList<>(leftovers);
        recovered.journalEnd().tornTail().ifPresent(tail -> notes.add(tail.describe()));
        return notes;
    }

    /** Returns the warnings from recovery, such as a truncated journal tail or undeletable temporary files. */
    public List<String> recoveryWarnings() {
        return recoveryWarnings;
    }

    /** Returns the directory or the in-memory name, for use in messages. */
    public String name() {
        return name;
    }

    public Env env() {
        return env;
    }

    /** Begins a transaction that cannot evaluate CHECK constraints or column defaults. */
    public Transaction begin(IsolationLevel isolation, boolean readOnly) {
        return begin(isolation, readOnly, RowEvaluator.NONE);
    }

    /**
     * Begins a transaction. It holds no resources until it writes or is registered.
     *
     * @param evaluator evaluates CHECK constraints and column defaults
     */
    public Transaction begin(IsolationLevel isolation, boolean readOnly, RowEvaluator evaluator) {
        return new Transaction(context, isolation, readOnly, evaluator);
    }

    /**
     * Returns the status of a transaction. Outcomes survive restarts: the last 131,072 transactions of each of the last
     * 64 {@linkplain TransactionId epochs} are tracked.
     */
    public TransactionStatus status(TransactionId id) {
        return context.status(id);
    }

    /** Returns the active transactions that write or are {@linkplain Transaction#register registered}. Never blocks. */
    public List<TransactionInfo> transactions() {
        long now = env.clock().nanoTime();
        List<TransactionInfo> infos = new ArrayList<>();
        for (ActiveTransaction each : pipeline.activeTransactions()) {
            if (each instanceof TransactionState state) {
                infos.add(TransactionInfo.of(state, now));
            }
        }
        return infos;
    }

    /** Returns the held and requested locks. Briefly latches each stripe of the lock table. */
    public List<LockStatus> lockStatuses() {
        Catalog catalog = pipeline.tip().catalog();
        return context.locks.snapshot().stream()
                .map(lock -> new LockStatus(
                        CatalogLocks.describe(catalog, lock.key()),
                        lock.key().kind(),
                        lock.mode(),
                        lock.owner(),
                        lock.granted(),
                        lock.waitsFor()))
                .toList();
    }

    /** Returns the prepared, unconfirmed commits in CSN order. Briefly holds the commit latch. */
    public List<LimboEntry> limbo() {
        return pipeline.limbo();
    }

    /** Returns a read view of the newest confirmed version. Never blocks. */
    public ReadView confirmed() {
        DatabaseVersion version = pipeline.confirmed();
        VersionReadView view = confirmedView;
        if (view.version() != version) {
            view = VersionReadView.of(version);
            confirmedView = view;
        }
        return view;
    }

    /** Returns the newest confirmed version. Never blocks. */
    public DatabaseVersion confirmedVersion() {
        return pipeline.confirmed();
    }

    /**
     * Checkpoints the newest confirmed version without blocking writers. The checkpoint is durable on return. Does
     * nothing for an in-memory database.
     */
    public void checkpoint() {
        if (checkpointer != null) {
            checkpointer.checkpoint();
        }
    }

    /**
     * Copies the newest confirmed version to a new database without blocking writers. The copy is durable on return.
     * In-memory databases can be backed up too.
     *
     * @param target a directory that is empty or does not exist, resolved against the working directory
     * @throws TarnException BACKUP_TARGET_NOT_EMPTY, IO_ERROR or DISK_FULL; an incomplete copy cannot be opened
     */
    public BackupResult backup(Path target, Cancellation cancellation) {
        return BackupWriter.write(env, pipeline.confirmedState(), target, cancellation);
    }

    /** Returns the journal counters since the database was opened. They are zero without a journal. */
    public JournalStatistics journalStatistics() {
        return journal == null ? JournalStatistics.NONE : journal.statistics();
    }

    /** Returns why writes are rejected (journal failure or shutdown), or null if they are accepted. */
    public @Nullable TarnException writeError() {
        return pipeline.writeError();
    }

    /** Returns the versions retained for time travel. */
    public VersionHistory history() {
        return history;
    }

    /** Returns the current database status. */
    public DatabaseStatus status() {
        return new DatabaseStatus(
                name,
                files == null ? null : files.directory(),
                pipeline.tip().csn(),
                pipeline.confirmed().csn(),
                pipeline.limboSize(),
                history.currentStatus(),
                memory.transactionBytes(),
                memory.limitBytes(),
                journal == null ? 0 : journal.sizeBytes(),
                journalStatistics());
    }

    /** Returns the memory account of the transactions and the version history. */
    public MemoryAccount memory() {
        return memory;
    }

    /** Returns the manager of online index builds. */
    public IndexBuilds builds() {
        return builds;
    }

    /**
     * What it takes to publish tables.
     *
     * @param version confirmed
     * @param tables of its catalog
     */
    private PublishRequest publishRequest(
            SnapshotCall call,
            DatabaseVersion version,
            List<TableDef> tables,
            SnapshotLocation to,
            PublishListener listener) {
        return new PublishRequest(
                call,
                id.toString(),
                publishingDirectory(),
                version,
                tables,
                to,
                listener,
                () -> pipeline.tip().csn(),
                published);
    }

    private Path publishingDirectory() {
        return files != null ? files.temporaryDirectory() : Path.of(System.getProperty("java.io.tmpdir"));
    }

    /** The tables that are published again and again, and how that goes. */
    public PublicationScheduler publications() {
        return publications;
    }

    CommitPipeline pipeline() {
        return pipeline;
    }

    LockTable locks() {
        return context.locks;
    }

    /**
     * Aborts active transactions, waits for prepared commits, and releases the directory. Unfinished index builds
     * restart when the database is reopened. Idempotent.
     *
     * @throws TarnException if the last journal records could not be made durable; the directory is still released
     */
    @Override
    public void close() {
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
        }
        boolean usable = pipeline.writeError() == null;
        try {
            builds.close();
            publications.close();
            TarnException why = new TarnException(ErrorCode.DATABASE_CLOSED, "database \"" + name + "\" is closed");
            pipeline.close(why);
            awaitPrepared();
            closeCheckpointer(usable);
        } finally {
            try (files;
                    quorum) {
                closeJournal(usable);
            } finally {
                Snapshots.release(env);
            }
        }
    }

    private void awaitPrepared() {
        PendingCommit last = pipeline.lastPendingUpTo(pipeline.tip().csn());
        while (last != null && !last.isDecided()) {
            try {
                env.waits().await(last.decided(), Waits.NO_DEADLINE);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return; // Closing the journal still makes the prepared commits durable.
            }
        }
    }

    private void closeCheckpointer(boolean usable) {
        if (checkpointer == null) {
            return;
        }
        try {
            if (usable) {
                checkpointer.checkpointBeforeClose();
            }
        } finally {
            checkpointer.close();
        }
    }

    /** Closes the journal. Ignores errors if it had already failed, because that failure has been reported. */
    private void closeJournal(boolean usable) {
        if (journal == null) {
            return;
        }
        try {
            journal.close();
        } catch (TarnException e) {
            if (usable) {
                throw e;
            }
        }
    }
}
