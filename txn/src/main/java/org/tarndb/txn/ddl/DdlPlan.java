package org.tarndb.txn.ddl;

import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.JobDef;
import org.tarndb.txn.lock.LockMode;

/**
 * What a DDL statement would do.
 *
 * @param locks the strongest lock on each table, view, sequence and type, by object ID
 * @param work the passes over all rows that the blocking form makes, in order
 * @param jobs the jobs that replace these passes in the online form; empty if there is a {@code blockingReason}
 * @param blockingReason why the work cannot be done online, or null
 */
public record DdlPlan(
        SortedMap<Long, LockMode> locks, List<Work> work, List<JobDef> jobs, @Nullable String blockingReason) {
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
