package org.tarndb.planner.optimizer.statistics;

import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.txn.view.ReadView;

/**
 * The plans that one statement, or its scan of one partition, has for different values. Thread-safe; a race may
 * lose a plan, which is then created again.
 */
public final class PlanVariants<T extends PlanVariants.Variant> {
    /** A plan with the conditions under which it suits an execution. */
    public interface Variant {
        /** Returns the plan, which is compared by identity. */
        Object plan();

        List<PlanGuards.Guard> guards();
    }

    /** With this many plans, an execution takes the closest one that is correct for it. */
    private static final int CAPACITY = 32;

    /** The reference is soft because the plan cache accounts for only one plan of each statement. */
    private volatile SoftReference<List<T>> plans = new SoftReference<>(List.of());

    /**
     * Returns a plan whose guards hold for an execution.
     *
     * @param current a valid plan, which is tried first
     * @param reuse returns a known plan in a form that is valid in the view, or null if there is none
     * @param planner plans for this execution, as another variant of {@code current}
     */
    public T choose(
            T current, ReadView view, EvaluationContext context, Function<T, @Nullable T> reuse, Supplier<T> planner) {
        double least = PlanGuards.deviation(current.guards(), view, context);
        if (least <= PlanGuards.TOLERANCE) {
            return current;
        }
        T closest = current;
        List<T> valid = new ArrayList<>(List.of(current));
        for (T known : Objects.requireNonNullElse(plans.get(), List.<T>of())) {
            T other = known.plan() == current.plan() ? null : reuse.apply(known);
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
        T created = planner.get();
        valid.add(0, created);
        plans = new SoftReference<>(List.copyOf(valid.subList(0, Math.min(valid.size(), CAPACITY))));
        return created;
    }
}
