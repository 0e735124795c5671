package org.tarndb.cli.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.zaxxer.hikari.HikariDataSource;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.tarndb.cli.TarnCommand;
import org.tarndb.cli.support.Commands;

/** Follows docs/guide/replication.md on real processes. */
@EnabledOnOs(OS.LINUX)
@Timeout(600)
class OperationsTest {
    private static final String PATIENT = ";election_timeout=2s;limbo_timeout=30s";
    private static final String CREATE = "CREATE TABLE IF NOT EXISTS t (id bigint PRIMARY KEY)";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    private static String run(Object command, int exitCode, String expected, String... arguments) {
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output);
        assertEquals(
                exitCode, Commands.create(command).setOut(writer).setErr(writer).execute(arguments), output::toString);
        assertTrue(Pattern.compile(expected).matcher(output.toString()).find(), output::toString);
        return output.toString();
    }

    private static String tarnCluster(
            LocalCluster cluster, LocalNode contact, String arguments, int exitCode, String expected) {
        return run(
                new TarnCommand(),
                exitCode,
                expected,
                ("cluster " + arguments + " --server postgresql://tarn:" + cluster.password() + "@"
                                + contact.clientAddress())
                        .split(" ", -1));
    }

    @Test
    @Tag("slow")
    void demoVerifiesAllNodes() {
        run(new ClusterDemo(), 0, "(?s)SIGKILL.*new leader.*identical rows", "--rows=5000");
    }

    @Test
    @Tag("slow")
    void poolFollowsFailoversAndRollingRestart() throws Exception {
        try (LocalCluster cluster = new LocalCluster(directory, LocalCluster.QUICK_START, PATIENT);
                Network network = new Network(cluster);
                HikariDataSource pool = new HikariDataSource()) {
            cluster.start();
            cluster.runIdempotent(CREATE);
            pool.setJdbcUrl(cluster.url());
            pool.setMaximumPoolSize(3);
            LocalNode leader = cluster.leader();
            SQLException rejected = assertThrows(
                    SQLException.class, () -> cluster.except(leader).get(0).run("DELETE FROM t"));
            assertEquals("25006", rejected.getSQLState());
            assertTrue(rejected.toString().contains(leader.clientAddress()), rejected::toString);

            assertUnknownOutcome(cluster, network, pool::getConnection, false);
            assertUnknownOutcome(cluster, network, pool::getConnection, true);
            assertRollingRestart(cluster, pool::getConnection);
        }
    }

    /** Commits on a leader that loses either its entry or only the followers' replies. */
    private static void assertUnknownOutcome(LocalCluster cluster, Network network, Endpoint pool, boolean delivered)
            throws Exception {
        LocalNode leader = cluster.leader();
        String id;
        try (Connection connection = pool.connect()) {
            connection.setAutoCommit(false);
            id = Endpoint.run(connection, "INSERT INTO t VALUES (0) RETURNING tarn_transaction_id()")
                    .get(0);
            network.block(link -> link.to() == leader || (!delivered && link.from() == leader));
            SQLException error = assertThrows(SQLException.class, connection::commit);
            assertEquals("08007", error.getSQLState(), error::toString);
            assertTrue(error.toString().contains(id), error::toString);
        }
        cluster.await(
                "the pool to find the new leader",
                () -> pool.run("SHOW in_hot_standby").contains("off"));
        assertEquals(
                List.of(delivered ? "committed 1" : "rolled back 0"),
                pool.run("SELECT tarn_transaction_status(?), count(*) FROM t", id));
        network.heal();
        cluster.await("the old leader to catch up", () -> leader.run("TABLE t").equals(pool.run("TABLE t")));
    }

    private static void assertRollingRestart(LocalCluster cluster, Endpoint pool) throws Exception {
        Writers writers = new Writers(pool, "INSERT INTO t VALUES (?)", 2, 10);
        try (writers) {
            for (LocalNode node : cluster.nodes()) {
                node.stop();
                cluster.await("commits without node " + node, writers.nextCommit());
                cluster.start();
            }
            cluster.leader().kill();
            cluster.await("commits after a crash", writers.nextCommit());
        }
        for (LocalNode node : cluster.nodes()) {
            assertTrue(!node.isStarted()
                    || node.run("TABLE t").stream().map(Long::valueOf).toList().containsAll(writers.acknowledged()));
        }
    }

    @Test
    @Tag("slow")
    void commandsChangeAndRecoverCluster() throws Exception {
        try (LocalCluster cluster = new LocalCluster(directory, LocalCluster.QUICK_START, PATIENT)) {
            LocalNode first = cluster.start();
            LocalNode survivor = cluster.except(first).get(0);
            LocalNode third = cluster.except(first).get(1);
            cluster.runIdempotent(CREATE);
            tarnCluster(cluster, first, "status", 0, first + " +LEADER .*" + first.clientAddress());
            tarnCluster(cluster, third, "transfer " + survivor, 0, "is the leader");
            assertEquals("LEADER", survivor.role());
            tarnCluster(cluster, survivor, "add d", 2, "NAME=HOST:PORT");
            tarnCluster(cluster, survivor, "add a=localhost:1", 1, "duplicate node");
            tarnCluster(cluster, survivor, "remove d", 1, "42704");
            tarnCluster(cluster, first, "remove " + third, 0, "Removed");
            third.wipe();
            cluster.run("INSERT INTO t VALUES (1)");

            first.kill();
            cluster.await("the leader to step down", () -> !survivor.role().equals("LEADER"));
            String id = tarnCluster(cluster, survivor, "status", 1, first + " +UNREACHABLE")
                    .split("[ ,]", -1)[1];
            survivor.kill();
            recover(cluster, survivor, "wrong", 1, id);
            recover(cluster, survivor, id, 0, "new cluster");
            survivor.start();
            third.start();
            cluster.await("the new node", () -> third.recentOutput().contains("has not been added"));
            tarnCluster(cluster, survivor, "add " + third + "=" + third.peerAddress(), 0, "Added");
            cluster.run("INSERT INTO t VALUES (2)");
            assertEquals(List.of("1", "2"), third.run("SELECT id FROM t ORDER BY id"));
            run(new TarnCommand(), 1, "does not belong to cluster", "server", first.embeddedUrl(), "--port=0");
            run(
                    new TarnCommand(),
                    1,
                    "member of cluster",
                    "server",
                    first.directory().toString(),
                    "--port=0");
        }
    }

    private static void recover(LocalCluster cluster, LocalNode node, String id, int exitCode, String expected) {
        run(
                new TarnCommand(),
                exitCode,
                expected,
                "cluster",
                "recover",
                node.directory().toString(),
                "--node=" + node,
                "--peers=" + cluster.peers(),
                "--cluster-id=" + id);
    }

    @Test
    @Tag("nightly")
    void wipedNodeCopiesDatabaseLargerThanItsHeap() throws Exception {
        int heapMegabytes = 96;
        try (LocalCluster cluster = new LocalCluster(directory, LocalCluster.QUICK_START, PATIENT)) {
            load(cluster.nodes().get(0).directory(), 2 * heapMegabytes);
            cluster.nodes().forEach(node -> node.addJvmOptions("-Xmx" + heapMegabytes + "m"));
            LocalNode wiped = cluster.except(cluster.start()).get(0);
            cluster.runIdempotent(CREATE);
            try (Writers writers = new Writers(cluster, "INSERT INTO t VALUES (?)", 1, 20)) {
                wiped.wipe();
                cluster.await("commits without node " + wiped, writers.nextCommit());
                cluster.start();
            }
            try (Stream<Path> files = Files.walk(wiped.directory())) {
                assertTrue(files.mapToLong(file -> file.toFile().length()).sum() >= (2L * heapMegabytes) << 20);
            }
            assertEquals(
                    List.of("" + 2 * heapMegabytes * 128),
                    wiped.run("SELECT count(*) FROM blobs WHERE md5(content) = digest"));
            assertEquals(cluster.except(wiped).get(0).fingerprint("t"), wiped.fingerprint("t"));
        }
    }

    /** Creates a standalone database with incompressible rows of 8 kB. */
    private static void load(Path database, int megabytes) throws SQLException {
        Random random = new Random(1);
        try (Connection connection = DriverManager.getConnection("jdbc:tarn:" + database + ";sync=off")) {
            Endpoint.run(connection, "CREATE TABLE blobs (id int PRIMARY KEY, content bytea, digest text)");
            for (int id = 0; id < megabytes * 128; id++) {
                byte[] content = new byte[8192];
                random.nextBytes(content);
                Endpoint.run(
                        connection, "INSERT INTO blobs VALUES (?, ?, md5(CAST(? AS bytea)))", id, content, content);
            }
        }
    }
}
