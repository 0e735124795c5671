package org.tarndb.cli.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Random;

/** Injects a fault, lets it take effect, and removes it. A remaining majority must keep committing. The caller restarts killed nodes. */
record Nemesis(LocalCluster cluster, Network network, Clients clients, Random random) {
    static final long ELECTION_MILLIS = 1000;

    enum Fault {
        KILL,
        PAUSE,
        ISOLATE,
        /** The victim receives, but nothing that it sends arrives. */
        MUTE,
        /** The victim sends, but receives nothing. */
        DEAFEN,
        /** The victim's requests are lost, but it answers those of other nodes. */
        BLOCK_REQUESTS,
        /** Two nodes reach each other only through the third. */
        BRIDGE,
        /** The victim is isolated until the others have truncated the log that it needs. */
        OUTRUN,
        SPLIT_ALL,
        FULL_DISK,
        TRANSFER,
        /** A follower is removed, wiped and added again. */
        REPLACE,
        WIPE,
        KILL_ALL
    }

    void inject(Fault fault, LocalNode leader, LocalNode victim) throws Exception {
        LocalNode follower = cluster.except(leader).get(random.nextInt(2));
        clients.commitAcross(leader, () -> begin(fault, leader, follower, victim));
        switch (fault) {
            case KILL, PAUSE, ISOLATE, MUTE, DEAFEN, FULL_DISK, WIPE -> {
                cluster.leaderAmong(cluster.except(victim));
                cluster.await("commits without node " + victim, clients.progress());
            }
            case BLOCK_REQUESTS, BRIDGE, SPLIT_ALL -> Thread.sleep(random.nextLong(3 * ELECTION_MILLIS));
            case REPLACE -> {
                cluster.await("commits with two members", clients.progress());
                follower.wipe();
                follower.start();
                administer("42710", "SELECT tarn_cluster_add(?, ?)", follower.name(), follower.peerAddress());
            }
            case OUTRUN -> truncateLog(cluster.except(victim));
            case TRANSFER, KILL_ALL -> {}
        }
        if (fault == Fault.PAUSE) {
            shell("kill -CONT " + victim.pid());
        } else if (fault == Fault.FULL_DISK) {
            shell("prlimit --fsize=unlimited: --pid " + victim.pid());
        }
        network.heal();
    }

    private void begin(Fault fault, LocalNode leader, LocalNode follower, LocalNode victim) throws Exception {
        switch (fault) {
            case KILL -> victim.kill();
            case PAUSE -> shell("kill -STOP " + victim.pid());
            case ISOLATE, OUTRUN -> network.isolate(victim);
            case MUTE -> network.block(link -> link.from() == victim);
            case DEAFEN -> network.block(link -> link.to() == victim);
            case BLOCK_REQUESTS -> network.block(link -> link.from() == victim && !link.replies());
            case BRIDGE ->
                network.block(link -> List.of(link.from(), link.to()).containsAll(List.of(leader, follower)));
            case SPLIT_ALL -> network.block(link -> true);
            // A file size limit needs no privileges, and unlike ENOSPC it also fails writes to preallocated space.
            case FULL_DISK -> shell("prlimit --fsize=" + random.nextInt(2) * 100 + ": --pid " + victim.pid());
            case TRANSFER -> administer("", "SELECT tarn_cluster_transfer(?)", follower.name());
            case REPLACE ->
                cluster.await("the removal of node " + follower, () -> {
                    if (follower.role().equals("LEADER")) {
                        follower.run("SELECT tarn_cluster_transfer(?)", leader.name());
                    }
                    return call("42704", "SELECT tarn_cluster_remove(?)", follower.name());
                });
            case WIPE -> victim.wipe();
            case KILL_ALL -> cluster.nodes().forEach(LocalNode::kill);
        }
    }

    /** Fills a log segment before each of three checkpoints. Nodes keep the log since the checkpoint before the latest. */
    private void truncateLog(List<LocalNode> majority) throws InterruptedException {
        cluster.leaderAmong(majority);
        for (int i = 0; i < 3; i++) {
            cluster.runIdempotent(
                    "CREATE TABLE IF NOT EXISTS ballast AS SELECT repeat('x', 50000) FROM generate_series(1, 50)");
            cluster.runIdempotent("DROP TABLE IF EXISTS ballast");
            cluster.runIdempotent("CHECKPOINT");
            cluster.await("commits after a checkpoint", clients.progress());
        }
    }

    private void administer(String alreadyDone, String sql, Object... parameters) throws InterruptedException {
        cluster.await(sql, () -> call(alreadyDone, sql, parameters));
    }

    /** Calls a function, and accepts the SQLSTATE which shows that an interrupted earlier call took effect. */
    private boolean call(String alreadyDone, String sql, Object... parameters) throws SQLException {
        try {
            cluster.run(sql, parameters);
        } catch (SQLException e) {
            if (!alreadyDone.equals(e.getSQLState())) {
                throw e;
            }
        }
        return true;
    }

    private static void shell(String command) throws IOException, InterruptedException {
        assertEquals(0, new ProcessBuilder("sh", "-c", command).start().waitFor(), command);
    }
}
