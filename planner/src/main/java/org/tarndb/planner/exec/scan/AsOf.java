package org.tarndb.planner.exec.scan;

import java.util.List;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.PointInTime;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.type.SqlType;

/**
 * A node that runs its input against an earlier database version. The transaction's own writes are not visible.
 *
 * @param input the table access
 * @param catalog the catalog that the input was planned against. The statement is replanned if the point in time
 *     resolves to a different catalog.
 */
public record AsOf(Plan input, PointInTime point, Catalog catalog) implements Plan {
    @Override
    public List<Plan> inputs() {
        return List.of(input);
    }

    @Override
    public List<SqlType> outputTypes() {
        return input.outputTypes();
    }

    @Override
    public String describe() {
        return point.text();
    }

    @Override
    public double estimatedRows() {
        return input.estimatedRows();
    }

    @Override
    public Operator createOperator(ExecutionContext context) {
        return input.open(context.at(point));
    }
}
