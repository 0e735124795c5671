package org.tarndb.jdbc.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.tarndb.txn.isolation.IsolationLevel;

/**
 * A harness that runs client threads through a connection pool. While they run, one more thread builds and drops
 * indexes online and another writes checkpoints.
 */
final class ConcurrentWorkload implements AutoCloseable {
    static final int CLIENTS = 6;

    /** One client transaction, including its commit or rollback. It may throw errors of SQLSTATE class 40. */
    interface Work {
        void run(Connection connection, Random random) throws SQLException;
    }

    private final HikariDataSource pool;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final AtomicInteger busyClients = new AtomicInteger();
    private final AtomicInteger rolledBack = new AtomicInteger();

    ConcurrentWorkload(Path directory, IsolationLevel level) {
        HikariConfig config = new HikariConfig();
        config.setJdbcUrl("jdbc:tarn:" + directory + ";lock_timeout=1min");
        config.setMaximumPoolSize(CLIENTS + 2);
        config.setTransactionIsolation("TRANSACTION_" + level.name());
        pool = new HikariDataSource(config);
    }

    Connection connection() throws SQLException {
        return pool.getConnection();
    }

    void setUp(String... statements) throws SQLException {
        try (Connection connection = pool.getConnection()) {
            for (String statement : statements) {
                Sql.update(connection, statement);
            }
        }
    }

    /**
     * Runs the clients and the background tasks, then verifies the table.
     *
     * @param table the table to build indexes on
     * @param indexes index definitions such as {@code "UNIQUE INDEX i ON t (a)"}
     */
    void run(int transactionsEach, String table, List<String> indexes, Work work) throws Exception {
        busyClients.set(CLIENTS);
        List<Future<?>> all = new ArrayList<>();
        for (int client = 0; client < CLIENTS; client++) {
            Random random = new Random(client);
            all.add(threads.submit(() -> client(transactionsEach, random, work)));
        }
        Future<Integer> builds =
                threads.submit(repeatWhileClientsRun(connection -> buildAndDrop(connection, table, indexes)));
        Future<Integer> checkpoints =
                threads.submit(repeatWhileClientsRun(connection -> Sql.update(connection, "CHECKPOINT")));
        for (Future<?> client : all) {
            client.get();
        }
        assertTrue(builds.get() > 0, "no index was built meanwhile");
        assertTrue(checkpoints.get() > 0, "no checkpoint was written meanwhile");
        assertTrue(rolledBack.get() < CLIENTS * transactionsEach, "nothing was committed");
        try (Connection connection = pool.getConnection()) {
            checkTable(connection, table);
        }
    }

    private @Nullable Void client(int transactions, Random random, Work work) throws SQLException {
        try (Connection connection = pool.getConnection()) {
            connection.setAutoCommit(false);
            for (int i = 0; i < transactions; i++) {
                try {
                    work.run(connection, random);
                } catch (SQLException e) {
                    throwUnlessRolledBack(e);
                    rolledBack.incrementAndGet();
                }
            }
            connection.rollback();
        } finally {
            busyClients.decrementAndGet();
        }
        return null;
    }

    static void throwUnlessRolledBack(SQLException e) throws SQLException {
        if (!String.valueOf(e.getSQLState()).startsWith("40")) {
            throw e;
        }
    }

    private interface BackgroundTask {
        void run(Connection connection) throws SQLException;
    }

    private Callable<Integer> repeatWhileClientsRun(BackgroundTask task) {
        return () -> {
            int rounds = 0;
            try (Connection connection = pool.getConnection()) {
                do {
                    task.run(connection);
                    rounds++;
                } while (busyClients.get() > 0);
            }
            return rounds;
        };
    }

    private static void buildAndDrop(Connection connection, String table, List<String> indexes) throws SQLException {
        for (String index : indexes) {
            Sql.update(connection, "CREATE " + index + " ONLINE");
            checkTable(connection, table);
            drop(connection, index.replaceAll(".*INDEX (\\w+) .*", "$1"));
        }
    }

    /** Drops an index, retrying because the table lock can cause a deadlock. */
    private static void drop(Connection connection, String index) throws SQLException {
        boolean dropped = false;
        while (!dropped) {
            try {
                Sql.update(connection, "DROP INDEX " + index);
                dropped = true;
            } catch (SQLException e) {
                throwUnlessRolledBack(e);
            }
        }
    }

    /** Asserts that every index matches the table's rows. */
    private static void checkTable(Connection connection, String table) throws SQLException {
        for (List<@Nullable Object> tree : Sql.query(connection, "CHECK TABLE " + table)) {
            assertEquals("OK", tree.get(0), tree::toString);
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
        pool.close();
    }
}
