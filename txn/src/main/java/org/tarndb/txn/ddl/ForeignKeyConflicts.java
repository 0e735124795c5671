package org.tarndb.txn.ddl;

import java.util.List;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.ForeignKeyReference;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * Commit-time checks that DDL does not break a foreign key. Locks normally prevent this, but a foreign key added online
 * does not wait for them and can appear between a DDL statement and its commit.
 */
final class ForeignKeyConflicts {
    private ForeignKeyConflicts() {}

    /** Throws SCHEMA_CHANGED if a foreign key depends on the index. */
    static void requireUnused(Catalog catalog, IndexDef index) {
        for (ForeignKeyReference reference : catalog.referencesTo(index.tableId())) {
            if (reference.key().referencedIndexId() == index.id()) {
                throw conflict(reference, "dropping index \"" + index.name() + "\"");
            }
        }
        TableDef table = catalog.table(index.tableId());
        if (table == null) {
            return;
        }
        for (ForeignKeyDef key : table.foreignKeys()) {
            if (key.supportingIndexId() == index.id()) {
                throw conflict(new ForeignKeyReference(table, key), "dropping index \"" + index.name() + "\"");
            }
        }
    }

    /** Throws SCHEMA_CHANGED if a foreign key references the dropped table. */
    static void requireUnreferenced(Catalog catalog, long droppedId) {
        for (ForeignKeyReference reference : catalog.referencesTo(droppedId)) {
            throw conflict(reference, "dropping the referenced table");
        }
    }

    /** Throws SCHEMA_CHANGED if rewriting the table invalidates a foreign key from or to it. */
    static void requireCompatibleRewrite(Catalog catalog, TableDef before, TableDef after) {
        boolean isSameKey = before.primaryKey().equals(after.primaryKey());
        for (ForeignKeyDef key : before.foreignKeys()) {
            boolean needsKey = key.supportingIndexId() == ForeignKeyDef.PRIMARY_KEY;
            if (!key.isActive() || (needsKey && !isSameKey) || !haveSameTypes(before, after, key.columns())) {
                throw conflict(new ForeignKeyReference(before, key), "rewriting the table");
            }
        }
        for (ForeignKeyReference reference : catalog.referencesTo(before.id())) {
            if ((reference.key().referencesPrimaryKey() && !isSameKey)
                    || !haveSameTypes(before, after, before.referencedColumns(reference.key()))) {
                throw conflict(reference, "rewriting the referenced table");
            }
        }
    }

    private static boolean haveSameTypes(TableDef before, TableDef after, List<Integer> ordinals) {
        return ordinals.stream()
                .allMatch(ordinal -> before.columns()
                        .get(ordinal)
                        .type()
                        .equals(after.columns().get(ordinal).type()));
    }

    private static TarnException conflict(ForeignKeyReference reference, String operation) {
        return new TarnException(
                        ErrorCode.SCHEMA_CHANGED,
                        "foreign key \"" + reference.key().name() + "\" was added to table \""
                                + reference.table().name() + "\" concurrently")
                .withDetail("It conflicts with " + operation + ".")
                .withHint("Retry the transaction.");
    }
}
