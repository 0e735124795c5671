package org.tarndb.txn.quorum;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import org.jspecify.annotations.Nullable;

/**
 * A simulated quorum whose replicas acknowledge records on request. Use it to test how an application handles commits
 * that wait or time out. Thread-safe.
 */
public final class LocalQuorum implements Quorum {
    @GuardedBy("this")
    private final QuorumCounter counter;

    @GuardedBy("this")
    private @Nullable Listener listener;

    @GuardedBy("this")
    private long appendedCsn = Long.MIN_VALUE;

    /** Creates a quorum that requires acknowledgments from {@code needed} out of {@code replicas} replicas. */
    public LocalQuorum(int replicas, int needed) {
        this.counter = new QuorumCounter(replicas, needed);
    }

    /** Acknowledges all records up to a CSN for a replica, numbered from 0, and notifies the listener. */
    public void acknowledge(int replica, long csn) {
        Listener target;
        long reached;
        synchronized (this) {
            counter.acknowledge(replica, csn);
            reached = counter.acknowledgedCsn();
            target = listener;
        }
        if (target != null && reached > Long.MIN_VALUE) {
            target.onAcknowledged(reached);
        }
    }

    /** Returns the CSN of the last appended record, or {@code Long.MIN_VALUE} if there is none. */
    public synchronized long appendedCsn() {
        return appendedCsn;
    }

    @Override
    public synchronized void start(Listener newListener) {
        listener = newListener;
    }

    @Override
    public synchronized void onAppend(long csn) {
        appendedCsn = csn;
    }

    @Override
    public synchronized void close() {
        listener = null;
    }
}
