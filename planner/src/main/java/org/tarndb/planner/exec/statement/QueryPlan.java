package org.tarndb.planner.exec.statement;

import org.tarndb.planner.api.Rows;
import org.tarndb.txn.view.ReadView;

/** The plan for a read-only query. */
public non-sealed interface QueryPlan extends StatementPlan {
    /**
     * Starts the query.
     *
     * @param view a view whose catalog is the one used for planning; the result retains the view, so it stays readable
     *     after the transaction ends
     */
    Rows open(ReadView view, StatementContext context);

    /**
     * Returns whether the query reads a bounded number of rows and uses only the parameters of its context. Such a
     * query does not need a timeout timer.
     */
    default boolean isPointLookup() {
        return false;
    }
}
