package org.tarndb.txn.schema;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.CheckDef;
import org.tarndb.storage.catalog.Deferral;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.ForeignKeyReference;
import org.tarndb.storage.catalog.ForeignKeyState;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.Namespace;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.PartitionBound;
import org.tarndb.storage.catalog.Partitions;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.constraint.ForeignKeyEnforcer;
import org.tarndb.txn.constraint.ReferencedKey;
import org.tarndb.txn.constraint.SupportingIndex;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.ddl.CatalogLocks;
import org.tarndb.txn.ddl.DdlPlan;
import org.tarndb.txn.ddl.ForeignKeySpec;
import org.tarndb.txn.ddl.IndexSpec;
import org.tarndb.txn.ddl.JobConflicts;
import org.tarndb.txn.ddl.TableAlteration;
import org.tarndb.txn.ddl.TableChange;
import org.tarndb.txn.lock.LockKey;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.statement.RowCheck;
import org.tarndb.txn.statement.RunningStatement;
import org.tarndb.txn.statement.TransactionState;
import org.tarndb.txn.statement.WorkRecorder;
import org.tarndb.txn.view.RowCursor;
import org.tarndb.txn.view.TableView;
import org.tarndb.txn.view.VersionReadView;
import org.tarndb.txn.view.WriteSet;

/** The operations of a running statement on constraints. See {@link SchemaEditor} for the locking rules and errors. */
public final class ConstraintEditor {
    /** The size from which an index build is worth a background job. */
    private static final long LARGE_TABLE_ROWS = 10_000;

    private final TransactionState transaction;
    private final RunningStatement statement;
    private final SchemaEditor schema;

    ConstraintEditor(RunningStatement statement, SchemaEditor schema) {
        this.transaction = statement.transaction();
        this.statement = statement;
        this.schema = schema;
    }

    /**
     * Adds a CHECK or NOT NULL constraint, blocking writers, and checks the rows if it is marked as validated.
     *
     * @throws TarnException CHECK_VIOLATION, NOT_NULL_VIOLATION or DUPLICATE_OBJECT
     */
    public void addCheck(TableDef planned, CheckDef check) {
        schema.lockAltered(planned);
        schema.lockToScan(planned);
        TableDef table = statement.currentTable(planned);
        reserveConstraintName(table, check.name());
        CheckDef added = check.withId(schema.nextId()).withValidated(false);
        statement.changeCatalog(new CatalogChange.AddCheck(table.id(), added));
        if (check.validated()) {
            validate(statement.currentTable(table), added, schema.defers(table, DdlPlan.Work.Kind.CHECK, check.name()));
        }
    }

    /** Adds the constraint of a column that has become NOT NULL, without reading rows. The table must be locked. */
    public void nameNotNull(TableDef table, CheckDef check) {
        reserveConstraintName(table, check.name());
        statement.changeCatalog(new CatalogChange.AddCheck(table.id(), check.withId(schema.nextId())));
    }

    /** Blocks the writers of a table and applies a check to its newest rows. */
    public void checkRows(TableDef table, RowCheck condition) {
        checkRows(table, condition, current -> false);
    }

    private void checkRows(TableDef table, RowCheck condition, Predicate<TableDef> followsFromChecks) {
        schema.lockToScan(table);
        if (schema.defers(table, DdlPlan.Work.Kind.CHECK, table.name().name())) {
            schema.recorder().requireStages("A job cannot check the constraints of a domain or a partition.");
            schema.recorder().addCondition(table.id(), condition);
        } else if (hasRows(table) // A proof would cost more than the scan of an empty table.
                && !(schema.trustsChecks(table) && followsFromChecks.test(statement.currentTable(table)))) {
            checkRows(statement.tip(), table, condition::reads, condition);
        }
    }

    /**
     * Checks that a table's rows fit a bound that it is about to get, and that the default partition has no such rows.
     *
     * @throws TarnException CHECK_VIOLATION
     */
    public void checkBound(TableDef table, PartitionBound bound) {
        long defaultId = statement
                .catalog()
                .partitions(statement.catalog().requireTable(bound.parentId()))
                .defaultId();
        if (defaultId != Partitions.NONE) {
            schema.lockToScan(
                    statement.catalog().requireTable(defaultId)); // Its own partitions must not change either.
        }
        Catalog after =
                statement.catalog().after(new CatalogChange.AlterTable(table.id(), new TableChange.SetBound(bound)));
        TableDef partition = after.requireTable(table.id());
        checkBound(
                after,
                table.id(),
                leaf -> transaction.evaluator().provesBound(leaf, after, partition, true),
                name -> "partition constraint of relation \"" + name + "\" is violated by some row");
        checkBound(
                after,
                defaultId,
                leaf -> transaction.evaluator().provesBound(leaf, after, partition, false),
                name -> "updated partition constraint for default partition \"" + name
                        + "\" would be violated by some row");
    }

    private void checkBound(
            Catalog catalog, long tableId, Predicate<TableDef> followsFromChecks, UnaryOperator<String> message) {
        for (TableDef leaf :
                tableId == Partitions.NONE ? List.<TableDef>of() : catalog.leavesOf(catalog.requireTable(tableId))) {
            Set<Integer> inputs = catalog.withAncestors(leaf).stream()
                    .skip(1)
                    .flatMap(level -> Objects.requireNonNull(level.partitionKey()).inputs(level).stream()
                            .map(ordinal -> leaf.ordinalOf(level, ordinal)))
                    .collect(Collectors.toSet());
            RowCheck isInBounds = new RowCheck() {
                @Override
                public void check(byte[] key, byte[] row) {
                    if (!catalog.isInBounds(leaf, ordinal -> leaf.layout().get(row, ordinal))) {
                        throw new TarnException(
                                        ErrorCode.CHECK_VIOLATION,
                                        message.apply(leaf.name().name()))
                                .withSubject(leaf.name().tableSubject());
                    }
                }

                @Override
                public boolean reads(int ordinal) {
                    return inputs.contains(ordinal);
                }
            };
            checkRows(statement.currentTable(leaf), isInBounds, followsFromChecks);
        }
    }

    private TableView view(DatabaseVersion version, TableDef table) {
        return new VersionReadView(
                        version, statement.catalog(), transaction.changes().writeSet(), transaction.writeSetIndexes())
                .table(table);
    }

    private void checkRows(DatabaseVersion version, TableDef table, IntPredicate reads, RowCheck condition) {
        TableView view = view(version, table);
        RowCursor rows = view.scan(KeyRange.all(), false);
        long count = 0;
        for (; rows.next(); count++) {
            statement.throwIfCancelled();
            condition.check(rows.key(), view.largeValues().attach(table, rows.row(), reads));
        }
        transaction.activity().onSequentialScan(table, 1, count);
    }

    /** Throws INVALID_TABLE_DEFINITION if a table has a primary key. */
    public static void requireNoPrimaryKey(TableDef table) {
        IndexDef key = table.declaredPrimaryKey();
        if (key != null) {
            throw new TarnException(
                            ErrorCode.INVALID_TABLE_DEFINITION,
                            "multiple primary keys for table \"" + table.name() + "\" are not allowed")
                    .withDetail("The existing primary key is \"" + key.name() + "\".");
        }
    }

    /** Sets the INCLUDE list of a primary key that the statement has added. */
    public void includeInKey(TableDef table, List<Integer> ordinals) {
        if (!ordinals.isEmpty()) {
            schema.changeTable(
                    table.id(),
                    new TableChange.IncludeInKey(
                            statement.currentTable(table).layout().schemaId(), ordinals));
        }
    }

    /** Changes when a foreign key is checked, blocking the writers of both tables. */
    public void setDeferral(TableDef table, ForeignKeyDef key, Deferral deferral) {
        lockBothTables(new ForeignKeyReference(table, key));
        statement.changeCatalog(new CatalogChange.AddForeignKey(table.id(), key.withDeferral(deferral)));
    }

    /** Adds a UNIQUE or exclusion constraint, blocking writers. Throws if rows conflict or the name is taken. */
    public IndexDef addUnique(TableDef planned, IndexSpec spec) {
        schema.lockToScan(planned);
        if (spec.shape().primary()) {
            requireNoPrimaryKey(statement.currentTable(planned));
        }
        schema.reserveName(new ObjectName(planned.name().schema(), spec.name()));
        reserveConstraintName(planned, spec.name());
        return schema.indexes().createIndex(planned, spec);
    }

    /** Turns a unique index of a locked table into a constraint, without reading rows. Throws DUPLICATE_OBJECT. */
    public void adoptIndex(TableDef table, IndexDef index, String name) {
        if (!name.equals(index.name())) {
            schema.indexes().renameIndex(index, new ObjectName(table.name().schema(), index.name()), name);
        }
        reserveConstraintName(table, name);
        schema.changeTable(table.id(), new TableChange.AdoptIndex(index.id()));
    }

    /**
     * Adds and validates a foreign key, blocking writers of both tables. Creates an index on the referencing columns if
     * there is none.
     *
     * @throws TarnException FOREIGN_KEY_VIOLATION, DUPLICATE_OBJECT, UNDEFINED_TABLE, UNDEFINED_COLUMN or
     *     INVALID_FOREIGN_KEY
     */
    public void addForeignKey(TableDef planned, ForeignKeySpec spec) {
        addForeignKey(planned, spec, ForeignKeyState.ACTIVE);
    }

    /** Adds a foreign key in state ACTIVE, or in state NOT_VALID without checking the rows. */
    public void addForeignKey(TableDef planned, ForeignKeySpec spec, ForeignKeyState state) {
        schema.lockToScan(planned);
        TableDef table = statement.currentTable(planned);
        reserveConstraintName(table, spec.name());
        ReferencedKey referenced = ReferencedKey.find(statement.catalog(), table, spec);
        if (referenced.table().id() != table.id()) {
            schema.lockToScan(referenced.table());
            statement.requireUnaltered(referenced.table());
            referenced = ReferencedKey.find(statement.catalog(), table, spec);
        }
        boolean needsNoScan = state == ForeignKeyState.NOT_VALID || hasNewNullColumn(table, referenced.columns());
        long supportingIndex = supportingIndex(table, spec.name(), referenced.columns(), needsNoScan);
        ForeignKeyDef key =
                referenced.define(schema.nextId(), spec, supportingIndex).withState(state);
        if (needsNoScan) {
            statement.changeCatalog(new CatalogChange.AddForeignKey(table.id(), key));
        } else {
            schema.defers(table, DdlPlan.Work.Kind.FOREIGN_KEY, key.name());
            addAndValidate(table, key);
        }
    }

    /** Returns whether the transaction has added one of the columns to a large table, and it is null in every row. */
    private boolean hasNewNullColumn(TableDef table, List<Integer> columns) {
        DatabaseVersion tip = statement.tip();
        TableDef before = tip.catalog().table(table.id());
        WriteSet writeSet = transaction.changes().writeSet();
        if (statement.recorder() != null
                || before == null
                || writeSet.contains(table.id())
                || writeSet.baseIn(tip, table.id()).rows().size() < LARGE_TABLE_ROWS) {
            return false;
        }
        // No row stores a new column, so all rows have the same value.
        Cursor<byte[]> rows = writeSet.baseIn(tip, table.id()).rows().cursor(KeyRange.all());
        return rows.next()
                && columns.stream()
                        .anyMatch(column -> before.ordinalOfSameColumn(table, column) < 0
                                && table.layout().isNull(rows.value(), column));
    }

    void addAndValidate(TableDef table, ForeignKeyDef key) {
        statement.changeCatalog(new CatalogChange.AddForeignKey(table.id(), key));
        if (!key.isValidated() || table.isPartitioned()) {
            return;
        }
        transaction
                .migration()
                .beforeScan(Objects.requireNonNull(statement.catalog().table(key.referencedTableId())));
        if (statement.defers(table.id())) {
            schema.recorder().addValidation(key);
        } else if (statement.defers(key.referencedTableId()) && hasRows(table)) {
            schema.recorder().requireStages("The transaction has already written or locked " + table.describe() + ".");
            schema.recorder().addValidation(key);
        } else {
            ForeignKeyEnforcer.checkTable(statement, new ForeignKeyReference(statement.currentTable(table), key));
        }
    }

    /** Checks that no row references a partition that a table has lost. Throws FOREIGN_KEY_VIOLATION. */
    public void checkReferencesTo(TableDef table, TableDef detached) {
        for (ForeignKeyReference reference : statement.catalog().referencesToRowsOf(table)) {
            schema.requireLocks("A foreign key references " + table.describe() + ".");
            schema.lockToScan(reference.table());
            if (!schema.explains()) {
                ForeignKeyEnforcer.checkDetached(statement, reference, detached);
            }
        }
    }

    private boolean hasRows(TableDef table) {
        return transaction
                .views()
                .viewOf(statement.tip())
                .table(table)
                .scan(KeyRange.all(), false)
                .next();
    }

    /**
     * Validates a NOT VALID constraint without blocking writers. They cannot add a violation, so it is enough to scan
     * the tip. If the transaction defers a change that affects the constraint, a job or a stage checks the rows instead.
     *
     * @throws TarnException SQLSTATE class 23 for a violation, WRONG_OBJECT_TYPE for a unique or primary key, or
     *     OBJECT_IN_USE during an online build
     */
    public void validate(TableDef planned, String name) {
        statement.locks().lock(LockKey.table(planned.id()), LockMode.SHARE_UPDATE_EXCLUSIVE);
        TableDef table = statement.currentTable(planned);
        for (CheckDef check : table.checks()) {
            if (check.name().equals(name)) {
                if (!check.validated()) {
                    recordScan(table, DdlPlan.Work.Kind.CHECK, name);
                    if (check.condition().uses().stream()
                                    .anyMatch(used -> used.kind().isRoutine())
                            && transaction.deferred().locks().keySet().stream()
                                    .anyMatch(id -> statement.catalog().object(id) instanceof RoutineDef)) {
                        // Until the cut-over, writers test their rows with the old definition of a replaced routine.
                        statement.locks().lock(LockKey.table(table.id()), LockMode.SHARE_ROW_EXCLUSIVE);
                    }
                    schema.runAsOwner(table, () -> validate(table, check, statement.defers(table.id())));
                }
                return;
            }
        }
        for (ForeignKeyDef key : table.foreignKeys()) {
            if (key.name().equals(name)) {
                requireNotBeingBuilt(key);
                if (!key.isValidated()) {
                    recordScan(table, DdlPlan.Work.Kind.FOREIGN_KEY, name);
                    statement.locks().lock(LockKey.table(key.referencedTableId()), LockMode.ROW_SHARE);
                    if (transaction.deferred().covers(key.referencedTableId())) {
                        // Only a job can read that table before the cut-over, and a job needs a deferred lock.
                        statement.locks().lock(LockKey.table(table.id()), LockMode.SHARE_ROW_EXCLUSIVE);
                    }
                    scanTip(tip -> addAndValidate(table, key.withState(ForeignKeyState.ACTIVE)));
                }
                return;
            }
        }
        throw new TarnException(
                ErrorCode.WRONG_OBJECT_TYPE,
                "constraint \"" + name + "\" is not a foreign key, check, or not-null constraint");
    }

    private void recordScan(TableDef table, DdlPlan.Work.Kind kind, String name) {
        transaction.migration().beforeScan(table);
        WorkRecorder recorder = statement.recorder();
        if (recorder != null) {
            recorder.scan(table, kind, name);
        }
    }

    private void validate(TableDef table, CheckDef check, boolean deferred) {
        if (!deferred) {
            scan(table, check);
        }
        statement.changeCatalog(new CatalogChange.AddCheck(table.id(), check.withValidated(true)));
    }

    private void scan(TableDef table, CheckDef check) {
        TableDef checked = table.retainChecks(check::equals);
        scanTip(tip -> {
            if (transaction.evaluator().readsTime(checked)) {
                transaction.migration().afterLock(table.id(), false); // No row of the scan is newer than now().
            }
            RowCheck condition = transaction.evaluator().checkOf(checked);
            checkRows(tip, table, condition::reads, (key, row) -> condition.checkStored(table, key, row));
            if (check.notNull() && statement.isStale(table, tip)) {
                // The transaction's later queries assume that the read snapshot has no nulls either.
                checkRows(statement.readVersion(), table, ordinal -> false, (key, row) -> {
                    if (table.layout().isNull(row, check.column(table))) {
                        throw RunningStatement.concurrentUpdate(table, key);
                    }
                });
            }
        });
    }

    /** Runs a scan of the tip, whose rows the transaction's later statements then see at READ COMMITTED. */
    private void scanTip(Consumer<DatabaseVersion> scan) {
        scan.accept(statement.tip());
        transaction.views().advanceReadVersion(statement.tip());
    }

    private static void requireNotBeingBuilt(ForeignKeyDef key) {
        if (!key.isActive()) {
            throw new TarnException(ErrorCode.OBJECT_IN_USE, "foreign key \"" + key.name() + "\" is being built")
                    .withHint("Wait for the build to finish, or cancel it.");
        }
    }

    /** Returns the ID of an index that starts with the columns, creating one if necessary. */
    private long supportingIndex(TableDef table, String name, List<Integer> columns, boolean inBackground) {
        return SupportingIndex.find(table, columns)
                .orElseGet(() -> inBackground
                        ? createBackgroundIndex(table, name, columns)
                        : schema.indexes()
                                .createIndex(table, SupportingIndex.spec(name, columns))
                                .id());
    }

    /** Creates a supporting index that is built after the commit. Until then, its foreign key scans the table. */
    private long createBackgroundIndex(TableDef table, String name, List<Integer> columns) {
        JobConflicts.requireNoJob(statement.currentTable(table));
        IndexDef index = schema.indexes().newIndex(table.id(), SupportingIndex.spec(name, columns));
        statement.changeCatalog(new CatalogChange.CreateIndex(index, true));
        return index.id();
    }

    /** Renames a constraint and its index. Throws UNDEFINED_OBJECT or DUPLICATE_OBJECT. */
    public void renameConstraint(TableDef planned, String name, String newName) {
        schema.lockAltered(planned);
        TableDef table = statement.currentTable(planned);
        ObjectName qualified = new ObjectName(table.name().schema(), name);
        IndexDef index = indexOf(table, name);
        if (index == null && !table.hasConstraint(name)) {
            throw new TarnException(
                    ErrorCode.UNDEFINED_OBJECT,
                    "constraint \"" + name + "\" of " + table.describeRelation() + " does not exist");
        }
        if (index == null ? table.primaryKeyName().equals(name) : index.unique()) {
            schema.reserveName(new ObjectName(qualified.schema(), newName));
        }
        lockConstraintNames(table, qualified, newName);
        if (index != null) {
            schema.indexes().renameIndex(index, qualified, newName);
        }
        if (index == null || !index.unique()) {
            schema.changeTable(table.id(), new TableChange.RenameConstraint(name, newName));
        }
    }

    /** Returns the index that belongs to the named constraint, or null. */
    private static @Nullable IndexDef indexOf(TableDef table, String name) {
        for (IndexDef index : table.indexes()) {
            if (index.constraint() && !index.isReplacement() && index.name().equals(name)) {
                return index;
            }
        }
        return null;
    }

    void lockConstraintNames(TableDef table, ObjectName name, String newName) {
        statement.locks().lock(CatalogLocks.ofConstraint(name), LockMode.EXCLUSIVE);
        reserveConstraintName(table, newName);
    }

    /** Locks the name of a new constraint. Throws DUPLICATE_OBJECT. */
    public void reserveConstraintName(TableDef table, String name) {
        statement
                .locks()
                .lock(CatalogLocks.ofConstraint(new ObjectName(table.name().schema(), name)), LockMode.EXCLUSIVE);
        Predicate<Catalog> isFree = catalog -> catalog.findPart(table.id(), Namespace.CONSTRAINT, name) == null;
        if (!isFree.test(statement.catalog(isFree))) {
            throw new TarnException(
                    ErrorCode.DUPLICATE_OBJECT,
                    "constraint \"" + name + "\" for " + table.describeRelation() + " already exists");
        }
    }

    /** Blocks the writers on both sides of a foreign key. Throws OBJECT_IN_USE if it is being added online. */
    void lockBothTables(ForeignKeyReference reference) {
        ForeignKeyDef key = reference.key();
        requireNotBeingBuilt(key);
        statement.locks().lock(LockKey.table(key.referencedTableId()), LockMode.SHARE_ROW_EXCLUSIVE);
        schema.lockToScan(reference.table());
        if (!key.equals(statement.currentTable(reference.table()).foreignKey(key.id()))) {
            throw statement.concurrentAlteration(reference.table());
        }
    }

    /** Removes a constraint of a locked table together with its index. Its other dependents have been dropped. */
    void remove(TableDef table, long id, String name) {
        ForeignKeyDef key = table.foreignKey(id);
        IndexDef index = table.index(key == null ? id : key.supportingIndexId());
        if (key != null) {
            statement.changeCatalog(new CatalogChange.DropForeignKey(table.id(), id));
            if (index != null && index.isOwnedByForeignKey()) {
                statement.changeCatalog(new CatalogChange.DropIndex(index));
            }
        } else if (index != null) {
            schema.indexes().remove(table, index);
        } else if (id == ForeignKeyDef.PRIMARY_KEY) {
            replaceSupportingIndex(table, id);
            schema.alterTable(statement.currentTable(table), new TableAlteration.ChangePrimaryKey(List.of(), name));
        } else {
            statement.changeCatalog(new CatalogChange.DropCheck(table.id(), name));
        }
    }

    /** Creates another index for each foreign key that uses an index to find its rows. */
    void replaceSupportingIndex(TableDef table, long indexId) {
        for (ForeignKeyDef key : table.foreignKeys()) {
            if (key.supportingIndexId() == indexId) {
                lockBothTables(new ForeignKeyReference(table, key));
                long replacementId = createBackgroundIndex(table, key.name(), key.columns());
                statement.changeCatalog(
                        new CatalogChange.AddForeignKey(table.id(), key.withSupportingIndex(replacementId)));
            }
        }
    }
}
