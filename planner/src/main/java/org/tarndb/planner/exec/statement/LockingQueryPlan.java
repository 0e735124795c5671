package org.tarndb.planner.exec.statement;

import java.util.List;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Explainer;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.PlanRows;
import org.tarndb.planner.exec.RowBuffer;
import org.tarndb.planner.vector.Batch;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.StatementScope;

/** The plan for a query that locks rows. It buffers its result, because locks can be taken only while the statement runs. */
public record LockingQueryPlan(Plan operators, List<ResultColumn> columns, List<SqlType> parameterTypes)
        implements LockingPlan {
    @Override
    public Rows open(StatementScope scope, StatementContext context) {
        ExecutionContext execution = context.execution(scope);
        RowBuffer result = new RowBuffer(operators.outputTypes(), execution.memory(), "LockRows");
        try (Operator rows = operators.open(execution)) {
            for (Batch batch; (batch = rows.next()) != null; ) {
                result.append(batch);
            }
        }
        return new PlanRows(result.scan(), columns, Cancellation.never());
    }

    @Override
    public List<String> explain(Explainer explainer) {
        return explainer.format(operators);
    }
}
