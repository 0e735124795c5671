package org.tarndb.planner.exec.setop;

import java.util.List;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.storage.type.SqlType;

/**
 * A node that evaluates WITH RECURSIVE. It emits the rows of the seed and then runs the step until an iteration
 * produces no rows. The step reads the previous iteration's rows through a {@link WorkTableScan}.
 *
 * @param distinct true for UNION, which discards rows that were already produced; false for UNION ALL
 */
public record RecursiveUnion(Plan seed, Plan step, int workTableId, boolean distinct, double estimatedRows)
        implements Plan {

    @Override
    public List<Plan> inputs() {
        return List.of(seed, step);
    }

    @Override
    public List<SqlType> outputTypes() {
        return seed.outputTypes();
    }

    @Override
    public String describe() {
        return "RecursiveUnion" + (distinct ? "" : " ALL") + " work table " + workTableId;
    }

    @Override
    public Operator open(ExecutionContext context) {
        return new RecursiveUnionOperator(this, context);
    }
}
