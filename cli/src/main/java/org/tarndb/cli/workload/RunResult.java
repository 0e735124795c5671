package org.tarndb.cli.workload;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of running one operation concurrently with the writers.
 *
 * @param database the name of the target
 * @param name the name of the index or other operation
 * @param millis the duration of the operation
 * @param gcMillis the garbage collection time that the JVM reported during the operation
 * @param expectedFailure whether the operation was a unique index build over committed duplicates
 * @param writes the writers' statistics, or null for a build that resumed after a crash
 * @param faults the injected journal failures
 * @param verification the result of the final consistency check
 */
public record RunResult(
        String database,
        String name,
        double millis,
        long gcMillis,
        boolean expectedFailure,
        @Nullable WriteStatistics writes,
        Faults.Counts faults,
        Verifier.Result verification) {
    /** Returns all unexpected errors and inconsistencies. */
    public List<String> problems() {
        List<String> problems = new ArrayList<>(writes == null ? List.of() : writes.errors);
        problems.addAll(verification.problems());
        return problems;
    }
}
