package org.tarndb.planner.exec.scan;

import org.tarndb.planner.exec.ColumnNames;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.PointInTime;
import org.tarndb.storage.catalog.Catalog;

/**
 * A node that runs its input against an earlier database version. The transaction's own writes are not visible.
 *
 * @param input the table access
 * @param catalog the catalog that the input was planned against. The statement is replanned if the point in time
 *     resolves to a different catalog.
 */
public record AsOf(Plan input, PointInTime point, Catalog catalog) implements Plan.Unary {
    @Override
    public String describe(ColumnNames names) {
        return point.text();
    }

    @Override
    public Operator createOperator(ExecutionContext context) {
        return input.open(context.at(point));
    }
}
