package org.tarndb.txn;

import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.JobDef;
import org.tarndb.storage.catalog.KeyLengths;
import org.tarndb.storage.catalog.Partitions;
import org.tarndb.storage.catalog.RowConversion;
import org.tarndb.storage.catalog.StreamedTable;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TypeDef;
import org.tarndb.storage.codec.KeyCodec;
import org.tarndb.storage.codec.LargeValue;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.sort.SpillQueue;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreSpace;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.activity.Counter;
import org.tarndb.txn.constraint.ForeignKeyEnforcer;
import org.tarndb.txn.index.DuplicateKeys;
import org.tarndb.txn.isolation.IsolationLevel;
import org.tarndb.txn.lock.LockKey;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.lock.LockWait;
import org.tarndb.txn.shared.KeyMoves;
import org.tarndb.txn.statement.ChangedKeys;
import org.tarndb.txn.statement.RowCheck;
import org.tarndb.txn.statement.RowTracker;
import org.tarndb.txn.statement.RunningStatement;
import org.tarndb.txn.statement.Sandbox;
import org.tarndb.txn.statement.SandboxUpdateCheck;
import org.tarndb.txn.statement.StatementValues;
import org.tarndb.txn.statement.TransactionState;
import org.tarndb.txn.trigger.DeferredTriggers;
import org.tarndb.txn.trigger.StatementTriggers;
import org.tarndb.txn.view.ReadView;
import org.tarndb.txn.view.VersionReadView;
import org.tarndb.txn.view.WriteSet;

/**
 * The row operations of a running statement. Valid only within {@link Transaction#execute}. Not thread-safe.
 *
 * <p>A caller locks an existing row with {@link #lockRow} before it updates or deletes it. Changes go to the write
 * set. Each row is stamped with its writer, so that even an update to the same values is a change. Unique
 * indexes and foreign keys are checked when the statement ends, so intermediate states may violate them (ISO/IEC
 * 9075-2, subclause 10.8).
 *
 * <p>Operations throw {@link TarnException} with LOCK_TIMEOUT, DEADLOCK_DETECTED, SERIALIZATION_FAILURE,
 * QUERY_CANCELED, DEPENDENCY_ROLLED_BACK, SCHEMA_CHANGED, MIGRATION_CONFLICT, OUT_OF_MEMORY or a constraint violation.
 */
public final class RowWriter {
    /**
     * The version of a row that a lock protects.
     *
     * @param row null if the row was skipped, has been deleted, or has been modified by this statement
     * @param isDeleted whether another transaction has deleted the row, whose key may now belong to a different one
     */
    public record LockedRow(byte[] key, byte @Nullable [] row, boolean isDeleted) {
        LockedRow(byte[] key, byte @Nullable [] row) {
            this(key, row, false);
        }
    }

    private final TransactionState transaction;
    private final VersionReadView view;
    private final RunningStatement statement;
    /** Created on the first write of a unique key. */
    private @Nullable UniqueChecks uniqueChecks;
    /** Created on the first write that involves a foreign key. */
    private @Nullable ForeignKeyEnforcer foreignKeys;

    /** Created when the statement meets a relation with triggers. */
    private @Nullable StatementTriggers triggers;

    /** The last result of {@link #lockTable}. */
    private @Nullable TableDef readyTable;

    private RowCheck rowCheck = RowCheck.NONE;
    /** The table that {@link #rowCheck} was compiled for. */
    private @Nullable TableDef checkedTable;

    /** Reinsertion is postponed until all old keys are removed, so that rows can swap primary keys. */
    private @Nullable SpillQueue<TableDef> movedRows;

    /** The new keys of moved and deleted rows, for concurrent statements that have read them. */
    private @Nullable Map<LockKey, byte[]> newKeys;

    private byte @Nullable [] insertedKey;

    private @Nullable PartitionRouter partitions;

    /** Null until the statement runs a nested statement. */
    private @Nullable NestedChanges nested;

    /** Null until the statement changes a table that a replication slot needs. */
    private @Nullable OperationRecorder operations;

    // The latest changes of one kind to one table, which the activity counters lack so far.
    private long countedTableId;
    private Counter countedKind = Counter.ROWS_INSERTED;
    private int countedRows;

    RowWriter(RunningStatement statement, VersionReadView view) {
        this.transaction = statement.transaction();
        this.view = view;
        this.statement = statement;
    }

    /** Reads any column of a row that the statement has read or locked, in internal form. */
    public @Nullable Object read(TableDef table, byte[] row, int ordinal) {
        return statement.values().get(table, row, ordinal);
    }

    /** Reads a column like {@link #read}, but also of a partitioned table, whose key identifies the partition. */
    public @Nullable Object read(TableDef table, byte[] key, byte[] row, int ordinal) {
        TableDef stored = table.isPartitioned() ? partitions().get(Partitions.partitionId(key)) : table;
        return read(stored, row, stored.ordinalOf(table, ordinal));
    }

    public PartitionRouter partitions() {
        if (partitions == null) {
            partitions = new PartitionRouter(statement, view);
        }
        return partitions;
    }

    public LateChecks lateChecks() {
        return new LateChecks(this, statement);
    }

    /** Returns whether the rows of a table go to its partitions. A stage keeps them in a private copy of the table. */
    public boolean routes(TableDef table) {
        return table.isPartitioned() && !transaction.isInSandbox();
    }

    /**
     * Replaces the newest version of a locked row with a row of another partition, which {@link PartitionRouter#route}
     * has found.
     */
    public void move(TableDef planned, byte[] key, byte[] oldRow, TableDef into, byte[] newRow) {
        TableDef table = statement.currentTable(planned);
        statement.locks().lockKey(table, LockKey.row(table.id(), key), LockMode.KEY_WRITE);
        if (hasForeignKeys(table)) {
            foreignKeys().beforeMove(table, key, statement.values().attachKeys(table, oldRow), into, newRow);
        }
        reportParentWrite(table, oldRow, null);
        remove(table, key, oldRow);
        recordOperation(table, key, key, oldRow, null);
        recordMove(table, key, KeyMoves.OTHER_PARTITION);
        count(table, Counter.ROWS_DELETED);
        if (statement.tip().catalog().hasRestorePoint(table.id())) {
            transaction.changedKeys().onLeft(statement.tip(), table, key);
        }
        insert(into, newRow);
        // The insertion has reported a new row.
        statement.reportTaken(into, Objects.requireNonNull(insertedKey), table, key, transaction.isInSandbox(), false);
    }

    /** Returns the key of the last {@link #insert}, or null. */
    public byte @Nullable [] insertedKey() {
        return insertedKey;
    }

    /** Returns the room that a new row should have for its stamp, so that storing it needs no copy. */
    public int stampBytes() {
        return transaction.stampBytes();
    }

    /** Returns a row with the stamp that the running statement writes. Does not store the row. */
    public byte[] stamp(TableDef table, byte[] row) {
        return transaction.stamp(table, LargeValue.detachAll(row));
    }

    /** Inserts a row encoded in the table's layout. Assigns a row ID if the table has no primary key. */
    public void insert(TableDef table, byte[] row) {
        TableDef current = lockTable(table);
        byte[] key = current.hasPrimaryKey()
                ? current.keyCodec().keyOf(current.layout(), row)
                : KeyCodec.ROW_ID.encode(transaction.context().nextRowId(table.id()));
        check(current, key, row);
        byte[] filled = fillIndexes(current, row, null, false);
        insertedKey = key;
        if (hasForeignKeys(current)) {
            foreignKeys().beforeInsert(current, key, row);
        }
        if (current.hasPrimaryKey()) {
            lockNewKey(current, key, null);
        }
        recordOperation(current, key, key, null, put(current, key, null, filled));
        count(table, Counter.ROWS_INSERTED);
    }

    /** See {@link OperationRecorder#record}. */
    private void recordOperation(
            TableDef table, byte[] key, byte[] newKey, byte @Nullable [] oldRow, byte @Nullable [] row) {
        StreamedTable published = statement.writes().published(table);
        if (published != null) {
            if (operations == null) {
                operations = new OperationRecorder(this, statement, view.writeSet());
            }
            operations.record(published, table, key, newKey, oldRow, row);
        }
    }

    private void settleOperations() {
        if (operations != null) {
            operations.settle();
        }
    }

    private void beforeWrite(TableDef table, byte[] key, byte @Nullable [] oldRow) {
        if (nested != null) {
            nested.beforeWrite(table, key, oldRow);
        }
        if (operations != null && oldRow != null) {
            operations.beforeChange(table, key);
        }
    }

    private void count(TableDef table, Counter kind) {
        if (countedRows > 0
                && (table.id() != countedTableId || kind != countedKind || countedRows == Integer.MAX_VALUE)) {
            flushCount();
        }
        countedTableId = table.id();
        countedKind = kind;
        countedRows++;
    }

    /** Adds the rows written so far to the activity counters. */
    void flushCount() {
        if (countedRows > 0) {
            transaction.activity().onWrite(countedTableId, countedKind, countedRows);
            countedRows = 0;
        }
    }

    /**
     * Starts the ON CONFLICT handling of an INSERT.
     *
     * @param arbiters the unique keys whose conflicts are handled, or null for all
     * @param updateMode the mode in which conflicting rows are locked for an update, or null for DO NOTHING
     */
    public Upsert upsert(TableDef table, Upsert.@Nullable Arbiters arbiters, @Nullable LockMode updateMode) {
        lockTable(table);
        return new Upsert(this, statement, view.table(table), arbiters, updateMode);
    }

    /** Starts replacing the rows of a locked materialized view, which are matched by a unique index. */
    public RowReplacement replaceAll(TableDef table, IndexDef key) {
        return new RowReplacement(this, statement, view.table(lockTable(table)), key);
    }

    /** Checks the unique keys written so far, instead of leaving them to the end of the statement. */
    public void checkUniqueKeys() {
        uniqueChecks().run();
    }

    /** Returns the statement's triggers. A caller that writes to a table with triggers must fire them. */
    public StatementTriggers triggers() {
        if (triggers == null) {
            triggers = new StatementTriggers(statement);
        }
        return triggers;
    }

    /** Returns whether the statement has met a relation with triggers so far. */
    public boolean hasTriggers() {
        return triggers != null;
    }

    UniqueChecks uniqueChecks() {
        if (uniqueChecks == null) {
            uniqueChecks = new UniqueChecks(view, statement);
        }
        return uniqueChecks;
    }

    /** Announces that the statement will update or delete every row of a table. */
    public void expectAllRows(TableDef table, LockMode mode) {
        SortedStore rows = transaction.baseIn(view.version(), table.id()).rows();
        statement.locks().expectRowLocks(lockTable(table), rows.size(), mode);
        if (mode == LockMode.WRITE) {
            statement.writes().expectBytes(sizeBytes(rows));
        }
        if (statement.locks().isOnlyWriter(table)) {
            view.expectOverwrite(table);
        }
    }

    /** Announces that the statement will insert a row into a table for each row of a source. */
    public void expectInserts(TableDef table, TableDef source) {
        SortedStore rows = transaction.baseIn(view.version(), source.id()).rows();
        // The columns that a narrower table omits may be the large ones.
        if (table.columns().size() >= source.columns().size()) {
            expectBytes(sizeBytes(rows));
        }
        if (table.hasPrimaryKey() && rows.size() > 0) {
            statement.locks().expectRowLocks(lockTable(table), rows.size(), LockMode.WRITE);
        }
    }

    /** Announces about how many bytes the statement will write. It may be a guess, because it affects no lock. */
    public void expectBytes(long bytes) {
        statement.writes().expectBytes(bytes);
    }

    private static long sizeBytes(SortedStore rows) {
        return Math.max(rows.heapBytes(), rows.size() * rows.meanRunEntryBytes());
    }

    /** Runs a data-modifying statement in WITH. Each part sees the keys that the others have written. */
    public <R> R runPart(Supplier<R> part) {
        reinsertMovedRows();
        R result = part.get();
        reinsertMovedRows();
        return result;
    }

    /** Completes the rows written so far, so that a nested statement sees them. Foreign keys remain pending. */
    void suspend() {
        reinsertMovedRows();
        settleOperations();
        uniqueChecks().run();
        transaction.views().advanceReadVersion(view.version());
        if (nested == null) {
            nested = new NestedChanges(statement, view.writeSet());
        }
    }

    /** Returns whether the statement writes to a table, or has foreign key work pending for it. */
    boolean uses(long tableId) {
        return statement.writesTo(tableId)
                || statement.locks().excludesWritersOf(tableId)
                || (foreignKeys != null && foreignKeys.involves(tableId));
    }

    /**
     * Locks a primary key for an inserted or moved row, checks that it is unused, and reports it to {@link ChangedKeys}.
     *
     * @param from the earlier key of a moved row
     */
    private void lockNewKey(TableDef table, byte[] key, byte @Nullable [] from) {
        LockKey lock = LockKey.row(table.id(), key);
        if (!statement.locks().tryLockKey(table, lock, LockMode.WRITE)) {
            statement.locks().waitToInsert(lock, () -> requireAbsent(table, key));
        }
        byte[] own = transaction.ownRow(table.id(), key);
        if (own == null) {
            requireAbsent(table, key);
        } else if (own != WriteSet.DELETED) {
            throw DuplicateKeys.primaryKeyViolation(table, key);
        }
        statement.reportTaken(table, key, table, from, transaction.isInSandbox(), own != null);
    }

    /** Reports an update, or the removal of a row if {@code newRow} is null, to {@link ChangedKeys}. */
    private void reportParentWrite(TableDef table, byte[] oldRow, byte @Nullable [] newRow) {
        DatabaseVersion tip = statement.tip();
        if (tip.catalog().isParentInRestorePoint(table.id())) {
            transaction
                    .changedKeys()
                    .onParentWritten(
                            tip,
                            table,
                            ordinal -> read(table, oldRow, ordinal),
                            newRow == null ? null : ordinal -> read(table, newRow, ordinal),
                            transaction.isInSandbox());
        }
    }

    /** Keeps the first entry for a key, which describes the row that concurrent statements have read. */
    private void recordMove(TableDef table, byte[] key, byte[] newKey) {
        // A row ID is never reused.
        if (table.hasPrimaryKey() || newKey == KeyMoves.OTHER_PARTITION) {
            if (newKeys == null) {
                newKeys = new HashMap<>();
            }
            boolean isOnlyWriter = statement.locks().isOnlyWriter(table);
            if (isOnlyWriter) {
                newKeys.put(LockKey.table(table.id()), KeyMoves.DELETED);
            }
            if (!isOnlyWriter || (transaction.keyMoves().isTracked() && newKeys.size() < RowTracker.MAX_BULK_MOVES)) {
                newKeys.putIfAbsent(LockKey.row(table.id(), key), newKey);
            }
        }
    }

    /** Checks that a primary key is unused. If a prepared row has it, waits for that commit's outcome. */
    private void requireAbsent(TableDef table, byte[] key) {
        for (boolean hasWaited = false; ; hasWaited = true) {
            DatabaseVersion tip = statement.tip();
            byte[] row = statement.rowIn(tip, table, key);
            DatabaseVersion confirmedVersion = statement.confirmed();
            byte[] confirmed = confirmedVersion == tip ? row : statement.rowIn(confirmedVersion, table, key);
            if (row == null) {
                requireAbsentInSnapshot(table, key);
                if (confirmed != null) {
                    transaction.views().advanceReadVersion(tip);
                }
                return;
            }
            boolean isConfirmed = hasWaited ? confirmed != null : table.layout().sameVersion(confirmed, row);
            if (isConfirmed && statement.recordViolation(table, tip)) {
                requireVisible(transaction, view, table, key, row);
                throw DuplicateKeys.primaryKeyViolation(table, key);
            }
            statement.waits().awaitDecided(tip);
        }
    }

    /**
     * Prepares to report a duplicate key, which reveals that a row exists. At SERIALIZABLE the row must be visible in
     * the snapshot, and it is added to the read set.
     */
    static void requireVisible(TransactionState transaction, ReadView view, TableDef table, byte[] key, byte[] row) {
        if (transaction.isolation() == IsolationLevel.SERIALIZABLE
                && !table.layout().sameVersion(view.table(table).get(key), row)) {
            throw RunningStatement.concurrentUpdate(table, key);
        }
    }

    /** Rejects reusing the key of a row that is visible in the snapshot but was deleted concurrently. */
    private void requireAbsentInSnapshot(TableDef table, byte[] key) {
        if (transaction.isolation() != IsolationLevel.READ_COMMITTED
                && statement.rowIn(view.version(), table, key) != null) {
            throw RunningStatement.concurrentUpdate(table, key);
        }
    }

    /** Returns the row lock mode that an update requires. */
    public LockMode modeToUpdate(TableDef table, byte[] oldRow, byte[] newRow) {
        return changesKeys(lockTable(table), oldRow, newRow) ? LockMode.KEY_WRITE : LockMode.WRITE;
    }

    /** Returns the row lock mode for an update that changes no key column of the planned definition. */
    public LockMode modeToUpdateNonKeys(TableDef planned, byte[] oldRow, byte[] newRow) {
        TableDef table = lockTable(planned); // A unique index may have been registered since planning.
        return table != planned && changesKeys(table, oldRow, newRow) ? LockMode.KEY_WRITE : LockMode.WRITE;
    }

    /** Returns whether two versions of a row differ in a key that a foreign key could reference. */
    private boolean changesKeys(TableDef table, byte[] before, byte[] after) {
        byte[] oldRow = statement.values().attachKeys(table, before);
        byte[] newRow = statement.values().attachKeys(table, after);
        if (!keepsPrimaryKey(table, oldRow, newRow)
                && !Arrays.equals(
                        table.keyCodec().keyOf(table.layout(), oldRow),
                        table.keyCodec().keyOf(table.layout(), newRow))) {
            return true;
        }
        for (int i = 0; i < table.entries().size(); i++) {
            IndexEntries index = table.entries().get(i);
            if (index.index().shape().isKey()
                    && !index.isComputed()
                    && !index.haveSameInputs(oldRow, newRow)
                    && !Arrays.equals(index.keyIfComputable(oldRow), index.keyIfComputable(newRow))) {
                return true;
            }
        }
        return false;
    }

    /** Returns true if two rows certainly have the same primary key, without encoding it. */
    private static boolean keepsPrimaryKey(TableDef table, byte[] oldRow, byte[] newRow) {
        List<Integer> ordinals = table.primaryKey();
        for (int i = 0; i < ordinals.size(); i++) {
            if (!table.layout().sameValue(oldRow, newRow, ordinals.get(i))) {
                return false;
            }
        }
        return true;
    }

    /** Replaces a locked row, first strengthening the lock if a key changes. */
    public void upgradeAndUpdate(TableDef table, byte[] key, byte[] oldRow, byte[] newRow) {
        if (changesKeys(statement.currentTable(table), oldRow, newRow)) {
            statement.locks().lockKey(table, LockKey.row(table.id(), key), LockMode.KEY_WRITE);
        }
        update(table, key, oldRow, newRow);
    }

    /** Replaces the newest version of a row that is locked in the mode that {@link #modeToUpdate} returns. */
    public void update(TableDef planned, byte[] key, byte[] oldRow, byte[] newRow) {
        update(planned, key, oldRow, newRow, LockMode.KEY_WRITE);
    }

    /** Replaces a locked row. {@code mode} must be KEY_WRITE unless the update is known to change no key. */
    public void update(TableDef planned, byte[] key, byte[] oldRow, byte[] newRow, LockMode mode) {
        TableDef table = statement.currentTable(planned);
        byte[] originalKey = key;
        byte[] newKey = mode == LockMode.WRITE ? key : keyAfterUpdate(table, key, oldRow, newRow);
        if (transaction.isInSandbox()) {
            checkInSandbox(table, oldRow, newRow, Arrays.equals(key, newKey));
        }
        check(table, newKey, newRow);
        byte[] filled = fillIndexes(table, newRow, oldRow, false);
        if (hasForeignKeys(table)) {
            originalKey = foreignKeys().originalKey(table, key);
            byte[] keyed = statement.values().attachKeys(table, newRow);
            foreignKeys().beforeUpdate(table, key, statement.values().attachKeys(table, oldRow), newKey, keyed);
        }
        reportParentWrite(table, oldRow, newRow);

        if (newKey == key || Arrays.equals(key, newKey)) {
            recordOperation(table, key, key, oldRow, put(table, key, oldRow, filled));
        } else {
            remove(table, key, oldRow);
            recordOperation(table, key, newKey, oldRow, filled);
            if (movedRows == null) {
                movedRows = statement.writes().newQueue();
            }
            movedRows.add(table, newKey, filled, originalKey);
            recordMove(table, key, newKey);
            if (statement.tip().catalog().hasRestorePoint(table.id())) {
                transaction.changedKeys().onLeft(statement.tip(), table, key);
            }
        }
        count(table, Counter.ROWS_UPDATED);
    }

    private byte[] keyAfterUpdate(TableDef table, byte[] key, byte[] oldRow, byte[] newRow) {
        byte[] keyed = statement.values().attachKeys(table, newRow);
        return keepsPrimaryKey(table, oldRow, keyed) ? key : table.keyCodec().keyOf(table.layout(), keyed);
    }

    private void checkInSandbox(TableDef table, byte[] oldRow, byte[] newRow, boolean keepsKey) {
        SandboxUpdateCheck.check(
                statement,
                table,
                oldRow,
                newRow,
                keepsKey && partitions().isInBounds(table, ordinal -> read(table, newRow, ordinal)));
    }

    /** Returns whether this statement or a nested one has already written the row with a key. */
    public boolean isModified(TableDef table, byte[] key) {
        return !transaction.isCurrent(view.writeSet())
                && !table.layout()
                        .sameVersion(
                                transaction.ownRow(table.id(), key),
                                view.writeSet().writesOf(table.id()).get(key));
    }

    /** Throws TRIGGERED_DATA_CHANGE if a nested statement, rather than this one, has written the row with a key. */
    public void requireNoNestedChange(TableDef table, byte[] key) {
        if (nested != null && isModified(table, key)) {
            nested.requireOwn(table, key);
        }
    }

    /** Skips a row that this statement has changed. Only a locking query also skips one that a nested statement has. */
    private LockedRow skipModified(TableDef table, byte[] key, LockMode mode) {
        if (mode == LockMode.WRITE || mode == LockMode.KEY_WRITE) {
            requireNoNestedChange(table, key);
        }
        return new LockedRow(key, null);
    }

    /** Deletes the newest version of a row that is locked in the mode {@link LockMode#KEY_WRITE}. */
    public void delete(TableDef planned, byte[] key, byte[] oldRow) {
        transaction.onRowWrite();
        TableDef table = statement.currentTable(planned);
        if (hasForeignKeys(table)) {
            foreignKeys().beforeDelete(table, key, statement.values().attachKeys(table, oldRow));
        }
        reportParentWrite(table, oldRow, null);
        remove(table, key, oldRow);
        recordOperation(table, key, key, oldRow, null);
        recordMove(table, key, KeyMoves.DELETED);
        count(table, Counter.ROWS_DELETED);
    }

    /** Announces a row to update or delete. Returns true if it must stay unchanged, because a repair omits it. */
    public boolean skips(byte[] key) {
        Sandbox sandbox = transaction.sandbox();
        return sandbox != null && sandbox.skipsRow(key);
    }

    /**
     * Locks a row until the transaction ends. If another transaction has changed the row since it was read, READ
     * COMMITTED locks its newest version, even under a new primary key. The caller must recheck that version (rule S6).
     *
     * @param row the row that the statement's read view returned
     * @return a result that holds the same array {@code row} unless the row has changed
     * @throws TarnException SERIALIZATION_FAILURE for a changed row at a higher level, TRIGGERED_DATA_CHANGE or
     *     LOCK_NOT_AVAILABLE
     */
    public LockedRow lockRow(TableDef planned, byte[] key, byte[] row, LockMode mode, LockWait wait) {
        if (planned.isPartitioned()) {
            return lockInPartition(key, row, mode, wait);
        }
        TableDef table = lockTable(planned);
        int lockCount = transaction.owner().heldCount();
        if (!statement.locks().lockRow(table, LockKey.row(table.id(), key), mode, wait)) {
            return new LockedRow(key, null);
        }
        byte[] own = transaction.ownRow(table.id(), key);
        if (own == null && isUnchangedInTip(table, key)) {
            return new LockedRow(key, row, false);
        }
        byte[] current = own != null ? own : statement.rowIn(statement.tip(), table, key);
        if (table.layout().sameVersion(current, row)
                || (mode == LockMode.FOR_KEY_SHARE && own == null && keepsKeys(table, key, row))) {
            return new LockedRow(key, row);
        }
        if (transaction.isolation() == IsolationLevel.READ_COMMITTED) {
            LockedRow newest = lockNewestVersion(table, key, mode, wait, lockCount);
            if (newest.row() != null) {
                requireKnownLabels(planned, newest.row());
            }
            return newest;
        }
        if (own == null) {
            throw RunningStatement.concurrentUpdate(table, key);
        }
        return skipModified(table, key, mode);
    }

    private LockedRow lockInPartition(byte[] key, byte[] row, LockMode mode, LockWait wait) {
        long id = Partitions.partitionId(key);
        LockedRow locked = lockRow(partitions().get(id), Partitions.rowKey(key), row, mode, wait);
        return new LockedRow(Partitions.qualify(locked.key, id), locked.row, locked.isDeleted);
    }

    /**
     * Returns true if the view's row, which the transaction has not written, is certainly the newest committed one.
     */
    private boolean isUnchangedInTip(TableDef table, byte[] key) {
        DatabaseVersion tip = statement.tip();
        if (tip == view.version() && transaction.isCurrent(view.writeSet())) {
            return true;
        }
        SortedStore newest = transaction.baseIn(tip, table.id()).rows();
        SortedStore read = view.writeSet().baseIn(view.version(), table.id()).rows();
        return (newest == read || (newest.hasRuns() && newest.sharesEntry(read, key)))
                && view.writeSet().writesOf(table.id()).get(key) == null;
    }

    /** Returns whether a changed row is still the same row, with the same keys. */
    private boolean keepsKeys(TableDef table, byte[] key, byte[] oldRow) {
        LockKey row = LockKey.row(table.id(), key);
        byte[] newRow = statement.keyedRowIn(statement.tip(), table, key);
        return newRow != null
                && !changesKeys(table, oldRow, newRow)
                && (transaction.isolation() == IsolationLevel.READ_COMMITTED
                        ? statement.keyMoves(row).follow(row) == null
                        : !transaction.views().mayHaveMoved(row));
    }

    /** Returns the exception that restarts a statement that cannot recheck a changed row, or else fails it. */
    public RuntimeException restartForChangedRow() {
        return statement.restartOr(new TarnException(
                ErrorCode.OBJECT_IN_USE, "could not complete the statement due to a concurrent update"));
    }

    /** Stops the statement if a row has an enum label that was added after planning, which its plan cannot print. */
    void requireKnownLabels(TableDef planned, byte[] row) {
        TableDef current = statement.currentTable(planned);
        for (int i = 0; current != planned && i < planned.columns().size(); i++) {
            SqlType type = planned.columns().get(i).type();
            Object value = TypeDef.usedBy(List.of(type)).isEmpty() ? null : read(current, row, i);
            try {
                if (value != null) {
                    type.format(value, ZoneOffset.UTC);
                }
            } catch (TarnException e) {
                throw statement.restartOr(new TarnException(
                        ErrorCode.OBJECT_IN_USE,
                        "type " + type.baseType() + " was altered while a statement was using it"));
            }
        }
    }

    /** Follows a locked row to its current key, and releases the locks on the keys that it has left. */
    private LockedRow lockNewestVersion(TableDef table, byte[] oldKey, LockMode mode, LockWait wait, int lockCount) {
        byte[] key = oldKey;
        if (view.writeSet().writesOf(table.id()).get(key) != null) {
            return skipModified(table, key, mode); // No other transaction can have changed it.
        }
        KeyMoves.Chain moves = statement.keyMoves(LockKey.row(table.id(), key));
        while (true) {
            DatabaseVersion tip = statement.tip();
            byte[] newKey = moves.follow(LockKey.row(table.id(), key));
            if (newKey == KeyMoves.OTHER_PARTITION) {
                throw new TarnException(
                        ErrorCode.SERIALIZATION_FAILURE,
                        "tuple to be locked was already moved to another partition due to concurrent update");
            }
            if (newKey == null && isModified(table, key)) {
                return skipModified(table, key, mode);
            }
            transaction.views().advanceReadVersion(tip);
            byte[] row = newKey == null ? statement.rowIn(tip, table, key) : null;
            if (row != null) {
                // The weakest lock does not keep other writers from replacing the row's large values.
                return new LockedRow(
                        key, statement.values().in(tip, table).attach(table, row, i -> mode == LockMode.FOR_KEY_SHARE));
            }
            transaction.owner().releaseLocksAfter(lockCount);
            if (newKey == null
                    || newKey == KeyMoves.DELETED
                    || !statement.locks().lockKey(table, LockKey.row(table.id(), newKey), mode, wait)) {
                return new LockedRow(key, null, newKey == KeyMoves.DELETED);
            }
            key = newKey;
        }
    }

    /** Returns the row as the write set has it. */
    private byte[] put(TableDef table, byte[] key, byte @Nullable [] oldRow, byte[] newRow) {
        transaction.onRowWrite();
        KeyLengths.check(table, key.length);
        beforeWrite(table, key, oldRow);
        StatementValues.Separated separated = statement.values().separate(table, key, oldRow, newRow);
        byte[] stamped = transaction.stamp(table, separated == null ? newRow : separated.row());
        if (!table.filledIndexes().isEmpty()) {
            stamped = table.layout().withFills(stamped, table.layout().fills(newRow));
        }
        if (table.jobs().fills() != null) {
            stamped = fill(table, stamped, oldRow, statement.cancellation());
        }
        if (separated != null) {
            stamped = LargeValue.attachAll(stamped, separated.added());
        }
        lockUniqueKeys(table, key, oldRow, stamped);
        statement.writes().putRow(table, key, oldRow, stamped);
        Sandbox sandbox = transaction.sandbox();
        if (sandbox != null) {
            sandbox.listener().afterRow(key, stamped);
        }
        return stamped;
    }

    byte[] fill(TableDef table, byte[] row, byte @Nullable [] oldRow, Cancellation cancellation) {
        try {
            return transaction
                    .context()
                    .fill(Objects.requireNonNull(table.jobs().fills()), row, oldRow, cancellation);
        } catch (TarnException e) {
            JobDef job = table.jobs().last();
            throw RowConversion.isRowError(e) ? table.jobs().rejection(job.id(), e) : e;
        }
    }

    /**
     * Evaluates the indexes that call stored functions. They can run nested statements, so this precedes any change.
     */
    byte[] fillIndexes(TableDef table, byte[] row, byte @Nullable [] oldRow, boolean onlyUnique) {
        if (table.filledIndexes().isEmpty()) {
            return row;
        }
        DatabaseVersion tip = statement.tip();
        if (tip.catalog() != statement.confirmed().catalog()) {
            statement
                    .waits()
                    .awaitConfirmed(tip); // The session must see the functions that belong to the tip's indexes.
        }
        byte[] filled = table.jobs().fills() == null ? row : fill(table, row, oldRow, statement.cancellation());
        for (IndexEntries index : table.filledIndexes()) {
            if (!onlyUnique || index.index().unique()) {
                filled = statement
                        .values()
                        .fill(index, filled, oldRow, transaction.evaluator().indexEvaluator(index.isTask()));
            }
        }
        return filled;
    }

    void check(TableDef table, byte[] key, byte[] row) {
        if (table != checkedTable) {
            // The values of an expression in a unique index must not depend on the session.
            boolean hasChecks = !table.rowChecks().isEmpty() || table.hasComputedUniqueIndex();
            rowCheck = hasChecks ? transaction.evaluator().checkOf(table) : RowCheck.NONE;
            checkedTable = table;
        }
        if (rowCheck != RowCheck.NONE) {
            rowCheck.check(key, statement.values().attach(table, row, rowCheck::reads));
        }
        if (table.partitionBound() != null) {
            partitions().requireInBounds(table, row);
        }
    }

    private byte @Nullable [] checkedKey(IndexEntries index, byte[] rowKey, byte[] row) {
        return index.keyForWrite(rowKey, statement.values().attach(index, row));
    }

    private void remove(TableDef table, byte[] key, byte[] oldRow) {
        beforeWrite(table, key, oldRow);
        lockUniqueKeys(table, key, oldRow, null);
        statement.writes().putRow(table, key, oldRow, WriteSet.DELETED);
    }

    /**
     * Locks the unique keys that the change removes and adds. Also evaluates index expressions, so that a row for which
     * they fail is rejected now rather than at commit.
     */
    private void lockUniqueKeys(TableDef table, byte[] rowKey, byte @Nullable [] oldRow, byte @Nullable [] newRow) {
        for (int i = 0; i < table.entries().size(); i++) {
            IndexEntries index = table.entries().get(i);
            if (index.isInverted()) {
                index.compile();
                if (newRow != null
                        && index.isComputed()
                        && !(index.index().isActive() && index.haveSameInputs(oldRow, newRow))) {
                    index.checkForWrite(rowKey, statement.values().attach(index, newRow));
                }
                continue;
            }
            if (!index.index().unique()) {
                index.compile();
                // Escaping can double the length of a value in a key. The commit rejects any other overlong entry.
                if (newRow != null
                        && (index.isComputed()
                                || LargeValue.isReferencedBy(newRow)
                                || 2L * newRow.length + rowKey.length > StoreSpace.MAX_KEY_BYTES)) {
                    checkedKey(index, rowKey, newRow);
                }
                continue;
            }
            if (!index.keepsEntries(oldRow, newRow)) {
                lockUniqueKey(table, index, rowKey, oldRow, newRow);
            }
        }
    }

    private void lockUniqueKey(
            TableDef table, IndexEntries index, byte[] rowKey, byte @Nullable [] oldRow, byte @Nullable [] newRow) {
        byte[] oldKey = oldRow == null
                ? null
                : keyIfConstrained(
                        index, index.keyIfComputable(statement.values().attach(index, oldRow)));
        byte[] newKey = newRow == null ? null : keyIfConstrained(index, checkedKey(index, rowKey, newRow));
        if (Arrays.equals(oldKey, newKey)) {
            return;
        }
        boolean isDeferrable = index.index().deferral().isDeferrable();
        if (oldKey != null && !isDeferrable) {
            statement.locks().lockKey(table, UniqueChecks.lockOf(index, oldKey), LockMode.EXCLUSIVE);
        }
        if (newKey != null && isDeferrable) {
            addDeferrableKey(index, newKey, rowKey);
        } else if (newKey != null) {
            statement.locks().lockKey(table, UniqueChecks.lockOf(index, newKey), LockMode.EXCLUSIVE);
            uniqueChecks().add(index, newKey, rowKey);
        }
    }

    private void addDeferrableKey(IndexEntries index, byte[] key, byte[] rowKey) {
        uniqueChecks().addDeferrable(index, key, rowKey);
        if (index.index().isActive() && transaction.constraintModes().isDeferred(index.index())) {
            if (uniqueChecks().findHolder(index.table(), index, key) != null) {
                transaction.setConstraintModes(transaction
                        .constraintModes()
                        .withPending(index.index(), index.table().id()));
                if (statement.catalog().hasDeferrableTriggers()) {
                    new DeferredTriggers(statement).addCheck(index.table(), index.index(), key, rowKey);
                }
            }
        }
    }

    private static byte @Nullable [] keyIfConstrained(IndexEntries index, byte @Nullable [] key) {
        return key != null && index.mustBeUnique(key) ? key : null;
    }

    /** Locks the table for writing and returns its definition, including indexes registered since planning. */
    private TableDef lockTable(TableDef table) {
        boolean isUnchanged = statement.isUnchanged(table);
        if (isUnchanged && table == readyTable) {
            return table;
        }
        TableDef current = isUnchanged ? table : statement.lockForWriting(table);
        if (statement.confirmed().hasIncompleteIndexes()) {
            statement.waits().awaitUniqueIndexes(table.id());
        }
        readyTable = current;
        return current;
    }

    private boolean hasForeignKeys(TableDef table) {
        return ForeignKeyEnforcer.appliesTo(statement.catalog(), table) && !transaction.isInSandbox();
    }

    ForeignKeyEnforcer foreignKeys() {
        ForeignKeyEnforcer enforcer = foreignKeys;
        if (enforcer == null) {
            enforcer = new ForeignKeyEnforcer(statement, new ActionWriter());
            foreignKeys = enforcer;
        }
        return enforcer;
    }

    /**
     * Completes primary key updates, runs referential actions, checks the immediate constraints, and fires triggers.
     */
    void finish() {
        reinsertMovedRows();
        ForeignKeyEnforcer keys = foreignKeys;
        while (keys != null && keys.runActions()) {
            reinsertMovedRows();
        }
        if (uniqueChecks != null) {
            uniqueChecks.runAll();
        }
        if (keys != null) {
            keys.check();
        }
        if (triggers != null) {
            triggers.runSteps(() -> {
                reinsertMovedRows();
                uniqueChecks().run();
            });
            uniqueChecks().runAll();
            if (keys != null) {
                keys.check(); // The actions among the steps may have deferred checks.
            }
        }
        settleOperations();
        statement.writes().endBatch();
    }

    void reinsertMovedRows() {
        SpillQueue<TableDef> rows = movedRows;
        if (rows != null) {
            movedRows = null;
            rows.drain(moved -> reinsert(moved.tag(), moved.get(0), moved.get(1), moved.get(2)));
        }
        if (newKeys != null) {
            transaction.keyMoves().add(newKeys);
            newKeys = null;
        }
    }

    private void reinsert(TableDef table, byte[] key, byte[] row, byte[] originalKey) {
        statement.throwIfCancelled();
        lockNewKey(table, key, originalKey);
        put(table, key, null, row);
        if (hasForeignKeys(table)) {
            foreignKeys().recordMove(table, key, originalKey);
        }
    }

    /** Applies the row changes of referential actions. */
    private final class ActionWriter implements ForeignKeyEnforcer.ActionTarget {
        @Override
        public byte @Nullable [] lockLatest(TableDef table, byte[] key, LockMode mode) {
            statement.locks().lockKey(table, LockKey.row(table.id(), key), mode);
            byte[] own = transaction.ownRow(table.id(), key);
            if (own != null) {
                return own == WriteSet.DELETED ? null : own;
            }
            DatabaseVersion tip = statement.tip();
            byte[] row = statement.rowIn(tip, table, key);
            if (transaction.isolation() != IsolationLevel.READ_COMMITTED
                    && !table.layout().sameVersion(statement.rowIn(view.version(), table, key), row)) {
                throw RunningStatement.concurrentUpdate(table, key);
            }
            if (row != null && !table.layout().sameVersion(statement.rowIn(statement.confirmed(), table, key), row)) {
                transaction.views().advanceReadVersion(tip);
            }
            return row;
        }

        @Override
        public void delete(TableDef table, byte[] key, byte[] row) {
            RowWriter.this.delete(table, key, row);
        }

        @Override
        public byte @Nullable [] update(TableDef root, TableDef table, byte[] key, byte[] row, byte[] newRow) {
            Partitions.Row values = ordinal -> read(table, newRow, ordinal);
            if (root.id() == table.id() || partitions().isInBounds(table, values)) {
                upgradeAndUpdate(table, key, row, newRow);
                return null;
            }
            TableDef into = partitions()
                    .route(statement.lockToInsert(root), ordinal -> values.apply(table.ordinalOf(root, ordinal)));
            if (!table.triggers().isEmpty() || !into.triggers().isEmpty()) {
                throw new TarnException(
                        ErrorCode.FEATURE_NOT_SUPPORTED,
                        "a referential action cannot move a row between partitions that have triggers");
            }
            @Nullable
            Object[] moved = IntStream.range(0, into.columns().size())
                    .mapToObj(i -> values.apply(table.ordinalOf(into, i)))
                    .toArray();
            move(table, key, row, into, transaction.evaluator().generate(statement.catalog(), into, List.of(), moved));
            return Partitions.qualify(Objects.requireNonNull(insertedKey), into.id());
        }

        @Override
        public @Nullable StatementTriggers triggers(boolean create) {
            return create ? RowWriter.this.triggers() : triggers;
        }
    }
}
