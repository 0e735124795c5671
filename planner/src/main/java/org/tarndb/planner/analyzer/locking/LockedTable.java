package org.tarndb.planner.analyzer.locking;

import org.tarndb.parser.ast.query.NamedTable;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.txn.lock.LockMode;

/**
 * A table whose rows a query locks.
 *
 * @param reference the table's occurrence in FROM
 * @param mode SHARED or EXCLUSIVE
 */
public record LockedTable(NamedTable reference, TableDef table, LockMode mode, RowWaitPolicy waitPolicy) {
    /** Returns the table's alias, or its name if it has no alias. */
    public String alias() {
        return LockClauses.nameOf(reference);
    }

    String describe() {
        return alias() + (mode == LockMode.SHARED ? " for share" : " for update") + waitPolicy.describe();
    }

    /** Merges a second locking clause for the same table, keeping the stronger mode and the stricter wait policy. */
    LockedTable merge(LockMode otherMode, RowWaitPolicy otherWait) {
        return new LockedTable(
                reference,
                table,
                mode.combine(otherMode),
                waitPolicy.isStricterThan(otherWait) ? waitPolicy : otherWait);
    }
}
