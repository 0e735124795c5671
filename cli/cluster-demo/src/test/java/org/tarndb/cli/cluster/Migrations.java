package org.tarndb.cli.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Online changes of the tables of {@link ListAppend}, whose checker then verifies every acknowledged write. */
final class Migrations {
    /** Changes that can be repeated and that keep all values: a check, a copy, new row keys and a fill. */
    private static final List<String> ACTIONS = List.of(
            "ALTER items SET NOT NULL",
            "ALTER items TYPE text USING items || ''",
            "ALTER id TYPE int USING id + 0",
            "DROP IF EXISTS number, ADD number bigint GENERATED ALWAYS AS IDENTITY UNIQUE",
            "DROP IF EXISTS tag, ADD tag uuid NOT NULL DEFAULT gen_random_uuid() UNIQUE");

    private final LocalCluster cluster;

    /** The name of a constraint that is part of each change of this round, and shows whether it has taken effect. */
    private final String marker;

    /** For each table, whether its change is certain to take effect. */
    private final Map<String, CompletableFuture<Boolean>> acknowledged = new HashMap<>();

    /** Starts a change of each table. They take up to a few seconds, so that faults hit them in different phases. */
    Migrations(LocalCluster cluster, Random random, int round) throws InterruptedException {
        this.cluster = cluster;
        this.marker = "round_" + (round + 1);
        for (String table : ListAppend.TABLES) {
            String alter = "ALTER TABLE " + table + " " + ACTIONS.get(random.nextInt(ACTIONS.size()))
                    + ", DROP CONSTRAINT IF EXISTS round_" + round + ", ADD CONSTRAINT " + marker
                    + " CHECK (items <> '')";
            if (random.nextInt(4) == 0) {
                LocalNode leader = cluster.leader();
                long holdMillis = random.nextInt(1500);
                CompletableFuture<Boolean> committed = new CompletableFuture<>();
                new Thread(() -> runProvisionally(leader, alter, holdMillis, committed)).start();
                acknowledged.put(table, committed);
            } else {
                int shift = random.nextInt(5);
                cluster.await(alter, () -> start(table, alter, shift));
                acknowledged.put(table, CompletableFuture.completedFuture(true));
            }
        }
    }

    private boolean start(String table, String alter, int shift) throws SQLException {
        long rows =
                Long.parseLong(cluster.run("SELECT count(*) + 2 FROM " + table).get(0));
        try {
            cluster.run(alter + " ONLINE NOWAIT WITH (max_rows_per_second = " + (rows << shift) + ")");
        } catch (SQLException e) {
            // An earlier attempt with an unknown outcome has started or finished the job.
            if (List.of("55006", "42710").contains(e.getSQLState())) {
                return true;
            }
            assertTrue(Clients.isExpected(e), e::toString);
            throw e;
        }
        return true;
    }

    private static void runProvisionally(
            LocalNode leader, String alter, long holdMillis, CompletableFuture<Boolean> committed) {
        try (Connection connection = leader.connect()) {
            Endpoint.run(connection, "SET online_dml = on; SET online_ddl = require");
            connection.setAutoCommit(false);
            Endpoint.run(connection, alter);
            Thread.sleep(holdMillis);
            connection.commit();
            committed.complete(true);
        } catch (SQLException e) {
            if (Clients.isExpected(e) || List.of("XX001", "57014").contains(e.getSQLState())) {
                committed.complete(false);
            } else {
                committed.completeExceptionally(e);
            }
        } catch (InterruptedException | RuntimeException e) {
            committed.completeExceptionally(e);
        }
    }

    /**
     * Waits until no node has a job, and checks that each acknowledged change has taken effect.
     *
     * @param mayFail whether the fault entitles the leader to fail a job, as a full disk does
     */
    void await(boolean mayFail) throws Exception {
        for (String table : ListAppend.TABLES) {
            boolean certain = acknowledged.get(table).get(2, TimeUnit.MINUTES) && !mayFail;
            for (LocalNode node : cluster.nodes()) {
                cluster.await(
                        "the jobs of " + table + " on node " + node,
                        () -> node.run(
                                        "SELECT 1 FROM information_schema.tarn_jobs WHERE table_name = ? AND ended IS NULL",
                                        table)
                                .isEmpty());
            }
            cluster.await("the definition of " + table, () -> {
                List<String> found = cluster.run(
                        "SELECT conname FROM pg_constraint WHERE conrelid = CAST(? AS text)::regclass AND conname = ?",
                        table,
                        marker);
                if (certain && found.isEmpty()) {
                    List<String> jobs = cluster.run(
                            "SELECT phase, ended IS NULL, error FROM information_schema.tarn_jobs WHERE table_name = ?",
                            table);
                    assertEquals(List.of(marker), found, table + " has the jobs " + jobs);
                }
                return true;
            });
        }
    }
}
