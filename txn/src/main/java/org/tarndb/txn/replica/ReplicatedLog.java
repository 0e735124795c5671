package org.tarndb.txn.replica;

import java.nio.file.Path;
import java.util.ServiceLoader;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.cluster.Cluster;
import org.tarndb.txn.cluster.ClusterOptions;
import org.tarndb.txn.cluster.Peers;
import org.tarndb.txn.commit.LogPosition;

/** A consensus protocol that orders opaque entries and elects leaders. Thread-safe. */
public interface ReplicatedLog extends Peers, AutoCloseable {
    /** The service that a replication extension registers with {@link ServiceLoader}. */
    interface Provider {
        /** Validates the options without connecting or writing to the directory. Throws INVALID_PROPERTY. */
        ReplicatedLog create(Path databaseDirectory, ClusterOptions options);
    }

    /** Creates a log with the extension on the class path. Throws FEATURE_NOT_SUPPORTED if there is none. */
    static ReplicatedLog create(Path databaseDirectory, ClusterOptions options) {
        return ServiceLoader.load(Provider.class, Provider.class.getClassLoader())
                .findFirst()
                .orElseThrow(() -> new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, "replication is not available")
                        .withHint("Add org.tarndb:tarn-replication to the class path."))
                .create(databaseDirectory, options);
    }

    /**
     * Returns the number of nodes that have a copy of the database according to the log's files, including this one, or
     * 0 if this node has not run in a cluster. May be called before {@link #start}.
     */
    default int storedMemberCount() {
        return 0;
    }

    /** Starts driving the replica. Does not wait for a leader. */
    void start(Replica replica);

    /** Returns the interface for operators. */
    Cluster cluster();

    /** Reports that {@link Replica#nextEntry} has work. Called under the commit latch, so it must not block. */
    void onQueued();

    /** Reports that a durable checkpoint includes the entries up to a position. */
    void onCheckpoint(LogPosition position);

    /**
     * Waits until the replica has applied every entry that was committed before this call.
     *
     * @throws TarnException NO_QUORUM, INTERRUPTED or the cancellation error
     */
    void awaitCurrent(long timeoutNanos, Cancellation cancellation);

    /** Stops the node. The replica receives no calls after this returns. Idempotent. */
    @Override
    void close();
}
