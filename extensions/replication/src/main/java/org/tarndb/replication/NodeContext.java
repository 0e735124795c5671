package org.tarndb.replication;

import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.txn.cluster.NodeStatus;
import org.tarndb.txn.replica.Replica;

/**
 * The parts of a node that outlive restarts of its Raft server.
 *
 * @param progress supplies the engine's report for other nodes
 * @param closing canceled when the database closes
 */
record NodeContext(
        NodeConfig config,
        Replica replica,
        PeerClient client,
        Executor executor,
        Supplier<byte[]> progress,
        Cancellation closing) {
    NodeStatus status(NodeStatus.Role role, long term, long logTerm, long logIndex, String error) {
        return new NodeStatus(
                config.self.name(),
                config.self.address(),
                config.clientAddress,
                role,
                term,
                logTerm,
                logIndex,
                replica.appliedIndex(),
                replica.csn(),
                error);
    }
}
