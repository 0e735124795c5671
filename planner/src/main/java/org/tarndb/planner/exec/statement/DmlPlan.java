package org.tarndb.planner.exec.statement;

import org.tarndb.txn.StatementScope;

/** The plan for INSERT, UPDATE or DELETE. */
public non-sealed interface DmlPlan extends StatementPlan {
    /**
     * Executes the statement. If the statement is restarted, this method is called again with a new scope.
     *
     * @param scope a scope whose catalog is the one used for planning
     * @return the number of affected rows
     */
    long run(StatementScope scope, StatementContext context);
}
