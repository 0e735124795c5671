package org.tarndb.benchmarks.compare;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.concurrent.atomic.LongAdder;
import org.tarndb.cli.workload.Target;

/** Connections that repeat a write on a fixed schedule, to measure how much another operation disturbs them. */
final class FixedRateWriters {
    static final int COUNT = 2;

    /**
     * The measurements during the operation.
     *
     * @param percent the completed share of the scheduled writes
     * @param longestMillis the longest time from a write's scheduled start to its end
     */
    record Result(double seconds, double percent, double longestMillis) {}

    /** The operation to measure. */
    interface Task {
        void run() throws SQLException, InterruptedException;
    }

    private final Target target;
    private final int writesPerSecond;
    private final List<String> statements;
    private final Trial.Operation write;
    private final LongAdder writes = new LongAdder();
    private final LongAccumulator longestNanos = new LongAccumulator(Math::max, 0);
    private volatile boolean stopped;

    FixedRateWriters(Target target, int writesPerSecond, String sql, Trial.Operation write) {
        this(target, writesPerSecond, List.of(sql), write);
    }

    /** @param statements the statements, which are assigned to the writers in turn */
    FixedRateWriters(Target target, int writesPerSecond, List<String> statements, Trial.Operation write) {
        this.target = target;
        this.writesPerSecond = writesPerSecond;
        this.statements = statements;
        this.write = write;
    }

    /** Starts the writers, runs the task after a warm-up, and stops them. */
    Result measure(long warmUpMillis, Task task) throws SQLException, InterruptedException, ExecutionException {
        ExecutorService executor = Executors.newCachedThreadPool();
        try {
            stopped = false;
            List<Future<?>> writers = new ArrayList<>();
            for (int i = 0; i < COUNT; i++) {
                String sql = statements.get(i % statements.size());
                writers.add(executor.submit(() -> writeUntilStopped(sql)));
            }
            Thread.sleep(warmUpMillis);
            long startNanos = System.nanoTime();
            writes.reset();
            longestNanos.reset();
            task.run();
            double seconds = Trial.millisSince(startNanos) / 1000;
            double percent = 100 * writes.sum() / seconds / writesPerSecond;
            stopped = true;
            // A write that the task blocked is still running.
            for (Future<?> writer : writers) {
                writer.get();
            }
            return new Result(seconds, percent, longestNanos.get() / 1e6);
        } finally {
            executor.shutdownNow();
        }
    }

    private boolean writeUntilStopped(String sql) throws SQLException, InterruptedException {
        SplittableRandom random = new SplittableRandom();
        try (Connection connection = target.connect();
                PreparedStatement statement = connection.prepareStatement(sql)) {
            for (long due = System.nanoTime(); !stopped; due += TimeUnit.SECONDS.toNanos(COUNT) / writesPerSecond) {
                TimeUnit.NANOSECONDS.sleep(due - System.nanoTime());
                write.run(statement, random);
                writes.increment();
                longestNanos.accumulate(System.nanoTime() - due);
            }
        }
        return true;
    }
}
