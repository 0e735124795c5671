package org.tarndb.planner.migration;

import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.tarndb.txn.migration.Migration;

/**
 * The tables for which a transaction has returned an update count that may be untrue at its commit. Only their
 * redefinition permits that (invariant M7). Not thread-safe.
 */
final class UpdateCounts {
    private final Set<Long> uncountedIds = new HashSet<>();

    /** The tables whose counts a replay must reproduce, because the transaction has not redefined them after all. */
    private final Set<Long> countedIds = new HashSet<>();

    /** Returns whether the update count of a statement on a table need not be true. */
    boolean mayIgnore(long tableId, @Nullable Migration active) {
        return uncountedIds.contains(tableId) || (active != null && active.redefines(tableId));
    }

    /** Reports that a count may have changed, and returns whether the table may still be redefined. */
    boolean tolerate(long tableId) {
        uncountedIds.add(tableId);
        return !countedIds.contains(tableId);
    }

    /** Throws BACKFILL_OUTDATED, which causes a replay, if a count may be untrue for a table that is not redefined. */
    void requireTrue(Migration migration) {
        uncountedIds.removeIf(migration::redefines);
        if (!uncountedIds.isEmpty()) {
            countedIds.addAll(uncountedIds);
            uncountedIds.clear();
            throw Migration.outdated("update count of an earlier statement may have changed");
        }
    }

    void clear() {
        uncountedIds.clear();
        countedIds.clear();
    }
}
