package org.tarndb.planner.prepare;

import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.planner.optimizer.statistics.PlanGuards;
import org.tarndb.txn.view.ReadView;

/**
 * The plans that one statement has for different values. Thread-safe; a race may lose a plan, which is then created
 * again.
 */
public final class PlanVariants {
    /** With this many plans, an execution takes the closest one that is correct for it. */
    private static final int CAPACITY = 32;

    /** The reference is soft because the plan cache accounts for only one plan of each statement. */
    private volatile SoftReference<List<PlannedStatement>> plans = new SoftReference<>(List.of());

    /**
     * Returns a plan whose guards hold for an execution.
     *
     * @param current a valid plan, which is tried first
     * @param planner plans the statement for this execution, as another variant of {@code current}
     */
    public PlannedStatement choose(
            PlannedStatement current, ReadView view, StatementContext context, Supplier<PlannedStatement> planner) {
        double least = PlanGuards.deviation(current.guards(), view, context);
        if (least <= PlanGuards.TOLERANCE) {
            return current;
        }
        PlannedStatement closest = current;
        List<PlannedStatement> valid = new ArrayList<>(List.of(current));
        for (PlannedStatement known : Objects.requireNonNullElse(plans.get(), List.<PlannedStatement>of())) {
            PlannedStatement other = known.plan() == current.plan() ? null : known.reuseFor(view, context);
            if (other != null) {
                double deviation = PlanGuards.deviation(other.guards(), view, context);
                if (deviation <= PlanGuards.TOLERANCE) {
                    return other;
                }
                closest = deviation < least ? other : closest;
                least = Math.min(least, deviation);
                valid.add(other);
            }
        }
        if (valid.size() >= CAPACITY && least < Double.POSITIVE_INFINITY) {
            return closest;
        }
        PlannedStatement created = planner.get();
        valid.add(0, created);
        plans = new SoftReference<>(List.copyOf(valid.subList(0, Math.min(valid.size(), CAPACITY))));
        return created;
    }
}
