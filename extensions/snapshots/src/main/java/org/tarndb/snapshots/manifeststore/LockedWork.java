package org.tarndb.snapshots.manifeststore;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/** A transaction body that first locks its bases, in sorted order to avoid deadlocks. Can be rerun. */
final class LockedWork implements SqlWork<Boolean> {
    private final ManifestSql table;
    private final SortedSet<String> bases;
    private final SqlWork<Boolean> work;
    private @Nullable String missingBase;

    LockedWork(ManifestSql table, SortedSet<String> bases, SqlWork<Boolean> work) {
        this.table = table;
        this.bases = bases;
        this.work = work;
    }

    /** Returns the base whose lock row was missing in the last run, or null. */
    @Nullable
    String missingBase() {
        return missingBase;
    }

    @Override
    public Boolean run(Connection connection) throws SQLException {
        missingBase = null;
        for (String base : bases) {
            if (!table.lockBase(connection, base)) {
                missingBase = base;
                return false;
            }
        }
        return work.run(connection);
    }
}
