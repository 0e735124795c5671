package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.Call;
import org.tarndb.storage.type.TransactionSnapshot;
import org.tarndb.txn.SimulatedCluster.Node;
import org.tarndb.txn.job.JobOptions;

/** Invariant I13 across a change of the leader. */
class ClusterSnapshotTest {
    private static TransactionSnapshot snapshot(Node node) {
        return Objects.requireNonNull(node.db.database.confirmed().transactions());
    }

    @ParameterizedTest
    @CsvSource({"true, 0", "true, 1", "false, 0", "false, 1"})
    void undecidedCommitStaysRunningUntilTheElection(boolean survives, int winner) {
        try (SimulatedCluster cluster = new SimulatedCluster(JobOptions.DEFAULT)) {
            Node old = cluster.leader();
            Transaction slow = old.db.begin();
            long xid = slow.discloseXid();
            Transaction open = old.db.begin();
            open.discloseXid();
            cluster.write((db, transaction) -> transaction.discloseXid());
            Call<?> commit = old.client(() -> {
                old.db.insert(slow, 1, 1L);
                slow.commit();
            });
            assertTrue(cluster.append());
            assertEquals(xid, snapshot(old).xmin());
            old.stepDown();
            assertEquals(
                    ErrorCode.OUTCOME_UNKNOWN,
                    commit.failure(TarnException.class).code());
            open.rollback();
            assertEquals(xid, snapshot(old).xmin());
            long oldXmax = snapshot(old).xmax();
            if (!survives) {
                cluster.truncate();
            }
            Transaction begunAsFollower = cluster.nodes.get(winner).db.begin();
            assertEquals(
                    ErrorCode.READ_ONLY_TRANSACTION.sqlState(),
                    assertThrows(TarnException.class, begunAsFollower::discloseXid)
                            .code()
                            .sqlState());

            cluster.elect(winner);
            Node leader = cluster.leader();
            TransactionSnapshot first = snapshot(leader);
            assertTrue(first.xmin() > oldXmax);
            assertEquals(survives, leader.db.rows().containsKey(1L));
            assertThrows(TarnException.class, begunAsFollower::discloseXid);
            begunAsFollower.rollback();
            AtomicLong next = new AtomicLong();
            cluster.write((db, transaction) -> next.set(transaction.discloseXid()));
            assertFalse(first.hasEnded(next.get()));
            assertTrue(snapshot(leader).xmin() > next.get());
            assertNull(cluster.nodes.get(1 - winner).db.database.confirmed().transactions());
        }
    }
}
