package org.tarndb.txn.statement;

import java.lang.ref.SoftReference;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.IndexEvaluator;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.codec.RowLayout;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.sort.SortFiles;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.activity.SessionActivity;
import org.tarndb.txn.capture.Operations;
import org.tarndb.txn.commit.ActiveTransaction;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.commit.PendingCommit;
import org.tarndb.txn.ddl.BlockingRequiredException;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.ddl.JobConflicts;
import org.tarndb.txn.index.SortSpace;
import org.tarndb.txn.isolation.IsolationLevel;
import org.tarndb.txn.memory.TransactionMemory;
import org.tarndb.txn.notify.NotificationQueue;
import org.tarndb.txn.shared.DatabaseContext;
import org.tarndb.txn.shared.KeyMoves;
import org.tarndb.txn.view.WriteSet;
import org.tarndb.txn.view.WriteSetIndexes;

/**
 * The changes of a transaction in progress, with their memory reservation and the stack of statements that can roll
 * them back. {@link ReadViews} has the versions that it reads, and {@link TransactionOwner} its locks. Not thread-safe,
 * but monitoring may read stale values from other threads.
 */
public final class TransactionState extends ActiveTransaction implements WriteSetIndexes.Source {
    /** The estimated heap size of a lock, including its key and its pending constraint check. */
    static final long LOCK_BYTES = 256;

    private final DatabaseContext context;
    private SortSpace sorts;
    private final TransactionOwner owner;
    private IsolationLevel isolation;
    private final boolean readOnly;
    private volatile boolean becameReadOnly;
    private final RowEvaluator evaluator;
    private @Nullable WriteSetIndexes writeSetIndexes;

    private final TransactionMemory memory;
    private final ReadViews views = new ReadViews(this);
    private final OpenedObjects opened = new OpenedObjects(this);
    private MigrationHooks migration = MigrationHooks.NONE;
    /** The changes without the {@link #batch}. */
    private Changes changes = Changes.NONE;

    private Operations operations = Operations.NONE;

    /** The latest row changes of the running statement, which are all in one table. */
    private WriteSet.@Nullable Editor batch;

    private DeferredWork deferred = DeferredWork.NONE;
    private @Nullable Sandbox sandbox;
    private ConstraintModes constraintModes = ConstraintModes.INITIAL;
    private long statementCount;
    /** The innermost running statement, or null between statements. */
    private @Nullable StatementFrame frame;

    private SessionActivity activity = SessionActivity.NONE;
    private @Nullable Runnable writeListener;
    private @Nullable SortFiles commitFiles;

    private @Nullable OwnKeyMoves keyMoves;
    private NotificationQueue.@Nullable Batch notifications;

    // These two are only tested for changes, so they may overflow.
    private int sideEffects;
    private int lastingSideEffects;
    private long lastEventNumber;

    /** The sum of the running statements' {@link StatementFrame#eventBytes}. */
    private long eventBytes;

    private @Nullable TableDef rewrittenTable;

    public TransactionState(
            DatabaseContext context, IsolationLevel isolation, boolean readOnly, RowEvaluator evaluator) {
        super(context.nextTransactionId());
        this.context = context;
        this.sorts = context.sorts;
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

    public ReadViews views() {
        return views;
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
        views.readNewestVersions();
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

    public long startNanos() {
        return owner.startNanos();
    }

    @Override
    public @Nullable DatabaseVersion snapshot() {
        return views.snapshot();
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
                    sorts, this::throwIfStatementCancelled, () -> openIndexEvaluator(cancellation()));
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

    /** Returns the operations that have been recorded for change streams. */
    public Operations operations() {
        return operations;
    }

    void setOperations(Operations changed) {
        operations = changed;
        reserveMemory(0);
    }

    /** Returns the changes, possibly without the latest rows of a running statement. Thread-safe. */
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

    /** Returns the limits of the running statement, or null unless a stage runs it. */
    public @Nullable Sandbox sandbox() {
        return sandbox;
    }

    public boolean isInSandbox() {
        return sandbox != null;
    }

    /** Throws {@link BlockingRequiredException} if a statement in a sandbox must not use a table. */
    public void checkSandbox(SchemaObject table, boolean writes) {
        if (sandbox != null) {
            sandbox.check(frame, changes.writeSet(), table, writes);
        }
    }

    /** Returns the heap size of the stages, and of the changes that a sandbox hides. */
    private long stageBytes() {
        return sandbox == null ? deferred.stageBytes() : sandbox.hiddenBytes();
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

    @Nullable
    SoftReference<KeyMoves.Node> keyMovesStart() {
        return frame == null ? null : frame.keyMovesStart;
    }

    /** Starts following the rows of a cursor that is about to choose its read version. */
    public RowTracker trackRows() {
        return new RowTracker(this, views.readKeyMoves(), keyMoves().track());
    }

    public OwnKeyMoves keyMoves() {
        if (keyMoves == null) {
            keyMoves = new OwnKeyMoves();
        }
        return keyMoves;
    }

    public ChangedKeys changedKeys() {
        return keyMoves().changedKeys();
    }

    /** Returns the changes of the commit with its {@link ChangedKeys}. */
    public Changes withChangedKeys(Changes committed) {
        return keyMoves == null ? committed : keyMoves.withChangedKeys(committed);
    }

    /** Logs the key moves. A cursor follows rows without locking them, and needs all moves that its view includes. */
    @Override
    protected void beforeVisible(PendingCommit commit) {
        if (migration.isActive()) {
            ReplacedRoutines.beforeVisible(this, owner.exclusiveTables());
        }
        if (keyMoves != null) {
            keyMoves.appendTo(context.keyMoves, commit);
        }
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
        return changed.bytes()
                + Math.max(0, Math.min(bytesBefore, replaced))
                + lockBytes()
                + eventBytes
                + stageBytes()
                + operations.heapBytes();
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
        return owner.heldCount() * LOCK_BYTES + (keyMoves == null ? 0 : keyMoves.heapBytes());
    }

    /** Reserves memory for the current changes and locks plus {@code extraBytes}. Throws OUT_OF_MEMORY. */
    public void reserveMemory(long extraBytes) {
        memory.ensureReserved(bytesInStatement(changes) + (batch == null ? 0 : batch.heapBytes()) + extraBytes);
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
        return table.layout().stamp(row, startId().epoch(), startId().number(), statementNumber);
    }

    /** Returns the size of the running statement's stamp. */
    public int stampBytes() {
        return RowLayout.stampBytes(startId().epoch(), startId().number(), statementNumber());
    }

    public long statementNumber() {
        return frame == null ? statementCount : frame.number;
    }

    @Override
    public SortSpace sorts() {
        return sorts;
    }

    /** Limits the workers of later loads, index builds and their sorts. */
    public void setMaxWorkers(int limit) {
        sorts = context.sorts.withMaxWorkers(limit);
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
        private final Operations operations;
        private final DeferredWork deferred;
        private final ConstraintModes constraintModes;
        private final int notificationCount;
        private final int keyMoveCount;

        private Mark() {
            this.changes = Changes.NONE;
            this.operations = Operations.NONE;
            this.deferred = DeferredWork.NONE;
            this.constraintModes = ConstraintModes.INITIAL;
            this.notificationCount = 0;
            this.keyMoveCount = 0;
        }

        Mark(TransactionState state) {
            this.changes = state.changes();
            this.operations = state.operations;
            this.deferred = state.deferred;
            this.constraintModes = state.constraintModes;
            this.notificationCount = state.notifications == null ? 0 : state.notifications.size();
            this.keyMoveCount = state.keyMoves == null ? 0 : state.keyMoves.batchCount();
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
        operations = earlier.operations;
        discardBatch();
        deferred = earlier.deferred;
        if (sandbox == null) {
            setPendingDdl(changes.catalogChanges());
        }
        constraintModes = earlier.constraintModes;
        if (keyMoves != null) {
            keyMoves.truncate(earlier.keyMoveCount);
        }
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
                    views.withOwnChanges(tip), since.changes.catalogChanges().size());
            checkJobConflicts(tip);
            setPendingDdl(changes.catalogChanges());
        });
    }

    /** Throws OBJECT_IN_USE if this transaction's changes to the tip's catalog affect a job. */
    public void checkJobConflicts(Catalog tip) {
        JobConflicts.check(tip, views.withOwnChanges(tip));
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
        views.unpinKeyMoves();
        if (keyMoves != null) {
            keyMoves.release(context.keyMoves);
        }
    }

    /** Drops the changes and the read snapshot. Memory stays reserved, because a prepared commit still uses it. */
    public void clear() {
        if (commitFiles != null) {
            commitFiles.deleteAll();
        }
        changes = Changes.NONE;
        operations = Operations.NONE;
        discardBatch();
        deferred = DeferredWork.NONE;
        views.clear();
    }
}
