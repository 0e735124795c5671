package org.tarndb.cli.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Random;

/**
 * Injects a fault, lets it take effect, and removes it. A remaining majority must keep committing. The caller restarts
 * killed nodes.
 */
record Nemesis(LocalCluster cluster, Network network, Clients clients, Random random) {
    static final long ELECTION_MILLIS = 1000;

    private static final String LOG_FILES = "log_.*";
    private static final List<String> FILE_KINDS = List.of(
            LOG_FILES, "watermark|membership|raft-meta.*", "tarn\\..*|.*\\.manifest", ".*\\.run", ".*\\.run", ".*");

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
        HUNG_DISK,
        /** The victim and a random subset of the others lose power. */
        POWER_LOSS,
        /** All nodes lose power, and the victim's log is damaged too. */
        BLACKOUT,
        /** Log, metadata or run files of the victim are truncated, zeroed or deleted. */
        DAMAGE,
        /** A follower loses commits that only the leader shares, and meets the lagging node without the leader. */
        FORGET,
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
            case KILL, PAUSE, ISOLATE, MUTE, DEAFEN, FULL_DISK, HUNG_DISK, WIPE -> {
                cluster.leaderAmong(cluster.except(victim));
                cluster.await("commits without node " + victim, clients.progress());
            }
            case BLOCK_REQUESTS, BRIDGE, SPLIT_ALL -> Thread.sleep(random.nextLong(3 * ELECTION_MILLIS));
            case REPLACE -> {
                cluster.await("commits with two members", clients.progress());
                wipe(follower);
                follower.start();
                administer("42710", "SELECT tarn_cluster_add(?, ?)", follower.name(), follower.peerAddress());
            }
            case OUTRUN -> truncateLog(cluster.except(victim));
            case BLACKOUT -> System.out.print(new Disk(victim).damage(LOG_FILES, random));
            case DAMAGE -> damage(victim);
            case FORGET -> forget(leader, follower);
            case TRANSFER, KILL_ALL, POWER_LOSS -> {}
        }
        if (fault == Fault.PAUSE) {
            shell("kill -CONT " + victim.pid());
        } else if (fault == Fault.FULL_DISK) {
            shell("prlimit --fsize=unlimited: --pid " + victim.pid());
        } else if (fault == Fault.HUNG_DISK) {
            new Disk(victim).resume();
        }
        network.heal();
    }

    private void begin(Fault fault, LocalNode leader, LocalNode follower, LocalNode victim) throws Exception {
        switch (fault) {
            case KILL, DAMAGE -> victim.kill();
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
            case HUNG_DISK -> new Disk(victim).hang();
            case POWER_LOSS ->
                cutPower(cluster.nodes().stream()
                        .filter(node -> node == victim || random.nextBoolean())
                        .toList());
            case BLACKOUT -> cutPower(cluster.nodes());
            case FORGET -> {
                // A node that restarts without a leader knows only the users in its checkpoint.
                for (LocalNode node : cluster.nodes()) {
                    cluster.await("a checkpoint", () -> node.run("CHECKPOINT").isEmpty());
                }
                network.isolate(follower);
            }
            case WIPE -> wipe(victim);
            case KILL_ALL -> cluster.nodes().forEach(LocalNode::kill);
        }
    }

    private static void wipe(LocalNode node) throws IOException {
        node.wipe();
        new Disk(node).settle();
    }

    private void cutPower(List<LocalNode> nodes) throws Exception {
        System.out.print(", power of " + nodes);
        List<Disk> disks = nodes.stream().map(Disk::new).toList();
        for (Disk disk : disks) {
            disk.beginPowerLoss();
        }
        cluster.await("a sync", () -> disks.stream().anyMatch(Disk::isStuckInSync));
        nodes.forEach(LocalNode::kill);
        for (Disk disk : disks) {
            disk.cutPower(random);
        }
    }

    /** Damages a stopped node, and waits until it has read all of its tables without finding more damage. */
    private void damage(LocalNode victim) throws Exception {
        clients.expectDamage(true);
        System.out.print(new Disk(victim).damage(FILE_KINDS.get(random.nextInt(FILE_KINDS.size())), random));
        cluster.leaderAmong(cluster.except(victim));
        victim.start();
        cluster.await("the repair of node " + victim, () -> {
            for (String table : List.of("accounts_lsm", "lists_lsm")) {
                victim.run("SELECT 1 FROM " + table + " LIMIT 0");
                if (!victim.run("CHECK TABLE " + table).stream().allMatch(finding -> finding.startsWith("OK "))) {
                    return false;
                }
            }
            return true;
        });
        clients.whilePaused(() -> clients.expectDamage(false));
    }

    private void forget(LocalNode leader, LocalNode lagging) throws Exception {
        cluster.await("commits without node " + lagging, clients.progress());
        LocalNode victim = cluster.except(leader).get(cluster.except(leader).get(0) == lagging ? 1 : 0);
        leader.kill();
        victim.kill();
        System.out.print(new Disk(victim).damage("log_inprogress.*", random));
        network.heal();
        victim.start();
        cluster.await("node " + victim, () -> !victim.role().equals("UNREACHABLE"));
        Thread.sleep(3 * ELECTION_MILLIS); // The time for an election that must not happen.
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
