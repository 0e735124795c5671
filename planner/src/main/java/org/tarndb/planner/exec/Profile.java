package org.tarndb.planner.exec;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.vector.Batch;
import org.tarndb.txn.memory.MemoryAccount;

/** The row counts and run times of the plan nodes in one execution, for EXPLAIN ANALYZE. Not thread-safe. */
public final class Profile {
    private static final double NANOS_PER_MILLI = 1e6;

    private final LongSupplier nanoTime;
    private final Map<Plan, Counters> nodes = new IdentityHashMap<>();
    /** The sum of the spilled bytes of all nodes. */
    private long attributedBytes;

    private long writeNanos;

    private static final class Counters {
        long loops;
        long rows;
        long nanos;
        long spilledBytes;
    }

    public Profile(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    Operator open(Plan plan, ExecutionContext context) {
        Counters counters = nodes.computeIfAbsent(plan, unused -> new Counters());
        counters.loops++;
        Operator operator = Objects.requireNonNull(measure(counters, context, () -> plan.createOperator(context)));
        return Operator.of(
                () -> {
                    Batch batch = measure(counters, context, operator::next);
                    counters.rows += batch == null ? 0 : batch.size();
                    return batch;
                },
                operator::close);
    }

    /** Runs a data statement, and records the time that it has spent outside the operators that supply its rows. */
    public void measureWrites(@Nullable Plan source, Runnable statement) {
        long start = nanoTime.getAsLong();
        statement.run();
        Counters reading = source == null ? null : nodes.get(source);
        writeNanos = Math.max(0, nanoTime.getAsLong() - start - (reading == null ? 0 : reading.nanos));
    }

    public long writeNanos() {
        return writeNanos;
    }

    /** Starts to time several runs of a node that have no operator. */
    public Runs startRuns(Plan plan) {
        Counters counters = nodes.computeIfAbsent(plan, unused -> new Counters());
        long start = nanoTime.getAsLong();
        return (loops, rows) -> {
            counters.loops += loops;
            counters.rows += rows;
            counters.nanos += nanoTime.getAsLong() - start;
        };
    }

    /** Runs of a node that are being timed. */
    public interface Runs {
        /** Adds the runs, their rows and the elapsed time to the node's totals. */
        void end(int loops, int rows);
    }

    private <T> @Nullable T measure(Counters counters, ExecutionContext context, Supplier<@Nullable T> step) {
        long start = nanoTime.getAsLong();
        long spilledByCallers = context.memory().spilledBytes() - attributedBytes;
        T result = step.get();
        counters.nanos += nanoTime.getAsLong() - start;
        long spilled = context.memory().spilledBytes() - attributedBytes - spilledByCallers;
        counters.spilledBytes += spilled;
        attributedBytes += spilled;
        return result;
    }

    /** Describes a node's totals over all of its runs. The time includes its inputs. */
    public String describe(Plan plan, boolean timing) {
        Counters counters = nodes.get(plan);
        return counters == null
                ? "(never executed)"
                : "(actual rows=" + counters.rows + " loops=" + counters.loops
                        + (counters.spilledBytes > 0
                                ? " spilled=" + MemoryAccount.formatSize(counters.spilledBytes)
                                : "")
                        + (timing ? " time=" + formatTime(counters.nanos) : "") + ")";
    }

    /** Returns a node's values under PostgreSQL's keys. As there, rows and time are averages over the runs. */
    public Map<String, Object> properties(Plan plan, boolean timing) {
        Counters counters = nodes.getOrDefault(plan, new Counters());
        double loops = Math.max(1, counters.loops);
        Map<String, Object> values = new LinkedHashMap<>();
        if (timing) {
            values.put("Actual Total Time", millis(counters.nanos / loops));
        }
        values.put("Actual Rows", BigDecimal.valueOf(counters.rows / loops).setScale(2, RoundingMode.HALF_UP));
        values.put("Actual Loops", counters.loops);
        if (counters.spilledBytes > 0) {
            values.put("Disk Usage", counters.spilledBytes / 1024);
        }
        return values;
    }

    public static BigDecimal millis(double nanos) {
        return BigDecimal.valueOf(nanos / NANOS_PER_MILLI).setScale(3, RoundingMode.HALF_UP);
    }

    public static String formatTime(long nanos) {
        return String.format(Locale.ROOT, "%.3f ms", nanos / NANOS_PER_MILLI);
    }
}
