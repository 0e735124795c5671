package org.tarndb.planner.exec.statement;

import java.util.List;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.PlanRows;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.view.ReadView;

/** A query plan that runs an operator tree. */
public record RowsPlan(Plan operators, List<ResultColumn> columns, List<SqlType> parameterTypes) implements QueryPlan {
    public RowsPlan {
        columns = List.copyOf(columns);
        parameterTypes = List.copyOf(parameterTypes);
    }

    @Override
    public Rows open(ReadView view, StatementContext context) {
        return new PlanRows(operators, columns, context.execution(view));
    }
}
