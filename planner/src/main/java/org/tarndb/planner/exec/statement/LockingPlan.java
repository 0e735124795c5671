package org.tarndb.planner.exec.statement;

import org.tarndb.planner.api.Rows;
import org.tarndb.txn.StatementScope;

/** The plan for a query that locks its result rows. It runs in a statement scope, like a write. */
public non-sealed interface LockingPlan extends StatementPlan {
    /**
     * Executes the query. All result rows are locked when this method returns. If the statement is restarted, this
     * method is called again with a new scope.
     *
     * @param scope a scope whose catalog is the one used for planning
     */
    Rows open(StatementScope scope, StatementContext context);
}
