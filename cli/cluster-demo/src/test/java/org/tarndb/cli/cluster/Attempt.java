package org.tarndb.cli.cluster;

import java.util.List;

/**
 * A transaction of the list-append workload, as its client saw it.
 *
 * @param endNanos when the commit was acknowledged, or {@link Long#MAX_VALUE} if it never was
 */
record Attempt(String id, long startNanos, long endNanos, Outcome outcome, List<Step> steps) {
    enum Outcome {
        COMMITTED,
        REJECTED,
        UNKNOWN
    }

    sealed interface Step {
        int key();
    }

    /** Adds a value, which is unique in the history, to the end of a list. */
    record Append(int key, long value) implements Step {}

    record Read(int key, List<Long> values) implements Step {}

    <T extends Step> List<T> steps(Class<T> type) {
        return steps.stream().filter(type::isInstance).map(type::cast).toList();
    }

    Attempt resolve(Outcome resolved) {
        return new Attempt(id, startNanos, endNanos, resolved, steps);
    }
}
