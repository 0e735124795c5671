package org.tarndb.cli.cluster;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;
import org.tarndb.cli.support.Commands;

/** Threads that run a statement in auto-commit mode with consecutive numbers, and reconnect after a failover. */
public final class Writers implements AutoCloseable {
    private static final long RECONNECT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final AtomicLong next = new AtomicLong();
    private final Set<Long> acknowledged = ConcurrentHashMap.newKeySet();
    private final AtomicInteger connected = new AtomicInteger();
    private final List<CompletableFuture<Void>> threads = new ArrayList<>();
    private volatile boolean closed;

    /**
     * Starts the threads. A failed number is not retried.
     *
     * @param sql a statement with one parameter, which takes the numbers from 1
     * @param rate the statements per second and thread, or 0 for no limit
     */
    public Writers(Endpoint database, String sql, int count, int rate) {
        long intervalNanos = rate == 0 ? 0 : TimeUnit.SECONDS.toNanos(1) / rate;
        for (int i = 0; i < count; i++) {
            threads.add(CompletableFuture.runAsync(
                    () -> run(database, sql, intervalNanos), task -> new Thread(task, "writer").start()));
        }
    }

    /** Returns whether an error is one that a client must expect while the leader changes. */
    static boolean isFailover(SQLException error) {
        return String.valueOf(error.getSQLState()).matches("08...|25006|4000[01]|57P0[13]");
    }

    private void run(Endpoint database, String sql, long intervalNanos) {
        while (!closed) {
            try (Connection connection = database.connect();
                    PreparedStatement statement = connection.prepareStatement(sql)) {
                write(statement, intervalNanos);
            } catch (SQLException e) {
                if (!isFailover(e)) {
                    throw new IllegalStateException("a writer failed: " + Commands.describe(e), e);
                }
                LockSupport.parkNanos(RECONNECT_NANOS);
            }
        }
    }

    private void write(PreparedStatement statement, long intervalNanos) throws SQLException {
        connected.incrementAndGet();
        try {
            for (long due = System.nanoTime(); !closed; due += intervalNanos) {
                LockSupport.parkNanos(due - System.nanoTime());
                long number = next.incrementAndGet();
                statement.setLong(1, number);
                if (statement.executeUpdate() > 0) {
                    acknowledged.add(number);
                }
            }
        } finally {
            connected.decrementAndGet();
        }
    }

    /** Returns whether every thread has a connection. */
    public boolean areConnected() {
        return connected.get() == threads.size();
    }

    /** Returns a live view of the numbers whose statement changed a row and was acknowledged. */
    public Set<Long> acknowledged() {
        return Collections.unmodifiableSet(acknowledged);
    }

    /** Returns a condition that holds once a statement that starts after this call has been acknowledged. */
    public LocalCluster.Condition nextCommit() {
        long last = next.get();
        return () -> LongStream.rangeClosed(last + 1, next.get()).anyMatch(acknowledged::contains);
    }

    /** Stops the threads, and throws any unexpected error of theirs. */
    @Override
    public void close() {
        closed = true;
        threads.forEach(CompletableFuture::join);
    }
}
