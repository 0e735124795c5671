package org.tarndb.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.function.Executable;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.testkit.ExternalPrograms;
import org.tarndb.txn.replica.Replica;

/** Nodes in this JVM that communicate over loopback. Each stays open through one connection. */
final class TestCluster {
    private final Path directory;
    private final String electionTimeout;
    private final Map<String, String> addresses = new HashMap<>();
    private final Map<String, Connection> running = new TreeMap<>();

    private final Map<String, Connection> secondConnections = new HashMap<>();

    /** The last result of {@link #leader}, with its term. Null once that node has been stopped. */
    private @Nullable String knownLeader;

    private String knownTerm = "";

    TestCluster(Path directory, String electionTimeout) {
        this.directory = directory;
        this.electionTimeout = electionTimeout;
    }

    String address(String name) {
        return addresses.computeIfAbsent(name, key -> {
            try {
                return "127.0.0.1:" + ExternalPrograms.freePort();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    String url(String name) {
        return "jdbc:tarn:" + directory.resolve(name);
    }

    Replica replica(String node) {
        return Objects.requireNonNull(TestDisk.REPLICAS.get(directory.resolve(node)));
    }

    /** Returns the properties of a node, given the one-letter names of its peers. */
    String properties(String node, String peers) {
        return ";election_timeout=" + (peers.length() == 1 ? "1s" : electionTimeout) + ";node=" + node + ";peers="
                + peers.chars()
                        .mapToObj(Character::toString)
                        .map(peer -> peer + "=" + address(peer))
                        .collect(Collectors.joining(","));
    }

    void start(String node, String peers, String extra) throws SQLException {
        running.put(node, DriverManager.getConnection(url(node) + properties(node, peers) + extra));
    }

    /** Starts nodes, and returns the leader once all of them have joined. */
    String startAll(String peers, String extra) throws Exception {
        for (char node : peers.toCharArray()) {
            start(String.valueOf(node), peers, extra);
        }
        for (String node : running.keySet()) {
            awaitLocal(node, "role IN ('LEADER', 'FOLLOWER')");
        }
        return leader();
    }

    void stop(String node) throws SQLException {
        knownLeader = node.equals(knownLeader) ? null : knownLeader;
        closeSecondConnection(node);
        Objects.requireNonNull(running.remove(node)).close();
    }

    /** Runs a statement in a new session that stays open. A failover ends a session that has temporary tables. */
    void runInSecondSession(String node, String sql) throws SQLException {
        closeSecondConnection(node);
        Connection connection = DriverManager.getConnection(url(node));
        secondConnections.put(node, connection);
        run(connection, sql);
    }

    void closeSecondConnection(String node) throws SQLException {
        Connection connection = secondConnections.remove(node);
        if (connection != null) {
            connection.close();
        }
    }

    /** Runs an idempotent statement on the leader, and repeats it if an election interrupts it. Returns the leader. */
    String write(String sql) throws Exception {
        while (true) {
            String leader = leader();
            if (tryRun(leader, sql) != null) {
                return leader;
            }
        }
    }

    /** Runs an idempotent statement on a node, and repeats it while an election prevents it. */
    void runPatiently(String node, String sql) throws Exception {
        await(() -> tryRun(node, sql) != null);
    }

    /** Waits until a node can answer a query, and checks the result. */
    void assertReads(String expected, String node, String sql) throws Exception {
        await(() -> {
            String result = tryRun(node, sql);
            if (result != null) {
                assertEquals(expected, result, "node " + node);
            }
            return result != null;
        });
    }

    /** Returns the result of a statement, or null if a failover or a missing quorum prevents it. */
    @Nullable
    String tryRun(String node, String sql) throws SQLException {
        try {
            return run(node, sql);
        } catch (SQLException e) {
            if (!Set.of("25006", "40000", "40001", "08007", "57P03").contains(e.getSQLState())) {
                throw e;
            }
            return null;
        }
    }

    String leader() throws Exception {
        List<String> leaders = new ArrayList<>();
        await(() -> {
            for (String node : running.keySet()) {
                if (run(node, "SHOW transaction_read_only").equals("off")) {
                    knownLeader = node;
                    knownTerm = local(node, "term");
                    return leaders.add(node);
                }
            }
            return false;
        });
        return leaders.get(0);
    }

    /** Returns whether the node that {@link #leader} last returned has been deposed since. */
    boolean hasLostLeader() {
        try {
            return knownLeader != null && !local(knownLeader, "role || term").equals("LEADER" + knownTerm);
        } catch (SQLException e) {
            return false; // The caller reports the earlier failure.
        }
    }

    List<String> followers() throws Exception {
        String leader = leader();
        return running.keySet().stream().filter(node -> !node.equals(leader)).toList();
    }

    String run(String node, String sql) throws SQLException {
        return run(Objects.requireNonNull(running.get(node)), sql);
    }

    /** Returns the first column of a statement's result, separated by commas. */
    static String run(Connection connection, String sql) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Statement statement = connection.createStatement()) {
            if (statement.execute(sql)) {
                for (ResultSet rows = statement.getResultSet(); rows.next(); ) {
                    values.add(rows.getString(1));
                }
            }
        }
        return String.join(",", values);
    }

    String local(String node, String expression) throws SQLException {
        return run(node, "SELECT " + expression + " FROM information_schema.tarn_cluster WHERE is_local = 'YES'");
    }

    /**
     * Waits until a node has applied all acknowledged commits and completed its copy of every index. Before that, it
     * may plan a query without an index or for an earlier table size, and {@code CHECK TABLE} may omit indexes.
     */
    void awaitIndexes(String node) throws Exception {
        await(() -> "0".equals(tryRun(node, "SELECT count(*) FROM pg_index WHERE NOT indisvalid")));
    }

    void awaitLocal(String node, String condition) throws Exception {
        await(() -> local(node, "(" + condition + ")::int").equals("1"));
    }

    void await(Callable<Boolean> condition) throws Exception {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(120);
        while (!condition.call()) {
            if (System.nanoTime() - deadline > 0) {
                StringBuilder state = new StringBuilder("timed out");
                for (String node : running.keySet()) {
                    state.append('\n')
                            .append(
                                    run(
                                            node,
                                            "SELECT concat_ws(' ', node, role, term, applied_index, error) FROM information_schema.tarn_cluster"));
                }
                AssertionError timeout = new AssertionError(state);
                // The view reports CANDIDATE also for an unpromoted leader. The threads of Ratis show the actual role.
                Thread.getAllStackTraces().forEach((thread, frames) -> {
                    Throwable trace = new Throwable(thread.getName());
                    trace.setStackTrace(frames);
                    timeout.addSuppressed(trace);
                });
                throw timeout;
            }
            Calls.pause(50, Cancellation.never());
        }
    }

    static void assertFails(String sqlState, String message, Executable action) {
        SQLException error = assertThrows(SQLException.class, action);
        assertEquals(sqlState, error.getSQLState(), error::toString);
        assertTrue(error.toString().contains(message), error::toString);
    }

    /** Stops all nodes at once, because each takes up to a second. */
    void close() throws Exception {
        for (String node : running.keySet()) {
            closeSecondConnection(node);
        }
        List<FutureTask<Boolean>> stops = new ArrayList<>();
        running.forEach((node, connection) -> stops.add(new FutureTask<>(() -> {
            connection.close();
            return true;
        })));
        running.clear();
        stops.forEach(stop -> new Thread(stop).start());
        for (FutureTask<Boolean> stop : stops) {
            stop.get();
        }
    }
}
