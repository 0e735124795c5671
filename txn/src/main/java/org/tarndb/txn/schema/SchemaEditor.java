package org.tarndb.txn.schema;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.CheckDef;
import org.tarndb.storage.catalog.DatabaseProperty;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.ForeignKeyReference;
import org.tarndb.storage.catalog.ForeignKeyState;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.IndexOption;
import org.tarndb.storage.catalog.IndexState;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.PublicationDef;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TableEngine;
import org.tarndb.storage.catalog.TableOption;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreStatus;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.NamedStore;
import org.tarndb.storage.version.SequencePosition;
import org.tarndb.txn.constraint.ForeignKeyEnforcer;
import org.tarndb.txn.constraint.ReferencedKey;
import org.tarndb.txn.constraint.SupportingIndex;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.ddl.CatalogLocks;
import org.tarndb.txn.ddl.ForeignKeySpec;
import org.tarndb.txn.ddl.IndexSpec;
import org.tarndb.txn.ddl.PublicationSpec;
import org.tarndb.txn.ddl.TableAlteration;
import org.tarndb.txn.ddl.TableChange;
import org.tarndb.txn.ddl.TableSpec;
import org.tarndb.txn.index.IndexLoader;
import org.tarndb.txn.index.SortSpace;
import org.tarndb.txn.lock.LockKey;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.statement.RowCheck;
import org.tarndb.txn.statement.RunningStatement;
import org.tarndb.txn.statement.TransactionState;
import org.tarndb.txn.view.RowCursor;
import org.tarndb.txn.view.VersionReadView;

/**
 * The DDL operations of a running statement. Valid only during that statement. Not thread-safe.
 *
 * <p>Changes are private to the transaction until it commits. Each operation locks the names that it creates or
 * removes, so DDL on unrelated objects does not conflict. A change to a table's name, columns or constraints first
 * excludes its writers until the transaction ends (rule S1). Every writer has then either prepared already or will see
 * the new definition. Readers never wait.
 *
 * <p>Besides the errors listed, any operation can fail with LOCK_TIMEOUT, DEADLOCK_DETECTED or SCHEMA_CHANGED.
 */
public final class SchemaEditor {
    private final TransactionState transaction;
    private final RunningStatement statement;
    private final PublicationEditor publications;
    private final AccessEditor access;

    public SchemaEditor(RunningStatement statement) {
        this.transaction = statement.transaction();
        this.statement = statement;
        this.publications = new PublicationEditor(statement);
        this.access = new AccessEditor(statement);
    }

    /** Returns the operations on users and privileges. */
    public AccessEditor access() {
        return access;
    }

    public void createSchema(String name) {
        if (!tryCreateSchema(name)) {
            throw new TarnException(ErrorCode.DUPLICATE_SCHEMA, "schema \"" + name + "\" already exists");
        }
    }

    /** Creates a schema, or returns false if it exists. */
    public boolean tryCreateSchema(String name) {
        statement.lock(CatalogLocks.ofSchema(name), LockMode.EXCLUSIVE);
        if (statement
                .catalog(candidate -> !candidate.schemas().contains(name))
                .schemas()
                .contains(name)) {
            return false;
        }
        statement.changeCatalog(new CatalogChange.CreateSchema(name));
        return true;
    }

    /** Drops a schema. Throws DEPENDENT_OBJECTS if it is not empty. */
    public void dropSchema(String name) {
        if (!lockSchema(name).isEmpty()) {
            statement.awaitDecided(statement.tip());
        }
        for (SchemaObject object : lockSchema(name)) {
            throw dependencyError("schema \"" + name + "\"", object.describe());
        }
        statement.changeCatalog(new CatalogChange.DropSchema(name));
    }

    /** Prevents other transactions from creating objects in a schema, and returns its objects. */
    public List<SchemaObject> lockSchema(String name) {
        statement.lock(CatalogLocks.ofSchema(name), LockMode.EXCLUSIVE);
        Catalog catalog = statement.catalog(candidate -> candidate.schemas().contains(name));
        requireSchema(catalog, name);
        return catalog.objects().stream()
                .filter(object -> object.name().schema().equals(name))
                .toList();
    }

    /** Sets a database property, or resets it if the value is null. Throws INVALID_PARAMETER_VALUE. */
    public void setProperty(DatabaseProperty property, @Nullable String value) {
        statement.lock(CatalogLocks.ofProperty(property.name()), LockMode.EXCLUSIVE);
        statement.changeCatalog(
                new CatalogChange.SetProperty(property.name(), value == null ? null : property.validate(value)));
    }

    /** Records a takeover of published tables. No lock is needed, because the ID is unique. */
    public void addTakeover(String takeoverId) {
        statement.changeCatalog(new CatalogChange.SetProperty(Catalog.takeoverKey(takeoverId), ""));
    }

    /** Creates a table with its constraints. Throws DUPLICATE_TABLE, DUPLICATE_OBJECT or UNDEFINED_SCHEMA. */
    public TableDef createTable(TableSpec spec) {
        reserveName(spec.name());
        TableDef table = defineTable(spec);
        spec.foreignKeys().forEach(key -> addForeignKey(table, key));
        return statement.currentTable(table);
    }

    /** Creates the table without its foreign keys. The caller has reserved its name. */
    private TableDef defineTable(TableSpec spec) {
        ObjectName name = spec.name();
        long tableId = transaction.context().nextObjectId();
        List<IndexDef> indexes = new ArrayList<>();
        for (IndexSpec unique : spec.uniqueConstraints()) {

            indexes.add(newIndex(tableId, unique));
        }
        TableDef table = TableDef.builder(tableId, name)
                .columns(spec.columns())
                .primaryKey(spec.primaryKey(), spec.primaryKeyName())
                .indexes(indexes)
                .checks(spec.checks())
                .options(transaction.context().stores.withDefaultEngine(spec.options()))
                .build();
        reserveKeyNames(table, name.schema());
        statement.lock(LockKey.table(tableId), LockMode.ACCESS_EXCLUSIVE);
        statement.changeCatalog(new CatalogChange.CreateTable(table));
        return table;
    }

    void reserveKeyNames(TableDef table, String schema) {
        if (table.hasPrimaryKey()) {
            reserveName(new ObjectName(schema, table.primaryKeyName()));
        }
        for (IndexDef index : table.indexes()) {
            if (!index.isOwnedByForeignKey()) {
                reserveName(new ObjectName(schema, index.name()));
            }
        }
    }

    /**
     * Locks a name for a new object or index.
     *
     * @throws TarnException DUPLICATE_TABLE, DUPLICATE_OBJECT if a type has the name, or UNDEFINED_SCHEMA
     */
    public void reserveName(ObjectName name) {
        if (!tryReserveName(name)) {
            SchemaObject existing = statement.catalog().object(name);
            throw new TarnException(
                    existing != null && existing.kind() == ObjectKind.TYPE
                            ? ErrorCode.DUPLICATE_OBJECT
                            : ErrorCode.DUPLICATE_TABLE,
                    (existing == null ? "index \"" + name + "\"" : existing.describe()) + " already exists");
        }
    }

    /** Locks a name, waiting for any transaction that creates or drops it, and returns whether it is free. */
    public boolean tryReserveName(ObjectName name) {
        statement.lock(CatalogLocks.ofSchema(name.schema()), LockMode.SHARE);
        statement.lock(CatalogLocks.ofName(name), LockMode.EXCLUSIVE);
        requireSchema(statement.catalog(candidate -> candidate.schemas().contains(name.schema())), name.schema());
        return !statement.catalog(candidate -> !candidate.isNameInUse(name)).isNameInUse(name);
    }

    /** Returns the newest catalog with the transaction's changes. Only the locked objects in it are stable. */
    public Catalog latestCatalog() {
        return statement.catalog();
    }

    /** Returns the newest catalog without this statement's changes, or null if the statement has read that catalog. */
    public @Nullable Catalog concurrentCatalog() {
        return statement.concurrentCatalog();
    }

    /**
     * Creates a view, sequence or type. Throws the errors of {@link #reserveName}.
     *
     * @param definition creates the object from its newly assigned ID
     */
    public <T extends SchemaObject> T createObject(LongFunction<T> definition) {
        T object = definition.apply(transaction.context().nextObjectId());
        reserveName(object.name());
        putObject(object);
        return object;
    }

    /** Replaces or renames a view, sequence or type. The caller must have {@linkplain #lock locked} it. */
    public void replaceObject(SchemaObject object) {
        SchemaObject before = statement.catalog().object(object.id());
        if (before != null && !before.name().equals(object.name())) {
            statement.lock(CatalogLocks.ofName(before.name()), LockMode.EXCLUSIVE);
            reserveName(object.name());
        }
        putObject(object);
    }

    /** Replaces a locked sequence and makes {@code value} its next value. */
    public void restartSequence(SequenceDef sequence, long value) {
        replaceObject(sequence.withCounter(transaction.context().nextObjectId(), value));
    }

    /** Replaces a locked sequence and copies its counter, so that a rollback also undoes the values drawn meanwhile. */
    public void continueSequence(SequenceDef sequence, SequencePosition position) {
        SequenceDef copy = sequence.withCounter(transaction.context().nextObjectId(), position.value());
        replaceObject(copy);
        if (position.called()) {
            transaction.context().sequences.set(copy, position, statement.cancellation());
        }
    }

    private void putObject(SchemaObject object) {
        statement.changeCatalog(new CatalogChange.PutObject(object));
        if (object instanceof SequenceDef sequence) {
            transaction.context().sequences.register(sequence, transaction.id());
        }
    }

    /** Drops a locked view, sequence or type. The caller is responsible for its dependents. */
    public void dropObject(SchemaObject object) {
        statement.lock(CatalogLocks.ofName(object.name()), LockMode.EXCLUSIVE);
        statement.changeCatalog(new CatalogChange.DropObject(object.id()));
    }

    /** Sets a comment, or removes it if the text is null. */
    public void setComment(ObjectAddress address, @Nullable String text) {
        statement.changeCatalog(new CatalogChange.SetComment(address, text));
    }

    /** Locks an object to alter or drop it, blocking the writers of a table and the users of a sequence. */
    public void lock(SchemaObject object) {
        lock(object, LockMode.ACCESS_EXCLUSIVE);
    }

    /**
     * Locks an object. If it has been changed or dropped since the caller looked it up, a READ COMMITTED statement
     * restarts and any other fails with SCHEMA_CHANGED.
     *
     * @param mode ACCESS_SHARE to add a dependency on the object, or SHARE_UPDATE_EXCLUSIVE for a change that does not
     *     affect writers, such as a comment
     */
    public void lock(SchemaObject object, LockMode mode) {
        statement.lock(LockKey.table(object.id()), mode);
        if (object instanceof TableDef table) {
            statement.requireUnaltered(table);
            if (mode == LockMode.ACCESS_EXCLUSIVE) {
                statement.includeNewestRows(table);
            }
        } else if (!object.equals(statement.catalog().object(object.id()))) {
            throw statement.concurrentAlteration(object);
        }
        transaction.advanceReadVersion(statement.tip());
    }

    /** Drops a table. Throws DEPENDENT_OBJECTS if a foreign key or publication depends on it. */
    public void dropTable(TableDef table) {
        dropTables(List.of(table), false);
    }

    /**
     * Drops tables, which may reference each other.
     *
     * @param cascade whether to drop referencing foreign keys and remove the tables from publications, instead of
     *     failing with DEPENDENT_OBJECTS
     */
    public void dropTables(List<TableDef> tables, boolean cascade) {
        Set<Long> ids = new HashSet<>();
        for (TableDef table : tables) {
            lock(table);
            statement.lock(CatalogLocks.ofName(table.name()), LockMode.EXCLUSIVE);
            ids.add(table.id());
        }
        for (TableDef table : tables) {
            for (ForeignKeyReference reference : statement.catalog().referencesTo(table.id())) {
                if (!ids.contains(reference.table().id())) {
                    if (!cascade) {
                        throw dependencyError("table \"" + table.name() + "\"", reference);
                    }
                    dropReference(reference);
                }
            }
        }
        publications.dropTables(tables, ids, cascade);
        for (TableDef table : tables) {
            statement.changeCatalog(new CatalogChange.DropTable(table.id()));
        }
    }

    /**
     * Alters a table, blocking writers, and returns its new definition.
     *
     * @throws TarnException DEPENDENT_OBJECTS, NOT_NULL_VIOLATION, UNIQUE_VIOLATION, DUPLICATE_TABLE,
     *     INVALID_TABLE_DEFINITION, LIMIT_EXCEEDED, a conversion error, or OBJECT_IN_USE if a rewrite conflicts with an
     *     online build
     */
    public TableDef alterTable(TableDef table, TableAlteration alteration) {
        return new TableEditor(statement, this).alter(table, alteration);
    }

    /** Sets the listed table options, blocking writers. A null value resets an option. */
    public void setTableOptions(TableDef table, Map<TableOption, @Nullable String> updates) {
        lock(table);
        SortedMap<String, String> options =
                new TreeMap<>(statement.currentTable(table).options());
        updates.forEach((option, value) -> {
            if (value == null) {
                options.remove(option.name());
            } else {
                options.put(option.name(), option.validate(value));
            }
        });
        statement.changeCatalog(new CatalogChange.SetTableOptions(
                table.id(), transaction.context().stores.withDefaultEngine(options)));
        if (statement.currentTable(table).engine() == TableEngine.MEMORY) {
            requireFitsInMemory(table);
        }
    }

    /** Throws OUT_OF_MEMORY if the table's runs, which are loaded after the commit, exceed the memory limit. */
    private void requireFitsInMemory(TableDef table) {
        SortedStore written = statement.changes().writeSet().changesOf(table.id());
        transaction.reserveMemory(StoreStatus.of(written).loadedBytes()
                - written.heapBytes()
                + NamedStore.allOf(statement.tip()).stream()
                        .filter(named -> named.table().id() == table.id()
                                && named.store().hasRuns())
                        .mapToLong(named -> StoreStatus.of(named.store()).loadedBytes())
                        .sum());
    }

    /** Builds an index within the transaction, blocking writers. Throws UNIQUE_VIOLATION or DUPLICATE_TABLE. */
    public IndexDef createIndex(TableDef planned, IndexSpec spec) {
        ObjectName name = new ObjectName(planned.name().schema(), spec.name());
        lockToScan(planned);
        DatabaseVersion tip = statement.tip();
        TableDef table = statement.requireUnaltered(planned);
        IndexDef index = newIndex(table.id(), spec);
        if (!index.isOwnedByForeignKey()) {
            reserveName(name);
        }
        CatalogChange.CreateIndex create = new CatalogChange.CreateIndex(index);
        IndexEntries entries = tableAfter(create, index.tableId()).entries(index);
        transaction.setChanges(new BlockingIndexBuild(statement, tip, table, sortBytes(spec))
                .build(create, entries, IndexLoader::duplicateError));
        return index;
    }

    private IndexDef newIndex(long tableId, IndexSpec spec) {
        return new IndexDef(
                transaction.context().nextObjectId(),
                spec.name(),
                tableId,
                spec.shape(),
                spec.constraint(),
                IndexState.ACTIVE);
    }

    private static long sortBytes(IndexSpec spec) {
        String requested = spec.options().get(IndexOption.MEMORY.name());
        return requested == null ? SortSpace.defaultBytes() : Long.parseLong(requested);
    }

    private TableDef tableAfter(CatalogChange change, long tableId) {
        TableDef table = change.applyTo(statement.catalog()).table(tableId);
        if (table == null) {
            throw TarnException.internal("locked table is missing from the catalog");
        }
        return table;
    }

    /**
     * Rebuilds an index within the transaction, blocking writers.
     *
     * @throws TarnException UNDEFINED_OBJECT, INDEX_CORRUPTED if the rows violate a unique index, or
     *     OBJECT_NOT_IN_STATE if the index is being built
     */
    public void reindex(TableDef planned, String name) {
        lockToScan(planned);
        DatabaseVersion tip = statement.tip();
        TableDef table = statement.currentTable(planned);
        IndexDef index = table.indexes().stream()
                .filter(candidate -> candidate.name().equals(name))
                .min(Comparator.comparing(IndexDef::isOwnedByForeignKey))
                .orElseThrow(
                        () -> new TarnException(ErrorCode.UNDEFINED_OBJECT, "index \"" + name + "\" does not exist"));
        if (!index.isActive()) {
            throw new TarnException(
                    ErrorCode.OBJECT_NOT_IN_STATE, "cannot reindex \"" + name + "\" while it is being built");
        }
        CatalogChange reindex = new CatalogChange.Reindex(table.id(), index.id());
        transaction.setChanges(new BlockingIndexBuild(statement, tip, table, SortSpace.defaultBytes())
                .build(reindex, table.entries(index), IndexLoader::corruptionError));
    }

    /**
     * Renames an index and its UNIQUE constraint, if any. Does not block writers or an online build.
     *
     * @throws TarnException UNDEFINED_OBJECT, DUPLICATE_TABLE, DUPLICATE_OBJECT, or OBJECT_NOT_IN_STATE if the index
     *     belongs to a foreign key
     */
    public void renameIndex(ObjectName name, String newName) {
        IndexDef index = lockIndex(name, LockMode.SHARE_UPDATE_EXCLUSIVE);
        if (index.isOwnedByForeignKey()) {
            throw new TarnException(
                            ErrorCode.OBJECT_NOT_IN_STATE,
                            "cannot rename index \"" + name + "\" because it belongs to a foreign key")
                    .withHint("Use ALTER TABLE ... RENAME CONSTRAINT instead.");
        }
        if (index.constraint()) {
            lockConstraintNames(tableOf(index), name, newName);
        }
        renameIndex(index, name, newName);
    }

    private void renameIndex(IndexDef index, ObjectName name, String newName) {
        statement.lock(CatalogLocks.ofName(name), LockMode.EXCLUSIVE);
        if (!index.isOwnedByForeignKey()) {
            reserveName(new ObjectName(name.schema(), newName));
        }
        changeTable(index.tableId(), new TableChange.RenameIndex(index.id(), newName));
    }

    /**
     * Drops an index. A running build ends when the transaction commits.
     *
     * @throws TarnException UNDEFINED_OBJECT, or DEPENDENT_OBJECTS if a constraint depends on the index
     */
    public void dropIndex(ObjectName name) {
        dropIndex(name, false);
    }

    /** Drops an index and, with {@code cascade}, the foreign keys that reference it. */
    public void dropIndex(ObjectName name, boolean cascade) {
        IndexDef index = lockIndex(name, LockMode.ROW_EXCLUSIVE);
        if (index.constraint()) {
            throw new TarnException(
                            ErrorCode.DEPENDENT_OBJECTS,
                            "cannot drop index \"" + name + "\" because a constraint requires it")
                    .withHint("Use ALTER TABLE ... DROP CONSTRAINT, or ALTER INDEX ... CANCEL BUILD if the "
                            + "index is being built.");
        }
        dropIndex(tableOf(index), index, "index \"" + name + "\"", cascade);
    }

    private TableDef tableOf(IndexDef index) {
        return Objects.requireNonNull(statement.catalog().table(index.tableId()));
    }

    void dropIndex(TableDef table, IndexDef index, String description, boolean cascade) {
        statement.lock(CatalogLocks.ofName(new ObjectName(table.name().schema(), index.name())), LockMode.EXCLUSIVE);
        detachForeignKeys(table, index.id(), description, cascade);
        statement.changeCatalog(new CatalogChange.DropIndex(index));
    }

    /** Drops the primary key. The table is rewritten with generated row IDs as keys. */
    void dropPrimaryKey(TableDef table, String description, boolean cascade) {
        detachForeignKeys(table, ForeignKeyDef.PRIMARY_KEY, description, cascade);
        alterTable(
                statement.currentTable(table), new TableAlteration.ChangePrimaryKey(List.of(), table.primaryKeyName()));
    }

    /** Drops the foreign keys that reference an index, and builds another index for those that it supports. */
    private void detachForeignKeys(TableDef table, long indexId, String description, boolean cascade) {
        for (ForeignKeyReference reference : statement.catalog().referencesTo(table.id())) {
            if (reference.key().referencedIndexId() == indexId) {
                if (!cascade) {
                    throw dependencyError(description, reference);
                }
                dropReference(reference);
            }
        }
        for (ForeignKeyDef key : statement.currentTable(table).foreignKeys()) {
            if (key.supportingIndexId() == indexId) {
                lockBothTables(new ForeignKeyReference(table, key));
                IndexDef index =
                        createIndex(statement.currentTable(table), SupportingIndex.spec(key.name(), key.columns()));
                statement.changeCatalog(
                        new CatalogChange.AddForeignKey(table.id(), key.withSupportingIndex(index.id())));
            }
        }
    }

    /** Blocks the writers on both sides of a foreign key. Throws OBJECT_IN_USE if it is being added online. */
    void lockBothTables(ForeignKeyReference reference) {
        ForeignKeyDef key = reference.key();
        requireNotBeingBuilt(key);
        statement.lock(LockKey.table(key.referencedTableId()), LockMode.SHARE_ROW_EXCLUSIVE);
        lockToScan(reference.table());
        if (!key.equals(statement.currentTable(reference.table()).foreignKey(key.id()))) {
            throw statement.concurrentAlteration(reference.table());
        }
    }

    /** Locks the table of an index and then the index's name, in the same order as other DDL. */
    private IndexDef lockIndex(ObjectName name, LockMode tableMode) {
        IndexDef index = statement.catalog().index(name);
        long lockedTableId;
        do {
            lockedTableId = index == null ? 0 : index.tableId();
            if (index != null) {
                statement.lock(LockKey.table(lockedTableId), tableMode);
            }
            statement.lock(CatalogLocks.ofName(name), LockMode.EXCLUSIVE);
            index = requireIndex(name);
        } while (index.tableId() != lockedTableId);
        transaction.advanceReadVersion(statement.tip());
        return index;
    }

    private IndexDef requireIndex(ObjectName name) {
        IndexDef index =
                statement.catalog(candidate -> candidate.index(name) != null).index(name);
        if (index == null) {
            throw new TarnException(ErrorCode.UNDEFINED_OBJECT, "index \"" + name + "\" does not exist");
        }
        return index;
    }

    /** Adds and validates a CHECK constraint, blocking writers. Throws CHECK_VIOLATION or DUPLICATE_OBJECT. */
    public void addCheck(TableDef planned, CheckDef check) {
        lockToScan(planned);
        TableDef table = statement.currentTable(planned);
        reserveConstraintName(table, check.name());
        statement.changeCatalog(new CatalogChange.AddCheck(table.id(), check));
        TableDef checked = statement.currentTable(table);
        RowCheck condition = transaction.evaluator().checkOf(checked);
        RowCursor rows = new VersionReadView(
                        statement.tip(),
                        statement.catalog(),
                        transaction.changes().writeSet(),
                        transaction.writeSetIndexes())
                .table(checked)
                .scan(KeyRange.all(), false);
        while (rows.next()) {
            statement.throwIfCancelled();
            condition.check(rows.key(), rows.row());
        }
    }

    /** Adds a UNIQUE constraint, blocking writers. Throws UNIQUE_VIOLATION, DUPLICATE_TABLE or DUPLICATE_OBJECT. */
    public void addUnique(TableDef planned, IndexSpec spec) {
        lockToScan(planned);
        reserveName(new ObjectName(planned.name().schema(), spec.name()));
        reserveConstraintName(planned, spec.name());
        createIndex(planned, spec);
    }

    /**
     * Adds and validates a foreign key, blocking writers of both tables. Creates an index on the referencing columns if
     * there is none.
     *
     * @throws TarnException FOREIGN_KEY_VIOLATION, DUPLICATE_OBJECT, UNDEFINED_TABLE, UNDEFINED_COLUMN or
     *     INVALID_FOREIGN_KEY
     */
    public void addForeignKey(TableDef planned, ForeignKeySpec spec) {
        lockToScan(planned);
        TableDef table = statement.currentTable(planned);
        reserveConstraintName(table, spec.name());
        ReferencedKey referenced = ReferencedKey.find(statement.catalog(), table, spec);
        if (referenced.table().id() != table.id()) {
            lockToScan(referenced.table());
            statement.requireUnaltered(referenced.table());
            referenced = ReferencedKey.find(statement.catalog(), table, spec);
        }
        long supportingIndex = supportingIndex(table, spec.name(), referenced.columns());
        ForeignKeyDef key = new ForeignKeyDef(
                transaction.context().nextObjectId(),
                spec.name(),
                referenced.columns(),
                referenced.table().id(),
                referenced.indexId(),
                spec.onDelete(),
                spec.onUpdate(),
                spec.deferrable(),
                spec.initiallyDeferred(),
                supportingIndex);
        addAndValidate(table, key);
    }

    void addAndValidate(TableDef table, ForeignKeyDef key) {
        statement.changeCatalog(new CatalogChange.AddForeignKey(table.id(), key));
        ForeignKeyEnforcer.checkTable(statement, new ForeignKeyReference(statement.currentTable(table), key));
    }

    /**
     * Sets whether a check constraint or foreign key is reported as validated. Its rows were checked when it was added.
     *
     * @throws TarnException WRONG_OBJECT_TYPE for another constraint, or OBJECT_IN_USE during an online build
     */
    public void setValidated(TableDef planned, String name, boolean validated) {
        statement.lock(LockKey.table(planned.id()), LockMode.SHARE_UPDATE_EXCLUSIVE);
        TableDef table = statement.currentTable(planned);
        for (CheckDef check : table.checks()) {
            if (check.name().equals(name)) {
                statement.changeCatalog(
                        new CatalogChange.AddCheck(table.id(), new CheckDef(name, check.sql(), validated)));
                return;
            }
        }
        for (ForeignKeyDef key : table.foreignKeys()) {
            if (key.name().equals(name)) {
                requireNotBeingBuilt(key);
                statement.changeCatalog(new CatalogChange.AddForeignKey(
                        table.id(), key.withState(validated ? ForeignKeyState.ACTIVE : ForeignKeyState.NOT_VALID)));
                return;
            }
        }
        throw new TarnException(
                ErrorCode.WRONG_OBJECT_TYPE, "constraint \"" + name + "\" is not a foreign key or check constraint");
    }

    private static void requireNotBeingBuilt(ForeignKeyDef key) {
        if (!key.isActive()) {
            throw new TarnException(ErrorCode.OBJECT_IN_USE, "foreign key \"" + key.name() + "\" is being built")
                    .withHint("Wait for the build to finish, or cancel it.");
        }
    }

    /** Returns the ID of an index that starts with the columns, creating one if necessary. */
    private long supportingIndex(TableDef table, String name, List<Integer> columns) {
        OptionalLong found = SupportingIndex.find(table, columns);
        return found.isPresent()
                ? found.getAsLong()
                : createIndex(table, SupportingIndex.spec(name, columns)).id();
    }

    /** Renames a constraint and its index. Throws UNDEFINED_OBJECT or DUPLICATE_OBJECT. */
    public void renameConstraint(TableDef planned, String name, String newName) {
        lockTable(planned);
        TableDef table = statement.currentTable(planned);
        ObjectName qualified = new ObjectName(table.name().schema(), name);
        IndexDef index = indexOf(table, name);
        if (index == null && !table.hasConstraint(name)) {
            throw new TarnException(
                    ErrorCode.UNDEFINED_OBJECT,
                    "constraint \"" + name + "\" of table \"" + table.name() + "\" does not exist");
        }
        if (index == null ? table.primaryKeyName().equals(name) : index.unique()) {
            reserveName(new ObjectName(qualified.schema(), newName));
        }
        lockConstraintNames(table, qualified, newName);
        if (index != null) {
            renameIndex(index, qualified, newName);
        }
        if (index == null || !index.unique()) {
            changeTable(table.id(), new TableChange.RenameConstraint(name, newName));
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

    private void lockConstraintNames(TableDef table, ObjectName name, String newName) {
        statement.lock(CatalogLocks.ofConstraint(name), LockMode.EXCLUSIVE);
        reserveConstraintName(table, newName);
    }

    /**
     * Drops a constraint together with its index.
     *
     * @param cascade whether to drop dependent foreign keys instead of failing with DEPENDENT_OBJECTS
     */
    public void dropConstraint(TableDef planned, String name, boolean cascade) {
        lockTable(planned);
        TableDef table = statement.currentTable(planned);
        for (ForeignKeyDef key : table.foreignKeys()) {
            if (key.name().equals(name)) {
                dropForeignKey(table, key);
                return;
            }
        }
        if (table.checks().stream().anyMatch(check -> check.name().equals(name))) {
            statement.changeCatalog(new CatalogChange.DropCheck(table.id(), name));
            return;
        }
        String description = "constraint \"" + name + "\" of " + table.describe();
        if (table.hasPrimaryKey() && table.primaryKeyName().equals(name)) {
            dropPrimaryKey(table, description, cascade);
            return;
        }
        for (IndexDef index : table.indexes()) {
            if (index.isUniqueConstraint() && index.name().equals(name)) {
                dropIndex(table, index, description, cascade);
                return;
            }
        }
        // If the constraint was dropped concurrently, this waits for that commit and may restart the statement.
        statement.catalog(candidate -> ObjectAddress.constraint(table, name).existsIn(candidate));
        throw new TarnException(
                ErrorCode.UNDEFINED_OBJECT,
                "constraint \"" + name + "\" of table \"" + table.name() + "\" does not exist");
    }

    void dropForeignKey(TableDef table, ForeignKeyDef key) {
        statement.changeCatalog(new CatalogChange.DropForeignKey(table.id(), key.id()));
        IndexDef index = table.index(key.supportingIndexId());
        if (index != null && index.isOwnedByForeignKey()) {
            statement.changeCatalog(new CatalogChange.DropIndex(index));
        }
    }

    private void dropReference(ForeignKeyReference reference) {
        lockTable(reference.table());
        TableDef table = statement.currentTable(reference.table());
        if (table.foreignKey(reference.key().id()) != null) {
            dropForeignKey(table, reference.key());
        }
    }

    void reserveConstraintName(TableDef table, String name) {
        statement.lock(CatalogLocks.ofConstraint(new ObjectName(table.name().schema(), name)), LockMode.EXCLUSIVE);
        ObjectAddress address = ObjectAddress.constraint(table, name);
        if (address.existsIn(statement.catalog(candidate -> !address.existsIn(candidate)))) {
            throw new TarnException(
                    ErrorCode.DUPLICATE_OBJECT,
                    "constraint \"" + name + "\" of " + table.describe() + " already exists");
        }
    }

    /** Creates a publication, which starts once the commit is confirmed. Throws DUPLICATE_OBJECT. */
    public void createPublication(PublicationSpec spec) {
        publications.create(spec);
    }

    /** Updates a publication, which must keep its name and ID. Throws UNDEFINED_OBJECT. */
    public void alterPublication(String name, UnaryOperator<PublicationDef> change) {
        publications.alter(name, change);
    }

    /** Drops a publication but keeps its table snapshots. Throws UNDEFINED_OBJECT. */
    public void dropPublication(String name) {
        publications.drop(name);
    }

    /**
     * Removes all rows of tables in constant time, blocking their writers. As in PostgreSQL, this includes rows that the
     * read snapshot does not show. Referential actions do not run.
     *
     * @throws TarnException FEATURE_NOT_SUPPORTED if another table references one of the tables
     */
    public void truncate(List<TableDef> tables) {
        tables.forEach(this::lockTable);
        tables.forEach(this::lockToScan);
        transaction.beforeRowChange();
        for (TableDef table : tables) {
            statement.requireUnaltered(table);
            for (ForeignKeyReference reference : statement.catalog().referencesTo(table.id())) {
                if (reference.key().isEnforced()
                        && tables.stream()
                                .noneMatch(listed ->
                                        listed.id() == reference.table().id())) {
                    throw referencedError(table, reference);
                }
            }
            statement.setWriteSet(statement.changes().writeSet().truncate(table.id()));
        }
        transaction.advanceReadVersion(statement.tip());
    }

    private static TarnException referencedError(TableDef table, ForeignKeyReference reference) {
        return new TarnException(
                        ErrorCode.FEATURE_NOT_SUPPORTED,
                        "cannot truncate a table referenced in a foreign key constraint")
                .withDetail("Table \"" + reference.table().name() + "\" references \"" + table.name()
                        + "\" through constraint \"" + reference.key().name() + "\".")
                .withHint("Truncate both tables in one statement, or use TRUNCATE ... CASCADE.");
    }

    /** Blocks writers and waits for prepared commits, so that validation sees no row that might still roll back. */
    private void lockToScan(TableDef table) {
        statement.lock(LockKey.table(table.id()), LockMode.SHARE_ROW_EXCLUSIVE);
        DatabaseVersion tip = statement.tip();
        if (tip.table(table.id()) != null) {
            statement.awaitDecided(tip);
        }
    }

    /** Blocks writers and foreign key checks. Unlike {@link #lock}, it accepts a table that has been altered. */
    private void lockTable(TableDef table) {
        statement.lock(LockKey.table(table.id()), LockMode.ACCESS_EXCLUSIVE);
        transaction.advanceReadVersion(statement.tip());
    }

    void changeTable(long tableId, TableChange change) {
        statement.changeCatalog(new CatalogChange.AlterTable(tableId, change));
    }

    private static void requireSchema(Catalog catalog, String name) {
        if (!catalog.schemas().contains(name)) {
            throw new TarnException(ErrorCode.UNDEFINED_SCHEMA, "schema \"" + name + "\" does not exist")
                    .withHint("Available schemas: " + String.join(", ", catalog.schemas()) + ".");
        }
    }

    private static TarnException dependencyError(String object, ForeignKeyReference reference) {
        return dependencyError(
                object,
                "foreign key \"" + reference.key().name() + "\" of "
                        + reference.table().describe());
    }

    /** Creates the error for a drop that needs CASCADE, from the descriptions of the two objects. */
    public static TarnException dependencyError(String object, String dependent) {
        return new TarnException(
                        ErrorCode.DEPENDENT_OBJECTS, "cannot drop " + object + " because other objects depend on it")
                .withDetail("The " + dependent + " depends on it.")
                .withHint("Use DROP ... CASCADE to drop the dependent objects too.");
    }
}
