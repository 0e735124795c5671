package org.tarndb.cli.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tarndb.cli.support.Commands;

/** Server processes on loopback. As an endpoint, the cluster connects to its leader. Only connecting is thread-safe. */
public final class LocalCluster implements Endpoint, AutoCloseable {
    /** JVM options that favor start-up time over throughput. */
    static final List<String> QUICK_START =
            List.of("-Xmx512m", "-Xmn32m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:-UsePerfData");

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final long POLL_MILLIS = 100;

    /** The UDP ports with the numbers of the assigned TCP ports, which keep any JVM from assigning them again. */
    private static final Set<DatagramSocket> PORT_CLAIMS = ConcurrentHashMap.newKeySet();

    private final String password = UUID.randomUUID().toString();
    private final String properties;
    private final List<LocalNode> nodes;

    /** A condition that counts as false while it throws an SQLException. */
    @FunctionalInterface
    public interface Condition {
        boolean holds() throws SQLException;
    }

    /**
     * Defines the nodes a, b and c without starting them.
     *
     * @param properties connection properties for all nodes, each preceded by a semicolon
     */
    public LocalCluster(Path directory, List<String> jvmOptions, String properties) {
        this.properties = properties;
        this.nodes = Stream.of("a", "b", "c")
                .map(name -> new LocalNode(this, name, directory.resolve(name), jvmOptions))
                .toList();
    }

    /** Returns an unused loopback port below the ephemeral range, so that no outgoing connection can take it. */
    public static int freePort() {
        while (true) {
            int port = ThreadLocalRandom.current().nextInt(10_000, 30_000);
            try {
                PORT_CLAIMS.add(new DatagramSocket(port, InetAddress.getLoopbackAddress()));
                new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
                return port;
            } catch (BindException inUse) {
                // Try another port.
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    public List<LocalNode> nodes() {
        return nodes;
    }

    List<LocalNode> except(LocalNode excluded) {
        return nodes.stream().filter(node -> node != excluded).toList();
    }

    String password() {
        return password;
    }

    String properties() {
        return properties;
    }

    String peers() {
        return nodes.stream()
                .map(node -> node.name() + "=" + node.peerAddress())
                .collect(Collectors.joining(","));
    }

    /** Returns the pgjdbc URL that finds the leader. */
    String url() {
        return url(nodes) + "&targetServerType=primary&hostRecheckSeconds=0";
    }

    String url(List<LocalNode> hosts) {
        return hosts.stream()
                .map(LocalNode::clientAddress)
                .collect(Collectors.joining(
                        ",",
                        "jdbc:postgresql://",
                        "/tarn?user=tarn&sslmode=disable&socketTimeout=120&password=" + password));
    }

    @Override
    public Connection connect() throws SQLException {
        return DriverManager.getConnection(url());
    }

    /** Runs a statement on the kept connection of the node that leads. */
    @Override
    public List<String> run(String sql, Object... parameters) throws SQLException {
        for (LocalNode node : nodes) {
            if (node.role().equals("LEADER")) {
                return node.run(sql, parameters);
            }
        }
        throw new SQLException("the cluster has no leader", "57P03");
    }

    /** Starts the nodes that are not running, waits until all are members, and returns the leader. */
    public LocalNode start() throws IOException, InterruptedException {
        for (LocalNode node : nodes) {
            if (!node.isStarted()) {
                node.start();
            }
        }
        for (LocalNode node : nodes) {
            await(
                    "node " + node + " to join",
                    () -> Set.of("LEADER", "FOLLOWER").contains(node.role()));
        }
        return leader();
    }

    LocalNode leader() throws InterruptedException {
        return leaderAmong(nodes);
    }

    /** Waits until exactly one of the given nodes leads. */
    LocalNode leaderAmong(List<LocalNode> candidates) throws InterruptedException {
        List<LocalNode> leaders = new ArrayList<>();
        await("a leader among " + candidates, () -> {
            leaders.clear();
            candidates.stream()
                    .filter(node -> node.isStarted() && node.role().equals("LEADER"))
                    .forEach(leaders::add);
            return leaders.size() == 1;
        });
        return leaders.get(0);
    }

    /** Runs a statement on the leader, and repeats it if an election on a busy machine interrupts it. */
    void runIdempotent(String sql) throws InterruptedException {
        await(sql, () -> {
            try {
                run(sql);
                return true;
            } catch (SQLException e) {
                if (Writers.isFailover(e)) {
                    throw e;
                }
                throw new IllegalStateException(sql + " failed: " + Commands.describe(e), e);
            }
        });
    }

    /** Waits until every node has completed its copy of an index. */
    void awaitIndex(String table, String index) throws InterruptedException {
        for (LocalNode node : nodes) {
            await(
                    "index " + index + " on node " + node,
                    () -> !node.run(
                                            "SELECT 1 FROM pg_index WHERE indisvalid AND indexrelid = CAST(? AS text)::regclass",
                                            index)
                                    .isEmpty()
                            && node.run(
                                            "SELECT 1 FROM information_schema.tarn_jobs WHERE table_name = ? AND ended IS NULL",
                                            table)
                                    .isEmpty());
        }
    }

    /** Polls a condition. Throws IllegalStateException with the nodes' output if it times out or a node crashes. */
    public void await(String description, Condition condition) throws InterruptedException {
        SQLException last = null;
        for (long start = System.nanoTime();
                System.nanoTime() - start < TIMEOUT.toNanos() && nodes.stream().noneMatch(LocalNode::hasCrashed);
                Thread.sleep(POLL_MILLIS)) {
            try {
                if (condition.holds()) {
                    return;
                }
            } catch (SQLException e) {
                last = e;
            }
        }
        throw new IllegalStateException(
                "gave up waiting for " + description
                        + nodes.stream()
                                .map(node ->
                                        "\nOutput of node " + node + (node.hasCrashed() ? ", which has crashed" : "")
                                                + ":\n" + node.recentOutput())
                                .collect(Collectors.joining()),
                last);
    }

    /** Kills all nodes. */
    @Override
    public void close() throws SQLException {
        nodes.forEach(LocalNode::kill);
        for (LocalNode node : nodes) {
            node.disconnect();
        }
    }
}
