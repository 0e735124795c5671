package org.tarndb.cli.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tarndb.console.TarnConsole;
import org.tarndb.jdbc.TarnDataSource;
import org.tarndb.storage.testkit.ExternalPrograms;

/** Opens the web console on a cluster in headless Chromium. */
@Tag("interop")
class ConsoleTest {
    @Test
    void showsNodesAndCommitWithoutQuorum(@TempDir Path directory) throws Exception {
        String peers = ";limbo_timeout=1s;peers=a=127.0.0.1:" + ExternalPrograms.freePort() + ",b=127.0.0.1:"
                + ExternalPrograms.freePort();
        // With this timeout, node a never seeks election, and remains the leader without a majority.
        String url = "jdbc:tarn:" + directory.resolve("a") + peers + ";node=a;election_timeout=3600s";
        try (Connection a = DriverManager.getConnection(url)) {
            try (Connection b =
                    DriverManager.getConnection("jdbc:tarn:" + directory.resolve("b") + peers + ";node=b")) {
                while (!succeeds(a, "CREATE TABLE IF NOT EXISTS t (id int PRIMARY KEY)")) {
                    succeeds(b, "SELECT tarn_cluster_transfer('a')");
                }
                a.setAutoCommit(false);
                while (!succeeds(a, "INSERT INTO t VALUES (1)")) {
                    a.rollback();
                }
            }
            assertEquals("08007", assertThrows(SQLException.class, a::commit).getSQLState());
            try (TarnConsole console = TarnConsole.start(() -> DriverManager.getConnection(url), 0, false)) {
                browse("cluster " + console.address());
            }
        }
    }

    @Test
    void reportsMigrationAcrossChangeOfLeader(@TempDir Path directory) throws Exception {
        // Both nodes outlast a stall of the machine, so that only a transfer changes the leader.
        String peers = ";election_timeout=8s;limbo_timeout=60s;peers=a=127.0.0.1:" + ExternalPrograms.freePort()
                + ",b=127.0.0.1:" + ExternalPrograms.freePort();
        String urlA = "jdbc:tarn:" + directory.resolve("a") + peers + ";node=a";
        String urlB = "jdbc:tarn:" + directory.resolve("b") + peers + ";node=b";
        try (Connection a = DriverManager.getConnection(urlA);
                Connection b = DriverManager.getConnection(urlB);
                TarnConsole consoleA = TarnConsole.start(new TarnDataSource(urlA));
                TarnConsole consoleB = TarnConsole.start(new TarnDataSource(urlB))) {
            while (!succeeds(
                    a,
                    "CREATE TABLE IF NOT EXISTS t (id int PRIMARY KEY, n int); INSERT INTO t VALUES (1, 0) ON CONFLICT DO NOTHING")) {
                succeeds(b, "SELECT tarn_cluster_transfer('a')");
            }
            browse("failover " + consoleA.address() + " " + consoleB.address());
        }
    }

    private static void browse(String scenario) throws IOException {
        String chromium = ExternalPrograms.command("chromium").get(0);
        ExternalPrograms.run("node", "../../extensions/console/src/test/node/browser.mjs", chromium, scenario);
    }

    /** Returns false if a statement fails because the node does not lead, or has no quorum yet. */
    private static boolean succeeds(Connection connection, String sql) throws SQLException, InterruptedException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
            return true;
        } catch (SQLException e) {
            if (!e.getSQLState().matches("25006|4000[01]|08007|55000|57P03")) {
                throw e;
            }
            Thread.sleep(50);
            return false;
        }
    }
}
