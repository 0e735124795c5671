package org.tarndb.planner.exec.statement;

import java.util.List;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.ResultBuffer;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.view.ReadView;

/** A query that runs to completion when it is executed, so that its side effects occur even if no row is read. */
public record EagerQueryPlan(Plan operators, List<ResultColumn> columns, List<SqlType> parameterTypes)
        implements QueryPlan {
    @Override
    public Rows open(ReadView view, StatementContext context) {
        return ResultBuffer.of(operators, columns, context.execution(view));
    }
}
