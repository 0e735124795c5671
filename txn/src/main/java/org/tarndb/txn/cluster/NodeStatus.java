package org.tarndb.txn.cluster;

import java.util.List;

/**
 * A monitoring snapshot of a cluster node. The numbers are -1 if they are unknown.
 *
 * @param address the address for other nodes
 * @param clientAddress the address for clients, or empty text
 * @param logTerm the term of the last entry in the node's log
 * @param logIndex the index of that entry, which need not be committed
 * @param appliedIndex the index of the last log entry that the node has applied
 * @param csn the CSN of the node's confirmed version
 * @param error the reason why the node is not working, or empty text
 */
public record NodeStatus(
        String name,
        String address,
        String clientAddress,
        Role role,
        long term,
        long logTerm,
        long logIndex,
        long appliedIndex,
        long csn,
        String error) {
    /** The role of a node in its cluster. */
    public enum Role {
        /** The node accepts writes. */
        LEADER,
        /** The node applies the leader's log and serves reads. */
        FOLLOWER,
        /** The node is requesting votes, or has won the election but does not accept writes yet. */
        CANDIDATE,
        /** The node is looking for its cluster, copying the database, or waiting to be added. */
        JOINING,
        /** The node has stopped taking part in the cluster because of an error. */
        STOPPED,
        /** The node did not answer the latest status request. */
        UNREACHABLE
    }

    /** Returns the number of entries by which this node trails the most advanced one. */
    public long lagEntries(List<NodeStatus> nodes) {
        return nodes.stream().mapToLong(NodeStatus::appliedIndex).reduce(appliedIndex, Math::max) - appliedIndex;
    }
}
