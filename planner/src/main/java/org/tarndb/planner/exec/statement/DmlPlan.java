package org.tarndb.planner.exec.statement;

import org.tarndb.planner.api.Result;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.txn.StatementScope;

/** The plan for a statement that writes rows. */
public non-sealed interface DmlPlan extends StatementPlan {
    /** Returns the target table. */
    TableDef table();

    /**
     * Executes the statement. If the statement is restarted, this method is called again with a new scope.
     *
     * @param scope a scope whose catalog is the one used for planning
     * @return the rows of RETURNING, or else the number of affected rows
     */
    Result run(StatementScope scope, StatementContext context);
}
