package org.tarndb.server;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Supplier;
import org.tarndb.server.protocol.MessageMemory;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.Signal;
import org.tarndb.storage.error.Cancellation;

/**
 * The queue that limits the total size of the large messages in progress. Decoding, executing and committing a message
 * takes many times its size, mostly outside the memory pool. A permit expires after about a second, so that a slow client,
 * a long statement or a lock wait delays the others only briefly, and cannot deadlock with them. Thread-safe.
 */
final class RequestQueue {
    /** The number of watchdog checks after which a permit expires. */
    private static final int MAX_AGE = 10;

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
        permit.release();
        permit.bytes = bytes;
        permit.age = 0;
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
        private int age;
        private Signal wakeUp = new Signal();

        /**
         * Replaces the share with one for a message, unless the message is small.
         *
         * @param beginWait called only if the message must wait
         */
        void acquire(int messageBytes, Supplier<Cancellation> beginWait) {
            if (messageBytes <= exemptBytes) {
                return;
            }
            Signal signal = enqueue(this, Math.min(messageBytes, maxPermitBytes));
            if (signal.isSet()) {
                return;
            }
            try {
                Cancellation cancellation = beginWait.get();
                try (Cancellation.Registration link = cancellation.onCancel(signal::set)) {
                    if (!env.waits().awaitUninterruptibly(signal, env.clock().deadlineAfter(timeoutNanos))) {
                        throw MessageMemory.exhausted();
                    }
                }
                cancellation.throwIfCancelled();
            } catch (RuntimeException | Error e) {
                remove(this);
                throw e;
            }
        }

        /** Takes a share without waiting, even beyond the capacity. Later messages then wait until it is released. */
        void acquireAtOnce(int messageBytes) {
            if (messageBytes > exemptBytes) {
                synchronized (RequestQueue.this) {
                    release();
                    bytes = Math.min(messageBytes, maxPermitBytes);
                    age = 0;
                    held = true;
                    availableBytes -= bytes;
                }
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

        /** Counts a check by the watchdog, and revokes the share once it has expired. */
        void countCheck() {
            synchronized (RequestQueue.this) {
                if (held && ++age >= MAX_AGE) {
                    release();
                }
            }
        }
    }
}
