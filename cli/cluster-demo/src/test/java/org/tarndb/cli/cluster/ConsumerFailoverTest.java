package org.tarndb.cli.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.tarndb.storage.testkit.PostgresServer;
import org.tarndb.storage.testkit.Sweep;

/** Kills leaders during writes and migrations, while PostgreSQL subscribes to the cluster and a client polls an outbox. */
@EnabledOnOs(OS.LINUX)
@Tag("interop")
class ConsumerFailoverTest {
    /** Each row of the log is the trace of a transaction, so a repeated or missing one changes the copy. */
    private static final String WRITE = """
            WITH n AS (SELECT ?::bigint AS n),
                changed AS (UPDATE t SET v = v + 1 FROM n WHERE id = n * 7 % 2000),
                moved AS (UPDATE t SET id = -id FROM n WHERE id = 2000 + n),
                posted AS (INSERT INTO outbox (n) SELECT n FROM n)
            INSERT INTO log SELECT n FROM n""";

    private static final List<String> MIGRATIONS = List.of(
            "ALTER TABLE t ALTER v TYPE bigint USING v * 2",
            "ALTER TABLE t ADD IF NOT EXISTS r float8 DEFAULT random()",
            "ALTER TABLE t ADD IF NOT EXISTS s text; UPDATE t SET s = 's' || v",
            "ALTER TABLE t ALTER id TYPE bigint");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    private final Endpoint postgres =
            () -> DriverManager.getConnection(PostgresServer.url().replace("/postgres?", "/subscriber?"));
    private final List<String> polled = new ArrayList<>();

    @Test
    void consumersMissNothingAcrossKillsAndMigrations() throws Exception {
        Endpoint admin = () -> DriverManager.getConnection(PostgresServer.url());
        admin.run("CREATE DATABASE subscriber");
        postgres.run("CREATE TABLE t (id bigint PRIMARY KEY, v bigint, r float8, s text); CREATE TABLE log (n bigint)");
        try (LocalCluster cluster =
                new LocalCluster(directory, LocalCluster.QUICK_START, ";election_timeout=2s;online_ddl=require")) {
            cluster.start();
            cluster.runIdempotent("CREATE TABLE IF NOT EXISTS t (id int PRIMARY KEY, v int)");
            cluster.runIdempotent("CREATE TABLE IF NOT EXISTS log (n bigint)");
            cluster.runIdempotent("CREATE TABLE IF NOT EXISTS outbox (tx xid8 DEFAULT pg_current_xact_id(), n bigint)");
            cluster.runIdempotent("INSERT INTO t SELECT i, i FROM generate_series(1, 5000) i ON CONFLICT DO NOTHING");
            cluster.runIdempotent("DROP PUBLICATION IF EXISTS p; CREATE PUBLICATION p FOR TABLE t, log");
            String hosts =
                    cluster.nodes().stream().map(LocalNode::clientAddress).collect(Collectors.joining(","));
            postgres.run("CREATE SUBSCRIPTION s CONNECTION 'postgresql://tarn:" + cluster.password() + "@" + hosts
                    + "/tarn?target_session_attrs=primary' PUBLICATION p");
            try {
                disturb(cluster);
                assertConsumed(cluster);
            } finally {
                postgres.run("ALTER SUBSCRIPTION s DISABLE");
            }
        }
    }

    private void disturb(LocalCluster cluster) throws Exception {
        Random random = new Random(Sweep.seed());
        List<String> migrations = new ArrayList<>(MIGRATIONS);
        Collections.shuffle(migrations, random);
        try (Writers writers = new Writers(cluster, WRITE, 3, 20)) {
            for (int round = 0; round < 2 * Sweep.BUDGET; round++) {
                cluster.start();
                for (int i = 0; i < 2; i++) {
                    cluster.await("a write", writers.nextCommit());
                    cluster.runIdempotent(migrations.get((2 * round + i) % migrations.size()));
                    cluster.await("a poll", () -> poll(cluster));
                }
                cluster.leader().kill();
            }
            cluster.await("a write", writers.nextCommit());
        }
    }

    private boolean poll(LocalCluster cluster) throws SQLException {
        String last = polled.isEmpty() ? "0" : polled.get(polled.size() - 1).split(" ", 2)[0];
        return polled.addAll(cluster.run(
                "SELECT tx, n FROM outbox WHERE tx > ?::xid8 AND tx < pg_snapshot_xmin(pg_current_snapshot()) ORDER BY tx",
                last));
    }

    private void assertConsumed(LocalCluster cluster) throws Exception {
        cluster.await(
                "the initial copy",
                () -> postgres.run("SELECT 1 FROM pg_subscription_rel WHERE srsubstate <> 'r'")
                        .isEmpty());
        cluster.await(
                "the subscriber",
                () -> cluster.run(
                                "SELECT confirmed_flush_lsn >= pg_current_wal_lsn() FROM pg_replication_slots WHERE slot_name = 's'")
                        .equals(List.of("t")));
        for (String query : List.of("SELECT id, v, r, s FROM t ORDER BY id", "SELECT n FROM log ORDER BY n")) {
            assertEquals(cluster.run(query), postgres.run(query));
        }
        poll(cluster);
        assertFalse(polled.isEmpty());
        assertEquals(cluster.run("SELECT tx, n FROM outbox ORDER BY tx"), polled);
    }
}
