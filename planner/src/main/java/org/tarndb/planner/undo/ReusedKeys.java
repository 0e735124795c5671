package org.tarndb.planner.undo;

import java.util.List;
import org.tarndb.storage.catalog.Authorizer;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.version.DatabaseVersion;

/** The primary keys of a table or a partition that newer rows have taken since a migration. The caller must hold a pin. */
public final class ReusedKeys {
    private final long tableId;
    private final KeyHistory history;

    ReusedKeys(UndoneMigration migration, TableDef table, Cancellation cancellation) {
        List<TableDef> levels = migration.after().withAncestors(table);
        this.tableId = table.id();
        this.history = new KeyHistory(migration, levels.get(levels.size() - 1), cancellation);
    }

    /** @param name the qualified name after the migration */
    public static ReusedKeys of(UndoneMigration migration, String name, Authorizer user, Cancellation cancellation) {
        TableDef table = UndoneMigration.table(migration.after(), name);
        migration.requireReader(table.id(), user);
        return new ReusedKeys(migration, table, cancellation);
    }

    /** Returns the stored keys that newer rows have in a version, in ascending order. */
    public List<byte[]> at(DatabaseVersion version) {
        return history.at(version).reused.stream()
                .filter(key -> KeyHistory.tableId(key) == tableId)
                .map(KeyHistory::rowKey)
                .toList();
    }
}
