package org.tarndb.planner.exec.setop;

import java.util.List;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.storage.type.SqlType;

/** A node that concatenates its inputs, which must have the same column types. */
public record UnionAll(List<Plan> inputs) implements Plan {
    public UnionAll {
        inputs = List.copyOf(inputs);
        if (inputs.isEmpty()) {
            throw new IllegalArgumentException("UNION ALL requires at least one input");
        }
    }

    @Override
    public double estimatedRows() {
        return inputs.stream().mapToDouble(Plan::estimatedRows).sum();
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
        return "UnionAll";
    }

    @Override
    public Operator open(ExecutionContext context) {
        return new UnionAllOperator(inputs, context);
    }
}
