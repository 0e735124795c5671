package org.tarndb.planner.exec;

import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.collect.Lists;

/** A consecutive part of an operator's rows, which any thread can compute, and more than once. Thread-safe. */
@FunctionalInterface
public interface Morsel {
    /** Opens the operators for this part, in the context of the statement or of a worker. */
    Operator open(ExecutionContext context);

    /** Puts an operator above each morsel. Returns null if the list is null. */
    static @Nullable List<Morsel> above(
            @Nullable List<Morsel> morsels, BiFunction<Operator, ExecutionContext, Operator> operators) {
        return morsels == null
                ? null
                : Lists.map(morsels, morsel -> context -> operators.apply(morsel.open(context), context));
    }
}
