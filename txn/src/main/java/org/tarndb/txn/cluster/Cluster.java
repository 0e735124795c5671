package org.tarndb.txn.cluster;

import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.metrics.Metrics;

/**
 * A cluster as one node sees it. Thread-safe. The methods that change it throw READ_ONLY_TRANSACTION unless this node
 * leads, and OBJECT_NOT_IN_STATE if the change does not complete. Canceling ends only the wait.
 */
public interface Cluster {
    /** Returns the cluster's ID, or null if this node has not joined yet. */
    @Nullable
    UUID id();

    /** Returns the latest known status of this node, followed by that of the other members. Never blocks. */
    List<NodeStatus> nodes();

    /** Registers the role, term and lag of this node. */
    default void registerMetrics(Metrics metrics) {
        metrics.gauge(
                "cluster.leader",
                "nodes",
                "Whether this node is the leader",
                () -> nodes().get(0).role() == NodeStatus.Role.LEADER ? 1 : 0);
        metrics.gauge(
                "cluster.term",
                "terms",
                "Current election term",
                () -> nodes().get(0).term());
        metrics.gauge("cluster.lag", "entries", "Log entries that this node has yet to apply", () -> {
            List<NodeStatus> nodes = nodes();
            return nodes.get(0).lagEntries(nodes);
        });
    }

    /** Makes a running node a member once it has copied the database. Throws DUPLICATE_OBJECT. */
    void add(String node, String address, Cancellation cancellation);

    /** Removes a member other than the leader. Throws UNDEFINED_OBJECT. */
    void remove(String node, Cancellation cancellation);

    /** Makes another member the leader. Throws UNDEFINED_OBJECT. */
    void transferLeadership(String node, Cancellation cancellation);
}
