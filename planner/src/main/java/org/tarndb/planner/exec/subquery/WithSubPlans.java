package org.tarndb.planner.exec.subquery;

import java.util.List;
import java.util.stream.Stream;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.storage.type.SqlType;

/** The root of a plan that has subplans. It lists them as inputs and releases their cached rows when it closes. */
public record WithSubPlans(Plan input, List<SubPlan> subPlans) implements Plan {
    public WithSubPlans {
        subPlans = List.copyOf(subPlans);
    }

    @Override
    public List<Plan> inputs() {
        return Stream.<Plan>concat(Stream.of(input), subPlans.stream()).toList();
    }

    @Override
    public List<SqlType> outputTypes() {
        return input.outputTypes();
    }

    @Override
    public String describe() {
        return "Result";
    }

    @Override
    public double estimatedRows() {
        return input.estimatedRows();
    }

    @Override
    public Operator createOperator(ExecutionContext context) {
        subPlans.stream()
                .filter(SubPlan::isEager)
                .forEach(plan -> CteScan.spool(plan, context).start());
        Operator rows = input.open(context);
        return Operator.of(rows::next, () -> {
            rows.close();
            context.closeShared();
        });
    }
}
