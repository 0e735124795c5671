package org.tarndb.txn.indexbuild;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TableName;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.JournalRecord;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.commit.ChangeApplier;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.commit.CommitRecord;
import org.tarndb.txn.commit.KeyGuard;
import org.tarndb.txn.commit.Preparation;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.ddl.CatalogLocks;
import org.tarndb.txn.lock.LockKey;

/**
 * The catalog change that starts a build by adding the unfinished index or foreign key. It is recomputed from the tip
 * on every attempt, so it can be retried after a cascading rollback.
 */
abstract class Registration implements Preparation {
    private final TableDef plannedTable;
    private Changes changes = Changes.NONE;

    /** Creates a registration for the table definition that the statement was planned against. */
    Registration(TableDef plannedTable) {
        this.plannedTable = plannedTable;
    }

    /** Returns the locks on the names that the registration reserves. */
    abstract List<LockKey> nameLocks();

    /**
     * Validates the registration against {@code catalog} and returns the changes to apply.
     *
     * @param table the current table definition, which has the same row layout as the planned one
     */
    abstract List<CatalogChange> changes(Catalog catalog, TableDef table);

    /** Returns the index of the latest attempt; see {@link IndexBuild#index}. */
    abstract IndexDef index();

    /** Returns the foreign key to validate, or null if the build adds none. */
    abstract @Nullable ForeignKeyTarget foreignKey();

    TableDef plannedTable() {
        return plannedTable;
    }

    TableName qualify(String name) {
        return new TableName(plannedTable.name().schema(), name);
    }

    @Override
    public DatabaseVersion applyTo(DatabaseVersion tip, KeyGuard guard) {
        TableDef current = tip.catalog().table(plannedTable.id());
        if (current == null) {
            throw new TarnException(
                    ErrorCode.UNDEFINED_TABLE, "table \"" + plannedTable.name().name() + "\" does not exist");
        }
        if (current.layout().schemaId() != plannedTable.layout().schemaId()
                || !current.name().equals(plannedTable.name())) {
            throw schemaChanged();
        }
        changes = Changes.NONE;
        for (CatalogChange change : changes(tip.catalog(), current)) {
            changes = changes.with(change);
        }
        return ChangeApplier.apply(tip, changes, guard);
    }

    private TarnException schemaChanged() {
        return new TarnException(
                        ErrorCode.SCHEMA_CHANGED,
                        "table \"" + plannedTable.name().name() + "\" was altered concurrently")
                .withHint("Retry the statement.");
    }

    /** Rejects a concurrent column rename, because index expressions refer to columns by name. */
    void requireSameNames(TableDef current) {
        for (int i = 0; i < current.columns().size(); i++) {
            if (!current.columns()
                    .get(i)
                    .name()
                    .equals(plannedTable.columns().get(i).name())) {
                throw schemaChanged();
            }
        }
    }

    @Override
    public JournalRecord record() {
        return CommitRecord.encode(changes);
    }

    void requireFreeIndexName(Catalog catalog, String name) {
        if (catalog.index(qualify(name)) != null) {
            throw new TarnException(ErrorCode.DUPLICATE_OBJECT, "index \"" + name + "\" already exists");
        }
    }

    void requireFreeConstraintName(Catalog catalog, String name) {
        if (catalog.tableOfConstraint(qualify(name)) != null) {
            throw new TarnException(ErrorCode.DUPLICATE_OBJECT, "constraint \"" + name + "\" already exists");
        }
    }

    /** Returns the registration for an index or a unique constraint. */
    static Registration ofIndex(TableDef plannedTable, IndexDef index) {
        return new Registration(plannedTable) {
            @Override
            List<LockKey> nameLocks() {
                LockKey name = CatalogLocks.ofIndex(qualify(index.name()));
                return index.constraint()
                        ? List.of(name, CatalogLocks.ofConstraint(qualify(index.name())))
                        : List.of(name);
            }

            @Override
            List<CatalogChange> changes(Catalog catalog, TableDef table) {
                if (index.shape().isComputed()) {
                    requireSameNames(table);
                }
                requireFreeIndexName(catalog, index.name());
                if (index.constraint()) {
                    requireFreeConstraintName(catalog, index.name());
                }
                return List.of(new CatalogChange.CreateIndex(index));
            }

            @Override
            IndexDef index() {
                return index;
            }

            @Override
            @Nullable
            ForeignKeyTarget foreignKey() {
                return null;
            }
        };
    }
}
