package org.tarndb.cli.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.tarndb.cli.cluster.Nemesis.Fault;
import org.tarndb.storage.testkit.Sweep;

/**
 * A test in the style of Jepsen. Each round starts index builds and online changes of tables, injects one fault into
 * three server processes under load, and compares the nodes. The system properties {@code rounds}, {@code seed} and
 * {@code faults} (a comma-separated list) select the faults;
 * the seed does not fix the timing. A failed run keeps the nodes' files and output.
 */
@Tag("slow")
@EnabledOnOs(OS.LINUX)
class FaultToleranceTest {
    /** The first rounds, which all hit the leader. Later rounds are random. */
    private static final List<Fault> SHORT_RUN = Sweep.nightlySample(
            List.of(
                    Fault.ISOLATE,
                    Fault.PAUSE,
                    Fault.MUTE,
                    Fault.FULL_DISK,
                    Fault.BLACKOUT,
                    Fault.DAMAGE,
                    Fault.REPLACE),
            System.getProperty("rounds") == null ? 2 : 1);

    private static final Set<Fault> SLOW = Set.of(Fault.OUTRUN, Fault.REPLACE, Fault.WIPE, Fault.KILL_ALL);

    /** The SQLSTATEs with which a fault can fail a job. */
    private static final Map<Fault, Set<String>> JOB_FAILURES =
            Map.of(Fault.FULL_DISK, Set.of("53100", "58030"), Fault.DAMAGE, Set.of("XX001"));

    private final long seed = Long.getLong("seed", 1);
    private final Random random = new Random(seed);

    private static LocalCluster cluster(Path directory) {
        return new LocalCluster(
                directory,
                LocalCluster.QUICK_START,
                ";memtable_size=256kB;checkpoint_size=1MB;election_timeout=" + Nemesis.ELECTION_MILLIS + "ms");
    }

    private static ListAppend start(LocalCluster cluster) throws Exception {
        cluster.start();
        Bank.create(cluster);
        return new ListAppend(cluster);
    }

    @Test
    @Timeout(value = 8, unit = TimeUnit.HOURS) // Each wait has its own limit.
    void staysConsistentUnderFaults(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        System.out.println("Seed " + seed + ", nodes in " + directory);
        try (LocalCluster cluster = cluster(directory);
                Network network = new Network(cluster)) {
            Disk.install(cluster, directory);
            ListAppend lists = start(cluster);
            try (Clients clients = new Clients(cluster, lists, random)) {
                Nemesis nemesis = new Nemesis(cluster, network, clients, random);
                cluster.await("the first commits", clients.progress());
                int rounds = Integer.getInteger("rounds", SHORT_RUN.size());
                for (int round = 0; round < rounds; round++) {
                    runRound(round, nemesis, lists);
                    if (round % 20 == 19 || round == rounds - 1) {
                        clients.whilePaused(() -> cluster.await("the lists", () -> {
                            assertEquals(Map.of(), lists.check(cluster));
                            return true;
                        }));
                        System.out.println("No anomalies; " + clients);
                    }
                }
            }
        }
    }

    private void runRound(int round, Nemesis nemesis, ListAppend lists) throws Exception {
        long startNanos = System.nanoTime();
        LocalCluster cluster = nemesis.cluster();
        Fault fault = chooseFault(round);
        Instant start = Instant.now();
        Bank.startBuilds(cluster, random);
        Migrations migrations = new Migrations(cluster, random, round);
        LocalNode leader = cluster.leader();
        LocalNode victim = round < SHORT_RUN.size() || random.nextInt(3) > 0
                ? leader
                : cluster.except(leader).get(random.nextInt(2));
        System.out.printf(Locale.ROOT, "Round %d: %s, leader %s, victim %s", round + 1, fault, leader, victim);
        nemesis.inject(fault, leader, victim);
        cluster.start();
        LocalCluster.Condition progress = nemesis.clients().progress();
        Set<String> failures = JOB_FAILURES.getOrDefault(fault, Set.of());
        Bank.awaitBuilds(cluster, start, failures);
        migrations.await(!failures.isEmpty());
        cluster.await("commits after the repair", progress);
        nemesis.clients().whilePaused(() -> {
            lists.resolveOutcomes(cluster);
            assertEqualNodes(cluster);
        });
        nemesis.clients().assertNoFailure();
        System.out.printf(Locale.ROOT, " (%.1f s)%n", (System.nanoTime() - startNanos) / 1e9);
    }

    private Fault chooseFault(int round) {
        String chosen = System.getProperty("faults");
        if (chosen != null) {
            String[] names = chosen.split(",", -1);
            return Fault.valueOf(names[round % names.length]);
        }
        if (round < SHORT_RUN.size()) {
            return SHORT_RUN.get(round);
        }
        Fault fault = Fault.values()[random.nextInt(Fault.values().length)];
        return SLOW.contains(fault) && random.nextInt(3) > 0 ? chooseFault(round) : fault;
    }

    private static void assertEqualNodes(LocalCluster cluster) throws InterruptedException {
        // A commit that follows them decides any transfers whose clients have given up.
        cluster.runIdempotent("UPDATE accounts_lsm SET ticket = nextval('tickets') WHERE id = 1");
        for (String table :
                Stream.concat(Bank.TABLES.stream(), ListAppend.TABLES.stream()).toList()) {
            List<List<String>> fingerprints = new ArrayList<>();
            for (LocalNode node : cluster.nodes()) {
                // CHECK TABLE omits an index of which the node has no complete copy yet.
                cluster.await(
                        table + " on node " + node,
                        () -> node.run("SELECT 1 FROM pg_index WHERE NOT indisvalid")
                                        .isEmpty()
                                && fingerprints.add(node.fingerprint(table)));
            }
            assertEquals(1, Set.copyOf(fingerprints).size(), fingerprints::toString);
        }
    }

    @Test
    void detectsConfirmationBeforeQuorum(@TempDir Path directory) throws Exception {
        try (LocalCluster cluster = cluster(directory);
                Network network = new Network(cluster)) {
            EarlyConfirmation.plant(cluster, directory.resolve("bug"));
            ListAppend lists = start(cluster);
            try (Clients clients = new Clients(cluster, lists, random)) {
                cluster.await("the first commits", clients.progress());
                LocalNode leader = cluster.leader();
                EarlyConfirmation.enable(leader);
                new Nemesis(cluster, network, clients, random).inject(Fault.ISOLATE, leader, leader);
                clients.whilePaused(() -> {
                    Map<HistoryChecker.Anomaly, String> anomalies =
                            lists.check(cluster.except(leader).get(0));
                    assertTrue(anomalies.containsKey(HistoryChecker.Anomaly.LOST_COMMIT), anomalies::toString);
                });
            }
        }
    }
}
