package org.tarndb.txn;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.DatabaseProperty;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.IndexOption;
import org.tarndb.storage.catalog.IndexState;
import org.tarndb.storage.catalog.Reference;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TableName;
import org.tarndb.storage.catalog.TableOption;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.ddl.CatalogLocks;
import org.tarndb.txn.ddl.IndexSpec;
import org.tarndb.txn.ddl.TableSpec;
import org.tarndb.txn.index.IndexLoader;
import org.tarndb.txn.index.SortSpace;
import org.tarndb.txn.isolation.IsolationLevel;
import org.tarndb.txn.lock.LockKey;
import org.tarndb.txn.lock.LockMode;

/**
 * A statement's changes of the schema. Each locks the names it takes or frees, and a table that it drops or indexes, so
 * two transactions that change different objects never meet.
 */
final class SchemaWriter {
    private final Transaction transaction;
    private final DatabaseVersion read;
    private final StatementWaits waits;
    private final OwnCatalog own;

    /** @param read the version that the statement reads */
    SchemaWriter(Transaction transaction, DatabaseVersion read, StatementWaits waits) {
        this.transaction = transaction;
        this.read = read;
        this.waits = waits;
        this.own = new OwnCatalog(transaction, waits);
    }

    /** The newest catalog with own changes. */
    Catalog catalog() {
        return own.newest();
    }

    /**
     * As {@link OwnCatalog#newest(Predicate)}. Where what the statement reads allows it and the newest catalog does not, the
     * statement has decided on what is past, IF EXISTS among it: in READ COMMITTED it is run again.
     */
    Catalog catalog(Predicate<Catalog> allows) {
        Catalog newest = own.newest(allows);
        boolean isPast = !allows.test(newest) && !allows.test(waits.tip().catalog()) && allows.test(read.catalog());
        if (isPast && transaction.isolation() == IsolationLevel.READ_COMMITTED) {
            throw StatementRestart.INSTANCE;
        }
        return newest;
    }

    /** Returns the table's current definition. Throws SCHEMA_CHANGED if it has been dropped. */
    TableDef currentTable(TableDef table) {
        TableDef current = catalog().table(table.id());
        if (current == null) {
            throw new TarnException(ErrorCode.SCHEMA_CHANGED, "table \"" + table.name() + "\" was dropped concurrently")
                    .withHint("Retry the transaction.");
        }
        return current;
    }

    void createSchema(String name) {
        waits.lock(CatalogLocks.ofSchema(name), LockMode.EXCLUSIVE);
        if (catalog(known -> !known.schemas().contains(name)).schemas().contains(name)) {
            throw new TarnException(ErrorCode.DUPLICATE_OBJECT, "schema \"" + name + "\" already exists");
        }
        change(new CatalogChange.CreateSchema(name));
    }

    void dropSchema(String name) {
        waits.lock(CatalogLocks.ofSchema(name), LockMode.EXCLUSIVE);
        Catalog catalog = catalog(known -> known.schemas().contains(name));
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
        change(new CatalogChange.DropSchema(name));
    }

    /** Waits for prepared commits and returns whether the table still exists. */
    private boolean stillExists(TableDef table) {
        waits.awaitDecided(waits.tip());
        return catalog().table(table.id()) != null;
    }

    void requireFreeTableName(TableName name) {
        waits.lock(CatalogLocks.ofSchema(name.schema()), LockMode.SHARED);
        waits.lock(CatalogLocks.ofTable(name), LockMode.EXCLUSIVE);
        requireSchema(catalog(known -> known.schemas().contains(name.schema())), name.schema());
        if (catalog(known -> known.table(name) == null).table(name) != null) {
            throw new TarnException(ErrorCode.DUPLICATE_TABLE, "table \"" + name + "\" already exists");
        }
    }

    /** Creates the table without its foreign keys. The caller has reserved its name. */
    TableDef createTable(TableSpec spec) {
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
        change(new CatalogChange.CreateTable(table));
        return table;
    }

    void lockToDrop(TableDef table) {
        waits.lock(CatalogLocks.ofTable(table.name()), LockMode.EXCLUSIVE);
        waits.lock(LockKey.table(table.id()), LockMode.EXCLUSIVE);
        currentTable(table);
    }

    void setProperty(DatabaseProperty property, @Nullable String value) {
        waits.lock(CatalogLocks.ofProperty(property.name()), LockMode.EXCLUSIVE);
        change(new CatalogChange.SetProperty(property.name(), value == null ? null : property.check(value)));
    }

    void setTableOptions(TableDef table, Map<TableOption, @Nullable String> updates) {
        waits.lock(LockKey.table(table.id()), LockMode.EXCLUSIVE);
        SortedMap<String, String> options = new TreeMap<>(currentTable(table).options());
        updates.forEach((option, value) -> {
            if (value == null) {
                options.remove(option.name());
            } else {
                options.put(option.name(), option.check(value));
            }
        });
        change(new CatalogChange.SetTableOptions(table.id(), options));
    }

    /** Returns the table's current definition, whose name, columns and checks must still match the plan's. */
    TableDef sameTable(TableDef planned) {
        TableDef current = currentTable(planned);
        if (current.layout().schemaId() != planned.layout().schemaId()
                || !current.name().equals(planned.name())
                || !current.columns().equals(planned.columns())
                || !current.checks().equals(planned.checks())) {
            throw altered(current);
        }
        return current;
    }

    /** Returns the table's current definition, which must accept rows encoded for {@code planned}. */
    TableDef tableForRowsOf(TableDef planned) {
        TableDef current = currentTable(planned);
        if (current != planned && !current.acceptsRowsOf(planned)) {
            throw altered(current);
        }
        return current;
    }

    /** Returns the exception for a concurrent ALTER TABLE: a restart at READ COMMITTED, otherwise an error. */
    RuntimeException altered(TableDef table) {
        return transaction.isolation() == IsolationLevel.READ_COMMITTED
                ? StatementRestart.INSTANCE
                : new TarnException(ErrorCode.SCHEMA_CHANGED, "table \"" + table.name() + "\" was altered concurrently")
                        .withHint("Retry the transaction.");
    }

    IndexDef createIndex(TableDef planned, IndexSpec spec) {
        TableName name = new TableName(planned.name().schema(), spec.name());
        waits.lock(LockKey.table(planned.id()), LockMode.EXCLUSIVE);
        if (waits.tip().table(planned.id()) != null) {
            waits.awaitDecided(waits.tip());
        }
        DatabaseVersion tip = waits.tip();
        TableDef table = sameTable(planned);
        requireFreeIndexName(name);
        IndexDef index = newIndex(table.id(), spec);
        CatalogChange.CreateIndex create = new CatalogChange.CreateIndex(index);
        IndexEntries entries = tableAfter(create, index.tableId()).entries(index);
        transaction.setChanges(new BlockingIndexBuild(transaction, waits, tip, table, sortBytes(spec))
                .build(create, entries, IndexLoader::duplicateError));
        return index;
    }

    private static long sortBytes(IndexSpec spec) {
        String requested = spec.options().get(IndexOption.MEMORY.name());
        return requested == null ? SortSpace.defaultBytes() : Long.parseLong(requested);
    }

    void reindex(TableDef planned, String name) {
        waits.lock(LockKey.table(planned.id()), LockMode.EXCLUSIVE);
        if (waits.tip().table(planned.id()) != null) {
            waits.awaitDecided(waits.tip());
        }
        DatabaseVersion tip = waits.tip();
        TableDef table = currentTable(planned);
        IndexDef index = requireIndex(new TableName(table.name().schema(), name));
        if (!index.isPublic()) {
            throw new TarnException(
                    ErrorCode.OBJECT_NOT_IN_STATE, "cannot reindex \"" + name + "\" while it is being built");
        }
        CatalogChange reindex = new CatalogChange.Reindex(table.id(), index.id());
        transaction.setChanges(new BlockingIndexBuild(transaction, waits, tip, table, SortSpace.defaultBytes())
                .build(reindex, table.entries(index), IndexLoader::corruptionError));
    }

    private TableDef tableAfter(CatalogChange change, long tableId) {
        TableDef table = change.applyTo(catalog()).table(tableId);
        if (table == null) {
            throw TarnException.internal("locked table is missing from the catalog");
        }
        return table;
    }

    void dropIndex(TableName name) {
        waits.lock(CatalogLocks.ofIndex(name), LockMode.EXCLUSIVE);
        IndexDef index = requireIndex(name);
        // Prevent the table, and with it the index, from being dropped concurrently.
        waits.lockForWriting(index.tableId());
        index = requireIndex(name);
        if (index.constraint()) {
            throw new TarnException(
                            ErrorCode.OBJECT_NOT_IN_STATE,
                            "cannot drop index \"" + name + "\" because a constraint requires it")
                    .withHint("Use ALTER TABLE ... DROP CONSTRAINT, or ALTER INDEX ... CANCEL BUILD if the "
                            + "index is being built.");
        }
        requireUnused(index);
        change(new CatalogChange.DropIndex(index));
    }

    private void requireUnused(IndexDef index) {
        Catalog catalog = catalog();
        TableDef table = catalog.table(index.tableId());
        Reference user = table == null ? null : userOf(catalog, table, index);
        if (user != null) {
            throw new TarnException(
                            ErrorCode.OBJECT_NOT_IN_STATE,
                            "cannot drop index \"" + index.name() + "\" because other objects depend on it")
                    .withDetail("Foreign key \"" + user.key().name() + "\" of table \""
                            + user.table().name() + "\" depends on it.");
        }
    }

    /** Returns a foreign key that references the index or uses it as its supporting index, or null. */
    static @Nullable Reference userOf(Catalog catalog, TableDef table, IndexDef index) {
        for (Reference reference : catalog.referencesTo(table.id())) {
            if (reference.key().referencedIndexId() == index.id()) {
                return reference;
            }
        }
        for (ForeignKeyDef key : table.foreignKeys()) {
            if (key.supportingIndexId() == index.id()) {
                return new Reference(table, key);
            }
        }
        return null;
    }

    IndexDef requireIndex(TableName name) {
        IndexDef index = catalog(known -> known.index(name) != null).index(name);
        if (index == null) {
            throw new TarnException(ErrorCode.UNDEFINED_OBJECT, "index \"" + name + "\" does not exist");
        }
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

    void requireFreeIndexName(TableName name) {
        waits.lock(CatalogLocks.ofIndex(name), LockMode.EXCLUSIVE);
        if (catalog(known -> known.index(name) == null).index(name) != null) {
            throw new TarnException(ErrorCode.DUPLICATE_OBJECT, "index \"" + name + "\" already exists");
        }
    }

    private static void requireSchema(Catalog catalog, String name) {
        if (!catalog.schemas().contains(name)) {
            throw new TarnException(ErrorCode.UNDEFINED_SCHEMA, "schema \"" + name + "\" does not exist")
                    .withHint("Available schemas: " + String.join(", ", catalog.schemas()) + ".");
        }
    }

    void change(CatalogChange change) {
        transaction.setChanges(transaction.changes().with(change));
    }
}
