package org.tarndb.planner.calcite;

import java.util.List;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.exec.Plan;
import org.tarndb.storage.type.SqlType;

/**
 * A physical plan with its result and parameter metadata.
 *
 * @param columns one entry per output column of the plan
 * @param parameterTypes the declared or inferred type of each parameter
 */
public record PlannedQuery(Plan plan, List<ResultColumn> columns, List<SqlType> parameterTypes) {
    public PlannedQuery {
        columns = List.copyOf(columns);
        parameterTypes = List.copyOf(parameterTypes);
    }
}
