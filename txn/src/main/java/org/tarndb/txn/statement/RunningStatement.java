package org.tarndb.txn.statement;

import java.io.Reader;
import java.lang.ref.SoftReference;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ChangeStreams;
import org.tarndb.storage.catalog.ForeignKeyReference;
import org.tarndb.storage.catalog.RowText;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TypeDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.tree.IdMap;
import org.tarndb.storage.tree.Keys;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.ddl.DdlLocks;
import org.tarndb.txn.ddl.HiddenSchema;
import org.tarndb.txn.isolation.IsolationLevel;
import org.tarndb.txn.lock.LockKey;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.shared.KeyMoves;

/**
 * One attempt of a statement: the version that it reads, and the checks that the definitions in its plan are still
 * current. Its waits end when it is canceled or the transaction is aborted. Not thread-safe.
 */
public final class RunningStatement {
    private static final TableDef[] NO_TABLES = {};
    private static final int SEARCHES_BEFORE_BOUND = 16;

    private final TransactionState transaction;
    private final Cancellation cancellation;
    private final DatabaseVersion readVersion;
    final Changes changesAtStart;
    private final int sideEffectsAtStart;
    private final int lastingSideEffectsAtStart;
    final @Nullable SoftReference<KeyMoves.Node> keyMovesStart;
    private final StatementValues values = new StatementValues(this);
    private final StatementLocks locks;
    private final WriteBuffer writes;
    private KeyMoves.@Nullable Reader keyMoves;
    private @Nullable WorkRecorder recorder;

    // The store that rowIn has last searched. The new keys of a load usually lie above all of its keys.
    private @Nullable SortedStore searched;
    private int searches;
    private byte @Nullable [] searchedBound;

    private IdMap<TableDef> outdatedPartitions = IdMap.empty();
    private boolean dropsConcurrently;
    private boolean definesTemporaryObject;
    private boolean createsHiddenSchema;
    /** The definitions that {@link #lockForWriting} has accepted, apart from {@link #unchangedTable}. */
    private TableDef[] lockedTables = NO_TABLES;
    /** A locked table, and a catalog in which its definition is still the plan's. This saves lookups for each row. */
    @Nullable
    TableDef unchangedTable;

    private @Nullable Catalog unchangedIn;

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
        this.locks = new StatementLocks(this);
        this.writes = new WriteBuffer(this);
    }

    /** Makes the rest of the statement record its passes over rows and defer its locks. */
    public WorkRecorder record(boolean explains) {
        recorder = new WorkRecorder(this, explains);
        Objects.requireNonNull(transaction.frame()).recorder = recorder;
        return recorder;
    }

    /** Returns the recorder, or null if DDL takes effect directly. */
    public @Nullable WorkRecorder recorder() {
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

    public StatementLocks locks() {
        return locks;
    }

    public CommitWaits waits() {
        return new CommitWaits(this);
    }

    public WriteBuffer writes() {
        return writes;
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
        boolean isCurrent = locks.lockBeforeReading(planned.id(), LockMode.ROW_EXCLUSIVE);
        transaction.views().beforeRowChange();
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
        if (!locks.lockBeforeReading(planned.id(), LockMode.ROW_EXCLUSIVE)) {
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
                    serializationFailure(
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
    boolean mayChangeReadVersion() {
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
                && transaction
                                .views()
                                .withOwnChanges(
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
        boolean isCurrent = locks.lockBeforeReading(planned.id(), LockMode.ACCESS_SHARE);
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
     * Ensures that the later statements of a transaction miss no row of a table that it has locked exclusively. If the
     * read snapshot is too old and this statement has taken it, the statement restarts with a new one. If an earlier
     * statement has taken it, later writes that read the table fail.
     */
    public void includeNewestRows(TableDef table) {
        DatabaseVersion tip = tip();
        transaction.views().advanceReadVersion(tip);
        if (isStale(table, tip)) {
            if (transaction.views().discardOwnSnapshot()) {
                waits().awaitConfirmed(tip);
                throw StatementRestart.INSTANCE;
            }
            transaction.views().addStaleTable(table.id());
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
        return serializationFailure(
                "Another transaction has locked a whole table, and has altered it, deleted rows or changed "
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

    /**
     * Records that a row of a table causes a constraint violation, which is a read because a handler can act on it.
     * Returns false if the table has changed since the checked version, so that the check must be repeated.
     */
    public boolean recordViolation(TableDef table, DatabaseVersion checked) {
        return transaction.opened().open(table, checked) == checked;
    }

    /** Throws if the statement is canceled or the transaction is aborted. */
    public void throwIfCancelled() {
        transaction.abortSignal().throwIfCancelled();
        cancellation.throwIfCancelled();
    }

    /** Returns the tip's catalog with the transaction's changes applied. */
    public Catalog catalog() {
        return transaction.views().withOwnChanges(tip().catalog());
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
            Catalog newest = transaction.views().withOwnChanges(tip.catalog());
            boolean violatedByPrepared = (recorder == null || !recorder.explains())
                    && !precondition.test(tip.catalog())
                    && precondition.test(confirmed().catalog());
            if (!violatedByPrepared || precondition.test(newest)) {
                return newest;
            }
            waits().awaitDecided(tip);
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
        String row = RowText.row(table, key);
        return serializationFailure(row.substring(0, 1).toUpperCase(Locale.ROOT) + row.substring(1)
                        + " was changed by another transaction.")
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
            locks.release(); // The name now denotes another object, if any.
        }
        return StatementRestart.INSTANCE;
    }

    /**
     * Adds a catalog change, after taking or deferring the {@linkplain DdlLocks locks that it needs} (invariant M1).
     * A caller that reads a definition or rows must lock them before that.
     */
    public void changeCatalog(CatalogChange change) {
        MigrationHooks migration = transaction.migration();
        if (migration != MigrationHooks.NONE && !migration.isActive()) {
            if (change.isTemporary(catalog())) {
                onTemporaryObject();
            } else {
                migration.beforeLock(CatalogChange.NO_TABLE, cancellation);
            }
        }
        for (Map.Entry<Long, LockMode> needed :
                DdlLocks.of(change, catalog(), dropsConcurrently).entrySet()) {
            if (tip().catalog().object(needed.getKey()) != null) {
                locks.despiteOuterUse(() -> locks.lock(LockKey.table(needed.getKey()), needed.getValue()));
                transaction.views().advanceReadVersion(tip());
            }
        }
        createsHiddenSchema |= HiddenSchema.isCreatedBy(change);
        Catalog before = catalog();
        if (!createsHiddenSchema && before.hasSchema(Catalog.PG_TOAST)) {
            HiddenSchema.requireUntouched(change, before, before.after(change));
        }
        if (change instanceof CatalogChange.DropSchema drop) {
            catalog().streams().requireUnlisted(drop.name());
        } else if (change instanceof CatalogChange.AlterTable
                && !catalog().streams().publications().isEmpty()) {
            ChangeStreams.requireUsedColumns(catalog(), catalog().after(change), change.tableId());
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

    /**
     * Reports to {@link ChangedKeys} that a row takes an unused key, which all code that stores such a row must do.
     *
     * @param from the earlier key in {@code source} of a moved row
     * @param isDeleted whether the write set has a deletion of the key
     */
    public void reportTaken(
            TableDef table, byte[] key, TableDef source, byte @Nullable [] from, boolean isOfStage, boolean isDeleted) {
        DatabaseVersion tip = tip();
        if (tip.catalog().hasRestorePoint(table.id())) {
            String origin = from == null ? "" : ChangedKeys.keyOf(source, from);
            transaction.changedKeys().onTaken(tip, table, key, origin, isOfStage);
        }
        if (from != null && !table.indexes().isEmpty()) {
            transaction.changedKeys().onRenumbered(table.id());
        }
        // Stages and truncations remove committed rows without a deletion in the write set.
        TableVersion committed = tip.table(table.id());
        if (committed != null
                && (isDeleted || isOfStage || transaction.baseIn(tip, table.id()) != committed)
                && committed.rows().get(key) != null) {
            transaction.changedKeys().onReassigned(table, isOfStage);
        }
    }

    /** Returns a row like {@link #rowIn}, with the large values of its {@linkplain TableDef#isKeyColumn keys}. */
    public byte @Nullable [] keyedRowIn(DatabaseVersion version, TableDef table, byte[] key) {
        byte[] row = rowIn(version, table, key);
        return row == null ? null : values.in(version, table).attach(table, row, table::isKeyColumn);
    }

    private static TarnException serializationFailure(String detail) {
        return new TarnException(ErrorCode.SERIALIZATION_FAILURE, "could not serialize access due to concurrent update")
                .withDetail(detail);
    }
}
