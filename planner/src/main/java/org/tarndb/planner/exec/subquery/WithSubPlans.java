package org.tarndb.planner.exec.subquery;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.ColumnNames;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.vector.Batch;

/** The root of a plan that has subplans. It lists them as inputs and releases their cached rows when it closes. */
public record WithSubPlans(Plan input, List<SubPlan> subPlans) implements Plan.Unary {
    public WithSubPlans {
        subPlans = List.copyOf(subPlans);
    }

    @Override
    public List<Plan> inputs() {
        return Stream.<Plan>concat(Stream.of(input), subPlans.stream()).toList();
    }

    @Override
    public String describe(ColumnNames names) {
        return "Result";
    }

    @Override
    public Operator createOperator(ExecutionContext context) {
        Operator rows = input.open(context);
        return Operator.of(() -> next(rows, context), () -> {
            rows.close();
            context.closeShared();
        });
    }

    /** After the last row, completes the data-modifying statements, last to first as PostgreSQL does. */
    private @Nullable Batch next(Operator rows, ExecutionContext context) {
        Batch batch = rows.next();
        if (batch == null) {
            context.endMainStatement();
        }
        for (int i = subPlans.size() - 1; batch == null && i >= 0; i--) {
            if (subPlans.get(i).isRequired()) {
                CteScan.spool(subPlans.get(i), context).finish();
            }
        }
        return batch;
    }
}
