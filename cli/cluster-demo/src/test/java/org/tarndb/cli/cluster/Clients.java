package org.tarndb.cli.cluster;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;

/**
 * Rate-limited clients that run both workloads at SERIALIZABLE. Each stays with one node, so a deposed leader keeps
 * receiving reads and writes.
 */
final class Clients implements AutoCloseable {
    private static final int WRITERS_PER_NODE = 4;
    private static final long TICK_MILLIS = 100;

    /** Deadlocks, lock timeouts and full disks. */
    private static final Set<String> EXPECTED = Set.of("40P01", "55P03", "53100", "58030");

    private final ListAppend lists;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final ReadWriteLock running = new ReentrantReadWriteLock(true);
    private final Map<String, Integer> counts = new ConcurrentSkipListMap<>();
    private volatile @Nullable Throwable failure;
    private volatile boolean closed;
    private volatile boolean damageExpected;

    @FunctionalInterface
    interface Action {
        void run() throws Exception;
    }

    Clients(LocalCluster cluster, ListAppend lists, Random seeds) {
        this.lists = lists;
        for (LocalNode node : cluster.nodes()) {
            for (int i = 0; i <= WRITERS_PER_NODE; i++) {
                boolean writer = i > 0;
                Random random = new Random(seeds.nextLong());
                threads.execute(() -> {
                    while (!closed) {
                        attempt(() -> runSession(node, random, writer));
                    }
                });
            }
        }
    }

    private void attempt(Action action) {
        try {
            action.run();
        } catch (SQLException e) {
            counts.merge(String.valueOf(e.getSQLState()), 1, Integer::sum);
            if (!isExpected(e) && !(damageExpected && "XX001".equals(e.getSQLState()))) {
                failure = e;
            }
        } catch (Exception | AssertionError e) {
            failure = e;
        }
    }

    static boolean isExpected(SQLException error) {
        return Writers.isFailover(error) || EXPECTED.contains(String.valueOf(error.getSQLState()));
    }

    private static Connection connect(LocalNode node) throws SQLException {
        Connection connection = node.connect();
        connection.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
        connection.setAutoCommit(false);
        return connection;
    }

    private void runSession(LocalNode node, Random random, boolean writer) throws SQLException, InterruptedException {
        Thread.sleep(3 * TICK_MILLIS);
        try (Connection connection = connect(node)) {
            while (!closed) {
                // All clients start on the same tick, so that their transactions overlap despite the low rate.
                Thread.sleep(TICK_MILLIS - System.currentTimeMillis() % TICK_MILLIS);
                running.readLock().lock();
                long startNanos = System.nanoTime();
                try {
                    attempt(() -> runTransaction(connection, random, writer));
                    connection.rollback();
                } finally {
                    running.readLock().unlock();
                }
                // Slow down on a busy machine, which needs its processors for elections and restarts.
                Thread.sleep(Math.min(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos), 2 * TICK_MILLIS));
            }
        }
    }

    private void runTransaction(Connection connection, Random random, boolean writer) throws SQLException {
        if (writer
                && random.nextInt(5) > 0
                && "on".equals(connection.unwrap(PGConnection.class).getParameterStatus("in_hot_standby"))) {
            return; // A few rejected writes are enough for a follower.
        }
        if (random.nextInt(writer ? 3 : 6) > 0) {
            lists.runRandom(connection, random, writer);
        } else if (writer) {
            Bank.transfer(connection, random);
        } else {
            Bank.audit(connection);
        }
        counts.merge(writer ? "writes" : "reads", 1, Integer::sum);
    }

    /** Injects a fault between the last statement and the commit of a transaction on the leader. */
    void commitAcross(LocalNode leader, Action fault) throws Exception {
        CountDownLatch ready = new CountDownLatch(1);
        CompletableFuture<Boolean> injected = new CompletableFuture<>();
        threads.execute(() -> attempt(() -> {
            running.readLock().lock();
            try (Connection connection = connect(leader)) {
                lists.appendAlone(connection, () -> {
                    ready.countDown();
                    injected.join();
                });
            } finally {
                running.readLock().unlock();
                ready.countDown();
            }
        }));
        try {
            ready.await();
            fault.run();
        } finally {
            injected.complete(true);
        }
    }

    /** Returns a condition that holds once more writes have committed than can be running now. */
    LocalCluster.Condition progress() {
        int target = counts.getOrDefault("writes", 0) + 2 * WRITERS_PER_NODE;
        return () -> counts.getOrDefault("writes", 0) > target;
    }

    /** Runs an action while no transaction is open. */
    void whilePaused(Action action) throws Exception {
        running.writeLock().lockInterruptibly();
        try {
            action.run();
        } finally {
            running.writeLock().unlock();
        }
    }

    /** Sets whether a statement may fail because it reads a damaged file. */
    void expectDamage(boolean expected) {
        damageExpected = expected;
    }

    void assertNoFailure() {
        if (failure != null) {
            throw new AssertionError("a client failed; " + counts, failure);
        }
    }

    /** Returns the numbers of commits and of errors by SQLSTATE. */
    @Override
    public String toString() {
        return counts.toString();
    }

    @Override
    public void close() {
        closed = true;
        threads.shutdown();
    }
}
