package org.tarndb.txn.indexbuild;

import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.version.DatabaseVersion;

/** The IDs of the foreign key being added and of its referencing table. */
record ForeignKeyTarget(long tableId, long keyId) {
    /** Returns the key's definition in {@code version}, or null if it does not exist there. */
    @Nullable
    ForeignKeyDef find(DatabaseVersion version) {
        TableDef table = version.catalog().table(tableId);
        return table == null ? null : table.foreignKey(keyId);
    }

    boolean existsIn(DatabaseVersion version) {
        return find(version) != null;
    }
}
