package org.tarndb.planner.exec.window;

import java.util.ArrayList;
import java.util.List;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.sort.SortKey;
import org.tarndb.storage.type.SqlType;

/**
 * A node that evaluates window functions with a common PARTITION BY and ORDER BY. It sorts its input and appends one
 * column per call.
 */
public record Window(Plan input, List<Integer> partition, List<SortKey> order, List<WindowCall> calls) implements Plan {
    public Window {
        partition = List.copyOf(partition);
        order = List.copyOf(order);
        calls = List.copyOf(calls);
    }

    @Override
    public double estimatedRows() {
        return input.estimatedRows();
    }

    private static List<SqlType> types(Plan input, List<WindowCall> calls) {
        List<SqlType> types = new ArrayList<>(input.outputTypes());
        calls.forEach(call -> types.add(call.type()));
        return List.copyOf(types);
    }

    @Override
    public List<Plan> inputs() {
        return List.of(input);
    }

    @Override
    public List<SqlType> outputTypes() {
        return types(input, calls);
    }

    @Override
    public String describe() {
        return "Window partition " + partition + " order " + order + " " + calls;
    }

    @Override
    public Operator open(ExecutionContext context) {
        return new WindowOperator(this, context);
    }
}
