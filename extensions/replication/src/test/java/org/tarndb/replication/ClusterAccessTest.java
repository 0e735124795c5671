package org.tarndb.replication;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.replication.TestCluster.assertFails;
import static org.tarndb.replication.TestCluster.run;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tarndb.storage.env.Clock;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.txn.cluster.ClusterOptions;

/** Tests who may read a node's data, and what a node grants when it is not the current leader. */
@Tag("slow")
@Timeout(300)
class ClusterAccessTest {
    private final Path directory;
    private final TestCluster cluster;

    ClusterAccessTest(@TempDir Path directory) {
        this.directory = directory;
        this.cluster = new TestCluster(directory, "3s");
    }

    @AfterEach
    void close() throws Exception {
        cluster.close();
    }

    /** A node of another user, which prints its state once it has either joined or been rejected. */
    public static final class OtherUser {
        public static void main(String[] args) throws SQLException {
            try (Connection node = DriverManager.getConnection(args[0])) {
                String state = "";
                while (!state.matches("(?s)FOLLOWER.*|.*the key.*")) {
                    Calls.pause(50, Cancellation.never());
                    state = run(node, "SELECT concat(role, ' ', csn, ' ', error) FROM information_schema.tarn_cluster");
                }
                System.out.println(state);
            }
        }
    }

    @Test
    void nodeOfAnotherUserCannotReplaceMember() throws Exception {
        cluster.startAll("abc", "");
        cluster.write("CREATE TABLE IF NOT EXISTS t AS SELECT 1");
        cluster.stop("c");
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Duser.home=" + directory,
                        "-cp",
                        System.getProperty("java.class.path"),
                        OtherUser.class.getName(),
                        cluster.url("other") + cluster.properties("c", "abc"))
                .redirectErrorStream(true)
                .start();
        try {
            String output = new String(process.getInputStream().readAllBytes(), UTF_8);
            assertTrue(output.contains("JOINING 0 could not reach"), output);
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    @Test
    void nodeGetsNoCopyUntilItIsAdded() throws Exception {
        cluster.startAll("a", "");
        cluster.write("CREATE TABLE t AS SELECT 1");
        cluster.start("x", "ax", ";limbo_timeout=30s");
        cluster.awaitLocal("x", "csn > 0 OR error LIKE '%has not been added%'");
        assertEquals("0", cluster.local("x", "csn"));
        cluster.write("SELECT tarn_cluster_add('x', '" + cluster.address("x") + "')");
        cluster.assertReads("1", "x", "TABLE t");
    }

    private Connection logIn(String node, String user, String password) throws SQLException {
        return DriverManager.getConnection(
                "jdbc:postgresql://" + cluster.address("sql " + node) + "/tarn", user, password);
    }

    private void startServer(String node) throws SQLException {
        cluster.start(node, "abcd", ";limbo_timeout=2s;listen=" + cluster.address("sql " + node));
    }

    @Test
    void portOpensOnlyAfterPasswordFileExists() throws Exception {
        cluster.start("a", "ab", ";listen=" + cluster.address("sql a"));
        assertEquals(
                "08001",
                assertThrows(SQLException.class, () -> logIn("a", "tarn", "wrong"))
                        .getSQLState());
        cluster.start("b", "ab", ";listen=" + cluster.address("sql b"));
        awaitPort("a");
        Path file = Stream.of("a", "b")
                .map(node -> directory.resolve(node).resolve("admin.password"))
                .filter(Files::exists)
                .findFirst()
                .orElseThrow();
        logIn("a", "tarn", Files.readString(file).strip()).close();
    }

    private void awaitPort(String node) throws Exception {
        cluster.await(() -> !assertThrows(SQLException.class, () -> logIn(node, "tarn", "wrong"))
                .getSQLState()
                .equals("08001"));
    }

    @Test
    void cutOffNodeGrantsNothingFromItsOwnCopyOfTheRoles() throws Exception {
        for (String node : List.of("a", "b", "c", "d")) {
            startServer(node);
        }
        for (String node : List.of("a", "b", "c", "d")) {
            cluster.awaitLocal(node, "role IN ('LEADER', 'FOLLOWER')");
            awaitPort(node);
        }
        cluster.write("ALTER USER tarn PASSWORD 'old'; CREATE TABLE t AS SELECT 1; CREATE USER u PASSWORD 'old';"
                + " GRANT SELECT ON t TO u; CREATE USER boss SUPERUSER PASSWORD 'old'");
        List<String> followers = cluster.followers();
        String node = followers.get(0);
        try (Connection user = logIn(node, "u", "old");
                Connection embeddedUser = DriverManager.getConnection(cluster.url(node), "u", "");
                Connection boss = logIn(node, "boss", "old");
                Connection builtIn = logIn(node, "tarn", "old")) {
            for (Connection connection : List.of(user, embeddedUser, boss, builtIn)) {
                run(connection, "SET read_consistency = stale");
                assertEquals("1", run(connection, "TABLE t"));
            }
            // This node cannot tell stopped nodes from those that continue without it.
            cluster.stop(followers.get(1));
            cluster.stop(followers.get(2));
            cluster.await(() -> cluster.tryRun(node, "TABLE t") == null);
            assertFails("57P03", "quorum", () -> logIn(node, "u", "old"));
            assertFails("57P03", "quorum", () -> run(user, "TABLE t"));
            assertFails("57P03", "quorum", () -> run(embeddedUser, "TABLE t"));
            assertFails("57P03", "quorum", () -> run(boss, "SHOW CREATE DATABASE"));
            assertEquals("1", run(builtIn, "TABLE t"));
        }
        try (Connection administrator = logIn(node, "tarn", "old");
                Connection boss = logIn(node, "boss", "old")) {
            run(administrator, "SET read_consistency = stale");
            assertEquals("4", run(administrator, "SELECT count(*) FROM information_schema.tarn_cluster"));
            for (String sql : List.of(
                    "TABLE t",
                    "SHOW CREATE DATABASE",
                    "TABLE information_schema.tarn_transactions",
                    "SELECT pg_terminate_backend(1)",
                    "SHUTDOWN")) {
                assertFails("57P03", "confirm the login", () -> run(administrator, sql));
            }
            startServer(followers.get(1));
            cluster.write("ALTER USER tarn PASSWORD 'new'");
            cluster.assertReads("1", node, "TABLE t");
            assertEquals("1", run(boss, "TABLE t"));
            assertFails("28000", "no longer valid", () -> run(administrator, "TABLE t"));
        }
    }

    @Test
    void advisoryLockHasOneHolderInTheCluster() throws Exception {
        String leader = cluster.startAll("ab", ";limbo_timeout=30s");
        String follower = cluster.followers().get(0);
        try (Connection holder = DriverManager.getConnection(cluster.url(leader));
                Connection formerHolder = DriverManager.getConnection(cluster.url(leader))) {
            run(holder, "SELECT pg_advisory_lock(1)");
            run(formerHolder, "SELECT pg_advisory_xact_lock(2), pg_advisory_lock(3), pg_advisory_unlock(3)");
            assertEquals("0", run(formerHolder, "SELECT pg_try_advisory_lock(1)::int"));
            for (String function : List.of("pg_try_advisory_lock", "pg_advisory_xact_lock_shared")) {
                assertFails("25006", "leader", () -> cluster.run(follower, "SELECT " + function + "(1)"));
            }
            cluster.run(leader, "SELECT tarn_cluster_transfer('" + follower + "')");
            cluster.assertReads("1", follower, "SELECT pg_try_advisory_lock(1)::int");
            assertFails("57P01", "no longer the leader", () -> run(holder, "SELECT 1"));
            assertFalse(holder.isValid(0));
            assertEquals("1", run(formerHolder, "SELECT 1"));
        }
    }

    @Test
    void laggingFollowerHasTheLeadersHistoryAndMetadata() throws Exception {
        String leader = cluster.startAll("abc", ";limbo_timeout=2s");
        String follower = cluster.followers().get(0);
        cluster.write("SET DATABASE retention '1 hour'");
        cluster.write("CREATE TABLE t (id int)");
        cluster.assertReads("0", follower, "SELECT count(*) FROM t");
        try (Connection connection = DriverManager.getConnection(cluster.url(follower))) {
            String time;
            try (TestDisk.Hang hang = TestDisk.hang(directory.resolve(follower))) {
                cluster.run(leader, "CREATE TABLE u (id int)");
                hang.reached().join();
                cluster.run(leader, "INSERT INTO t VALUES (1)");
                time = cluster.run(leader, "SELECT clock_timestamp()::text");
                cluster.run(leader, "INSERT INTO t VALUES (2)");
                assertFails("57P03", "quorum", () -> connection.getMetaData().getTables(null, null, "u", null));
            }
            cluster.assertReads(
                    "1", follower, "SELECT sum(id) FROM t FOR SYSTEM_TIME AS OF '" + time + "'::timestamptz");
            assertTrue(connection.getMetaData().getTables(null, null, "u", null).next());
        }
    }

    @Test
    void reportFromBeforeSuspendConfirmsNoLease() throws Exception {
        cluster.startAll("a", "");
        AtomicLong wallSeconds = new AtomicLong();
        Clock clock = new Clock() {
            @Override
            public long nanoTime() {
                return 1;
            }

            @Override
            public Instant now() {
                return Instant.ofEpochSecond(wallSeconds.get());
            }
        };
        ClusterOptions options =
                new ClusterOptions("b", "b=" + cluster.address("b"), "", "", Duration.ofSeconds(30), "", "", "", "");
        try (PeerClient client = new PeerClient(new NodeConfig(FileSystem.local(), directory, options))) {
            UUID id = UUID.fromString(cluster.local("a", "cluster_id"));
            PeerMonitor monitor = new PeerMonitor(client, id, Runnable::run, clock, () -> {});
            List<Member> peers = List.of(new Member("a", cluster.address("a")));
            monitor.poll(peers);
            assertTrue(monitor.termSince("a", 0) > 0);
            wallSeconds.set(1);
            assertEquals(-1, monitor.termSince("a", 0));
            monitor.poll(peers);
            assertTrue(monitor.termSince("a", 0) > 0);
        }
    }
}
