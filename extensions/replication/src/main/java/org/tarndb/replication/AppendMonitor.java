package org.tarndb.replication;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServerRpc;
import org.tarndb.txn.cluster.NodeStatus;

/**
 * A leader's detector of connections that drop entries silently, as a firewall can after an idle period. Ratis never
 * replaces such a connection, and its heartbeats use another one. Not thread-safe.
 */
final class AppendMonitor {
    private static final int STALL_TIMEOUTS = 5;

    /** The index at which a follower has remained for a number of ticks. */
    private record Stall(long index, long ticks) {}

    private final NodeContext context;
    private final RaftServerRpc rpc;
    private Map<String, Stall> stalls = Map.of();

    AppendMonitor(NodeContext context, RaftServerRpc rpc) {
        this.context = context;
        this.rpc = rpc;
    }

    /** Reconnects to each follower that answers, lags and makes no progress. */
    void tick(List<NodeStatus> followers, long lastIndex) {
        long period = STALL_TIMEOUTS * context.config().ticksPerElectionTimeout();
        Map<String, Stall> current = new HashMap<>();
        for (NodeStatus node : followers) {
            if (node.role() != NodeStatus.Role.UNREACHABLE && node.appliedIndex() < lastIndex) {
                Stall last = stalls.get(node.name());
                long ticks = last != null && last.index == node.appliedIndex() ? last.ticks + 1 : 1;
                current.put(node.name(), new Stall(node.appliedIndex(), ticks));
                // The interval doubles, so that a large entry eventually passes a slow link.
                if (ticks % period == 0 && Long.bitCount(ticks / period) == 1) {
                    RaftPeerId id = RaftPeerId.valueOf(node.name());
                    context.executor().execute(() -> rpc.handleException(id, new IOException("no progress"), true));
                }
            }
        }
        stalls = current;
    }
}
