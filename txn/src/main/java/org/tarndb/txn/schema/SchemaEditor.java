package org.tarndb.txn.schema;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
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
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.IndexOption;
import org.tarndb.storage.catalog.IndexState;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.PublicationDef;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TableName;
import org.tarndb.storage.catalog.TableOption;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.version.DatabaseVersion;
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
 * removes, so DDL on unrelated objects does not conflict. An operation that blocks writers holds an exclusive table
 * lock until the transaction ends; every writer has then either prepared already or will see the new definition.
 * Readers never wait.
 *
 * <p>Besides the errors listed, any operation can fail with LOCK_TIMEOUT, DEADLOCK_DETECTED or SCHEMA_CHANGED.
 */
public final class SchemaEditor {
    private final TransactionState transaction;
    private final RunningStatement statement;
    private final PublicationEditor publications;

    public SchemaEditor(RunningStatement statement) {
        this.transaction = statement.transaction();
        this.statement = statement;
        this.publications = new PublicationEditor(statement);
    }

    public void createSchema(String name) {
        statement.lock(CatalogLocks.ofSchema(name), LockMode.EXCLUSIVE);
        if (statement
                .catalog(candidate -> !candidate.schemas().contains(name))
                .schemas()
                .contains(name)) {
            throw new TarnException(ErrorCode.DUPLICATE_OBJECT, "schema \"" + name + "\" already exists");
        }
        statement.changeCatalog(new CatalogChange.CreateSchema(name));
    }

    /** Drops a schema. Throws OBJECT_NOT_IN_STATE if it contains tables or is the default schema. */
    public void dropSchema(String name) {
        statement.lock(CatalogLocks.ofSchema(name), LockMode.EXCLUSIVE);
        Catalog catalog = statement.catalog(candidate -> candidate.schemas().contains(name));
        requireSchema(catalog, name);
        if (name.equals(Catalog.DEFAULT_SCHEMA)) {
            throw new TarnException(ErrorCode.OBJECT_NOT_IN_STATE, "cannot drop default schema \"" + name + "\"");
        }
        for (TableDef table : catalog.tables()) {
            if (table.name().schema().equals(name) && stillExists(table)) {
                throw new TarnException(
                                ErrorCode.OBJECT_NOT_IN_STATE,
                                "cannot drop schema \"" + name + "\" because other objects depend on it")
                        .withDetail("The schema contains table \"" + table.name() + "\".")
                        .withHint("Drop its tables first.");
            }
        }
        statement.changeCatalog(new CatalogChange.DropSchema(name));
    }

    /** Waits for prepared commits and returns whether the table still exists. */
    private boolean stillExists(TableDef table) {
        statement.awaitDecided(statement.tip());
        return statement.catalog().table(table.id()) != null;
    }

    /** Sets a database property, or resets it if the value is null. Throws INVALID_PARAMETER_VALUE. */
    public void setProperty(DatabaseProperty property, @Nullable String value) {
        statement.lock(CatalogLocks.ofProperty(property.name()), LockMode.EXCLUSIVE);
        statement.changeCatalog(
                new CatalogChange.SetProperty(property.name(), value == null ? null : property.validate(value)));
    }

    /** Creates a table with its constraints. Throws DUPLICATE_TABLE, DUPLICATE_OBJECT or UNDEFINED_SCHEMA. */
    public TableDef createTable(TableSpec spec) {
        requireFreeTableName(spec.name());
        String schemaName = spec.name().schema();
        if (!spec.primaryKey().isEmpty()) {
            requireFreeConstraintName(schemaName, spec.primaryKeyName());
        }
        Set<String> names = new HashSet<>();
        spec.uniqueConstraints().forEach(unique -> requireFreeConstraintName(schemaName, unique.name()));
        for (CheckDef check : spec.checks()) {
            requireFreeConstraintName(schemaName, check.name());
            if (!names.add(check.name())) {
                throw duplicateConstraint(new TableName(schemaName, check.name()));
            }
        }
        TableDef table = defineTable(spec);
        spec.foreignKeys().forEach(key -> addForeignKey(table, key));
        return statement.currentTable(table);
    }

    /** Creates the table without its foreign keys. The caller has reserved its name. */
    private TableDef defineTable(TableSpec spec) {
        TableName name = spec.name();
        long tableId = transaction.context().nextObjectId();
        List<IndexDef> indexes = new ArrayList<>();
        for (IndexSpec unique : spec.uniqueConstraints()) {
            requireFreeIndexName(new TableName(name.schema(), unique.name()));
            indexes.add(newIndex(tableId, unique));
        }
        TableDef table = TableDef.builder(tableId, name)
                .columns(spec.columns())
                .primaryKey(spec.primaryKey(), spec.primaryKeyName())
                .indexes(indexes)
                .checks(spec.checks())
                .options(spec.options())
                .build();
        statement.changeCatalog(new CatalogChange.CreateTable(table));
        return table;
    }

    void requireFreeTableName(TableName name) {
        statement.lock(CatalogLocks.ofSchema(name.schema()), LockMode.SHARED);
        statement.lock(CatalogLocks.ofTable(name), LockMode.EXCLUSIVE);
        requireSchema(statement.catalog(candidate -> candidate.schemas().contains(name.schema())), name.schema());
        SchemaObject existing =
                statement.catalog(candidate -> candidate.object(name) == null).object(name);
        if (existing != null) {
            throw new TarnException(
                    existing.kind() == ObjectKind.TYPE ? ErrorCode.DUPLICATE_OBJECT : ErrorCode.DUPLICATE_TABLE,
                    existing.describe() + " already exists");
        }
    }

    /** Returns the newest catalog with the transaction's changes. Only the locked objects in it are stable. */
    public Catalog latestCatalog() {
        return statement.catalog();
    }

    /** Creates a view, sequence or type from its new ID. Throws DUPLICATE_TABLE or UNDEFINED_SCHEMA. */
    public <T extends SchemaObject> T createObject(LongFunction<T> definition) {
        T object = definition.apply(transaction.context().nextObjectId());
        requireFreeTableName(object.name());
        putObject(object);
        return object;
    }

    /** Replaces or renames a view, sequence or type. The caller must have {@linkplain #lock locked} it. */
    public void replaceObject(SchemaObject object) {
        SchemaObject before = statement.catalog().object(object.id());
        if (before != null && !before.name().equals(object.name())) {
            statement.lock(CatalogLocks.ofTable(before.name()), LockMode.EXCLUSIVE);
            requireFreeTableName(object.name());
        }
        putObject(object);
    }

    /** Replaces a locked sequence and makes {@code value} its next value. */
    public void restartSequence(SequenceDef sequence, long value) {
        replaceObject(sequence.withCounter(transaction.context().nextObjectId(), value));
    }

    private void putObject(SchemaObject object) {
        statement.changeCatalog(new CatalogChange.PutObject(object));
        if (object instanceof SequenceDef sequence) {
            transaction.context().sequences.register(sequence, transaction.id());
        }
    }

    /** Drops a locked view, sequence or type. The caller is responsible for its dependents. */
    public void dropObject(SchemaObject object) {
        statement.lock(CatalogLocks.ofTable(object.name()), LockMode.EXCLUSIVE);
        statement.changeCatalog(new CatalogChange.DropObject(object.id()));
    }

    /** Sets a comment, or removes it if the text is null. */
    public void setComment(ObjectAddress address, @Nullable String text) {
        statement.changeCatalog(new CatalogChange.SetComment(address, text));
    }

    /**
     * Locks an object's definition without blocking readers or writers. If the object has been changed or dropped since
     * the caller looked it up, a READ COMMITTED statement restarts and any other fails with SCHEMA_CHANGED.
     *
     * @param mode EXCLUSIVE to alter or drop the object, or SHARED to add a dependency on it
     */
    public void lock(SchemaObject object, LockMode mode) {
        statement.lock(CatalogLocks.ofDefinition(object.id()), mode);
        SchemaObject current = statement.catalog().object(object.id());
        if (object instanceof TableDef table && current != null) {
            statement.requireUnaltered(table);
        } else if (!object.equals(current)) {
            throw statement.concurrentAlteration(object);
        }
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
            lockToDrop(table);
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

    private void lockToDrop(TableDef table) {
        statement.lock(CatalogLocks.ofTable(table.name()), LockMode.EXCLUSIVE);
        statement.lock(LockKey.table(table.id()), LockMode.EXCLUSIVE);
        statement.currentTable(table); // Fails if the table was dropped during the wait.
    }

    /**
     * Alters a table and returns its new definition. Blocks writers only if rows must be scanned or rewritten.
     *
     * @throws TarnException DEPENDENT_OBJECTS, NOT_NULL_VIOLATION, UNIQUE_VIOLATION, DUPLICATE_TABLE,
     *     INVALID_DEFINITION, LIMIT_EXCEEDED, a conversion error, or OBJECT_IN_USE if a rewrite conflicts with an
     *     online build
     */
    public TableDef alterTable(TableDef table, TableAlteration alteration) {
        return new AlterTableExecutor(statement, this).alter(table, alteration);
    }

    /** Sets the listed table options, blocking writers. A null value resets an option. */
    public void setTableOptions(TableDef table, Map<TableOption, @Nullable String> updates) {
        statement.lock(LockKey.table(table.id()), LockMode.EXCLUSIVE);
        SortedMap<String, String> options =
                new TreeMap<>(statement.currentTable(table).options());
        updates.forEach((option, value) -> {
            if (value == null) {
                options.remove(option.name());
            } else {
                options.put(option.name(), option.validate(value));
            }
        });
        statement.changeCatalog(new CatalogChange.SetTableOptions(table.id(), options));
    }

    /** Builds an index within the transaction, blocking writers. Throws UNIQUE_VIOLATION or DUPLICATE_OBJECT. */
    public IndexDef createIndex(TableDef planned, IndexSpec spec) {
        TableName name = new TableName(planned.name().schema(), spec.name());
        lockExclusively(planned);
        DatabaseVersion tip = statement.tip();
        TableDef table = statement.requireUnaltered(planned);
        requireFreeIndexName(name);
        IndexDef index = newIndex(table.id(), spec);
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
                IndexState.PUBLIC);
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
        lockExclusively(planned);
        DatabaseVersion tip = statement.tip();
        TableDef table = statement.currentTable(planned);
        IndexDef index = requireIndex(new TableName(table.name().schema(), name));
        if (!index.isPublic()) {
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
     * @throws TarnException UNDEFINED_OBJECT, DUPLICATE_OBJECT, or OBJECT_NOT_IN_STATE if the index belongs to a
     *     foreign key
     */
    public void renameIndex(TableName name, String newName) {
        statement.lock(CatalogLocks.ofIndex(name), LockMode.EXCLUSIVE);
        lockDefinition(requireIndex(name).tableId());
        IndexDef index = requireIndex(name);
        if (SupportingIndex.isOwnedByForeignKey(index)) {
            throw new TarnException(
                            ErrorCode.OBJECT_NOT_IN_STATE,
                            "cannot rename index \"" + name + "\" because it belongs to a foreign key")
                    .withHint("Use ALTER TABLE ... RENAME CONSTRAINT instead.");
        }
        if (index.constraint()) {
            lockConstraintNames(name, newName);
        }
        renameIndex(index, name, newName);
    }

    private void renameIndex(IndexDef index, TableName name, String newName) {
        statement.lock(CatalogLocks.ofIndex(name), LockMode.EXCLUSIVE);
        requireFreeIndexName(new TableName(name.schema(), newName));
        changeTable(index.tableId(), new TableChange.RenameIndex(index.id(), newName));
    }

    /**
     * Drops an index. A running build ends when the transaction commits.
     *
     * @throws TarnException UNDEFINED_OBJECT, or OBJECT_NOT_IN_STATE if a constraint depends on the index
     */
    public void dropIndex(TableName name) {
        statement.lock(CatalogLocks.ofIndex(name), LockMode.EXCLUSIVE);
        IndexDef index = requireIndex(name);
        // Prevent the table, and with it the index, from being dropped concurrently.
        statement.lockForWriting(index.tableId());
        index = requireIndex(name);
        if (index.constraint()) {
            throw new TarnException(
                            ErrorCode.OBJECT_NOT_IN_STATE,
                            "cannot drop index \"" + name + "\" because a constraint requires it")
                    .withHint("Use ALTER TABLE ... DROP CONSTRAINT, or ALTER INDEX ... CANCEL BUILD if the "
                            + "index is being built.");
        }
        requireUnused(index);
        statement.changeCatalog(new CatalogChange.DropIndex(index));
    }

    private void requireUnused(IndexDef index) {
        Catalog catalog = statement.catalog();
        TableDef table = catalog.table(index.tableId());
        ForeignKeyReference dependent = table == null ? null : findDependentKey(catalog, table, index);
        if (dependent != null) {
            throw new TarnException(
                            ErrorCode.OBJECT_NOT_IN_STATE,
                            "cannot drop index \"" + index.name() + "\" because other objects depend on it")
                    .withDetail("Foreign key \"" + dependent.key().name() + "\" of table \""
                            + dependent.table().name() + "\" depends on it.");
        }
    }

    /** Returns a foreign key that references the index or uses it as its supporting index, or null. */
    private static @Nullable ForeignKeyReference findDependentKey(Catalog catalog, TableDef table, IndexDef index) {
        for (ForeignKeyReference reference : catalog.referencesTo(table.id())) {
            if (reference.key().referencedIndexId() == index.id()) {
                return reference;
            }
        }
        for (ForeignKeyDef key : table.foreignKeys()) {
            if (key.supportingIndexId() == index.id()) {
                return new ForeignKeyReference(table, key);
            }
        }
        return null;
    }

    private IndexDef requireIndex(TableName name) {
        IndexDef index =
                statement.catalog(candidate -> candidate.index(name) != null).index(name);
        if (index == null) {
            throw new TarnException(ErrorCode.UNDEFINED_OBJECT, "index \"" + name + "\" does not exist");
        }
        return index;
    }

    private void requireFreeIndexName(TableName name) {
        statement.lock(CatalogLocks.ofIndex(name), LockMode.EXCLUSIVE);
        if (statement.catalog(candidate -> candidate.index(name) == null).index(name) != null) {
            throw new TarnException(ErrorCode.DUPLICATE_OBJECT, "index \"" + name + "\" already exists");
        }
    }

    /** Adds and validates a CHECK constraint, blocking writers. Throws CHECK_VIOLATION or DUPLICATE_OBJECT. */
    public void addCheck(TableDef planned, CheckDef check) {
        lockExclusively(planned);
        TableDef table = statement.currentTable(planned);
        requireFreeConstraintName(table.name().schema(), check.name());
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

    /** Adds a UNIQUE constraint, blocking writers. Throws UNIQUE_VIOLATION or DUPLICATE_OBJECT. */
    public void addUnique(TableDef planned, IndexSpec spec) {
        requireFreeConstraintName(planned.name().schema(), spec.name());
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
        lockExclusively(planned);
        TableDef table = statement.currentTable(planned);
        requireFreeConstraintName(table.name().schema(), spec.name());
        ReferencedKey referenced = ReferencedKey.find(statement.catalog(), table, spec);
        if (referenced.table().id() != table.id()) {
            lockExclusively(referenced.table());
            statement.currentTable(referenced.table()); // Fails if the table was dropped during the wait.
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
        statement.changeCatalog(new CatalogChange.AddForeignKey(table.id(), key));
        ForeignKeyEnforcer.checkTable(statement, new ForeignKeyReference(statement.currentTable(table), key));
    }

    /** Returns the ID of an index that starts with the columns, creating one if necessary. */
    private long supportingIndex(TableDef table, String name, List<Integer> columns) {
        OptionalLong found = SupportingIndex.find(table, columns);
        return found.isPresent()
                ? found.getAsLong()
                : createIndex(table, SupportingIndex.spec(name, columns)).id();
    }

    /** Renames a constraint and its index without blocking writers. Throws UNDEFINED_OBJECT or DUPLICATE_OBJECT. */
    public void renameConstraint(TableDef planned, String name, String newName) {
        lockDefinition(planned.id());
        TableDef table = statement.currentTable(planned);
        TableName qualified = new TableName(table.name().schema(), name);
        IndexDef index = indexOf(table, name);
        if (index == null && !table.hasConstraint(name)) {
            throw new TarnException(
                    ErrorCode.UNDEFINED_OBJECT,
                    "constraint \"" + name + "\" of table \"" + table.name() + "\" does not exist");
        }
        lockConstraintNames(qualified, newName);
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

    private void lockConstraintNames(TableName name, String newName) {
        statement.lock(CatalogLocks.ofConstraint(name), LockMode.EXCLUSIVE);
        requireFreeConstraintName(name.schema(), newName);
    }

    /**
     * Drops a constraint other than the primary key, together with its index.
     *
     * @param cascade whether to drop dependent foreign keys instead of failing with DEPENDENT_OBJECTS
     */
    public void dropConstraint(TableDef planned, String name, boolean cascade) {
        statement.lock(LockKey.table(planned.id()), LockMode.EXCLUSIVE);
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
        for (IndexDef index : table.indexes()) {
            if (index.isUniqueConstraint() && index.name().equals(name)) {
                dropUnique(table, index, cascade);
                return;
            }
        }
        TableName qualified = new TableName(table.name().schema(), name);
        // If the constraint was dropped concurrently, this waits for that commit and may restart the statement.
        statement.catalog(candidate -> candidate.tableOfConstraint(qualified) != null);
        throw new TarnException(
                ErrorCode.UNDEFINED_OBJECT,
                "constraint \"" + name + "\" of table \"" + table.name() + "\" does not exist");
    }

    void dropForeignKey(TableDef table, ForeignKeyDef key) {
        statement.changeCatalog(new CatalogChange.DropForeignKey(table.id(), key.id()));
        IndexDef index = table.index(key.supportingIndexId());
        if (index != null && SupportingIndex.isOwnedByForeignKey(index)) {
            statement.changeCatalog(new CatalogChange.DropIndex(index));
        }
    }

    private void dropUnique(TableDef table, IndexDef index, boolean cascade) {
        if (cascade) {
            statement.catalog().referencesTo(table.id()).stream()
                    .filter(reference -> reference.key().referencedIndexId() == index.id())
                    .forEach(this::dropReference);
        }
        ForeignKeyReference dependent = findDependentKey(statement.catalog(), table, index);
        if (dependent != null) {
            throw dependencyError("constraint \"" + index.name() + "\" of table \"" + table.name() + "\"", dependent);
        }
        statement.changeCatalog(new CatalogChange.DropIndex(index));
    }

    void dropReference(ForeignKeyReference reference) {
        statement.lock(LockKey.table(reference.table().id()), LockMode.EXCLUSIVE);
        TableDef table = statement.currentTable(reference.table());
        if (table.foreignKey(reference.key().id()) != null) {
            dropForeignKey(table, reference.key());
        }
    }

    void requireFreeConstraintName(String schemaName, String name) {
        TableName qualified = new TableName(schemaName, name);
        statement.lock(CatalogLocks.ofConstraint(qualified), LockMode.EXCLUSIVE);
        if (statement
                        .catalog(candidate -> candidate.tableOfConstraint(qualified) == null)
                        .tableOfConstraint(qualified)
                != null) {
            throw duplicateConstraint(qualified);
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

    /** Blocks writers and waits for prepared commits, so that validation sees no row that might still roll back. */
    private void lockExclusively(TableDef table) {
        statement.lock(LockKey.table(table.id()), LockMode.EXCLUSIVE);
        DatabaseVersion tip = statement.tip();
        if (tip.table(table.id()) != null) {
            statement.awaitDecided(tip);
        }
    }

    /** Excludes other DDL on the table but not writers. Later statements will read the definition locked here. */
    void lockDefinition(long tableId) {
        statement.lock(CatalogLocks.ofDefinition(tableId), LockMode.EXCLUSIVE);
        statement.lockForWriting(tableId);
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
        return new TarnException(
                        ErrorCode.DEPENDENT_OBJECTS, "cannot drop " + object + " because other objects depend on it")
                .withDetail("Foreign key \"" + reference.key().name() + "\" of table \""
                        + reference.table().name() + "\" depends on it.")
                .withHint("Use DROP ... CASCADE to drop the dependent objects too.");
    }

    private static TarnException duplicateConstraint(TableName name) {
        return new TarnException(ErrorCode.DUPLICATE_OBJECT, "constraint \"" + name + "\" already exists");
    }
}
