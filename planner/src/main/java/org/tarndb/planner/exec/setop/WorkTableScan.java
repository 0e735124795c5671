package org.tarndb.planner.exec.setop;

import java.util.List;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.ColumnNames;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.storage.type.SqlType;

/** A scan of the rows produced by the previous iteration of an enclosing {@link RecursiveUnion}. */
public record WorkTableScan(
        int workTableId, String name, List<String> columns, List<SqlType> outputTypes, double estimatedRows)
        implements Plan {

    @Override
    public String describe(ColumnNames names) {
        return "WorkTableScan " + name;
    }

    @Override
    public List<String> outputNames(ColumnNames names) {
        return Lists.map(columns, column -> name + "." + column);
    }

    @Override
    public Operator createOperator(ExecutionContext context) {
        return context.workTable(workTableId).scan(context.cancellation());
    }
}
