package org.tarndb.cli.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

@Tag("nightly")
@Timeout(600)
class LargeTransactionTest {
    /** 10,000 characters that LZ4 cannot compress. */
    private static final String TEXT =
            "(SELECT left(string_agg(md5(i::text), ''), 10000) FROM generate_series(1, 313) i)";

    @Test
    void replicatesTransactionLargerThanTheHeap(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws Exception {
        // The leader must outlast the restart of its followers. A new term would make Ratis evict their log caches.
        try (LocalCluster cluster =
                new LocalCluster(directory, LocalCluster.QUICK_START, ";election_timeout=30s;limbo_timeout=60s")) {
            cluster.nodes().forEach(node -> node.addJvmOptions("-Xmx128m"));
            LocalNode absent = cluster.except(cluster.start()).get(0);
            cluster.runIdempotent("CREATE TABLE IF NOT EXISTS t (id int PRIMARY KEY, u int UNIQUE, v text)");
            absent.kill();
            cluster.run("INSERT INTO t SELECT n, -n, " + TEXT + " FROM generate_series(1, 20000) n");

            // The followers must now read the transaction from a log: one from its own, and one from the leader's.
            cluster.except(cluster.leader()).forEach(LocalNode::kill);
            cluster.start();
            for (LocalNode node : cluster.nodes()) {
                cluster.await(
                        "node " + node + " to catch up",
                        () -> !node.run("SELECT count(*) FROM t").isEmpty());
                assertEquals(List.of("200000000"), node.run("SELECT sum(length(v)) FROM t WHERE u < 0"));
            }
        }
    }
}
