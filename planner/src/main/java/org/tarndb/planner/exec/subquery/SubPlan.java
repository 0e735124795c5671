package org.tarndb.planner.exec.subquery;

import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.ColumnNames;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;

/**
 * A named plan that runs on demand for a subquery or a materialized common table expression. The planner creates it
 * before its query is optimized and sets the input once, before the statement's plan is shared.
 */
public final class SubPlan implements Plan.Unary {
    private final String name;
    private @Nullable Plan input;
    private boolean required;

    public SubPlan(String name) {
        this.name = name;
    }

    /** Creates a subplan that is opened after the main plan if nothing has read it. */
    public static SubPlan required(String name, Plan input) {
        SubPlan plan = new SubPlan(name);
        plan.input = input;
        plan.required = true;
        return plan;
    }

    public boolean isRequired() {
        return required;
    }

    public String name() {
        return name;
    }

    public void setInput(Plan plan) {
        input = plan;
    }

    @Override
    public Plan input() {
        return Objects.requireNonNull(input, name);
    }

    @Override
    public String describe(ColumnNames names) {
        return "SubPlan " + name;
    }

    @Override
    public Operator createOperator(ExecutionContext context) {
        return input().open(context);
    }
}
