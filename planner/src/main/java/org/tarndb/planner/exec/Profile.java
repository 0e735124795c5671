package org.tarndb.planner.exec;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.vector.Batch;
import org.tarndb.storage.run.BlockCounter;
import org.tarndb.txn.memory.MemoryAccount;
import org.tarndb.txn.memory.QueryMemory;

/** The rows, times and blocks of the plan nodes in one execution, for EXPLAIN ANALYZE. Not thread-safe. */
public final class Profile implements AutoCloseable {
    private static final double NANOS_PER_MILLI = 1e6;

    private final LongSupplier nanoTime;
    private final Thread thread = Thread.currentThread();
    private final Map<Plan, Counters> nodes = new IdentityHashMap<>();
    /** The statement's profile, if this one belongs to a task. */
    private @Nullable Profile leader;

    private @Nullable BlockCounter blocks;
    /** The part of {@link #blocks} that nodes have been charged with. */
    private Counters attributed = new Counters();

    private long attributedSpill;

    private long writeNanos;

    private static final class Counters {
        long loops;
        long rows;
        long nanos;
        long spilledBytes;
        long cachedBlocks;
        long readBlocks;
        long skippedBlocks;
        long morsels;
        int workers;

        void add(long spilled, long cached, long read, long skipped) {
            skippedBlocks += skipped;
            spilledBytes += spilled;
            cachedBlocks += cached;
            readBlocks += read;
        }
    }

    /** One call of a node. It charges the node with the spills and blocks that no input has been charged with. */
    private final class Step {
        private final QueryMemory memory;
        private final long startNanos = nanoTime.getAsLong();
        private final long spilledBefore;
        private final long cachedBefore = pendingCached();
        private final long readBefore = pendingRead();
        private final long skippedBefore = pendingSkipped();

        Step(ExecutionContext context) {
            this.memory = context.memory();
            this.spilledBefore = memory.spilledBytes() - attributedSpill;
        }

        void end(Counters counters) {
            counters.nanos += nanoTime.getAsLong() - startNanos;
            long spilled = memory.spilledBytes() - attributedSpill - spilledBefore;
            long cached = pendingCached() - cachedBefore;
            long read = pendingRead() - readBefore;
            long skipped = pendingSkipped() - skippedBefore;
            counters.add(spilled, cached, read, skipped);
            attributed.add(0, cached, read, skipped);
            attributedSpill += spilled;
        }
    }

    private long pendingCached() {
        return blocks == null ? 0 : blocks.cached() - attributed.cachedBlocks;
    }

    private long pendingRead() {
        return blocks == null ? 0 : blocks.read() - attributed.readBlocks;
    }

    private long pendingSkipped() {
        return blocks == null ? 0 : blocks.skipped() - attributed.skippedBlocks;
    }

    /** Takes ownership of the counter, which is null if the database has no runs. */
    public Profile(LongSupplier nanoTime, @Nullable BlockCounter blocks) {
        this.blocks = blocks;
        this.nanoTime = nanoTime;
    }

    /**
     * Closes the block counter. The totals remain available. A task's profile continues with the statement's counter,
     * because the statement's thread computes the rows that the task has left.
     */
    @Override
    public void close() {
        if (blocks != null) {
            blocks.close();
            if (leader != null) {
                if (thread.equals(leader.thread)) { // Both counters have seen these blocks.
                    leader.attributed.add(0, blocks.cached(), blocks.read(), blocks.skipped());
                }
                blocks = leader.blocks;
                attributed = leader.attributed;
            }
        }
    }

    Operator open(Plan plan, ExecutionContext context) {
        Counters counters = nodes.computeIfAbsent(plan, unused -> new Counters());
        counters.loops++;
        Operator operator = Objects.requireNonNull(measure(counters, context, () -> plan.createOperator(context)));
        return measured(plan, operator, context);
    }

    private Operator measured(Plan plan, Operator operator, ExecutionContext context) {
        Counters counters = nodes.computeIfAbsent(plan, unused -> new Counters());
        return new Operator() {
            @Override
            public @Nullable Batch next() {
                Batch batch = measure(counters, context, operator::next);
                counters.rows += batch == null ? 0 : batch.size();
                return batch;
            }

            /** Passes on only the range, so that the row counts lack no rows but those of skipped blocks. */
            @Override
            public void offerFilter(int column, RuntimeFilter filter) {
                operator.offerFilter(column, filter.rangeOnly());
            }

            @Override
            public @Nullable List<Morsel> split(long rows) {
                return Morsel.above(
                        measure(counters, context, () -> operator.split(rows)),
                        (part, worker) ->
                                Objects.requireNonNull(worker.profile()).measured(plan, part, worker));
            }

            @Override
            public void close() {
                operator.close();
            }
        };
    }

    /** Creates the profile for a task that the current thread runs. The caller must close it in the same thread. */
    Profile forWorker() {
        Profile worker = new Profile(nanoTime, blocks == null ? null : blocks.forCurrentThread());
        worker.leader = this;
        return worker;
    }

    /** Adds the totals of a worker's profile. */
    void add(Profile worker) {
        worker.nodes.forEach((plan, part) -> {
            Counters total = nodes.computeIfAbsent(plan, unused -> new Counters());
            total.loops += part.loops;
            total.rows += part.rows;
            total.nanos += part.nanos;
            total.add(0, part.cachedBlocks, part.readBlocks, part.skippedBlocks);
        });
    }

    void onGather(Plan plan, int morsels, int workers) {
        Counters counters = nodes.computeIfAbsent(plan, unused -> new Counters());
        counters.morsels += morsels;
        counters.workers = Math.max(counters.workers, workers);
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
    public Runs startRuns(Plan plan, ExecutionContext context) {
        Counters counters = nodes.computeIfAbsent(plan, unused -> new Counters());
        Step step = new Step(context);
        return (loops, rows) -> {
            counters.loops += loops;
            counters.rows += rows;
            step.end(counters);
        };
    }

    /** Runs of a node that are being timed. */
    public interface Runs {
        /** Adds the runs, their rows and the elapsed time to the node's totals. */
        void end(int loops, int rows);
    }

    private <T> @Nullable T measure(Counters counters, ExecutionContext context, Supplier<@Nullable T> step) {
        Step measured = new Step(context);
        T result = step.get();
        measured.end(counters);
        return result;
    }

    /** Describes a node's totals over all of its runs. The time includes its inputs. */
    public String describe(Plan plan, boolean timing) {
        Counters counters = nodes.get(plan);
        return counters == null
                ? "(never executed)"
                : "(actual rows=" + counters.rows + " loops=" + counters.loops
                        + (counters.morsels > 0 ? " morsels=" + counters.morsels + " workers=" + counters.workers : "")
                        + (counters.cachedBlocks + counters.readBlocks > 0
                                ? " blocks cached=" + counters.cachedBlocks + " read=" + counters.readBlocks
                                : "")
                        + (counters.skippedBlocks > 0 ? " skipped=" + counters.skippedBlocks : "")
                        + (counters.spilledBytes > 0
                                ? " spilled=" + MemoryAccount.formatSize(counters.spilledBytes)
                                : "")
                        + (timing ? " time=" + formatTime(counters.nanos) : "") + ")";
    }

    /** Returns a node's values under PostgreSQL's keys, which hold averages over the runs, and its totals. */
    public Map<String, Object> properties(Plan plan, boolean timing) {
        Counters counters = nodes.getOrDefault(plan, new Counters());
        double loops = Math.max(1, counters.loops);
        Map<String, Object> values = new LinkedHashMap<>();
        if (timing) {
            values.put("Actual Total Time", millis(counters.nanos / loops));
        }
        values.put("Actual Rows", BigDecimal.valueOf(counters.rows / loops).setScale(2, RoundingMode.HALF_UP));
        values.put("Actual Loops", counters.loops);
        values.put("Total Rows", counters.rows);
        if (timing) {
            values.put("Total Time", millis((double) counters.nanos));
        }
        if (counters.morsels > 0) {
            values.put("Morsels", counters.morsels);
            values.put("Workers Launched", (long) counters.workers);
        }
        if (counters.cachedBlocks + counters.readBlocks > 0) {
            values.put("Cached Blocks", counters.cachedBlocks);
            values.put("Read Blocks", counters.readBlocks);
        }
        if (counters.skippedBlocks > 0) {
            values.put("Skipped Blocks", counters.skippedBlocks);
        }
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
