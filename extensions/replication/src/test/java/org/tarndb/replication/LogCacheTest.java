package org.tarndb.replication;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import javax.management.JMException;
import javax.management.ObjectName;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.platform.commons.support.ReflectionSupport;
import org.tarndb.txn.commit.CommitPipeline;
import org.tarndb.txn.replica.Replica;

@Tag("slow")
@Timeout(240)
@Isolated("counts the objects of the whole JVM")
class LogCacheTest {
    /** 10,000 characters that LZ4 cannot compress. */
    private static final String TEXT =
            "(SELECT left(string_agg(md5(i::text), ''), 10000) FROM generate_series(1, 313) i)";

    private static final String PATIENT = ";limbo_timeout=120s";

    /** The number of entries, of 1 MB each, that the follower has to apply. */
    private static final int BACKLOG = 60;

    private final Path directory;
    private final TestCluster cluster;

    LogCacheTest(@TempDir Path directory) {
        this.directory = directory;
        // With two nodes, each committed entry is in the follower's log.
        this.cluster = new TestCluster(directory, "20s");
    }

    @AfterEach
    void close() throws Exception {
        cluster.close();
    }

    @Test
    void blockedOrRestartedFollowerKeepsItsBacklogOnDisk() throws Exception {
        String leader = cluster.startAll("ab", PATIENT);
        String follower = cluster.followers().get(0);
        cluster.run(leader, "CREATE TABLE t (v text)");
        long before = entriesInHeap();
        Replica source = cluster.replica(leader);
        long lastIndex = source.appliedIndex() + BACKLOG;
        FutureTask<String> insert = new FutureTask<>(
                () -> cluster.run(leader, "INSERT INTO t SELECT " + TEXT + " FROM generate_series(1, 8000)"));
        CommitPipeline pipeline = (CommitPipeline) ReflectionSupport.tryToReadFieldValue(
                        Replica.class.getDeclaredField("pipeline"), cluster.replica(follower))
                .get();

        // No checkpoint can truncate the log while the transaction is incomplete.
        try (TestDisk.Hang hang = TestDisk.hang(directory.resolve(leader), () -> source.appliedIndex() >= lastIndex)) {
            pipeline.holdLatch();
            try {
                new Thread(insert).start();
                hang.reached().get();
                assertFewEntries(before, "while the follower cannot apply them");
            } finally {
                pipeline.releaseLatch();
            }
            cluster.stop(follower);
            cluster.start(follower, "ab", PATIENT);
            cluster.awaitLocal(follower, "applied_index >= " + lastIndex);
            assertFewEntries(before, "after the follower has replayed its log");
        }
        insert.get();
        cluster.assertReads("80000000", follower, "SELECT sum(length(v)) FROM t");
    }

    private static void assertFewEntries(long before, String when) throws JMException {
        long count = entriesInHeap() - before;
        assertTrue(count < BACKLOG / 2, count + " entries are in the heap " + when);
    }

    /** Returns the number of reachable log entries that have content. */
    private static long entriesInHeap() throws JMException {
        String histogram = (String) ManagementFactory.getPlatformMBeanServer()
                .invoke(
                        new ObjectName("com.sun.management:type=DiagnosticCommand"),
                        "gcClassHistogram",
                        new Object[] {new String[0]},
                        new String[] {String[].class.getName()});
        return histogram
                .lines()
                .filter(line -> line.endsWith(StateMachineLogEntryProto.class.getName()))
                .mapToLong(line -> Long.parseLong(line.trim().split(" +", -1)[1]))
                .findAny()
                .orElseThrow();
    }
}
