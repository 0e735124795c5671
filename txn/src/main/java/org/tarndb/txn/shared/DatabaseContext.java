package org.tarndb.txn.shared;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.IndexEvaluator;
import org.tarndb.storage.catalog.RestorePoint;
import org.tarndb.storage.catalog.RowConversion;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TableEngine;
import org.tarndb.storage.codec.KeyCodec;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.lsm.StoreManager;
import org.tarndb.storage.lsm.WriteThrottle;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreStatus;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.NamedStore;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.commit.CommitPipeline;
import org.tarndb.txn.commit.WriteDelay;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.history.VersionHistory;
import org.tarndb.txn.index.SortSpace;
import org.tarndb.txn.lock.LockOwner;
import org.tarndb.txn.lock.LockTable;
import org.tarndb.txn.lock.ReleasedLocks;
import org.tarndb.txn.memory.MemoryAccount;
import org.tarndb.txn.notify.NotificationQueue;
import org.tarndb.txn.recovery.Checkpointer;
import org.tarndb.txn.recovery.MaintenanceScheduler;
import org.tarndb.txn.sequence.ObjectIdGenerator;
import org.tarndb.txn.sequence.Sequences;
import org.tarndb.txn.status.TransactionId;
import org.tarndb.txn.status.TransactionStatus;
import org.tarndb.txn.view.WriteSet;

/** The services and ID generators that all transactions of a database share. Thread-safe. */
public final class DatabaseContext {
    public final Env env;
    public final CommitPipeline pipeline;
    public final LockTable locks;
    public final long lockTimeoutNanos;
    public final MemoryAccount memory;
    public final SortSpace sorts;
    public final StoreManager stores;
    public final Sequences sequences;
    public final ObjectIdGenerator objectIds;
    public final VersionHistory history;
    public final ExclusiveCommits exclusiveCommits;
    public final ReleasedLocks releasedLocks;
    /** Separate, so that an advisory lock cannot share a slot with a busy table and wait after each of its commits. */
    public final ReleasedLocks releasedAdvisoryLocks;

    public final AbandonedObjects abandonedObjects = new AbandonedObjects(this);
    public final MigrationHistory migrations = new MigrationHistory(this);
    public final NotificationQueue notifications = new NotificationQueue();
    public final ExportedSnapshots exportedSnapshots = new ExportedSnapshots();

    public final KeyMoves keyMoves = new KeyMoves();
    public final RowWaiters rowWaiters = new RowWaiters();
    private final @Nullable MaintenanceScheduler scheduler;
    private final @Nullable WriteThrottle throttle;

    /** The number of writing transactions that have committed. */
    public final LongAdder commits = new LongAdder();
    /** The statements and migrations that have fallen back to blocking writers. */
    public final LongAdder fallbacks = new LongAdder();
    /** The number of writing transactions that have rolled back or failed to commit. */
    public final LongAdder aborts = new LongAdder();
    /** The total duration of the committed writers, except for migrations and schema changes. */
    public final LongAdder writerNanos = new LongAdder();
    /** For the even and the odd seconds, the latest such second in the high half and its longest writer in the low. */
    private final AtomicLong[] slowestWriterMicros = {new AtomicLong(), new AtomicLong()};

    private final long openedNanos;

    /** The server to which the database belongs. */
    public volatile DatabaseGroup group = new DatabaseGroup(this);

    /** See {@link #openIndexEvaluator}. Null while the database has no SQL layer. */
    public volatile @Nullable BiFunction<@Nullable LockOwner, List<Cancellation>, IndexEvaluator> indexEvaluators;

    private final AtomicLong lastTransactionNumber = new AtomicLong();
    private final Map<Long, AtomicLong> lastRowIds = new ConcurrentHashMap<>();

    private final RetentionLimit retentionLimit;

    /** Drawn on first use, because that loads the security providers. */
    private final AtomicLong instanceId = new AtomicLong();

    public DatabaseContext(
            Env env,
            CommitPipeline pipeline,
            LockTable locks,
            long lockTimeoutNanos,
            MemoryAccount memory,
            SortSpace sorts,
            VersionHistory history,
            @Nullable MaintenanceScheduler scheduler,
            @Nullable WriteThrottle throttle) {
        this.scheduler = scheduler;
        this.throttle = throttle;
        this.stores = sorts.stores();
        this.memory = memory;
        this.sorts = sorts;
        this.history = history;
        this.env = env;
        this.openedNanos = env.clock().nanoTime();
        this.pipeline = pipeline;
        this.retentionLimit = new RetentionLimit(pipeline, stores, env.clock());
        this.locks = locks;
        this.exclusiveCommits = new ExclusiveCommits(pipeline);
        this.releasedLocks = new ReleasedLocks(() -> pipeline.confirmed().csn());
        this.releasedAdvisoryLocks =
                new ReleasedLocks(() -> pipeline.confirmed().csn());
        this.lockTimeoutNanos = lockTimeoutNanos;
        this.sequences = new Sequences(pipeline, env, lockTimeoutNanos);
        this.objectIds = new ObjectIdGenerator(pipeline, sequences);
        reseed();
    }

    /** Makes sequences and row IDs continue from the tip. A new leader calls this before it accepts writes. */
    public void reseed() {
        sequences.reload();
        // Initialized before any transaction runs: a later tip may lack rows that a rollback restores.
        for (TableDef table : pipeline.tip().catalog().tables()) {
            if (!table.hasPrimaryKey()) {
                lastRowIds.put(table.id(), new AtomicLong(highestRowId(table.id())));
            }
        }
        // An undo pairs the rows of a restore point with the current ones by their IDs, so these must not be reused.
        for (RestorePoint point : pipeline.tip().catalog().restorePoints()) {
            for (RestorePoint.Table kept : point.tables()) {
                AtomicLong last = lastRowIds.get(kept.id());
                for (long id : List.of(kept.beforeId(), kept.afterId())) {
                    TableDef version = (id == kept.afterId() ? point.after() : point.before()).table(kept.id());
                    if (last != null
                            && version != null
                            && !version.hasPrimaryKey()
                            && pipeline.tip().table(id) != null) {
                        last.accumulateAndGet(highestRowId(id), Math::max);
                    }
                }
            }
        }
    }

    /** Returns a random number that distinguishes this database from its forks, which reuse transaction IDs. */
    public long instanceId() {
        if (instanceId.get() == 0) {
            instanceId.compareAndSet(0, env.entropy().nextLong() | 1);
        }
        return instanceId.get();
    }

    /** Slows down or rejects a commit that writes to LSM tables while dumps or compactions are behind. */
    public void throttle(Changes changes, Cancellation cancellation) {
        if (throttle == null || !throttle.isActive()) {
            return;
        }
        Catalog catalog = changes.applyTo(pipeline.tip().catalog());
        for (int i = 0; i < changes.writeSet().tableCount(); i++) {
            TableDef table = catalog.table(changes.writeSet().tableId(i));
            if (table != null
                    && stores.engineOf(table) == TableEngine.LSM
                    && !changes.writeSet().writes(i).isEmpty()) {
                throttle.await(changes.bytes(), true, cancellation);
                return;
            }
        }
    }

    /** Slows a commit that changes a table whose job or backfill cannot catch up otherwise. Throws if canceled. */
    public void awaitJobs(WriteSet writeSet, Cancellation cancellation) {
        for (WriteDelay delay : pipeline.writeDelays()) {
            for (long nanos = delay.nanosFor(writeSet);
                    nanos > 0 && !delay.lifted().isSet();
                    nanos -= WriteDelay.POLL_NANOS) {
                cancellation.throwIfCancelled();
                env.waits()
                        .awaitUninterruptibly(
                                delay.lifted(), env.clock().deadlineAfter(Math.min(nanos, WriteDelay.POLL_NANOS)));
            }
        }
    }

    /** Makes room on a full disk for a commit that drops or truncates data. */
    public void releaseDiskReserveFor(Changes changes) {
        if (scheduler instanceof Checkpointer && (changes.writeSet().hasTruncations() || dropsData(changes))) {
            stores.directory().reserve().releaseIfFull();
        }
    }

    private static boolean dropsData(Changes changes) {
        return !changes.catalogChanges().isEmpty()
                && changes.catalogChanges().stream()
                        .anyMatch(change -> change instanceof CatalogChange.DropTable
                                || change instanceof CatalogChange.DropJob
                                || change instanceof CatalogChange.DropIndex);
    }

    /** Waits until a follower may apply more commits. Never times out, and outlasts failed dumps. */
    public void awaitWriteCapacity(Cancellation cancellation) {
        if (throttle != null) {
            throttle.await(0, false, cancellation);
        }
    }

    /** Starts the background work that is due after the commits that have followed a version. */
    public void afterCommitsSince(DatabaseVersion before, long writtenBytes) {
        DatabaseVersion after = pipeline.confirmed();
        long bytes = writtenBytes;
        for (long id : after.changedSince(before)) {
            TableDef old = before.catalog().table(id);
            TableDef table = after.catalog().table(id);
            bytes += old != null && table != null && old.engine() != table.engine()
                    ? MaintenanceScheduler.UNKNOWN_BYTES
                    : Math.abs(sizeBytes(after, id) - sizeBytes(before, id));
        }
        afterCommit(bytes);
    }

    private static long sizeBytes(DatabaseVersion version, long tableId) {
        long bytes = 0;
        for (NamedStore named : NamedStore.of(version, version.catalog().table(tableId))) {
            StoreStatus status = StoreStatus.of(named.store());
            bytes += status.heapBytes() + status.diskBytes();
        }
        return bytes;
    }

    /** Starts the background work that is due after a commit. {@code before} is any version that precedes it. */
    public void afterCommit(Changes changes, DatabaseVersion before) {
        if (scheduler == null) {
            afterCommit(0); // Only a scheduler needs the size of the commit.
            return;
        }
        if (!changes.builtIndexes().isEmpty()
                && scheduler instanceof Checkpointer checkpointer
                && changes.builtIndexes().values().stream().anyMatch(SortedStore::hasRuns)) {
            checkpointer.requestCheckpoint(); // Saves recovery from building the index again.
        }
        if (changes.catalogChanges().isEmpty() && !changes.writeSet().hasTruncations()) {
            afterCommit(changes.writeSet().appliedBytes(before, pipeline.confirmed()));
        } else {
            afterCommitsSince(before, changes.writeSet().writtenBytes());
        }
    }

    /** Starts the background work that is due after commits of an estimated size. */
    public void afterCommit(long bytes) {
        history.trim();
        retentionLimit.enforce();
        if (scheduler != null) {
            scheduler.afterCommit(retentionLimit.takeReleased() ? MaintenanceScheduler.UNKNOWN_BYTES : bytes);
        }
    }

    /** Applies the limits on retained tables without a commit, and returns the time at which to do so again. */
    public long enforceRetention() {
        retentionLimit.enforce();
        if (scheduler != null && retentionLimit.takeReleased()) {
            scheduler.afterCommit(MaintenanceScheduler.UNKNOWN_BYTES);
        }
        return retentionLimit.deadlineNanos();
    }

    /** See {@link MaintenanceScheduler#afterRollback}. */
    public void afterRollback() {
        if (scheduler != null) {
            scheduler.afterRollback();
        }
    }

    /**
     * Returns an evaluator that works like a build's, in a read-only session of
     * its own. It throws DATABASE_CLOSED if the database has no SQL layer.
     *
     * @param caller the owner whose lock group the session joins, or null
     * @param cancellations the signals that each end an evaluation
     */
    public IndexEvaluator openIndexEvaluator(@Nullable LockOwner caller, List<Cancellation> cancellations) {
        var source = indexEvaluators;
        return source != null
                ? source.apply(caller, cancellations)
                : (table, index, row) -> {
                    throw new TarnException(ErrorCode.DATABASE_CLOSED, "stored functions are not available");
                };
    }

    /** Evaluates the volatile defaults that a row lacks. See {@link RowConversion#fill}. */
    public byte[] fill(RowConversion fills, byte[] row, byte @Nullable [] oldRow, Cancellation cancellation) {
        return fills.fill(row, oldRow, env, sequence -> sequences.next(sequence, cancellation));
    }

    public TransactionId nextTransactionId() {
        return new TransactionId(pipeline.epoch(), lastTransactionNumber.incrementAndGet());
    }

    public TransactionStatus status(TransactionId id) {
        return pipeline.status(id, lastTransactionNumber.get());
    }

    /** Records the duration of a writer that has just committed. */
    public void recordWriter(long startNanos) {
        long nowNanos = env.clock().nanoTime();
        writerNanos.add(nowNanos - startNanos);
        long second = (nowNanos - openedNanos) / 1_000_000_000;
        long entry = second << 32 | Math.min((nowNanos - startNanos) / 1000, Integer.MAX_VALUE);
        AtomicLong slowest = slowestWriterMicros[(int) (second & 1)];
        for (long old = slowest.get(); old < entry; old = slowest.get()) {
            slowest.compareAndSet(old, entry);
        }
    }

    /** Returns the longest duration that was recorded in this or the previous second, up to 35 minutes. */
    public long slowestWriterNanos() {
        long second = (env.clock().nanoTime() - openedNanos) / 1_000_000_000;
        int micros = 0;
        for (int slot = 0; slot < 2; slot++) {
            long entry = slowestWriterMicros[slot].get();
            micros = Math.max(micros, entry >> 32 >= second - 1 ? (int) entry : 0);
        }
        return micros * 1000L;
    }

    /** Returns a new catalog object ID. See {@link ObjectIdGenerator#next}. */
    public long nextObjectId() {
        return objectIds.next(Cancellation.never());
    }

    /** Returns a new hidden row ID, greater than every existing one in the table. */
    public long nextRowId(long tableId) {
        return lastRowIds.computeIfAbsent(tableId, id -> new AtomicLong()).incrementAndGet();
    }

    private long highestRowId(long tableId) {
        TableVersion table = pipeline.tip().table(tableId);
        if (table == null) {
            return 0;
        }
        byte[] last = table.rows().upperBound();
        Object id = last == null ? null : KeyCodec.ROW_ID.decode(last)[0];
        return id == null ? 0 : (Long) id;
    }
}
