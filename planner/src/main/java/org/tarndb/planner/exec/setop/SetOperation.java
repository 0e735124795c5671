package org.tarndb.planner.exec.setop;

import java.util.List;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.storage.type.SqlType;

/**
 * A hash-based UNION, INTERSECT or EXCEPT. The inputs must have the same column types and are combined from left to
 * right. NULLs compare as equal.
 *
 * @param all whether to preserve duplicates, as in INTERSECT ALL
 */
public record SetOperation(SetKind kind, boolean all, List<Plan> inputs, double estimatedRows) implements Plan {
    public SetOperation {
        inputs = List.copyOf(inputs);
        if (inputs.size() < 2) {
            throw new IllegalArgumentException("set operation requires at least two inputs");
        }
    }

    @Override
    public List<Plan> inputs() {
        return inputs;
    }

    @Override
    public List<SqlType> outputTypes() {
        return inputs.get(0).outputTypes();
    }

    @Override
    public String describe() {
        return kind + (all ? " ALL" : "");
    }

    @Override
    public Operator open(ExecutionContext context) {
        if (kind == SetKind.UNION && all) {
            return new UnionAllOperator(inputs, context);
        }
        return kind == SetKind.UNION
                ? new DistinctOperator(new UnionAllOperator(inputs, context), outputTypes(), context)
                : new IntersectExceptOperator(this, context);
    }
}
