package org.tarndb.cli.cluster;

import java.io.IOException;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.tarndb.cli.support.BaseCommand;
import org.tarndb.cli.support.Commands;
import org.tarndb.cli.support.Console;
import org.tarndb.cli.support.TemporaryDirectory;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;

/** The {@code tarn demo cluster} command. */
@Command(
        name = "tarn demo cluster",
        description = {
            "Start three nodes, and kill the leader during a unique online index build.",
            "Verifies that all nodes end with the same rows and indexes, and with every acknowledged commit.%n"
        })
public final class ClusterDemo extends BaseCommand {
    private static final String INDEX = "orders_reference";
    private static final int WRITES_PER_SECOND = 25;

    /** The build is throttled to this duration, which leaves time to kill the leader even if the table is small. */
    private static final int BUILD_SECONDS = 8;

    enum Engine {
        LSM,
        MEMORY
    }

    @Option(names = "--rows", paramLabel = "N", description = "Rows to load, from 1000 to 500000 (default: 50000).")
    int rows = 50_000;

    @Option(names = "--engine", paramLabel = "NAME", description = "One of ${COMPLETION-CANDIDATES} (default: LSM).")
    Engine engine = Engine.LSM;

    public static void main(String[] args) {
        System.exit(Commands.create(new ClusterDemo()).execute(args));
    }

    @Override
    public Integer call() throws IOException, SQLException, InterruptedException {
        require(rows >= 1000 && rows <= 500_000, "--rows must be between 1000 and 500000");
        try (TemporaryDirectory directory = TemporaryDirectory.create();
                LocalCluster cluster =
                        new LocalCluster(directory.path(), LocalCluster.QUICK_START, ";limbo_timeout=30s")) {
            start(cluster);
            // Inserted rows have negative IDs, and the loaded rows are updated in order.
            Writers inserts = new Writers(
                    cluster, "INSERT INTO orders VALUES (0 - ?, gen_random_uuid()::text)", 2, WRITES_PER_SECOND);
            Writers updates = new Writers(
                    cluster, "UPDATE orders SET reference = 'updated-' || id WHERE id = ?", 2, WRITES_PER_SECOND);
            try (inserts;
                    updates) {
                console()
                        .println(
                                "Inserting and updating %d rows per second through a multi-host JDBC URL",
                                4 * WRITES_PER_SECOND);
                cluster.await("the writers", inserts.nextCommit());
                buildAcrossFailover(cluster, inserts);
            }
            verify(cluster, inserts.acknowledged(), updates.acknowledged());
        }
        return ExitCode.OK;
    }

    private void start(LocalCluster cluster) throws IOException, InterruptedException {
        console().println("Starting three server processes");
        cluster.start();
        for (LocalNode node : cluster.nodes()) {
            console().println("  node %s  %-8s  %s  process %d", node, node.role(), node.clientAddress(), node.pid());
        }
        console().println("Loading %,d rows", rows);
        cluster.runIdempotent(
                "CREATE TABLE IF NOT EXISTS orders (id bigint PRIMARY KEY, reference text) WITH (engine = " + engine
                        + ")");
        cluster.runIdempotent("INSERT INTO orders SELECT n, md5(n::text) FROM generate_series(1, " + rows
                + ") n ON CONFLICT DO NOTHING");
    }

    private void buildAcrossFailover(LocalCluster cluster, Writers writers)
            throws IOException, SQLException, InterruptedException {
        console().println("%nCREATE UNIQUE INDEX %s ON orders (reference) ONLINE", INDEX);
        cluster.runIdempotent("CREATE UNIQUE INDEX IF NOT EXISTS " + INDEX
                + " ON orders (reference) ONLINE NOWAIT WITH (max_rows_per_second = " + rows / BUILD_SECONDS + ")");
        LocalNode observer = cluster.leader();
        cluster.await("the build to start", () -> hasBuild(observer, "rows_total > 0 AND rows_done * 4 >= rows_total"));
        LocalNode victim = cluster.leader();
        printProgress(victim);
        check(hasBuild(victim, "ended IS NULL"), "the build ended before the leader could be killed");

        console().println("%nKilling the leader, node %s, with SIGKILL", victim);
        long killedNanos = System.nanoTime();
        victim.kill();
        cluster.await("writes to resume", writers.nextCommit());
        double seconds = (System.nanoTime() - killedNanos) / 1e9;
        LocalNode successor = cluster.leader();
        console().println("Node %s is the new leader; writes resumed after %.1f s", successor, seconds);
        printProgress(successor);
        cluster.await("the build to end", () -> hasBuild(successor, "ended IS NOT NULL"));
        check(hasBuild(successor, "phase = 'DONE'"), "the build failed");
        console().println("The build has finished");

        console().println("%nRestarting node %s", victim);
        cluster.start();
        cluster.awaitIndex("orders", INDEX);
        console().println("Node %s has caught up and completed its copy of the index", victim);
    }

    private static boolean hasBuild(LocalNode node, String condition) throws SQLException {
        return !node.run("SELECT 1 FROM information_schema.tarn_jobs WHERE " + condition)
                .isEmpty();
    }

    private void printProgress(LocalNode observer) throws SQLException {
        for (String row : observer.run(
                "SELECT node, least(100, 100 * rows_done / greatest(rows_total, 1)), phase FROM information_schema.tarn_job_nodes ORDER BY node")) {
            String[] fields = row.split(" ", 3);
            console().println("  node %s  %s  %s", fields[0], Console.bar(Integer.parseInt(fields[1])), fields[2]);
        }
    }

    private void verify(LocalCluster cluster, Set<Long> inserted, Set<Long> updated)
            throws SQLException, InterruptedException {
        console().println("%nVerifying %,d acknowledged commits", inserted.size() + updated.size());
        cluster.await("the index to reject a duplicate", () -> rejectsDuplicate(cluster));
        Set<List<String>> fingerprints = new HashSet<>();
        for (LocalNode node : cluster.nodes()) {
            check(
                    numbers(node, "SELECT -id FROM orders WHERE id < 0").containsAll(inserted),
                    "node " + node + " has lost an insert");
            check(
                    numbers(node, "SELECT id FROM orders WHERE reference = 'updated-' || id")
                            .containsAll(updated),
                    "node " + node + " has lost an update");
            check(
                    numbers(node, "SELECT id FROM orders WHERE id > 0").size() == rows,
                    "node " + node + " has lost a loaded row");
            List<String> fingerprint = node.fingerprint("orders");
            check(fingerprint.toString().contains(INDEX), "node " + node + " lacks the index");
            fingerprints.add(fingerprint);
            console().println("  node %s  checksum %s  CHECK TABLE OK", node, fingerprint.get(0));
        }
        check(fingerprints.size() == 1, "the nodes differ: " + fingerprints);
        console().println("All nodes hold identical rows and indexes, and every acknowledged commit.");
    }

    private static boolean rejectsDuplicate(LocalCluster cluster) {
        try {
            cluster.run("INSERT INTO orders SELECT 0, reference FROM orders WHERE id = 1");
        } catch (SQLException e) {
            return "23505".equals(e.getSQLState());
        }
        throw new IllegalStateException("the unique index accepted a duplicate");
    }

    private static Set<Long> numbers(LocalNode node, String query) throws SQLException {
        return node.run(query).stream().map(Long::valueOf).collect(Collectors.toSet());
    }

    private static void check(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalStateException(problem);
        }
    }
}
