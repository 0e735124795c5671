package org.tarndb.planner.function;

import org.jspecify.annotations.Nullable;

/** The implementation of a function that computes one value. Must be thread-safe. */
@FunctionalInterface
public interface ScalarFunction {
    /** Returns the result for one row, in the internal form of the result type. Must not retain {@code arguments}. */
    @Nullable
    Object apply(Arguments arguments);
}
