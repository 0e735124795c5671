package org.tarndb.planner.exec;

import java.util.IdentityHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.LongSupplier;
import org.tarndb.planner.vector.Batch;

/** The row counts and run times of the plan nodes in one execution, for EXPLAIN ANALYZE. Not thread-safe. */
public final class Profile {
    private static final double NANOS_PER_MILLI = 1e6;

    private final LongSupplier nanoTime;
    private final Map<Plan, Counters> nodes = new IdentityHashMap<>();

    private static final class Counters {
        long loops;
        long rows;
        long nanos;
    }

    public Profile(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    Operator open(Plan plan, ExecutionContext context) {
        Counters counters = nodes.computeIfAbsent(plan, unused -> new Counters());
        counters.loops++;
        long opened = nanoTime.getAsLong();
        Operator operator = plan.createOperator(context);
        counters.nanos += nanoTime.getAsLong() - opened;
        return Operator.of(
                () -> {
                    long start = nanoTime.getAsLong();
                    Batch batch = operator.next();
                    counters.nanos += nanoTime.getAsLong() - start;
                    counters.rows += batch == null ? 0 : batch.size();
                    return batch;
                },
                operator::close);
    }

    /** Describes a node's totals over all of its runs. The time includes its inputs. */
    public String describe(Plan plan, boolean timing) {
        Counters counters = nodes.get(plan);
        return counters == null
                ? "(never executed)"
                : "(actual rows=" + counters.rows + " loops=" + counters.loops
                        + (timing ? " time=" + formatTime(counters.nanos) : "") + ")";
    }

    public static String formatTime(long nanos) {
        return String.format(Locale.ROOT, "%.3f ms", nanos / NANOS_PER_MILLI);
    }
}
