package org.tarndb.planner.function;

import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/** The implementation of a function that returns rows. Must be thread-safe. */
@FunctionalInterface
public interface SetReturningFunction {
    /** Returns the rows, each with one value per result column. Large results should be computed lazily. */
    Iterator<@Nullable Object[]> apply(Arguments arguments);
}
