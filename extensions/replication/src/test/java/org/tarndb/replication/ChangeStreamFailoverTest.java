package org.tarndb.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tarndb.jdbc.Subscriptions;
import org.tarndb.planner.api.CommittedTransaction;
import org.tarndb.planner.api.RowChange;
import org.tarndb.planner.api.Subscription;

/** Tests that a named subscription continues on each new leader. */
@Tag("slow")
class ChangeStreamFailoverTest {
    private final Map<Object, Object> copy = new ConcurrentSkipListMap<>();
    private volatile long position;

    private void apply(CommittedTransaction transaction) {
        assertEquals(position == 0, transaction.isSnapshot());
        for (RowChange change : transaction) {
            if (!change.before().isEmpty()) {
                assertNotNull(copy.remove(change.before().get("id")));
            }
            if (!change.after().isEmpty()) {
                assertNull(copy.put(change.after().get("id"), change.after().get("v")));
            }
        }
        position = transaction.position();
    }

    @Test
    void resumesAtSamePositionAfterElections(@TempDir Path directory) throws Exception {
        TestCluster cluster = new TestCluster(directory, "2s");
        try {
            cluster.startAll("abc", "");
            cluster.write("CREATE TABLE IF NOT EXISTS t AS SELECT i AS id, i AS v FROM generate_series(1, 3000) i");
            cluster.write("ALTER TABLE t ADD PRIMARY KEY (id)");
            for (String migration : List.of(
                    "ALTER TABLE t ALTER v TYPE bigint USING v * 2, ADD r float8 DEFAULT random() ONLINE",
                    "UPDATE t SET v = v + 1 WHERE id % 2 = 0 ONLINE")) {
                String leader = catchUp(cluster);
                cluster.write("DELETE FROM t WHERE id = (SELECT min(id) FROM t)");
                cluster.write(migration);
                cluster.stop(leader);
                cluster.write("UPDATE t SET id = -id WHERE id > 2990");
                cluster.start(leader, "abc", "");
            }
            catchUp(cluster);
        } finally {
            cluster.close();
        }
    }

    private String catchUp(TestCluster cluster) throws Exception {
        String leader = cluster.leader();
        try (Connection connection = DriverManager.getConnection(cluster.url(leader));
                Subscription subscription =
                        connection.unwrap(Subscriptions.class).subscribe("s", List.of("t"), position, this::apply)) {
            assertTrue(subscription.awaitCurrent(Duration.ofMinutes(1)));
            assertEquals(
                    TestCluster.run(
                            connection, "SELECT '{' || string_agg(id || '=' || v, ', ' ORDER BY id) || '}' FROM t"),
                    copy.toString());
        }
        return leader;
    }
}
