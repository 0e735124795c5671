package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.Sweep;
import org.tarndb.txn.SimulatedCluster.Commit;
import org.tarndb.txn.SimulatedCluster.Node;
import org.tarndb.txn.job.JobOptions;
import org.tarndb.txn.status.TransactionStatus;

/** Runs random schedules of commits, elections, timeouts, transfers and power failures during a unique index build. */
class ReplicationModelTest {
    static LongStream seeds() {
        return LongStream.range(0, Sweep.count(8, 30));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("both-tiers")
    void outcomesMatchTheDataOnEveryNode(long seed) {
        Random random = new Random(seed);
        List<Commit> commits = new ArrayList<>();
        try (SimulatedCluster cluster =
                new SimulatedCluster(DatabaseOptions.defaults(), JobOptions.DEFAULT.withStepRows(2), seed % 4 == 1)) {
            int buildAt = random.nextInt(80);
            for (int i = 0; i < 80; i++) {
                if (i == buildAt) {
                    TestDatabase db = cluster.leader().db;
                    cluster.leader()
                            .client(() -> db.database.jobs().start(db.table(), TestDatabase.indexOnB("I", true)));
                    cluster.replicate();
                }
                event(cluster, random, commits);
                commits.forEach(commit -> commit.call().failure());
            }
            cluster.settle();
            Map<Long, Object> rows = cluster.leader().db.rows();
            cluster.assertRows(rows);
            cluster.elect(0);
            cluster.replicate();
            for (int key = 0; key < commits.size(); key++) {
                check(cluster, commits.get(key), rows.containsKey((long) key));
            }
            cluster.nodes.forEach(
                    node -> assertEquals(rows.size(), node.db.entries("I").size(), node.name));
        }
    }

    private static void event(SimulatedCluster cluster, Random random, List<Commit> commits) {
        int index = random.nextInt(3);
        Node node = cluster.nodes.get(index);
        switch (random.nextInt(16)) {
            case 0, 1, 2, 3 -> {
                Node target = node.db.database.isLeader() ? node : cluster.leader();
                commits.add(target.insert(commits.size(), commits.size()));
            }
            case 4, 5, 6 -> cluster.append();
            case 7, 8 -> cluster.commit();
            case 9, 10 -> node.catchUp();
            case 11 -> node.run(node.replica()::checkpoint);
            case 12 -> {
                node.db.scheduler.advance(TimeUnit.SECONDS.toNanos(3));
                node.db.scheduler.runUntilIdle();
            }
            case 13 -> {
                if (!node.db.database.isLeader()) {
                    node.copyFrom(cluster.leader(), chunk -> chunk);
                }
            }
            default -> {
                if (random.nextBoolean()) {
                    cluster.crash(index, random.nextLong());
                } else {
                    node.stepDown();
                }
                if (random.nextBoolean()) {
                    cluster.truncate();
                }
                cluster.elect(random.nextInt(3));
            }
        }
    }

    private static void check(SimulatedCluster cluster, Commit commit, boolean present) {
        if (commit.call().isDone() && commit.call().failure() == null) {
            assertTrue(present, commit.id() + " was acknowledged");
        } else if (commit.call().failure() instanceof TarnException e && e.code() != ErrorCode.OUTCOME_UNKNOWN) {
            assertFalse(present, e::toString);
        }
        for (Node node : cluster.nodes) {
            assertEquals(
                    present ? TransactionStatus.COMMITTED : TransactionStatus.ROLLED_BACK,
                    node.db.database.status(commit.id()));
        }
    }
}
