package org.tarndb.cli.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;

/**
 * Transfers between accounts in tables of both engines, whose total must stay zero. Each update also draws a ticket from
 * a sequence, so a sequence that repeats itself after a failover violates the unique indexes.
 */
final class Bank {
    static final List<String> TABLES = List.of("accounts_lsm", "accounts_memory");
    private static final int ACCOUNTS = 100;

    private Bank() {}

    static void create(LocalCluster cluster) throws InterruptedException {
        cluster.runIdempotent("CREATE SEQUENCE IF NOT EXISTS tickets");
        for (String engine : List.of("lsm", "memory")) {
            cluster.runIdempotent("CREATE TABLE IF NOT EXISTS accounts_" + engine
                    + " (id int PRIMARY KEY, balance int, ticket bigint, padding text) WITH (engine = " + engine + ")");
            // Wide rows fill memtables and log segments even at a low rate.
            cluster.runIdempotent(
                    "INSERT INTO accounts_" + engine + " SELECT n, 0, -n, repeat('x', 4000) FROM generate_series(1, "
                            + ACCOUNTS + ") n ON CONFLICT DO NOTHING");
        }
    }

    static void transfer(Connection connection, Random random) throws SQLException {
        int amount = random.nextInt(1, 100);
        for (int change : List.of(-amount, amount)) {
            String table = TABLES.get(random.nextInt(TABLES.size()));
            int id = 1 + random.nextInt(random.nextBoolean() ? 2 : ACCOUNTS);
            int balance =
                    Integer.parseInt(Endpoint.run(connection, "SELECT balance FROM " + table + " WHERE id = ?", id)
                            .get(0));
            Endpoint.run(
                    connection,
                    "UPDATE " + table + " SET balance = ?, ticket = nextval('tickets') WHERE id = ?",
                    balance + change,
                    id);
        }
        connection.commit();
    }

    static void audit(Connection connection) throws SQLException {
        List<String> balances = new ArrayList<>();
        for (String table : TABLES) {
            balances.addAll(Endpoint.run(connection, "SELECT balance FROM " + table + " ORDER BY ticket LIMIT 1000"));
        }
        connection.commit();
        assertEquals(TABLES.size() * ACCOUNTS, balances.size(), "number of accounts");
        assertEquals(0, balances.stream().mapToInt(Integer::parseInt).sum(), "total balance");
    }

    /** Replaces each table's index. The builds take up to two seconds, so that faults hit them in different phases. */
    static void startBuilds(LocalCluster cluster, Random random) throws InterruptedException {
        for (String table : TABLES) {
            cluster.runIdempotent("DROP INDEX IF EXISTS " + table + "_ticket");
            cluster.runIdempotent("CREATE " + (random.nextInt(4) > 0 ? "UNIQUE " : "") + "INDEX IF NOT EXISTS " + table
                    + "_ticket ON " + table + " (ticket) ONLINE NOWAIT WITH (max_rows_per_second = "
                    + ((ACCOUNTS / 2) << random.nextInt(6)) + ")");
        }
    }

    /**
     * Waits for the builds of this round. An index may be missing only if a node reports that the fault has failed its
     * build, which is then repeated.
     *
     * @param failures the SQLSTATEs with which the fault entitles the leader to fail a build
     */
    static void awaitBuilds(LocalCluster cluster, Instant start, Set<String> failures) throws InterruptedException {
        for (String table : TABLES) {
            String index = table + "_ticket";
            List<String> valid = new ArrayList<>();
            cluster.await("the end of the build of " + index, () -> {
                valid.clear();
                valid.addAll(cluster.run(
                        "SELECT indisvalid::text FROM pg_index WHERE indexrelid = to_regclass(CAST(? AS text))",
                        index));
                return !valid.contains("false");
            });
            if (valid.isEmpty()) {
                List<String> jobs = endedJobs(cluster, index, start);
                System.out.print(", " + index + " is missing: " + jobs);
                assertTrue(
                        jobs.stream()
                                .anyMatch(job -> failures.stream()
                                        .anyMatch(state -> job.startsWith(state) || job.contains("SQLSTATE " + state))),
                        index + " is missing, and has the jobs " + jobs);
                cluster.runIdempotent(
                        "CREATE INDEX IF NOT EXISTS " + index + " ON " + table + " (ticket) ONLINE NOWAIT");
            }
            cluster.awaitIndex(table, index);
        }
    }

    /** Returns the SQLSTATE, phase and error of each node's jobs for an index, once they have ended. */
    private static List<String> endedJobs(LocalCluster cluster, String index, Instant start)
            throws InterruptedException {
        String from = " FROM information_schema.tarn_jobs WHERE name = ? AND ";
        List<String> jobs = new ArrayList<>();
        for (LocalNode node : cluster.nodes()) {
            cluster.await("the jobs of " + index + " on node " + node, () -> {
                if (!node.run("SELECT 1" + from + "ended IS NULL", index).isEmpty()) {
                    return false;
                }
                jobs.addAll(node.run(
                        "SELECT coalesce(sql_state, '00000'), phase, error" + from + "ended >= '" + start + "'",
                        index));
                return true;
            });
        }
        return jobs;
    }
}
