package org.tarndb.txn.schema;

import java.util.ArrayList;
import java.util.List;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.ForeignKeyReference;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TableName;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.ddl.CatalogLocks;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.statement.RunningStatement;

/** The keys, indexes and foreign keys that depend on a column. */
final class ColumnDependents {
    private final RunningStatement statement;
    private final SchemaEditor schema;

    private final TableDef table;
    private final int ordinal;

    ColumnDependents(RunningStatement statement, SchemaEditor schema, TableDef table, int ordinal) {
        this.statement = statement;
        this.schema = schema;
        this.table = table;
        this.ordinal = ordinal;
    }

    /** Throws DEPENDENT_OBJECTS if any key or index uses the column. */
    void requireNone(String hint) {
        List<String> dependents = new ArrayList<>();
        if (isInPrimaryKey()) {
            dependents.add("primary key \"" + table.primaryKeyName() + "\"");
        }
        for (IndexDef index : table.indexes()) {
            if (table.entries(index).usesColumn(ordinal) && !index.isReplacement()) {
                dependents.add((index.isUniqueConstraint() ? "constraint " : "index ") + "\"" + index.name() + "\"");
            }
        }
        for (ForeignKeyDef key : table.foreignKeys()) {
            if (key.columns().contains(ordinal)) {
                dependents.add("foreign key \"" + key.name() + "\"");
            }
        }
        requireEmpty(dependents, hint);
    }

    /** Throws DEPENDENT_OBJECTS if the column is on either side of a foreign key. */
    void requireNoForeignKey() {
        List<String> dependents = new ArrayList<>();
        for (ForeignKeyDef key : table.foreignKeys()) {
            if (key.columns().contains(ordinal)) {
                dependents.add("foreign key \"" + key.name() + "\"");
            }
        }
        references()
                .forEach(reference ->
                        dependents.add("foreign key \"" + reference.key().name() + "\" of table \""
                                + reference.table().name() + "\""));
        requireEmpty(dependents, "Drop the foreign key, alter the column, and add the foreign key again.");
    }

    private void requireEmpty(List<String> dependents, String hint) {
        if (!dependents.isEmpty()) {
            throw new TarnException(
                            ErrorCode.DEPENDENT_OBJECTS,
                            "column \"" + table.columns().get(ordinal).name() + "\" of table \"" + table.name()
                                    + "\" is used by " + String.join(", ", dependents))
                    .withHint(hint);
        }
    }

    private boolean isInPrimaryKey() {
        return table.primaryKey().contains(ordinal);
    }

    /** Returns the foreign keys that reference a key containing the column. */
    private List<ForeignKeyReference> references() {
        return statement.catalog().referencesTo(table.id()).stream()
                .filter(reference -> isReferenced(reference.key()))
                .toList();
    }

    private boolean isReferenced(ForeignKeyDef key) {
        if (key.referencesPrimaryKey()) {
            return isInPrimaryKey();
        }
        IndexDef index = table.index(key.referencedIndexId());
        return index != null && table.entries(index).usesColumn(ordinal);
    }

    /**
     * Drops the dependent objects, except for the primary key.
     *
     * @throws TarnException DEPENDENT_OBJECTS if one of them is the supporting index of another foreign key
     */
    void drop() {
        for (ForeignKeyDef key : table.foreignKeys()) {
            if (key.columns().contains(ordinal)) {
                schema.dropForeignKey(table, key);
            }
        }
        references().forEach(schema::dropReference);
        TableDef current = statement.currentTable(table);
        for (IndexDef index : current.indexes()) {
            if (table.entries(index).usesColumn(ordinal) && !index.isReplacement()) {
                requireNotSupportingIndex(current, index.id(), "index \"" + index.name() + "\"");
                statement.lock(
                        CatalogLocks.ofIndex(new TableName(table.name().schema(), index.name())), LockMode.EXCLUSIVE);
                statement.changeCatalog(new CatalogChange.DropIndex(index));
            }
        }
        if (isInPrimaryKey()) {
            requireUnreferenced(statement.catalog(), current);
        }
    }

    /** Throws DEPENDENT_OBJECTS if a foreign key depends on the primary key. */
    static void requireUnreferenced(Catalog catalog, TableDef table) {
        for (ForeignKeyReference reference : catalog.referencesTo(table.id())) {
            if (reference.key().referencesPrimaryKey()) {
                throw dependencyError(
                        table, "primary key \"" + table.primaryKeyName() + "\"", reference.table(), reference.key());
            }
        }
        requireNotSupportingIndex(table, ForeignKeyDef.PRIMARY_KEY, "primary key \"" + table.primaryKeyName() + "\"");
    }

    private static void requireNotSupportingIndex(TableDef table, long indexId, String object) {
        for (ForeignKeyDef key : table.foreignKeys()) {
            if (key.supportingIndexId() == indexId) {
                throw dependencyError(table, object, table, key);
            }
        }
    }

    private static TarnException dependencyError(
            TableDef table, String object, TableDef referencing, ForeignKeyDef key) {
        return new TarnException(
                        ErrorCode.DEPENDENT_OBJECTS,
                        "cannot drop " + object + " of table \"" + table.name()
                                + "\" because other objects depend on it")
                .withDetail("Foreign key \"" + key.name() + "\" of table \"" + referencing.name() + "\" depends on it.")
                .withHint("Drop the foreign key first.");
    }
}
