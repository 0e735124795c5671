package org.tarndb.planner.exec.statement;

import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.Result;
import org.tarndb.planner.api.Rows;

/**
 * The plan for a DDL or utility statement. It resolves names at execution time, so it is valid for any catalog version.
 */
public non-sealed interface CommandPlan extends StatementPlan {
    /** Executes the command. Returns its rows, or null if {@link #columns()} is empty. */
    @Nullable
    Rows run(SessionControl session);

    /** Executes the command like {@link #run}, and also returns its update count. */
    default Result execute(SessionControl session) {
        Rows rows = run(session);
        return rows == null ? Result.ofCount(0) : Result.ofRows(rows);
    }
}
