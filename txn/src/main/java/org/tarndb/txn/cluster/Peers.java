package org.tarndb.txn.cluster;

import java.util.Map;
import java.util.function.Supplier;

/** The exchange of progress reports between the nodes of a cluster, outside the log. Thread-safe; never blocks. */
public interface Peers {
    /** The peers of a database that is not replicated. */
    Peers NONE = new Peers() {};

    /** Returns this node's name, which is empty if the database is not replicated. */
    default String localNode() {
        return "";
    }

    /** Returns the number of nodes, including this one, that form a quorum. */
    default int majority() {
        return 1;
    }

    /** Sets the source of this node's report. It is called on a network thread. */
    default void share(Supplier<byte[]> report) {}

    /** Returns the latest report of each other reachable member, by node name. */
    default Map<String, byte[]> reports() {
        return Map.of();
    }
}
