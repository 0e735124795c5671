package org.tarndb.server;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.tarndb.server.protocol.MessageMemory;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.Signal;
import org.tarndb.storage.error.Cancellation;

/**
 * The queue that limits the total size of the large messages in progress. Decoding, executing and committing a message
 * takes many times its size, mostly outside the memory pool. Thread-safe.
 */
final class RequestQueue {
    /** The number of watchdog checks that may find a permit's holder waiting for its client. */
    private static final int MAX_CLIENT_WAITS = 5;

    private static final long MAX_NANOS_WITH_LOCKS = TimeUnit.SECONDS.toNanos(2);

    private final Env env;
    private final long timeoutNanos;
    private final long exemptBytes;
    /** Less than the capacity, so that the largest message does not need all others to finish. */
    private final long maxPermitBytes;

    @GuardedBy("this")
    private final Queue<Permit> waiting = new ArrayDeque<>();

    @GuardedBy("this")
    private long availableBytes;

    RequestQueue(Env env, long capacityBytes, long timeoutNanos) {
        this.env = env;
        this.timeoutNanos = timeoutNanos;
        this.exemptBytes = capacityBytes / 64;
        this.maxPermitBytes = capacityBytes / 4 * 3;
        this.availableBytes = capacityBytes;
    }

    private synchronized Signal enqueue(Permit permit, long bytes) {
        permit.release(); // Waiting with a permit could deadlock.
        permit.bytes = bytes;
        permit.clientWaits = 0;
        permit.wakeUp = new Signal();
        waiting.add(permit);
        grant();
        return permit.wakeUp;
    }

    /** Removes a permit from the queue or returns its bytes. */
    private synchronized void remove(Permit permit) {
        if (!waiting.remove(permit) && permit.held) {
            permit.held = false;
            availableBytes += permit.bytes;
        }
        grant();
    }

    @GuardedBy("this")
    private void grant() {
        while (!waiting.isEmpty() && waiting.element().bytes <= availableBytes) {
            Permit permit = waiting.remove();
            availableBytes -= permit.bytes;
            permit.held = true;
            permit.wakeUp.set();
        }
    }

    /** One connection's share of the capacity. Its fields change only under the queue's monitor. */
    final class Permit {
        private volatile boolean held;
        private long bytes;
        private int clientWaits;
        private Signal wakeUp = new Signal();

        /**
         * Replaces the share with one for a message, unless the message is small. Returns whether it did.
         *
         * @param holdsLocks whether a permit's holder may be waiting for the caller, which then proceeds without a share
         *     after a short wait. Any other caller fails at the time limit.
         * @param beginWait called only if the message must wait
         */
        boolean acquire(int messageBytes, boolean holdsLocks, Supplier<Cancellation> beginWait) {
            if (messageBytes <= exemptBytes) {
                return false;
            }
            Signal signal = enqueue(this, Math.min(messageBytes, maxPermitBytes));
            if (signal.isSet()) {
                return true;
            }
            long nanos = holdsLocks ? Math.min(timeoutNanos, MAX_NANOS_WITH_LOCKS) : timeoutNanos;
            try {
                Cancellation cancellation = beginWait.get();
                try (Cancellation.Registration link = cancellation.onCancel(signal::set)) {
                    if (!env.waits().awaitUninterruptibly(signal, env.clock().deadlineAfter(nanos))) {
                        if (!holdsLocks) {
                            throw MessageMemory.exhausted();
                        }
                        remove(this);
                        return false;
                    }
                }
                cancellation.throwIfCancelled();
                return true;
            } catch (RuntimeException | Error e) {
                remove(this);
                throw e;
            }
        }

        boolean isHeld() {
            return held;
        }

        void release() {
            if (held) {
                remove(this);
            }
        }

        /** Records that the connection is waiting for its client, and revokes the share if that happens too often. */
        void countClientWait() {
            synchronized (RequestQueue.this) {
                if (held && ++clientWaits >= MAX_CLIENT_WAITS) {
                    release();
                }
            }
        }
    }
}
