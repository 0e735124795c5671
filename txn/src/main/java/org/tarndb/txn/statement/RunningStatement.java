package org.tarndb.txn.statement;

import java.io.Reader;
import java.lang.ref.SoftReference;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ForeignKeyReference;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.RowText;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TableEngine;
import org.tarndb.storage.catalog.TypeDef;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.Signal;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.sort.SpillQueue;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreEditor;
import org.tarndb.storage.tree.IdMap;
import org.tarndb.storage.tree.Keys;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.IndexVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.commit.PendingCommit;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.ddl.CatalogLocks;
import org.tarndb.txn.ddl.DdlLocks;
import org.tarndb.txn.index.SortSpace;
import org.tarndb.txn.isolation.IsolationLevel;
import org.tarndb.txn.lock.LockInfo;
import org.tarndb.txn.lock.LockKey;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.lock.LockOwner;
import org.tarndb.txn.lock.LockTable;
import org.tarndb.txn.lock.LockWait;
import org.tarndb.txn.view.WriteSet;

/**
 * The services that row operations and DDL share during one execution of a statement: locking, waiting for prepared
 * commits, and access to the newest catalog. Waits end when the statement is canceled or the transaction is aborted.
 * Not thread-safe.
 */
public final class RunningStatement {
    private static final TableDef[] NO_TABLES = {};
    private static final int BATCHES_PER_SPILL = 8;
    private static final int LOCKS_PER_RESERVATION = 16;
    private static final int SEARCHES_BEFORE_BOUND = 16;
    private static final long INDEX_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long PARTIAL_LOCK_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(25);

    private final TransactionState transaction;
    private final Cancellation cancellation;
    private final DatabaseVersion readVersion;
    private final Changes changesAtStart;
    private final long sideEffectsAtStart;
    private final long lastingSideEffectsAtStart;
    private final @Nullable SoftReference<KeyMoves.Node> keyMovesStart;
    private final StatementValues values = new StatementValues(this);
    private KeyMoves.@Nullable Reader keyMoves;
    private LongPredicate tablesInUse = id -> false;
    private @Nullable Set<Long> tablesLockedAgainstWriters;
    private @Nullable DdlRecorder recorder;

    private long batchBytes;

    // The store that rowIn has last searched. The new keys of a load usually lie above all of its keys.
    private @Nullable SortedStore searched;
    private long searches;
    private byte @Nullable [] searchedBound;

    private boolean allowsOuterUse;

    /** Whether the statement is in a table wait that a restart can resolve. Stays true if the wait fails. */
    private boolean isInRestartableWait;

    private IdMap<TableDef> outdatedPartitions = IdMap.empty();
    private boolean dropsConcurrently;
    private boolean definesTemporaryObject;
    /** The definitions that {@link #lockForWriting} has accepted, apart from {@link #unchangedTable}. */
    private TableDef[] lockedTables = NO_TABLES;
    /** A locked table, and a catalog in which its definition is still the plan's. This saves lookups for each row. */
    private @Nullable TableDef unchangedTable;

    private @Nullable Catalog unchangedIn;
    /** The transaction's number of locks after the statement locked its tables, or -1 if it acquired none. */
    private int lockCountAfterTables = -1;

    /** The tip's catalog when the statement first locked a table for writing. */
    private @Nullable Catalog firstWriteCatalog;

    public RunningStatement(TransactionState transaction, DatabaseVersion readVersion, Cancellation cancellation) {
        this.transaction = transaction;
        this.cancellation = cancellation;
        this.readVersion = readVersion;
        this.changesAtStart = transaction.changes();
        this.sideEffectsAtStart = transaction.sideEffects();
        this.lastingSideEffectsAtStart = transaction.lastingSideEffects();
        this.keyMovesStart = transaction.keyMovesStart();
    }

    /** Makes the rest of the statement record its passes over rows and defer its locks. */
    public DdlRecorder record(boolean explains) {
        recorder = new DdlRecorder(this, explains);
        Objects.requireNonNull(transaction.frame()).recorder = recorder;
        return recorder;
    }

    /** Returns the recorder, or null if DDL takes effect directly. */
    public @Nullable DdlRecorder recorder() {
        return recorder;
    }

    /** Returns whether the statement has left the lock on an object to the cut-over, or is only being explained. */
    public boolean defers(long objectId) {
        return recorder != null
                && (recorder.explains() || transaction.deferred().covers(objectId));
    }

    public TransactionState transaction() {
        return transaction;
    }

    public StatementValues values() {
        return values;
    }

    public Cancellation cancellation() {
        return cancellation;
    }

    /** Returns the version that the statement reads. */
    public DatabaseVersion readVersion() {
        return readVersion;
    }

    /** Returns the transaction's changes so far, including those of this statement. */
    public Changes changes() {
        return transaction.changes();
    }

    /** Returns the newest catalog without this statement's changes, or null if it is that of the read version. */
    public @Nullable Catalog concurrentCatalog() {
        Catalog newest = tip().catalog();
        return newest == readVersion.catalog() ? null : changesAtStart.applyTo(newest);
    }

    /** Returns the newest confirmed version. */
    public DatabaseVersion confirmed() {
        return transaction.context().pipeline.confirmed();
    }

    /** Returns the newest prepared version. The transaction is aborted if that version rolls back. */
    public DatabaseVersion tip() {
        return recorder != null && recorder.explains()
                ? recorder.startVersion
                : transaction.context().pipeline.tipFor(transaction);
    }

    /**
     * Locks a table for row changes and returns its definition in the tip, which may have other indexes (rule S3).
     *
     * <p>The first call for a table restarts a READ COMMITTED statement whose read version predates a transaction that
     * excluded the table's writers. At higher levels, it throws SCHEMA_CHANGED if the definition has changed.
     */
    public TableDef lockForWriting(TableDef planned) {
        if (isUnchanged(planned)) {
            return planned;
        }
        if (firstWriteCatalog != null && isLocked(planned)) {
            return requireSameRowRules(planned);
        }
        if (transaction.isInSandbox()) {
            transaction.checkSandbox(planned, true);
        }
        boolean isCurrent = lockBeforeReading(planned.id(), LockMode.ROW_EXCLUSIVE);
        transaction.beforeRowChange();
        if (firstWriteCatalog == null) {
            firstWriteCatalog = transaction.context().pipeline.tip().catalog();
        }
        Catalog catalog = catalog();
        TableDef current =
                catalog.table(planned.id()) == planned ? planned : requireUnaltered(planned); // Invariant I10
        if (current != planned && !keepsLabels(planned, current)) {
            throw concurrentAlteration(planned);
        }
        if (!isCurrent && mayChangeReadVersion()) {
            throw StatementRestart.INSTANCE;
        }
        if (current == planned && unchangedIn == null) {
            unchangedTable = planned;
            unchangedIn = catalog;
        } else {
            lockedTables = Arrays.copyOf(lockedTables, lockedTables.length + 1);
            lockedTables[lockedTables.length - 1] = planned;
        }
        return current;
    }

    /** Returns the current definition of a table that the statement has already locked. */
    private TableDef requireSameRowRules(TableDef planned) {
        TableDef current = catalog().table(planned.id());
        // Invariant I9. Only a cursor can outlast its own transaction's DDL, unless that changes triggers.
        if (current == null || !current.hasSameRowRules(planned)) {
            throwIfCancelled();
            throw new TarnException(
                    ErrorCode.OBJECT_IN_USE, planned.describe() + " was altered while a statement was using it");
        }
        return current;
    }

    /**
     * Locks a partition that is about to receive a row, and returns its newest definition. The insert reads none of its
     * rows from the read version, so the statement need not restart at READ COMMITTED.
     */
    public TableDef lockToInsert(TableDef planned) {
        transaction.checkSandbox(planned, true);
        if (!lockBeforeReading(planned.id(), LockMode.ROW_EXCLUSIVE)) {
            outdatedPartitions = outdatedPartitions.with(planned.id(), planned);
        }
        return lockForWriting(
                transaction.isolation() == IsolationLevel.READ_COMMITTED ? currentTable(planned) : planned);
    }

    /**
     * Restarts the statement if another transaction has added a foreign key since the statement began to write. A
     * referential action must apply to all rows of a statement or to none: if two rows exchanged their keys and the
     * action applied to only one, all their referencing rows would point to that row.
     *
     * @throws TarnException SERIALIZATION_FAILURE if the statement cannot restart
     */
    public void requireKnownFromFirstWrite(ForeignKeyReference reference) {
        if (firstWriteCatalog != null
                && !reference.existsIn(firstWriteCatalog)
                && reference.existsIn(tip().catalog())) {
            throw restartOr(
                    StatementRestart.ANY_VERSION,
                    new TarnException(
                                    ErrorCode.SERIALIZATION_FAILURE,
                                    "could not serialize access due to concurrent update")
                            .withDetail(
                                    "Foreign key \"" + reference.key().name() + "\" was added during the statement."));
        }
    }

    /** Restarts the statement if {@link #lockToInsert} has found its read version too old for a partition. */
    public void requireCurrent(TableDef partition) {
        if (outdatedPartitions.get(partition.id()) != null && mayChangeReadVersion()) {
            throw StatementRestart.INSTANCE;
        }
    }

    /** Returns whether a restart can choose a newer read version. A cursor never can. */
    private boolean mayChangeReadVersion() {
        return transaction.isolation() == IsolationLevel.READ_COMMITTED && transaction.isInStatement();
    }

    private boolean isLocked(TableDef planned) {
        for (TableDef locked : lockedTables) {
            if (locked == planned) {
                return true;
            }
        }
        return planned == unchangedTable;
    }

    /** Returns true if a table is locked for writing, and the catalog has certainly not changed since. */
    public boolean isUnchanged(TableDef planned) {
        // An unchanged catalog reveals nothing about the tip, so the transaction need not depend on it.
        return planned == unchangedTable
                && transaction.withOwnChanges(
                                transaction.context().pipeline.tip().catalog())
                        == unchangedIn;
    }

    /** Returns whether {@link #lockForWriting(TableDef)} has accepted a table. */
    public boolean writesTo(long tableId) {
        return (unchangedTable != null && unchangedTable.id() == tableId)
                || Arrays.stream(lockedTables).anyMatch(table -> table.id() == tableId);
    }

    /** Returns whether every enum label of a table still denotes the same value. */
    private static boolean keepsLabels(TableDef planned, TableDef current) {
        List<TypeDef> before = TypeDef.usedBy(List.of(planned.rowType()));
        List<TypeDef> after = TypeDef.usedBy(List.of(current.rowType()));
        for (int i = 0; i < before.size(); i++) {
            if (!after.get(i).definition().includes(before.get(i).definition())) {
                return false;
            }
        }
        return true;
    }

    /**
     * Locks a table or view that the statement only reads. Restarts or fails like {@link #lockForWriting(TableDef)}.
     */
    public void lockForReading(SchemaObject planned) {
        boolean isCurrent = lockBeforeReading(planned.id(), LockMode.ACCESS_SHARE);
        SchemaObject current = catalog().object(planned.id());
        if (current instanceof TableDef table
                ? !table.hasSameDefinition((TableDef) planned)
                : !planned.equals(current)) {
            throw concurrentAlteration(planned);
        }
        if (!isCurrent && mayChangeReadVersion()) {
            throw StatementRestart.INSTANCE;
        }
    }

    /**
     * Locks a table, and ensures that later statements see the commits that excluded its writers. Returns false if this
     * statement's read version may predate such a commit.
     * A mode for writing or checking rows also waits until a prepared rewrite of the table is decided.
     */
    public boolean lockBeforeReading(long tableId, LockMode mode) {
        if (mode != LockMode.ACCESS_SHARE) {
            transaction.migration().beforeRowAccess(tableId, cancellation);
        }
        int lockCount = transaction.owner().heldCount();
        lock(LockKey.table(tableId), mode, LockWait.DEFAULT);
        int newCount = transaction.owner().heldCount();
        lockCountAfterTables = transaction.hasStatementLocks() ? newCount : -1;
        boolean isCurrent = newCount == lockCount || followExclusiveCommits(tableId);
        DatabaseVersion confirmed = confirmed();
        DatabaseVersion tip = transaction.context().pipeline.tip();
        if (tip != confirmed && mode != LockMode.ACCESS_SHARE && tip.isRewrittenSince(confirmed, tableId)) {
            awaitConfirmed(tip); // Constraint checks read the confirmed version with the tip's definitions.
        }
        return isCurrent;
    }

    /** Makes later attempts read the commits that excluded a table's writers. Returns whether this one already does. */
    private boolean followExclusiveCommits(long tableId) {
        long requiredCsn = transaction.context().exclusiveCommits.requiredCsn(tableId, readVersion.csn());
        if (requiredCsn <= readVersion.csn()) {
            return true;
        }
        if (requiredCsn > confirmed().csn()) {
            transaction.advanceReadVersion(tip());
        }
        return false;
    }

    /**
     * Ensures that the later statements of a transaction miss no row of a table that it has locked exclusively. If the
     * read snapshot is too old and this statement has taken it, the statement restarts with a new one. If an earlier
     * statement has taken it, later writes that read the table fail.
     */
    public void includeNewestRows(TableDef table) {
        DatabaseVersion tip = tip();
        transaction.advanceReadVersion(tip);
        if (isStale(table, tip)) {
            if (transaction.discardOwnSnapshot()) {
                awaitConfirmed(tip);
                throw StatementRestart.INSTANCE;
            }
            transaction.addStaleTable(table.id());
        }
    }

    /** Returns whether the transaction has a read snapshot in which a table has other rows than in a version. */
    public boolean isStale(TableDef table, DatabaseVersion version) {
        return transaction.isolation() != IsolationLevel.READ_COMMITTED
                && rowsOf(readVersion, table) != rowsOf(version, table);
    }

    private static SortedStore rowsOf(DatabaseVersion version, TableDef table) {
        TableVersion found = version.table(table.id());
        return found == null ? SortedStore.empty() : found.rows();
    }

    /** Starts following a row through the primary key changes and deletions since the read version. */
    public KeyMoves.Chain keyMoves(LockKey row) {
        if (keyMoves == null) {
            keyMoves = transaction.context().keyMoves.new Reader(keyMovesStart, readVersion.csn());
        }
        // An escalated transaction records no individual key changes. A cursor that locks a partition late can have
        // missed its commit.
        if (readVersion.catalog().object(row.objectId()) instanceof TableDef table
                && table.partitionBound() != null
                && transaction.context().exclusiveCommits.requiredCsn(table.id(), readVersion.csn()) > readVersion.csn()
                && keyMoves.mayHaveMoved(LockKey.table(row.objectId()))) {
            throw restartOr(concurrentBulkChange());
        }
        KeyMoves.Chain chain = keyMoves.chainOf(row);
        if (chain == null) {
            throw restartOr(new TarnException(ErrorCode.OUT_OF_MEMORY, "out of memory")
                    .withDetail("The primary keys that other transactions changed during the statement were lost."));
        }
        return chain;
    }

    /** Creates the error for a statement that cannot restart after another transaction has changed a whole table. */
    public static TarnException concurrentBulkChange() {
        return new TarnException(ErrorCode.SERIALIZATION_FAILURE, "could not serialize access due to concurrent update")
                .withDetail("Another transaction has locked a whole table, and has altered it, deleted rows or changed "
                        + "primary keys.");
    }

    /** Returns a restart, or else the error if the statement is a cursor or a restart would repeat a side effect. */
    public RuntimeException restartOr(TarnException error) {
        return restartOr(StatementRestart.INSTANCE, error);
    }

    private RuntimeException restartOr(StatementRestart restart, TarnException error) {
        return transaction.isInStatement() && !hadSideEffects()
                ? restart
                : error.withHint(
                        error.code().isTransactionRollback() ? "Retry the transaction." : "Retry the statement.");
    }

    /** Returns whether this attempt has had an effect that a rollback does not undo. */
    public boolean hadSideEffects() {
        return transaction.sideEffects() != sideEffectsAtStart;
    }

    /** Acts like {@link #hadSideEffects}, but ignores gaps in sequences. */
    public boolean hadLastingSideEffects() {
        return transaction.lastingSideEffects() != lastingSideEffectsAtStart;
    }

    private boolean canRestartCheaply() {
        return transaction.canRestartCheaply() && !hadSideEffects();
    }

    /** Returns whether the transaction has escalated to a lock that excludes the table's other writers. */
    public boolean isOnlyWriter(TableDef table) {
        return isCovered(table, LockMode.ESCALATED_SHARE);
    }

    /** Returns whether a table lock, or the privacy of a sandbox, makes the locks on keys unnecessary. */
    private boolean isCovered(TableDef table, LockMode tableMode) {
        return transaction.isInSandbox() || transaction.escalation().covers(table, tableMode);
    }

    /** Locks a row or a unique key of a table, or the whole table instead if the transaction has too many locks. */
    public void lockKey(TableDef table, LockKey key, LockMode mode) {
        lockKey(table, key, mode, LockWait.DEFAULT);
    }

    /** Locks a key under a wait policy, and returns false if it was skipped. Only the default policy escalates. */
    public boolean lockKey(TableDef table, LockKey key, LockMode mode, LockWait wait) {
        LockEscalation escalation = transaction.escalation();
        LockMode tableMode = LockEscalation.tableMode(mode);
        return isCovered(table, tableMode)
                || (wait.rule() == LockWait.Rule.DEFAULT && escalation.escalate(this, table, tableMode))
                || lock(key, mode, wait);
    }

    /** Escalates at once, if that needs no wait and the statement would do so later, after locking many rows. */
    public void expectRowLocks(TableDef table, long rows, LockMode mode) {
        if (!transaction.isInSandbox()) {
            transaction.escalation().anticipate(this, table, LockEscalation.tableMode(mode), rows);
        }
    }

    /** Locks a key like {@link #lockKey}, unless that requires a wait for the key. */
    public boolean tryLockKey(TableDef table, LockKey key, LockMode mode) {
        LockEscalation escalation = transaction.escalation();
        LockMode tableMode = LockEscalation.tableMode(mode);
        return isCovered(table, tableMode)
                || escalation.escalate(this, table, tableMode)
                || lock(key, mode, LockWait.SKIP_LOCKED);
    }

    /**
     * Locks a row for an insert after {@link #tryLockKey} has failed. If only locking queries block that, first runs a
     * check for a duplicate.
     */
    public void waitToInsert(LockKey row, Runnable duplicateCheck) {
        int lockCount = transaction.owner().heldCount();
        if (lock(row, LockMode.KEY_CHECK, LockWait.SKIP_LOCKED)) {
            transaction.releaseLocksAfter(lockCount);
            duplicateCheck.run();
        }
        lock(row, LockMode.WRITE);
    }

    /** Returns whether the transaction holds a lock that {@link #lockKey} has acquired. */
    public boolean holdsKey(TableDef table, LockKey key, LockMode mode) {
        return isCovered(table, LockEscalation.tableMode(mode))
                || transaction.context().locks.holds(transaction.owner(), key, mode);
    }

    public void lock(LockKey key, LockMode mode) {
        lock(key, mode, LockWait.DEFAULT);
    }

    /**
     * Locks a row like {@link #lockKey}. If the statement has to wait for its first row, and another transaction then
     * needs the whole table, it releases its locks for the rest of the wait and restarts.
     */
    public boolean lockRow(TableDef table, LockKey row, LockMode mode, LockWait wait) {
        if (wait.rule() != LockWait.Rule.DEFAULT
                || transaction.owner().heldCount() != lockCountAfterTables
                || isOnlyWriter(table)
                || !canRestartCheaply()) {
            return lockKey(table, row, mode, wait);
        }
        return lock(row, mode, LockWait.SKIP_LOCKED) || awaitFirstRow(table, row, mode, wait);
    }

    private boolean awaitFirstRow(TableDef table, LockKey row, LockMode mode, LockWait wait) {
        RowWaiters.Waiter waiter = transaction.context().rowWaiters.add(table.id());
        try (Cancellation.Registration registration = waiter.dismissal().follow(cancellation)) {
            return await(row, mode, wait, waiter.dismissal());
        } catch (TarnException e) {
            if (e.code() != ErrorCode.LOCK_NOT_AVAILABLE) {
                throw e;
            }
            transaction.releaseStatementLocks();
        } finally {
            transaction.context().rowWaiters.remove(waiter);
        }
        lock(row, mode);
        transaction.releaseStatementLocks();
        throw StatementRestart.ANY_VERSION;
    }

    /**
     * Locks the {@linkplain CatalogLocks#ofDependents dependents} of an object. The holder may still need the object
     * itself, as for its cut-over, so a statement that has to wait releases its locks first and then restarts.
     */
    public void lockDependents(long objectId, LockMode mode) {
        LockKey key = CatalogLocks.ofDependents(objectId);
        if (canRestartCheaply() && !lock(key, mode, LockWait.SKIP_LOCKED)) {
            transaction.releaseStatementLocks();
            lock(key, mode);
            throw StatementRestart.ANY_VERSION;
        }
        lock(key, mode);
    }

    /** Returns whether an error is a conflict that {@link #undoAndWait} and a restart may resolve. */
    public boolean canRestartAfter(TarnException error) {
        return error.code() == ErrorCode.MIGRATION_CONFLICT
                ? canRestartAfterConflict()
                : error.code() == ErrorCode.DEADLOCK_DETECTED && isInRestartableWait;
    }

    private boolean canRestartAfterConflict() {
        return mayChangeReadVersion()
                && Objects.requireNonNull(transaction.frame()).isOutermost()
                && !hadLastingSideEffects();
    }

    /**
     * Undoes a statement that has lost a conflict, releases its locks, and waits for the other transaction.
     * Returns whether the statement can now have another outcome, and false after the lock timeout.
     */
    public boolean undoAndWait(Runnable undo) {
        LockTable locks = transaction.context().locks;
        TransactionOwner owner = transaction.owner();
        LockInfo lost = owner.takeLostRequest();
        // A migration holds the lock on the dependents of each table for which it has a job.
        List<LockKey> jobs = catalog().tablesWithJobs().stream()
                .filter(table -> locks.holds(owner, LockKey.table(table.id()), LockMode.ACCESS_SHARE))
                .map(table -> CatalogLocks.ofDependents(table.id()))
                .toList();
        undo.run();
        transaction.releaseStatementLocks();
        try {
            if (lost != null) {
                lock(owner, lost.key(), lost.mode());
                return true;
            }
            boolean waits = !jobs.stream().allMatch(key -> locks.tryAcquire(owner, key, LockMode.SHARE));
            jobs.forEach(key -> lock(owner, key, LockMode.SHARE));
            return waits || tip().catalog() != readVersion.catalog();
        } catch (TarnException e) {
            if (e.code() != ErrorCode.LOCK_TIMEOUT || isInRestartableWait) {
                throw e;
            }
            return false;
        } finally {
            transaction.releaseStatementLocks();
        }
    }

    /**
     * Records that a row of a table causes a constraint violation, which is a read because a handler can act on it.
     * Returns false if the table has changed since the checked version, so that the check must be repeated.
     */
    public boolean recordViolation(TableDef table, DatabaseVersion checked) {
        return transaction.opened().open(table, checked) == checked;
    }

    /**
     * Acquires a lock. Returns false only if the lock is unavailable and the policy is SKIP LOCKED.
     *
     * <p>To exclude the writers of a second table, a statement waits only briefly, a little longer each time. It then
     * {@linkplain #backOff backs off} and restarts, so that it neither stalls nor deadlocks with the writers of the
     * first (S2).
     */
    // Not split up: the JIT compiler would otherwise compile the lock table again for each caller.
    public boolean lock(LockKey key, LockMode mode, LockWait wait) {
        if (transaction.isInSandbox() || (recorder != null && recorder.intercept(key, mode))) {
            return true;
        }
        if ((transaction.owner().heldCount() + 1) % LOCKS_PER_RESERVATION == 0) {
            transaction.reserveMemory(0);
        }
        if (keyMovesStart != null) {
            keyMovesStart.get(); // The garbage collector clears a soft reference that has not been used for a while.
        }
        if (key.kind() != LockKey.Kind.TABLE || !mode.excludesWriters()) {
            return transaction.context().locks.tryAcquire(transaction.owner(), key, mode)
                    || (wait.rule() != LockWait.Rule.SKIP_LOCKED && awaitRestartably(key, mode, wait));
        }
        if (mode == LockMode.ACCESS_EXCLUSIVE) {
            requireNotWrittenByOuter(key.objectId());
        }
        tablesLockedAgainstWriters = tablesLockedAgainstWriters == null ? new HashSet<>() : tablesLockedAgainstWriters;
        tablesLockedAgainstWriters.add(key.objectId());
        if (transaction.context().locks.holds(transaction.owner(), key, mode)) {
            return true;
        }
        StatementFrame frame = wait.rule() == LockWait.Rule.DEFAULT && canRestartCheaply() ? transaction.frame() : null;
        long briefNanos = 0;
        if (frame != null) {
            frame.wantedTables()
                    .merge(key.objectId(), mode, (earlier, later) -> earlier.covers(later) ? earlier : later);
            briefNanos = frame.hasExcludedWriters ? PARTIAL_LOCK_WAIT_NANOS * (1 + frame.backoffs) : 0;
        }
        if (frame == null || briefNanos == 0 || briefNanos >= transaction.lockTimeoutNanos()) {
            if (!await(key, mode, wait, cancellation)) {
                return false;
            }
        } else if (!awaitBriefly(key, mode, briefNanos)) {
            backOff(frame, key, mode);
            throw StatementRestart.ANY_VERSION;
        }
        transaction.addExclusiveTable(key.objectId());
        return true;
    }

    /** Releases the statement's locks, and waits for the busy table or, after the first back-off, for all tables. */
    private void backOff(StatementFrame frame, LockKey key, LockMode mode) {
        SortedMap<Long, LockMode> wanted = frame.wantedTables();
        boolean locksAll = frame.backoffs++ > 0;
        transaction.releaseStatementLocks();
        if (locksAll) {
            lockTables(wanted);
        } else {
            await(key, mode, LockWait.DEFAULT, cancellation);
            transaction.addExclusiveTable(key.objectId());
        }
        Catalog newest = transaction.context().pipeline.tip().catalog();
        if (wanted.keySet().stream()
                .anyMatch(id ->
                        !Objects.equals(newest.object(id), readVersion.catalog().object(id)))) {
            wanted.clear(); // The next attempt may need other tables.
            if (locksAll) {
                transaction.releaseStatementLocks();
            }
        }
    }

    /** Waits for a lock. Returns false if the wait times out or would deadlock. */
    private boolean awaitBriefly(LockKey key, LockMode mode, long nanos) {
        Cancellation combined = transaction.abortSignal().newChild();
        try (Cancellation.Registration registration = combined.follow(cancellation)) {
            return transaction.context().locks.acquireTableBriefly(transaction.owner(), key, mode, nanos, combined);
        }
    }

    /** Waits for a lock. A statement that waits for another table resolves a deadlock by restarting, if it can. */
    private boolean awaitRestartably(LockKey key, LockMode mode, LockWait wait) {
        isInRestartableWait =
                key.kind() == LockKey.Kind.TABLE && transaction.hasStatementLocks() && canRestartAfterConflict();
        transaction
                .owner()
                .setRestartable(isInRestartableWait ? transaction.statementLockCount() : LockOwner.NOT_RESTARTABLE);
        try {
            boolean granted = await(key, mode, wait, cancellation);
            isInRestartableWait = false;
            return granted;
        } finally {
            transaction.owner().setRestartable(LockOwner.NOT_RESTARTABLE);
        }
    }

    /** Excludes the writers of one or more tables, without making them deadlock with these locks. */
    public void lockTables(SortedMap<Long, LockMode> modes) {
        modes.forEach((id, mode) -> {
            if (mode == LockMode.ACCESS_EXCLUSIVE) {
                requireNotWrittenByOuter(id);
            }
        });
        Cancellation combined = transaction.abortSignal().newChild();
        try (Cancellation.Registration registration = combined.follow(cancellation)) {
            transaction
                    .context()
                    .locks
                    .acquireTables(
                            transaction.owner(), modes.firstKey(), modes, transaction.lockTimeoutNanos(), combined);
        }
        modes.keySet().forEach(transaction::addExclusiveTable);
    }

    /** Releases the locks that the statement has taken. It must not have relied on them. */
    public void releaseLocks() {
        transaction.releaseStatementLocks();
    }

    /** Throws OBJECT_IN_USE if an enclosing statement is writing to a table or has checks pending for it (rule N6). */
    public void requireNotWrittenByOuter(long tableId) {
        if (!allowsOuterUse && isWrittenByOuter(tableId)) {
            throw tableInUse();
        }
    }

    /** Acts like {@link #requireNotWrittenByOuter}, and also rejects a table that the session is reading. */
    public void requireUnused(long tableId) {
        if (isInUse(tableId)) {
            throw tableInUse();
        }
    }

    /** Returns whether the statement has locked a table against writers, as it does to alter, index or check it. */
    public boolean excludesWritersOf(long tableId) {
        return tablesLockedAgainstWriters != null && tablesLockedAgainstWriters.contains(tableId);
    }

    public void setTablesInUse(LongPredicate tables) {
        tablesInUse = tables;
    }

    private static TarnException tableInUse() {
        return new TarnException(
                ErrorCode.OBJECT_IN_USE, "cannot alter a table that is being used by active queries in this session");
    }

    boolean isInUse(long tableId) {
        return tablesInUse.test(tableId) || isWrittenByOuter(tableId);
    }

    private boolean isWrittenByOuter(long tableId) {
        StatementFrame frame = transaction.frame();
        return frame != null && frame.isUsedByOuter(tableId);
    }

    /** Takes locks for a change that an enclosing statement can ignore, which is exempt from rule N6. */
    public void despiteOuterUse(Runnable locking) {
        allowsOuterUse = true;
        try {
            locking.run();
        } finally {
            allowsOuterUse = false;
        }
    }

    private boolean await(LockKey key, LockMode mode, LockWait wait, Cancellation stop) {
        return await(transaction.owner(), key, mode, wait, stop);
    }

    /** Acquires a lock for an owner in the transaction's group. */
    public void lock(LockOwner owner, LockKey key, LockMode mode) {
        await(owner, key, mode, LockWait.DEFAULT, cancellation);
    }

    private boolean await(LockOwner owner, LockKey key, LockMode mode, LockWait wait, Cancellation stop) {
        Cancellation combined = transaction.abortSignal().newChild();
        try (Cancellation.Registration registration = combined.follow(stop)) {
            return transaction
                    .context()
                    .locks
                    .acquire(owner, key, mode, wait, transaction.lockTimeoutNanos(), combined);
        }
    }

    /** Waits, up to the lock timeout, until all commits in the version are confirmed or rolled back. */
    public void awaitDecided(DatabaseVersion version) {
        long deadlineNanos = transaction.context().env.clock().deadlineAfter(transaction.lockTimeoutNanos());
        // Checking again takes the commit latch, so a cascading rollback has aborted its readers before this returns.
        for (PendingCommit pending; (pending = lastPendingUpTo(version)) != null; ) {
            await(pending, deadlineNanos);
        }
    }

    /** Waits like {@link #awaitDecided}, then throws DEPENDENCY_ROLLED_BACK if the version was rolled back. */
    public void awaitConfirmed(DatabaseVersion version) {
        awaitDecided(version);
        throwIfCancelled();
    }

    /** Waits, up to the lock timeout, until a new leader has finished its copies of a table's active unique indexes. */
    public void awaitUniqueIndexes(long tableId) {
        if (confirmed().hasIncompleteIndexes()) {
            awaitIndexes((table, index) -> table.id() == tableId && index.unique());
        }
    }

    /** Waits like {@link #awaitUniqueIndexes} for all keys that foreign key checks and actions may need. */
    public void awaitForeignKeyIndexes() {
        if (confirmed().hasIncompleteIndexes()) {
            awaitIndexes((table, index) -> index.unique()
                    && (!table.foreignKeys().isEmpty()
                            || !catalog().referencesToRowsOf(table).isEmpty()));
        }
    }

    private void awaitIndexes(BiPredicate<TableDef, IndexDef> needed) {
        Env env = transaction.context().env;
        long startNanos = env.clock().nanoTime();
        for (IndexDef index; (index = findIncompleteIndex(needed)) != null; ) {
            throwIfCancelled();
            if (env.clock().nanoTime() - startNanos >= transaction.lockTimeoutNanos()) {
                throw new TarnException(ErrorCode.LOCK_TIMEOUT, "canceling statement due to lock timeout")
                        .withDetail("This node is still building its copy of index \"" + index.name() + "\".")
                        .withHint("Retry the statement.");
            }
            pause(INDEX_POLL_NANOS);
        }
    }

    /** Sleeps between two checks of a background task's progress. */
    public void pause(long nanos) {
        Env env = transaction.context().env;
        throwIfCancelled();
        try {
            env.waits().await(new Signal(), env.clock().deadlineAfter(nanos));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new TarnException(ErrorCode.INTERRUPTED, "interrupted while waiting for a background task", e);
        }
    }

    private @Nullable IndexDef findIncompleteIndex(BiPredicate<TableDef, IndexDef> needed) {
        DatabaseVersion confirmed = confirmed();
        for (TableDef table : catalog().tables()) {
            TableVersion stored = confirmed.table(table.id());
            for (IndexDef index : table.storedIndexes()) {
                IndexVersion entries = stored == null ? null : stored.index(index.id());
                if (entries != null && !entries.isComplete() && index.isActive() && needed.test(table, index)) {
                    return index;
                }
            }
        }
        return null;
    }

    private @Nullable PendingCommit lastPendingUpTo(DatabaseVersion version) {
        return transaction.context().pipeline.lastPendingUpTo(version.csn());
    }

    private void await(PendingCommit pending, long deadlineNanos) {
        Cancellation combined = transaction.abortSignal().newChild();
        transaction.owner().setAwaited(pending);
        try (Cancellation.Registration registration = combined.follow(cancellation)) {
            if (!pending.awaitDecided(transaction.context().env.waits(), deadlineNanos, combined)) {
                throw new TarnException(ErrorCode.LOCK_TIMEOUT, "canceling statement due to lock timeout")
                        .withDetail("The statement was waiting for the prepared transaction at CSN " + pending.csn()
                                + " to be confirmed.")
                        .withHint("Retry the statement.");
            }
        } finally {
            transaction.owner().setAwaited(null);
        }
    }

    /** Throws if the statement is canceled or the transaction is aborted. */
    public void throwIfCancelled() {
        transaction.abortSignal().throwIfCancelled();
        cancellation.throwIfCancelled();
    }

    /** Returns the tip's catalog with the transaction's changes applied. */
    public Catalog catalog() {
        return transaction.withOwnChanges(tip().catalog());
    }

    /**
     * Returns the newest catalog for checking a DDL precondition, such as that a name is unused. The caller must still
     * test the result.
     *
     * <p>If only a prepared commit violates the precondition, this method waits for its outcome. If the precondition
     * held in the version that the statement read but no longer does, a READ COMMITTED statement restarts, so that
     * clauses such as IF EXISTS are evaluated again.
     */
    public Catalog catalog(Predicate<Catalog> precondition) {
        Catalog newest = awaitCatalog(precondition);
        boolean stale = !precondition.test(newest)
                && !precondition.test(tip().catalog())
                && precondition.test(readVersion.catalog());
        if (stale && transaction.isolation() == IsolationLevel.READ_COMMITTED) {
            throw StatementRestart.INSTANCE;
        }
        return newest;
    }

    private Catalog awaitCatalog(Predicate<Catalog> precondition) {
        while (true) {
            DatabaseVersion tip = tip();
            Catalog newest = transaction.withOwnChanges(tip.catalog());
            boolean violatedByPrepared = (recorder == null || !recorder.explains())
                    && !precondition.test(tip.catalog())
                    && precondition.test(confirmed().catalog());
            if (!violatedByPrepared || precondition.test(newest)) {
                return newest;
            }
            awaitDecided(tip);
        }
    }

    /** Returns the table's current definition. Throws {@link #concurrentAlteration} if it has been dropped. */
    public TableDef currentTable(TableDef table) {
        TableDef current = isUnchanged(table) ? table : catalog().table(table.id());
        if (current == null) {
            throw concurrentAlteration(table);
        }
        return current;
    }

    /** Returns the table's current definition, whose name, columns and checks must still match the plan's. */
    public TableDef requireUnaltered(TableDef planned) {
        TableDef current = currentTable(planned);
        if (!current.hasSameDefinition(planned)) {
            throw concurrentAlteration(planned);
        }
        return current;
    }

    /** Returns the error for a row that has changed since the read snapshot. */
    public static TarnException concurrentUpdate(TableDef table, byte[] key) {
        return new TarnException(ErrorCode.SERIALIZATION_FAILURE, "could not serialize access due to concurrent update")
                .withDetail("Row " + RowText.key(table, key) + " of table \"" + table.name()
                        + "\" was changed by another transaction.")
                .withHint("Retry the transaction.");
    }

    /** Returns the exception for an object that differs from the plan's: a restart at READ COMMITTED, else an error. */
    public RuntimeException concurrentAlteration(SchemaObject planned) {
        SchemaObject current = catalog().object(planned.id());
        if (transaction.isolation() != IsolationLevel.READ_COMMITTED) {
            return new TarnException(
                            ErrorCode.SCHEMA_CHANGED,
                            planned.describe() + " was " + (current == null ? "dropped" : "altered") + " concurrently")
                    .withHint("Retry the transaction.");
        }
        if (current == null || !current.name().equals(planned.name())) {
            transaction.releaseStatementLocks(); // The name now denotes another object, if any.
        }
        return StatementRestart.INSTANCE;
    }

    /**
     * Adds a catalog change, after taking or deferring the {@linkplain DdlLocks locks that it needs} (invariant M1).
     * A caller that reads a definition or rows must lock them before that.
     */
    public void changeCatalog(CatalogChange change) {
        MigrationHooks migration = transaction.migration();
        if (migration.isEnabled() && !migration.isActive()) {
            if (change.isTemporary(catalog())) {
                onTemporaryObject();
            } else {
                migration.beforeLock(CatalogChange.NO_TABLE, cancellation);
            }
        }
        for (Map.Entry<Long, LockMode> needed :
                DdlLocks.of(change, catalog(), dropsConcurrently).entrySet()) {
            if (tip().catalog().object(needed.getKey()) != null) {
                despiteOuterUse(() -> lock(LockKey.table(needed.getKey()), needed.getValue()));
                transaction.advanceReadVersion(tip());
            }
        }
        transaction.setChanges(transaction.changes().with(change));
    }

    /** Records that the statement's DDL concerns a temporary object, even if it changes nothing. */
    public void onTemporaryObject() {
        definesTemporaryObject = true;
    }

    public boolean definesTemporaryObject() {
        return definesTemporaryObject;
    }

    /** Lets the statement drop indexes without excluding writers. No later statement may rely on that lock. */
    public void dropIndexesConcurrently() {
        dropsConcurrently = true;
    }

    /** Returns a row of a version, or null if it is absent or the transaction has truncated the table. */
    public byte @Nullable [] rowIn(DatabaseVersion version, TableDef table, byte[] key) {
        SortedStore rows = transaction.baseIn(version, table.id()).rows();
        if (rows != searched) {
            searched = rows;
            searches = 0;
            searchedBound = null;
        } else if (++searches == SEARCHES_BEFORE_BOUND) {
            searchedBound = rows.upperBound();
        }
        return searchedBound != null && Keys.compare(key, searchedBound) > 0 ? null : rows.get(key);
    }

    /** Returns a row like {@link #rowIn}, with the large values of its {@linkplain TableDef#isKeyColumn keys}. */
    public byte @Nullable [] keyedRowIn(DatabaseVersion version, TableDef table, byte[] key) {
        byte[] row = rowIn(version, table, key);
        return row == null ? null : values.in(version, table).attach(table, row, table::isKeyColumn);
    }

    /** Adds a row or {@link WriteSet#DELETED} to the write set. Fails like {@link #setWriteSet}. */
    public void putRow(TableDef table, byte[] key, byte @Nullable [] oldRow, byte[] row) {
        if (transaction.hasBatch(table.id()) || !putWithoutBatch(table, key, oldRow, row)) {
            WriteSet.Editor batch = transaction.batch(table.id());
            if (batch.put(key, oldRow, row).heapBytes() > batchBytes) {
                endFullBatch(batch);
            }
            transaction.reserveMemory(0);
        }
    }

    /** Writes one of the first rows of a table, or returns false after making way for a batch. */
    // Separate, because each branch that a batch takes only at its start would invalidate the caller's optimized code.
    private boolean putWithoutBatch(TableDef table, byte[] key, byte @Nullable [] oldRow, byte[] row) {
        if (!transaction.hasBatch()) {
            // Only fills change rows without locking them.
            TableDef definition = table == unchangedTable
                            && table.jobs().isEmpty()
                            && table.filledIndexes().isEmpty()
                    ? table
                    : null;
            Changes before = transaction.changes();
            WriteSet changed = before.writeSet().put(table.id(), key, oldRow, row, definition);
            if (changed != null) {
                transaction.setChanges(before.withWriteSet(changed));
                return true;
            }
        }
        endBatch();
        batchBytes = transaction.sorts().spillBytes() / BATCHES_PER_SPILL;
        return false;
    }

    /** If ascending rows have made the write set spill, the next ones need not pass through the heap. */
    private void endFullBatch(WriteSet.Editor full) {
        boolean isSequential = full.isSequential();
        endBatch();
        if (isSequential && changes().writeSet().changesOf(full.tableId()).heapBytes() == 0) {
            transaction
                    .batch(full.tableId())
                    .streamTo(transaction.sorts().stores().changeSpace());
        }
    }

    /** Adds the latest rows to the write set, and spills it if it is large. Fails like {@link #setWriteSet}. */
    public void endBatch() {
        boolean hadBatch = transaction.hasBatch();
        WriteSet rows = transaction.changes().writeSet();
        if (rows != changesAtStart.writeSet() && (hadBatch || rows.bytes() > SortSpace.MIN_SPILL_BYTES)) {
            setWriteSet(rows);
        }
    }

    /** Replaces the write set, and spills it if it is large. Throws OUT_OF_MEMORY, DISK_FULL or IO_ERROR. */
    public void setWriteSet(WriteSet writeSet) {
        transaction.beforeRowChange();
        SortSpace sorts = transaction.sorts();
        boolean isLarge = sorts.stores().hasDirectory() && writeSet.bytes() > sorts.spillBytes();
        if (isLarge) {
            spillLargestTable(writeSet, sorts);
        }
        transaction.setChanges(changes().withWriteSet(isLarge ? writeSet.measured() : writeSet));
    }

    private void spillLargestTable(WriteSet writeSet, SortSpace sorts) {
        Catalog catalog = catalog();
        SortedStore largest = SortedStore.empty();
        long spillableBytes = 0;
        for (int i = 0; i < writeSet.tableCount(); i++) {
            TableDef table = catalog.table(writeSet.tableId(i));
            SortedStore rows = writeSet.changes(i);
            if (table == null || sorts.stores().engineOf(table) == TableEngine.LSM) {
                spillableBytes += rows.heapBytes();
                largest = rows.heapBytes() > largest.heapBytes() ? rows : largest;
            }
        }
        if (spillableBytes > sorts.spillBytes()) {
            sorts.stores().changeSpace().spill(largest, this::throwIfCancelled);
        }
    }

    /** Creates a queue for work that is due at the end of the statement. */
    public <T> SpillQueue<T> newQueue() {
        return new SpillQueue<>(transaction::statementFiles, transaction.sorts().scratchBytes());
    }

    /** Replaces {@link Changes#deferredKeys} after a change that concerns a table. */
    public void setDeferredKeys(TableDef table, StoreEditor keys) {
        transaction.setChanges(
                changes().withDeferredKeys(spillIfLarge(table, keys).build()));
    }

    /** Spills an auxiliary store about a table's rows if it is large, and returns the editor to continue with. */
    public StoreEditor spillIfLarge(TableDef table, StoreEditor editor) {
        return transaction
                .sorts()
                .spillIfLarge(editor, transaction.context().stores.space(table), this::throwIfCancelled);
    }
}
