package org.tarndb.txn.ddl;

import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.StatisticsDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** The rule that only the statement that creates {@link Catalog#PG_TOAST} defines its objects, whoever the user is. */
public final class HiddenSchema {
    private HiddenSchema() {}

    public static boolean isCreatedBy(CatalogChange change) {
        return change instanceof CatalogChange.CreateSchema create
                && create.name().equals(Catalog.PG_TOAST);
    }

    /** Throws INSUFFICIENT_PRIVILEGE if a change adds, alters or drops an object of the schema, or attaches to one. */
    public static void requireUntouched(CatalogChange change, Catalog before, Catalog after) {
        requireOutside(before.object(change.objectId()));
        requireOutside(after.object(change.objectId()));
        if (change instanceof CatalogChange.AddForeignKey add) {
            requireOutside(before.object(add.key().referencedTableId()));
        } else if (after.object(change.objectId()) instanceof StatisticsDef statistics) {
            requireOutside(before.object(statistics.tableId()));
        }
    }

    /** Throws INSUFFICIENT_PRIVILEGE for an object of the schema. */
    public static void requireOutside(@Nullable SchemaObject object) {
        if (object != null && object.name().schema().equals(Catalog.PG_TOAST)) {
            throw new TarnException(
                            ErrorCode.INSUFFICIENT_PRIVILEGE,
                            "permission denied: \"" + Catalog.PG_TOAST + "\" is a system schema")
                    .withDetail("Its tables hold the large objects.");
        }
    }
}
