package org.tarndb.txn.notify;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.env.Signal;
import org.tarndb.storage.env.Waits;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * The notifications of a database, from NOTIFY until the last listener has received them. They count against one limit
 * for all of that time, so a full queue fails the sender's statement and never loses a committed notification.
 * Thread-safe. No method other than {@link Subscriber#await} blocks.
 */
public final class NotificationQueue {
    private static final long MAX_BYTES =
            Math.min(64 << 20, Runtime.getRuntime().maxMemory() / 16);
    private static final long ENTRY_BYTES = 192;
    private static final int MAX_CHANNELS = 10_000;

    private final AtomicLong usedBytes = new AtomicLong();

    /** The subscribers that have a channel. */
    @GuardedBy("this")
    private final Set<Subscriber> subscribers = new LinkedHashSet<>();

    @GuardedBy("this")
    private long publishedCount;

    /** A change that takes effect when its transaction commits. */
    public sealed interface Action {}

    /** NOTIFY. {@code senderId} identifies the session. */
    public record Message(String channel, String payload, int senderId) implements Action {}

    /** LISTEN or UNLISTEN. A null channel stands for all channels. */
    public record Subscription(
            Subscriber subscriber, @Nullable String channel, boolean listen) implements Action {}

    /** Returns the used fraction of the queue. */
    public double usage() {
        return (double) usedBytes.get() / MAX_BYTES;
    }

    private static long bytesOf(Action action) {
        return ENTRY_BYTES
                + (action instanceof Message message ? 2L * (message.channel.length() + message.payload.length()) : 0);
    }

    private synchronized TarnException fullError() {
        return new TarnException(ErrorCode.LIMIT_EXCEEDED, "too many notifications in the NOTIFY queue")
                .withDetail(subscribers.stream()
                        .filter(subscriber -> !subscriber.deliveries.isEmpty())
                        .map(subscriber -> "Session " + subscriber.sessionId + " has not received its notifications.")
                        .findFirst()
                        .orElse("Open transactions have filled the queue."));
    }

    /** The actions of one transaction. Only its thread may change them. */
    public final class Batch {
        private final List<Action> actions = new ArrayList<>();
        private final Set<Message> messages = new LinkedHashSet<>();
        private long bytes;
        private boolean decided;
        private int readers = 1;

        /** Appends an action, unless it repeats a message. Throws LIMIT_EXCEEDED if the queue is full. */
        public void add(Action action) {
            if (action instanceof Message && messages.contains(action)) {
                return;
            }
            if (action instanceof Subscription change
                    && change.listen
                    && change.subscriber.channelCount + actions.size() - messages.size() >= MAX_CHANNELS) {
                throw new TarnException(ErrorCode.LIMIT_EXCEEDED, "too many notification channels");
            }
            // A listener must be able to leave a full queue.
            if (usedBytes.addAndGet(bytesOf(action)) > MAX_BYTES
                    && (action instanceof Message || actions.size() >= MAX_CHANNELS)) {
                usedBytes.addAndGet(-bytesOf(action));
                throw fullError();
            }
            bytes += bytesOf(action);
            actions.add(action);
            if (action instanceof Message message) {
                messages.add(message);
            }
        }

        public int size() {
            return actions.size();
        }

        /** Undoes all but the first {@code count} actions. */
        public void truncate(int count) {
            while (actions.size() > count) {
                Action action = actions.remove(actions.size() - 1);
                if (action instanceof Message message) {
                    messages.remove(message);
                }
                bytes -= bytesOf(action);
                usedBytes.addAndGet(-bytesOf(action));
            }
        }

        /** Returns whether the batch does more than UNLISTEN, and so needs the leader of a cluster. */
        public boolean needsLeader() {
            return actions.stream().anyMatch(action -> !(action instanceof Subscription change) || change.listen);
        }

        /**
         * Applies or discards the actions. Calls must be made in commit order. A second call has no effect, except that
         * it completes the first after an OutOfMemoryError.
         */
        public void decide(boolean committed) {
            synchronized (NotificationQueue.this) {
                if (decided) {
                    return;
                }
                if (committed) {
                    publish();
                }
                decided = true;
                release();
            }
        }

        @GuardedBy("NotificationQueue.this")
        private void publish() {
            Set<String> channels = new HashSet<>();
            for (Action action : actions) {
                if (action instanceof Subscription change) {
                    change.subscriber.apply(change);
                } else {
                    channels.add(((Message) action).channel);
                }
            }
            for (Subscriber subscriber : subscribers) {
                if (subscriber.lastBatch != publishedCount && !Collections.disjoint(subscriber.channels, channels)) {
                    subscriber.deliveries.add(new Delivery(this, messages.iterator(), subscriber.channels));
                    subscriber.lastBatch = publishedCount;
                    readers++;
                    subscriber.backlog += messages.size();
                    subscriber.arrival.set();
                }
            }
            publishedCount++;
        }

        private void release() {
            if (--readers == 0) {
                usedBytes.addAndGet(-bytes);
            }
        }
    }

    /** The unread part of a batch, and the subscriber's channels when the batch committed. */
    private record Delivery(Batch batch, Iterator<Message> unread, Set<String> channels) {}

    /** The channels and unread notifications of one session. Its mutable fields are guarded by the queue. */
    public final class Subscriber {
        private final int sessionId;

        /** A linked list, because an OutOfMemoryError while an ArrayDeque grows would corrupt the queue. */
        @SuppressWarnings("JdkObsolete")
        private final Deque<Delivery> deliveries = new LinkedList<>();

        /** The number of the batch that was delivered last. */
        private long lastBatch = -1;

        /** The newest deliveries share this set, so it is copied before it changes while they are unread. */
        private Set<String> channels = new LinkedHashSet<>();

        private volatile int channelCount;
        private volatile int backlog;
        private Signal arrival = new Signal();
        private boolean closed;

        public Subscriber(int sessionId) {
            this.sessionId = sessionId;
        }

        /** Returns the channels in the order of their LISTEN statements. */
        public Set<String> channels() {
            synchronized (NotificationQueue.this) {
                return new LinkedHashSet<>(channels);
            }
        }

        public boolean isListening() {
            return channelCount > 0;
        }

        @SuppressWarnings("GuardedBy") // The caller holds the lock of the queue.
        private void apply(Subscription change) {
            if (!deliveries.isEmpty() && deliveries.getLast().channels == channels) {
                channels = new LinkedHashSet<>(channels);
            }
            if (change.channel == null || closed) {
                channels.clear();
            } else if (change.listen) {
                channels.add(change.channel);
            } else {
                channels.remove(change.channel);
            }
            channelCount = channels.size();
            if (channels.isEmpty()) {
                subscribers.remove(this);
                for (Delivery delivery : deliveries) {
                    delivery.batch.release();
                }
                deliveries.clear();
                backlog = 0;
            } else {
                subscribers.add(this);
            }
        }

        /** Returns an upper bound of the number of unread notifications. */
        public int backlog() {
            return backlog;
        }

        /** Removes the oldest notification on a channel that the session still listens to, or returns null. */
        @SuppressWarnings("NonAtomicVolatileUpdate") // Only reads take no lock.
        public @Nullable Message poll() {
            synchronized (NotificationQueue.this) {
                for (Delivery delivery; (delivery = deliveries.peek()) != null; ) {
                    Message message = delivery.unread.next();
                    backlog--;
                    if (!delivery.unread.hasNext()) {
                        deliveries.remove().batch.release();
                    }
                    if (delivery.channels.contains(message.channel) && channels.contains(message.channel)) {
                        return message;
                    }
                }
                return null;
            }
        }

        /** Waits uninterruptibly for a {@link #backlog}, and returns false once closed. Only one thread may wait. */
        public boolean await(Waits waits) {
            while (true) {
                Signal next = new Signal();
                synchronized (NotificationQueue.this) {
                    if (closed || backlog > 0) {
                        return !closed;
                    }
                    arrival = next;
                }
                waits.awaitUninterruptibly(next);
            }
        }

        /** Leaves all channels permanently, and discards the unread notifications. */
        public void close() {
            synchronized (NotificationQueue.this) {
                closed = true;
                apply(new Subscription(this, null, false));
                arrival.set();
            }
        }
    }
}
