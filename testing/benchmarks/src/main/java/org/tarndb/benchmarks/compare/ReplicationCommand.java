package org.tarndb.benchmarks.compare;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import org.tarndb.benchmarks.compare.PostgresPrograms.RunningServer;
import org.tarndb.cli.cluster.Endpoint;
import org.tarndb.cli.cluster.LocalCluster;
import org.tarndb.cli.cluster.LocalNode;
import org.tarndb.cli.cluster.Writers;
import org.tarndb.cli.support.BaseCommand;
import org.tarndb.cli.support.TemporaryDirectory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code tarn bench replication} command. All nodes share this machine, and every commit is forced on two of them. */
@Command(
        name = "replication",
        description = "Measure a three-node cluster beside bare Ratis and PostgreSQL with a synchronous standby.")
public final class ReplicationCommand extends BaseCommand {
    private static final int MANY_WRITERS = 64;
    private static final int FIXED_RATE_WRITERS = 8;

    @Mixin
    PostgresPrograms postgres = new PostgresPrograms();

    @Option(names = "--seconds", paramLabel = "N", description = "Length of each measurement (default: 3).")
    int seconds = 3;

    @Option(
            names = "--warmup",
            paramLabel = "N",
            description = "Seconds of warm-up for each Tarn cluster (default: 15).")
    int warmupSeconds = 15;

    @Option(names = "--rows", paramLabel = "N", description = "Rows to index (default: 300000).")
    int rows = 300_000;

    @Option(names = "--rate", paramLabel = "N", description = "Commits per second during the build (default: 200).")
    int rate = 200;

    @Option(
            names = "--election-timeout",
            paramLabel = "MILLIS",
            description = "Tarn's election timeout (default: 1000).")
    int electionMillis = 1000;

    private final Comparison results = new Comparison();
    private int tables;

    @FunctionalInterface
    private interface Activity {
        void run() throws SQLException, InterruptedException;
    }

    @Override
    public Integer call() throws IOException, SQLException, InterruptedException {
        require(
                seconds > 0 && warmupSeconds > 0 && rows > 0 && rate >= FIXED_RATE_WRITERS,
                "--seconds, --warmup and --rows must be positive, and --rate at least " + FIXED_RATE_WRITERS);
        try (TemporaryDirectory directory = TemporaryDirectory.create()) {
            measureEmbedded(directory.path().resolve("embedded"));
            measureServers(directory.path());
            if (postgres.areInstalled()) {
                measurePostgres(directory.path());
            } else {
                console().println("PostgreSQL not found; run testing/install-programs or set --programs");
            }
        }
        console().println("%n%s", results.table());
        if (results.hasPeers()) {
            new ResultsPage(commandLine()).record(results.table());
        }
        return 0;
    }

    private LocalCluster cluster(Path directory) {
        return new LocalCluster(
                directory, List.of("-Xms1g", "-Xmx1g"), ";limbo_timeout=60s;election_timeout=" + electionMillis + "ms");
    }

    private void measureEmbedded(Path directory) throws IOException, SQLException, InterruptedException {
        console().println("Tarn, three nodes in this JVM");
        Map<String, Connection> nodes = new LinkedHashMap<>();
        try (LocalCluster cluster = cluster(directory);
                BareRatis ratis = new BareRatis(directory.resolve("ratis"))) {
            for (LocalNode node : cluster.nodes()) {
                nodes.put(node.embeddedUrl(), DriverManager.getConnection(node.embeddedUrl()));
            }
            Endpoint leader = () -> connectToLeader(nodes);
            cluster.await(
                    "the elections",
                    () -> ratis.leader().isPresent() && !leader.run("SELECT 1").isEmpty());
            compareLatency(leader, ratis);
            measureThroughput(Engine.TARN, ", one JVM", leader, seconds);
        } finally {
            for (Connection connection : nodes.values()) {
                connection.close();
            }
        }
    }

    private static Connection connectToLeader(Map<String, Connection> nodes) throws SQLException {
        synchronized (nodes) {
            for (Map.Entry<String, Connection> node : nodes.entrySet()) {
                if (Endpoint.run(node.getValue(), "SHOW in_hot_standby").contains("off")) {
                    return DriverManager.getConnection(node.getKey());
                }
            }
        }
        throw new SQLException("the cluster has no leader", "57P03");
    }

    /** Alternates between Tarn and bare Ratis, so that both benefit equally from JIT compilation. */
    private void compareLatency(Endpoint leader, BareRatis ratis) throws SQLException, IOException {
        Histogram appends = new Histogram(3);
        Histogram commits = new Histogram(3);
        try (Connection connection = leader.connect();
                PreparedStatement insert = connection.prepareStatement(insertInto(createTable(leader)))) {
            long warm = System.nanoTime() + TimeUnit.SECONDS.toNanos(warmupSeconds);
            for (long id = 0; System.nanoTime() - warm < TimeUnit.SECONDS.toNanos(seconds); id++) {
                long start = System.nanoTime();
                ratis.append();
                long middle = System.nanoTime();
                insert.setLong(1, id);
                insert.executeUpdate();
                if (start - warm > 0) {
                    commits.recordValue(System.nanoTime() - middle);
                    appends.recordValue(middle - start);
                }
            }
        }
        results.add(Engine.TARN, "Median commit, one JVM", "ms", commits.getValueAtPercentile(50) / 1e6);
        results.add(Engine.TARN, "Median append of bare Ratis", "ms", appends.getValueAtPercentile(50) / 1e6);
    }

    private void measureServers(Path directory) throws IOException, SQLException, InterruptedException {
        console().println("Tarn, three server processes, pgjdbc");
        try (LocalCluster cluster = cluster(directory)) {
            cluster.start();
            measureThroughput(Engine.TARN, "", cluster, warmupSeconds);
            measureBuild(Engine.TARN, cluster);
            try (Writers writers = new Writers(cluster, insertInto(createTable(cluster)), 1, 100)) {
                cluster.await("the first commit", writers.nextCommit());
                LocalNode leader = cluster.start();
                long start = System.nanoTime();
                leader.kill();
                cluster.await("writes to resume", writers.nextCommit());
                results.add(Engine.TARN, "Pause after killing the leader", "s", Trial.millisSince(start) / 1000);
            }
        }
    }

    private void measurePostgres(Path directory) throws IOException, SQLException, InterruptedException {
        console().println("PostgreSQL, primary and one synchronous standby, pgjdbc");
        try (RunningServer primary = postgres.startPrimary(directory.resolve("primary"));
                RunningServer standby = postgres.startStandby(directory.resolve("standby"), primary)) {
            primary.run("ALTER SYSTEM SET synchronous_standby_names = '*'");
            primary.run("SELECT pg_reload_conf()");
            await(
                    "the standby",
                    () -> primary.run("SELECT sync_state FROM pg_stat_replication")
                            .contains("sync"));
            measureThroughput(Engine.POSTGRESQL, "", primary, 1);
            measureBuild(Engine.POSTGRESQL, primary);
        }
    }

    private void measureThroughput(Engine engine, String setting, Endpoint database, int warmup)
            throws SQLException, InterruptedException {
        double many = throughput(database, MANY_WRITERS, warmup);
        double one = throughput(database, 1, 1);
        results.add(engine, "1 writer" + setting, "commits/s", one);
        results.add(engine, MANY_WRITERS + " writers" + setting, "commits/s", many);
    }

    private double throughput(Endpoint database, int count, int warmup) throws SQLException, InterruptedException {
        try (Writers writers = new Writers(database, insertInto(createTable(database)), count, 0)) {
            await("the writers", writers::areConnected);
            await("the first commit", writers.nextCommit());
            TimeUnit.SECONDS.sleep(warmup);
            return rateDuring(writers, () -> TimeUnit.SECONDS.sleep(seconds));
        }
    }

    private void measureBuild(Engine engine, Endpoint database) throws SQLException, InterruptedException {
        String table = createTable(database);
        database.run("INSERT INTO " + table + " SELECT -n, md5(n::text) FROM generate_series(1, " + rows + ") n");
        try (Writers writers =
                new Writers(database, insertInto(table), FIXED_RATE_WRITERS, rate / FIXED_RATE_WRITERS)) {
            await("the writers", writers::areConnected);
            TimeUnit.SECONDS.sleep(seconds); // The followers are still applying the load.
            double before = rateDuring(writers, () -> TimeUnit.SECONDS.sleep(seconds));
            long start = System.nanoTime();
            // In Tarn, CONCURRENTLY is a synonym for ONLINE.
            double during = rateDuring(
                    writers,
                    () -> database.run(
                            "CREATE UNIQUE INDEX CONCURRENTLY by_reference ON " + table + " (reference, id)"));
            results.add(engine, "Unique index", "s", Trial.millisSince(start) / 1000);
            results.add(engine, "Commit rate during that build", "%", 100 * during / before);
        }
    }

    private static double rateDuring(Writers writers, Activity activity) throws SQLException, InterruptedException {
        long start = System.nanoTime();
        int before = writers.acknowledged().size();
        activity.run();
        return (writers.acknowledged().size() - before) * 1e9 / (System.nanoTime() - start);
    }

    private static void await(String description, LocalCluster.Condition condition)
            throws SQLException, InterruptedException {
        for (long start = System.nanoTime(); !condition.holds(); Thread.sleep(50)) {
            if (System.nanoTime() - start > TimeUnit.MINUTES.toNanos(1)) {
                throw new IllegalStateException("gave up waiting for " + description);
            }
        }
    }

    private String createTable(Endpoint database) throws SQLException {
        String table = "events_" + ++tables;
        database.run("CREATE TABLE " + table + " (id bigint PRIMARY KEY, reference text)");
        return table;
    }

    private static String insertInto(String table) {
        return "INSERT INTO " + table + " VALUES (?, '0123456789abcdef0123456789abcdef')";
    }
}
