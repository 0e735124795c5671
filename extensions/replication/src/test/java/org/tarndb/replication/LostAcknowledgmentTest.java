package org.tarndb.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that an entry commits although the acknowledgment that completes its quorum never arrives. The hooks of Ratis
 * apply to the whole JVM, so the nodes have names that no other test uses.
 */
@Tag("slow")
@Timeout(300)
class LostAcknowledgmentTest {
    private static final String BEFORE_VOTE = "RaftServerImpl.requestVote";
    private static final String BEFORE_APPEND = "RaftServerImpl.appendEntries";
    private static final String AFTER_APPEND = "RaftServerImpl.appendEntries.logComplete";

    private final TestCluster cluster;
    private final CompletableFuture<Boolean> appended = new CompletableFuture<>();
    private final CompletableFuture<Boolean> finished = new CompletableFuture<>();
    private volatile long appendingThreadId;

    LostAcknowledgmentTest(@TempDir Path directory) {
        this.cluster = new TestCluster(directory, "6s");
    }

    @AfterEach
    void close() throws Exception {
        List.of(BEFORE_VOTE, BEFORE_APPEND, AFTER_APPEND).forEach(CodeInjectionForTesting::remove);
        appended.complete(true);
        finished.complete(true);
        cluster.close();
    }

    private static void inject(String point, BiConsumer<String, Object[]> action) {
        CodeInjectionForTesting.put(point, (node, peer, arguments) -> {
            action.accept(node.toString(), arguments);
            return true;
        });
    }

    private static boolean hasEntries(Object[] arguments) {
        return ((AppendEntriesRequestProto) arguments[1]).getEntriesCount() > 0;
    }

    /** The third node learns the new term from the first entry, so its reply carries the old term and is replaced. */
    @Test
    void promotesSuccessorWhoseOnlyFollowerDidNotVote() throws Exception {
        String old = cluster.startAll("pqr", "");
        String successor = cluster.followers().get(0);
        String third = cluster.followers().get(1);
        cluster.assertReads("0", third, "SELECT count(*) FROM pg_index");
        inject(BEFORE_VOTE, (node, arguments) -> {
            if (node.equals(third)) {
                appended.join();
            }
        });
        inject(BEFORE_APPEND, (node, arguments) -> {
            AppendEntriesRequestProto request = (AppendEntriesRequestProto) arguments[1];
            if (!request.getServerRequest().getRequestorId().toStringUtf8().equals(successor)) {
                return;
            }
            if (node.equals(old) && hasEntries(arguments)) {
                finished.join();
            } else if (node.equals(third) && hasEntries(arguments)) {
                appendingThreadId = Thread.currentThread().getId();
            } else if (node.equals(third)) {
                appended.join();
            }
        });
        inject(AFTER_APPEND, (node, arguments) -> {
            if (Thread.currentThread().getId() == appendingThreadId) {
                appended.complete(true);
            }
        });
        cluster.run(old, "SELECT tarn_cluster_transfer('" + successor + "')");
        assertEquals(successor, cluster.leader());
    }

    @Test
    void commitsWhenOnlyHeartbeatsAreAnswered() throws Exception {
        String leader = cluster.startAll("pq", ";limbo_timeout=60s");
        String follower = cluster.followers().get(0);
        cluster.run(leader, "CREATE TABLE t (n int PRIMARY KEY)");
        inject(BEFORE_APPEND, (node, arguments) -> {
            if (node.equals(follower) && hasEntries(arguments)) {
                appendingThreadId = Thread.currentThread().getId();
            }
        });
        inject(AFTER_APPEND, (node, arguments) -> {
            if (Thread.currentThread().getId() == appendingThreadId) {
                appended.complete(true);
                finished.join();
            }
        });
        cluster.run(leader, "INSERT INTO t VALUES (1)");
        assertTrue(appended.isDone());
        cluster.assertReads("1", follower, "TABLE t");
    }
}
