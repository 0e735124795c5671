package org.tarndb.txn.statement;

import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.IndexEvaluator;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TableEngine;
import org.tarndb.storage.codec.RowLayout;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.index.KeyDictionary;
import org.tarndb.storage.sort.SortFiles;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.IdMap;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.LargeValues;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.activity.SessionActivity;
import org.tarndb.txn.commit.ActiveTransaction;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.commit.PendingCommit;
import org.tarndb.txn.ddl.BlockingRequiredException;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.ddl.JobConflicts;
import org.tarndb.txn.index.SortSpace;
import org.tarndb.txn.isolation.IsolationLevel;
import org.tarndb.txn.isolation.ReadSet;
import org.tarndb.txn.lock.LockKey;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.memory.TransactionMemory;
import org.tarndb.txn.notify.NotificationQueue;
import org.tarndb.txn.view.VersionReadView;
import org.tarndb.txn.view.WriteSet;
import org.tarndb.txn.view.WriteSetIndexes;

/**
 * The data of a transaction in progress: its changes, the version that it reads, and its memory reservation. Not
 * thread-safe, but monitoring may read stale values from other threads.
 */
public final class TransactionState extends ActiveTransaction implements WriteSetIndexes.Source {
    private static final List<Map<LockKey, byte[]>> NO_MOVES = List.of();
    private static final long KEY_MOVE_BYTES = 64;
    /** The estimated heap size of a lock, including its key and its pending constraint check. */
    static final long LOCK_BYTES = 256;

    /** The heap size of an index entry, apart from its content. */
    private static final long INDEX_ENTRY_BYTES = 32;

    private final DatabaseContext context;
    private final TransactionOwner owner;
    private IsolationLevel isolation;
    private final boolean readOnly;
    private volatile boolean becameReadOnly;
    private final RowEvaluator evaluator;
    private @Nullable WriteSetIndexes writeSetIndexes;
    /** Null while the transaction has few locks. */
    @Nullable
    LockEscalation escalation;

    private final TransactionMemory memory;
    private final OpenedObjects opened = new OpenedObjects(this);
    private MigrationHooks migration = MigrationHooks.NONE;
    /** The changes without the {@link #batch}. */
    private Changes changes = Changes.NONE;

    /** The latest row changes of the running statement, which are all in one table. */
    private WriteSet.@Nullable Editor batch;

    private DeferredWork deferred = DeferredWork.NONE;
    private @Nullable Sandbox sandbox;
    private ConstraintModes constraintModes = ConstraintModes.INITIAL;
    private long lockTimeoutNanos;
    private long statementCount;
    /** The innermost running statement, or null between statements. */
    private @Nullable StatementFrame frame;

    private SessionActivity activity = SessionActivity.NONE;
    private @Nullable Runnable writeListener;
    private @Nullable SortFiles commitFiles;

    private @Nullable DatabaseVersion snapshot;
    /** Null unless the transaction is serializable and may write. */
    private @Nullable ReadSet reads;

    /**
     * At READ COMMITTED, the prepared version that this transaction's changes are based on. Statements read it until it
     * is confirmed, because the write set over an older version would expose part of another transaction.
     */
    private @Nullable DatabaseVersion minimumVersion;
    /** The tip's catalog before the first write. Every statement has enforced the foreign keys in it. */
    private @Nullable Catalog firstCatalog;
    /** The tables that this transaction has altered, and whose newest rows are missing from its read snapshot. */
    private Set<Long> staleTables = Set.of();
    /** The tables whose writers this transaction has excluded. */
    private Set<Long> exclusiveTables = Set.of();

    /** This transaction's primary key changes and deletions, in batches of simultaneous moves. */
    private List<Map<LockKey, byte[]>> keyMoves = NO_MOVES;

    private KeyMoves.@Nullable Epoch keyMovesEpoch;
    private NotificationQueue.@Nullable Batch notifications;
    private long keyMoveBytes;

    /** The position in {@link #keyMoves} of the entry for a whole table, by table ID. A rollback can remove it. */
    private IdMap<Integer> bulkMoves = IdMap.empty();

    private boolean tracksRows;
    // These three are only tested for changes, so they may overflow.
    private int lockReleases;
    private int sideEffects;
    private int lastingSideEffects;
    private long lastEventNumber;

    /** The sum of the running statements' {@link StatementFrame#eventBytes}. */
    private long eventBytes;
    /** The key moves since the read snapshot. */
    private KeyMoves.@Nullable Reader snapshotMoves;

    // Created by the first DDL statement.
    private @Nullable CatalogCaches catalogs;

    private @Nullable TableDef rewrittenTable;

    /** The owner of the locks that {@link DatabaseGroup#lock} takes in the main database. */
    DatabaseGroup.@Nullable ServerLocks serverLocks;

    public TransactionState(
            DatabaseContext context, IsolationLevel isolation, boolean readOnly, RowEvaluator evaluator) {
        super(context.nextTransactionId());
        this.context = context;
        this.owner = new TransactionOwner(this, context.env.clock().nanoTime());
        this.isolation = isolation;
        this.readOnly = readOnly;
        this.evaluator = evaluator;
        this.memory = new TransactionMemory(context.memory);
    }

    private void throwIfStatementCancelled() {
        if (frame != null) {
            frame.cancellation.throwIfCancelled();
        }
    }

    /** Returns the effective isolation level, which is READ COMMITTED once the transaction is a migration. */
    public IsolationLevel isolation() {
        return isolation;
    }

    public OpenedObjects opened() {
        return opened;
    }

    public MigrationHooks migration() {
        return migration;
    }

    public void setMigration(MigrationHooks hooks) {
        migration = hooks;
    }

    /** Returns the cancellation of the running statement. */
    public Cancellation cancellation() {
        return frame == null ? Cancellation.never() : frame.cancellation;
    }

    /** Gives up the read snapshot, once a migration has validated and locked everything read from it. */
    public void readNewestVersions() {
        isolation = IsolationLevel.READ_COMMITTED;
        discardSnapshot();
        reads = null;
        staleTables = Set.of();
    }

    public boolean isReadOnly() {
        return readOnly;
    }

    public boolean becameReadOnly() {
        return becameReadOnly;
    }

    /** Records whether the caller has stopped admitting writes, which monitoring reports as read-only. */
    public void setBecameReadOnly(boolean value) {
        becameReadOnly = value;
    }

    /** Returns the table whose rows a running ALTER TABLE is replacing, or null. They are incomplete meanwhile. */
    public @Nullable TableDef rewrittenTable() {
        return rewrittenTable;
    }

    /** Returns whether the running statement is in a sandbox or has a {@link #rewrittenTable}. */
    public boolean hidesTables() {
        return isInSandbox() || rewrittenTable != null;
    }

    public void setRewrittenTable(@Nullable TableDef table) {
        rewrittenTable = table;
    }

    public long lockTimeoutNanos() {
        return lockTimeoutNanos == 0 ? context.lockTimeoutNanos : lockTimeoutNanos;
    }

    /** Overrides the database's lock timeout for later statements. Zero restores it. */
    public void setLockTimeoutNanos(long nanos) {
        lockTimeoutNanos = nanos;
    }

    public long startNanos() {
        return owner.startNanos();
    }

    @Override
    public @Nullable DatabaseVersion snapshot() {
        return snapshot;
    }

    @Override
    public NotificationQueue.@Nullable Batch notifications() {
        return notifications;
    }

    public void addNotification(NotificationQueue.Action action) {
        if (notifications == null) {
            notifications = context.notifications.new Batch();
        }
        notifications.add(action);
    }

    /** Applies or discards the notifications of a transaction that has ended without preparing a commit. */
    public void decideNotifications(boolean committed) {
        if (notifications != null) {
            notifications.decide(committed);
        }
    }

    public @Nullable ReadSet reads() {
        return reads;
    }

    /** Returns the prepared version that the transaction's changes or locks require it to read (I12), or null. */
    public @Nullable DatabaseVersion minimumVersion() {
        long required = owner.takeRequiredCsn();
        if (required > 0 && required > newestToRead().csn() && isolation == IsolationLevel.READ_COMMITTED) {
            minimumVersion = context.pipeline.tipFor(this);
        }
        return minimumVersion;
    }

    public @Nullable Catalog firstCatalog() {
        return firstCatalog;
    }

    public DatabaseContext context() {
        return context;
    }

    public TransactionOwner owner() {
        return owner;
    }

    /** Returns a {@linkplain DatabaseContext#openIndexEvaluator detached evaluator} that shares the locks. */
    public IndexEvaluator openIndexEvaluator(Cancellation cancellation) {
        return context.openIndexEvaluator(owner(), List.of(abortSignal(), cancellation));
    }

    @Override // Synchronized, because other threads can scan a view.
    public synchronized WriteSetIndexes writeSetIndexes() {
        if (writeSetIndexes == null) {
            writeSetIndexes = new WriteSetIndexes(
                    context.sorts, this::throwIfStatementCancelled, () -> openIndexEvaluator(cancellation()));
        }
        return writeSetIndexes;
    }

    /** Returns all changes so far. This ends the batch, so a call for each row makes a large statement slower. */
    public Changes changes() {
        if (batch != null) {
            changes = changes.withWriteSet(batch.build());
            batch = null;
        }
        return changes;
    }

    /** Returns the changes for monitoring. Thread-safe; the latest rows of a running statement may be missing. */
    public Changes recentChanges() {
        return changes;
    }

    /** Returns the number of changed rows for monitoring. Thread-safe; the value may be stale. */
    public long recentRowCount() {
        long built = changes.writeSet().size();
        WriteSet.Editor current = batch;
        return built + (current == null ? 0 : current.streamedRows());
    }

    /** Returns the row or {@link WriteSet#DELETED} that the transaction has written under a key, or null. */
    public byte @Nullable [] ownRow(long tableId, byte[] key) {
        return batch != null && batch.tableId() == tableId
                ? batch.get(key)
                : changes.writeSet().writesOf(tableId).get(key);
    }

    /** See {@link WriteSet#baseIn}. */
    public TableVersion baseIn(DatabaseVersion version, long tableId) {
        return changes.writeSet().baseIn(version, tableId);
    }

    /** Returns whether a write set still has all row changes of the transaction. */
    public boolean isCurrent(WriteSet writeSet) {
        return batch == null && changes.writeSet() == writeSet;
    }

    boolean hasBatch() {
        return batch != null;
    }

    boolean hasBatch(long tableId) {
        return batch != null && batch.tableId() == tableId;
    }

    /** Returns the batch for a table, after ending that of any other. */
    WriteSet.Editor batch(long tableId) {
        if (batch == null || batch.tableId() != tableId) {
            batch = changes().writeSet().edit(tableId);
        }
        return batch;
    }

    private void discardBatch() {
        WriteSet.Editor discarded = batch;
        batch = null;
        if (discarded != null) {
            discarded.close();
        }
    }

    public DeferredWork deferred() {
        return deferred;
    }

    public void setDeferred(DeferredWork changed) {
        deferred = changed;
    }

    /**
     * The limits of a statement that a stage runs on private tables. It takes no locks and enforces no foreign keys.
     *
     * @param rowKeys selects the rows that it may update or delete
     * @param gate controls its only scan, or null
     * @param outer the frame that encloses the statement
     * @param real the state that the sandbox hides
     */
    record Sandbox(
            long targetId,
            Predicate<byte[]> rowKeys,
            @Nullable ScanGate gate,
            SandboxListener listener,
            @Nullable StatementFrame outer,
            Mark real) {}

    /**
     * Runs a statement with an earlier catalog and private tables, and returns its row changes, which do not become part
     * of the transaction.
     *
     * @param bases the only tables that the statement may read
     * @param targetId the only table that it may write
     * @throws BlockingRequiredException if it uses another table, or if a function that it calls uses any
     */
    public WriteSet runInSandbox(
            List<CatalogChange> catalogChanges,
            SandboxListener listener,
            WriteSet bases,
            long targetId,
            Predicate<byte[]> rowKeys,
            @Nullable ScanGate gate,
            Runnable body) {
        Mark before = mark();
        Sandbox enclosing = sandbox;
        try {
            sandbox =
                    new Sandbox(targetId, rowKeys, gate, listener, frame, enclosing == null ? before : enclosing.real);
            changes = new Changes(catalogChanges, bases, Map.of());
            deferred = DeferredWork.NONE;
            body.run();
            return changes().writeSet();
        } finally {
            sandbox = enclosing;
            restore(before);
        }
    }

    public boolean isInSandbox() {
        return sandbox != null;
    }

    public @Nullable ScanGate scanGate() {
        return sandbox == null ? null : sandbox.gate;
    }

    /** Announces a row to update or delete. Returns true if it must stay unchanged, because a repair omits it. */
    public boolean skipsRow(byte[] key) {
        boolean skips = sandbox != null && !sandbox.rowKeys.test(key);
        if (sandbox != null && !skips) {
            sandbox.listener.beforeRow(key);
        }
        return skips;
    }

    /** Reports a row that the running statement has written. */
    public void afterRow(byte[] key, byte[] row) {
        if (sandbox != null) {
            sandbox.listener.afterRow(key, row);
        }
    }

    /** Throws {@link BlockingRequiredException} if a statement in a sandbox must not use a table. */
    public void checkSandbox(SchemaObject table, boolean writes) {
        if (sandbox != null
                && (frame == null
                        || frame.outer != sandbox.outer
                        || !(writes
                                ? table.id() == sandbox.targetId
                                : changes.writeSet().hasOwnBase(table.id())))) {
            throw new BlockingRequiredException("A function, default or trigger uses " + table.describe() + ".");
        }
    }

    /** See {@link SandboxListener#draw}. */
    public long draw(SequenceDef sequence, LongSupplier next) {
        return sandbox == null ? next.getAsLong() : sandbox.listener.draw(sequence, next);
    }

    /** Returns the heap size of the stages, and of the changes that a sandbox hides. */
    private long stageBytes() {
        return sandbox == null
                ? deferred.stageBytes()
                : sandbox.real.deferred.stageBytes() + sandbox.real.changes.bytes();
    }

    public RowEvaluator evaluator() {
        return evaluator;
    }

    public ConstraintModes constraintModes() {
        return constraintModes;
    }

    public void setConstraintModes(ConstraintModes modes) {
        constraintModes = modes;
    }

    /** Returns a view for DDL, which takes no locks and supports only scans of the stored rows. */
    public VersionReadView viewOf(DatabaseVersion version) {
        return new VersionReadView(
                version,
                viewCatalog(version, version.usableCatalog()),
                changes().writeSet(),
                changes.writeSet().isEmpty() ? VersionReadView.NO_INDEXES : this,
                reads);
    }

    /** Returns a writing statement's view, which rejects stale tables so that a backfill or copy misses no row. */
    public VersionReadView viewForWriting(DatabaseVersion version) {
        return guardedView(version, staleTables);
    }

    public VersionReadView viewForReading(DatabaseVersion version) {
        return guardedView(version, Set.of());
    }

    private VersionReadView guardedView(DatabaseVersion version, Set<Long> stale) {
        WriteSet writeSet = changes().writeSet();
        boolean hasDdl = !changes.catalogChanges().isEmpty();
        Catalog declared = version.catalog();
        Catalog catalog = hasDdl ? viewCatalog(version, version.usableCatalog()) : version.usableCatalog();
        Catalog newest = snapshot == null ? declared : context.pipeline.tip().catalog();
        if (firstCatalog != null && (firstCatalog != declared || newest != declared)) {
            catalog = orSandbox(catalogs().read).withUncheckedKeys(catalog, declared, firstCatalog, newest, writeSet);
        }
        return new VersionReadView(
                version,
                catalog,
                writeSet,
                writeSet.isEmpty() ? VersionReadView.NO_INDEXES : this,
                reads,
                stale,
                hasDdl || deferred != DeferredWork.NONE ? bases() : null,
                opened);
    }

    private TableBases bases() {
        return new TableBases(changes, deferred, recorder() == null);
    }

    /** Returns the recorder of the running statement or of an enclosing one, whose jobs may not be ready. */
    public @Nullable WorkRecorder recorder() {
        for (StatementFrame running = frame; running != null; running = running.outer) {
            if (running.recorder != null) {
                return running.recorder;
            }
        }
        return null;
    }

    /** Returns whether the running statement is only being explained. */
    public boolean isExplaining() {
        WorkRecorder recorder = recorder();
        return recorder != null && recorder.explains();
    }

    /** Returns the IDs of the tables, views, sequences and types whose writers the transaction excludes. */
    public Stream<Long> exclusiveObjectIds() {
        return exclusiveTables.stream().filter(id -> context.locks.holds(owner, LockKey.table(id), LockMode.SHARE));
    }

    /** Returns the version for an attempt to run a writing statement. A READ COMMITTED restart reads the tip. */
    public DatabaseVersion versionForAttempt(boolean restart) {
        Objects.requireNonNull(frame).keyMovesStart = readKeyMoves();
        return restart && isolation == IsolationLevel.READ_COMMITTED ? context.pipeline.tipFor(this) : versionToRead();
    }

    /** Discards the read snapshot and returns true if the running statement has taken it. */
    public boolean discardOwnSnapshot() {
        boolean ownsSnapshot = frame != null && frame.ownsSnapshot;
        if (ownsSnapshot) {
            discardSnapshot();
        }
        return ownsSnapshot;
    }

    private void discardSnapshot() {
        snapshot = null;
        if (reads != null) {
            reads.close();
        }
    }

    void addStaleTable(long tableId) {
        staleTables = new HashSet<>(staleTables);
        staleTables.add(tableId);
    }

    public void addExclusiveTable(long tableId) {
        if (exclusiveTables.isEmpty()) {
            exclusiveTables = new HashSet<>();
        }
        exclusiveTables.add(tableId);
        if (frame != null) {
            frame.hasExcludedWriters = true;
        }
        migration.afterLock(tableId, false);
    }

    @Nullable
    SoftReference<KeyMoves.Node> keyMovesStart() {
        return frame == null ? null : frame.keyMovesStart;
    }

    /** Returns whether a row of the read snapshot may since have been deleted or given another primary key. */
    public boolean mayHaveMoved(LockKey row) {
        return snapshotMoves == null || snapshotMoves.mayHaveMoved(row);
    }

    /** Records simultaneous primary key changes, as a map from each row to its new key. */
    public void addKeyMoves(Map<LockKey, byte[]> newKeys) {
        boolean isNew = false;
        for (LockKey key : newKeys.keySet()) {
            if (key.kind() != LockKey.Kind.TABLE) {
                isNew = true;
                break;
            }
            if (!isBulkMoveLogged(key)) {
                bulkMoves = bulkMoves.with(key.objectId(), keyMoves.size());
                isNew = true;
            }
        }
        if (isNew) {
            ownKeyMoves().add(newKeys);
            keyMoveBytes += KEY_MOVE_BYTES * (newKeys.size() + 2);
        }
    }

    private boolean isBulkMoveLogged(LockKey table) {
        Integer position = bulkMoves.get(table.objectId());
        return position != null
                && position < keyMoves.size()
                && keyMoves.get(position).containsKey(table);
    }

    /** Starts following the rows of a cursor that is about to choose its read version. */
    public RowTracker trackRows() {
        tracksRows = true;
        return new RowTracker(this, readKeyMoves(), ownKeyMoves());
    }

    /** Returns the current start of the log, which stays valid until the transaction ends. */
    private SoftReference<KeyMoves.Node> readKeyMoves() {
        if (keyMovesEpoch == null) {
            keyMovesEpoch = context.keyMoves.pin();
        }
        return keyMovesEpoch.start();
    }

    private List<Map<LockKey, byte[]>> ownKeyMoves() {
        if (keyMoves == NO_MOVES) {
            keyMoves = new ArrayList<>();
        }
        return keyMoves;
    }

    /** Returns how often a rollback to a savepoint or a restart has released locks. */
    long lockReleases() {
        return lockReleases;
    }

    public boolean tracksRows() {
        return tracksRows;
    }

    /** Announces a prepared commit to the statements that wait for its locks. Must precede their release. */
    public void afterPrepare(PendingCommit commit) {
        if (!exclusiveTables.isEmpty()) {
            context.exclusiveCommits.add(exclusiveTables, commit.csn());
        }
    }

    /** Logs the key moves. A cursor follows rows without locking them, and needs all moves that its view includes. */
    @Override
    protected void beforeVisible(PendingCommit commit) {
        if (migration.isActive()) {
            ReplacedRoutines.beforeVisible(this, exclusiveTables);
        }
        if (!keyMoves.isEmpty()) {
            context.keyMoves.append(keyMoves, commit);
        }
    }

    /** Returns the version that a new statement reads. The first call takes the read snapshot, if any. */
    public DatabaseVersion versionToRead() {
        if (isolation == IsolationLevel.READ_COMMITTED) {
            return newestToRead();
        }
        DatabaseVersion version = snapshot;
        if (version == null) {
            SoftReference<KeyMoves.Node> start = readOnly ? null : readKeyMoves();
            version = context.pipeline.confirmed();
            setSnapshot(version);
            snapshotMoves = readOnly ? null : context.keyMoves.new Reader(start, version.csn());
        }
        return version;
    }

    /** Sets the read snapshot. Without the key moves since then, any changed row counts as moved. */
    public void setSnapshot(DatabaseVersion version) {
        snapshot = version;
        reads = isolation == IsolationLevel.SERIALIZABLE && !readOnly ? new ReadSet(version) : null;
    }

    /** Returns the confirmed version, or the prepared version that the changes are based on if that is newer. */
    public DatabaseVersion newestToRead() {
        DatabaseVersion prepared = owner.requiredCsn() == 0 ? minimumVersion : minimumVersion();
        DatabaseVersion confirmed = context.pipeline.confirmed();
        if (prepared != null && prepared.csn() > confirmed.csn()) {
            return prepared;
        }
        minimumVersion = null;
        return confirmed;
    }

    /** Ensures that later READ COMMITTED statements read this version or a newer one, because changes depend on it. */
    public void advanceReadVersion(DatabaseVersion version) {
        if (isolation == IsolationLevel.READ_COMMITTED
                && version.csn() > newestToRead().csn()) {
            minimumVersion = version;
        }
    }

    /**
     * Returns the catalog of a version with this transaction's changes. An index that the transaction creates or
     * rebuilds is marked as building unless it has the entries for the rows of that version.
     */
    public Catalog viewCatalog(DatabaseVersion version) {
        return viewCatalog(version, version.catalog());
    }

    private Catalog viewCatalog(DatabaseVersion version, Catalog base) {
        if (changes.catalogChanges().isEmpty()) {
            return base;
        }

        TableBases bases = bases();
        DatabaseVersion tip = context.pipeline.tip();
        return orSandbox(catalogs().read)
                .readable(
                        version.catalog(),
                        base,
                        changes.catalogChanges(),
                        id -> bases.hasEntries(version, tip, id.tableId(), id.indexId()));
    }

    /** Returns the tip's catalog with this transaction's changes. */
    public Catalog withOwnChanges(Catalog tip) {
        if (changes.catalogChanges().isEmpty()) {
            return tip;
        }

        return orSandbox(catalogs().tip).of(tip, changes.catalogChanges());
    }

    /** Returns the tip's catalog with the changes up to a mark. */
    public Catalog withChangesUpTo(Mark mark, Catalog tip) {
        return catalogs().earlier.of(tip, mark.changes().catalogChanges());
    }

    private ChangedCatalog orSandbox(ChangedCatalog cache) {
        return sandbox == null ? cache : catalogs().earlier;
    }

    /** @param earlier for sandboxes and marks, whose earlier changes would keep invalidating the other two */
    private record CatalogCaches(ChangedCatalog read, ChangedCatalog tip, ChangedCatalog earlier) {}

    private CatalogCaches catalogs() {
        if (catalogs == null) {
            catalogs = new CatalogCaches(new ChangedCatalog(), new ChangedCatalog(), new ChangedCatalog());
        }
        return catalogs;
    }

    /** Replaces the changes. Throws OUT_OF_MEMORY, without any effect, if they exceed the memory limit. */
    public void setChanges(Changes changed) {
        if (batch != null) {
            throw TarnException.internal("changes lack the latest rows");
        }
        memory.ensureReserved(bytesInStatement(changed));
        changes = changed;
    }

    /** Returns the memory in use, including overwritten rows, which are retained until the statement ends. */
    private long bytesInStatement(Changes changed) {
        WriteSet before = frame == null ? WriteSet.EMPTY : frame.retained.writeSet();
        WriteSet now = changed.writeSet();
        long bytesBefore = before.bytes();
        long replaced = bytesBefore == 0 ? 0 : bytesBefore + now.writtenBytes() - before.writtenBytes() - now.bytes();
        return changed.bytes() + Math.max(0, Math.min(bytesBefore, replaced)) + lockBytes() + eventBytes + stageBytes();
    }

    /** Accounts for the trigger events of the running statement until it ends. Throws OUT_OF_MEMORY. */
    public void setEventBytes(long bytes) {
        eventBytes += bytes - Objects.requireNonNull(frame).eventBytes;
        frame.eventBytes = bytes;
        reserveMemory(0);
    }

    /** Returns a number that orders the transaction's deferred trigger events. */
    public long nextEventNumber() {
        return ++lastEventNumber;
    }

    long lockBytes() {
        return owner.heldCount() * LOCK_BYTES + keyMoveBytes;
    }

    /** Reserves memory for the current changes and locks plus {@code extraBytes}. Throws OUT_OF_MEMORY. */
    public void reserveMemory(long extraBytes) {
        memory.ensureReserved(bytesInStatement(changes) + (batch == null ? 0 : batch.heapBytes()) + extraBytes);
    }

    /** Reserves memory for the index entries that the commit creates in memory tables. Throws OUT_OF_MEMORY. */
    public void reserveIndexEntries() {
        DatabaseVersion tip = context.pipeline.tip();
        Catalog catalog = withOwnChanges(tip.catalog());
        WriteSet rows = changes().writeSet();
        long bytes = 0;
        for (int i = 0; i < rows.tableCount(); i++) {
            TableDef table = catalog.table(rows.tableId(i));
            if (table != null && table.engine() == TableEngine.MEMORY) {
                LargeValues values = rows.baseIn(tip, table.id()).largeValues();
                for (IndexEntries index : table.entries()) {
                    bytes += entryBytes(index, values.attach(table, rows.changes(i), index::reads));
                    reserveMemory(bytes);
                }
            }
        }
    }

    private static long entryBytes(IndexEntries index, SortedStore rows) {
        long bytes = 0;
        for (Cursor<byte[]> row = rows.cursor(KeyRange.all()); row.next(); ) {
            KeyDictionary keys = index.keysIfComputable(row.value() == WriteSet.DELETED ? null : row.value());
            for (int i = 0; i < keys.size(); i++) {
                bytes += INDEX_ENTRY_BYTES
                        + keys.get(i).length
                        + row.key().length
                        + index.value(row.value(), row.key()).length;
            }
        }
        return bytes;
    }

    /**
     * Sets {@link #firstCatalog} unless it is set. Call this before reading the definition that a row is written
     * for, because the commit checks only the constraints that are newer than that catalog.
     */
    public void beforeRowChange() {
        if (firstCatalog == null) {
            firstCatalog = context.pipeline.tipFor(this).catalog();
        }
    }

    public SessionActivity activity() {
        return activity;
    }

    /** Sets the recorder of row changes, and of the searches for foreign keys and ON CONFLICT. */
    public void setActivity(SessionActivity activity) {
        this.activity = activity;
    }

    /** Sets an action that runs for each row change, including referential actions. Its errors fail the statement. */
    public void setWriteListener(@Nullable Runnable listener) {
        writeListener = listener;
    }

    /** Reports a row that a statement is about to write, or that ON CONFLICT skips. */
    public void onRowWrite() {
        if (writeListener != null) {
            writeListener.run();
        }
    }

    /** Returns a row with a stamp that identifies the transaction and the running statement. */
    public byte[] stamp(TableDef table, byte[] row) {
        return stamp(table, row, statementNumber());
    }

    /** Returns a row with the stamp of one of the transaction's statements. */
    public byte[] stamp(TableDef table, byte[] row, long statementNumber) {
        return table.layout().stamp(row, id().epoch(), id().number(), statementNumber);
    }

    /** Returns the size of the running statement's stamp. */
    public int stampBytes() {
        return RowLayout.stampBytes(id().epoch(), id().number(), statementNumber());
    }

    public long statementNumber() {
        return frame == null ? statementCount : frame.number;
    }

    @Override
    public SortSpace sorts() {
        return context.sorts;
    }

    LockEscalation escalation() {
        if (escalation == null) {
            escalation = new LockEscalation();
        }
        return escalation;
    }

    /** Releases the locks that were acquired after the first {@code count}. */
    public void releaseLocksAfter(int count) {
        if (owner.heldCount() > count) {
            if (escalation != null) {
                escalation.forgetAfter(count);
            }
            context.locks.releaseAfter(owner, count);
            context.group.unlockReleased(this);
            lockReleases++;
        }
    }

    /** Returns the location for temporary files that are deleted when the running statement or the commit ends. */
    SortFiles statementFiles() {
        SortFiles files = frame == null ? commitFiles : frame.files;
        if (files == null) {
            files = context.sorts.files().newGroup(bytes -> {});
            if (frame == null) {
                commitFiles = files;
            } else {
                frame.files = files;
            }
        }
        return files;
    }

    /** The state that a failed statement or a rollback to a savepoint restores, apart from locks. */
    public static sealed class Mark permits StatementFrame {
        /** The state of a new transaction. */
        public static final Mark START = new Mark();

        private final Changes changes;
        private final DeferredWork deferred;
        private final ConstraintModes constraintModes;
        private final int notificationCount;
        private final int keyMoveCount;
        private final long keyMoveBytes;

        private Mark() {
            this.changes = Changes.NONE;
            this.deferred = DeferredWork.NONE;
            this.constraintModes = ConstraintModes.INITIAL;
            this.notificationCount = 0;
            this.keyMoveCount = 0;
            this.keyMoveBytes = 0;
        }

        Mark(TransactionState state) {
            this.changes = state.changes();
            this.deferred = state.deferred;
            this.constraintModes = state.constraintModes;
            this.notificationCount = state.notifications == null ? 0 : state.notifications.size();
            this.keyMoveCount = state.keyMoves.size();
            this.keyMoveBytes = state.keyMoveBytes;
        }

        public final Changes changes() {
            return changes;
        }

        public final DeferredWork deferred() {
            return deferred;
        }
    }

    public Mark mark() {
        return new Mark(this);
    }

    /** Restores an earlier state without adjusting the memory reservation. */
    public void restore(Mark earlier) {
        changes = earlier.changes;
        discardBatch();
        deferred = earlier.deferred;
        if (sandbox == null) {
            setPendingDdl(changes.catalogChanges());
        }
        constraintModes = earlier.constraintModes;
        ownKeyMoves().subList(earlier.keyMoveCount, keyMoves.size()).clear();
        keyMoveBytes = earlier.keyMoveBytes;
        if (notifications != null) {
            notifications.truncate(earlier.notificationCount);
        }
    }

    /**
     * Registers the catalog changes since a mark, so that no online build can invalidate them before the commit.
     *
     * @throws TarnException SCHEMA_CHANGED if a build that has already started conflicts with them, or
     *     OBJECT_IN_USE if they conflict with an online ALTER TABLE
     */
    public void protectDdl(Mark since) {
        context.pipeline.underLatch(() -> {
            Catalog tip = context.pipeline.tipFor(this).catalog();
            changes.requireUnreferenced(
                    withOwnChanges(tip), since.changes.catalogChanges().size());
            checkJobConflicts(tip);
            setPendingDdl(changes.catalogChanges());
        });
    }

    /** Throws OBJECT_IN_USE if this transaction's changes to the tip's catalog affect a job. */
    public void checkJobConflicts(Catalog tip) {
        JobConflicts.check(tip, withOwnChanges(tip));
    }

    /**
     * Records an effect that a rollback does not undo.
     *
     * @param onlyGaps whether repeating the effect would only leave gaps in a sequence
     */
    public void onSideEffect(boolean onlyGaps) {
        sideEffects++;
        lastingSideEffects += onlyGaps ? 0 : 1;
    }

    /** Returns the number of side effects other than gaps in sequences. */
    public int lastingSideEffects() {
        return lastingSideEffects;
    }

    public int sideEffects() {
        return sideEffects;
    }

    /** Returns whether a statement is running, as opposed to a commit or a cursor. */
    boolean isInStatement() {
        return statementLockCount() >= 0;
    }

    int statementLockCount() {
        return frame == null ? -1 : frame.lockCount;
    }

    /** Returns the innermost running statement or cursor, or null. */
    public @Nullable StatementFrame frame() {
        return frame;
    }

    /** Pushes a frame. Throws STATEMENT_TOO_COMPLEX if the stack is too deep. */
    public StatementFrame beginStatement(String sql, Cancellation cancellation, boolean isCursor) {
        frame = new StatementFrame(this, statementCount++, sql, cancellation, isCursor);
        owner.setStatement(sql);
        return frame;
    }

    /** Pops the innermost frame and deletes its temporary files. */
    public void endStatement(StatementFrame ended) {
        frame = ended.outer;
        eventBytes -= ended.eventBytes;
        if (ended.files != null) {
            ended.files.deleteAll();
        }
        if (ended.outer == null) {
            trimMemory();
        } else {
            owner.setStatement(ended.outer.sql);
        }
    }

    /** Shrinks the memory reservation to the size of the current changes and locks. */
    public void trimMemory() {
        memory.shrinkTo(changes.bytes() + lockBytes() + stageBytes());
    }

    /** Releases the memory of a transaction that has ended. */
    public void releaseMemory() {
        memory.release();
        if (keyMovesEpoch != null) {
            keyMovesEpoch.unpin();
            keyMovesEpoch = null;
        }
        if (!keyMoves.isEmpty()) {
            keyMoves.clear();
            context.keyMoves.trim();
        }
    }

    /** Drops the changes and the read snapshot. Memory stays reserved, because a prepared commit still uses it. */
    public void clear() {
        if (commitFiles != null) {
            commitFiles.deleteAll();
        }
        changes = Changes.NONE;
        discardBatch();
        deferred = DeferredWork.NONE;
        owner.takeRequiredCsn();
        minimumVersion = null;
        discardSnapshot();
    }
}
