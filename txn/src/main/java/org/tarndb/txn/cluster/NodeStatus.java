package org.tarndb.txn.cluster;

import java.util.List;

/**
 * A monitoring snapshot of a cluster node. The numbers are -1 if they are unknown.
 *
 * @param address the address for other nodes
 * @param clientAddress the address for clients, or empty text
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
        long appliedIndex,
        long csn,
        String error) {
    /** What a node is doing. */
    public enum Role {
        /** Accepts writes. */
        LEADER,
        FOLLOWER,
        /** Is seeking votes, or has won and is about to lead. */
        CANDIDATE,
        /** Is looking for its cluster, copying the database, or waiting to be added. */
        JOINING,
        /** Does not take part in the cluster, because of an error or because it was removed. */
        STOPPED,
        UNREACHABLE
    }

    /** Returns the number of entries by which this node trails the most advanced one. */
    public long lagEntries(List<NodeStatus> nodes) {
        return nodes.stream().mapToLong(NodeStatus::appliedIndex).reduce(appliedIndex, Math::max) - appliedIndex;
    }
}
