package org.tarndb.planner.analyzer;

import java.util.List;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.exec.Plan;

/** A physical plan and the description of each of its output columns. */
public record PlannedQuery(Plan plan, List<ResultColumn> columns) {
    public PlannedQuery {
        columns = List.copyOf(columns);
    }
}
