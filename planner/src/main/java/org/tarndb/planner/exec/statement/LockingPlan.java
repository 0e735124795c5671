package org.tarndb.planner.exec.statement;

import java.util.List;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.ResultBuffer;
import org.tarndb.planner.exec.subquery.SubPlan;
import org.tarndb.planner.exec.subquery.WithSubPlans;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.StatementScope;

/** The plan for a query that locks rows. */
public record LockingPlan(Plan operators, List<ResultColumn> columns, List<SqlType> parameterTypes)
        implements StatementPlan {
    /** Executes the query, and locks and buffers all of its rows. A restart calls this again with a new scope. */
    public Rows open(StatementScope scope, StatementContext context) {
        return ResultBuffer.of(operators, columns, context.execution(scope));
    }

    /** Returns whether the query has a data-modifying statement in WITH. */
    public boolean writes() {
        return operators instanceof WithSubPlans root
                && root.subPlans().stream().anyMatch(SubPlan::isRequired);
    }
}
