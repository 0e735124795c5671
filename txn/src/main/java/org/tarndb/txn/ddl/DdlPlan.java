package org.tarndb.txn.ddl;

import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.txn.lock.LockMode;

/**
 * The locks and the work of a DDL statement that has not run.
 *
 * @param locks the strongest lock on each table, view, sequence and type, by object ID
 * @param work the passes over all rows that the blocking form makes, in order
 * @param catalog the catalog after the statement
 * @param blockingReason why the work cannot be done online, or null
 * @param isTemporary whether the statement concerns a temporary object
 */
public record DdlPlan(
        SortedMap<Long, LockMode> locks,
        List<Work> work,
        Catalog catalog,
        @Nullable String blockingReason,
        boolean isTemporary) {
    /**
     * A pass over all rows of a table.
     *
     * @param name the name of the index, constraint or column that needs it
     */
    public record Work(long tableId, Kind kind, String name) {
        public enum Kind {
            INDEX,
            CHECK,
            FOREIGN_KEY,
            REWRITE
        }
    }
}
