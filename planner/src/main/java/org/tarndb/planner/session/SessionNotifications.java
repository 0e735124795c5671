package org.tarndb.planner.session;

import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.planner.api.Notification;
import org.tarndb.planner.api.NotificationInbox;
import org.tarndb.planner.api.NotificationListener;
import org.tarndb.storage.env.ThreadScope;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.Database;
import org.tarndb.txn.Transaction;
import org.tarndb.txn.notify.NotificationQueue;

/** LISTEN, UNLISTEN and NOTIFY for one session. Only the methods of the inbox are thread-safe. */
final class SessionNotifications implements NotificationInbox {
    private static final int MAX_PAYLOAD_BYTES = 7999;

    private final IntSupplier processId;
    private final Supplier<Transaction> transaction;
    private final Database database;
    private final NotificationQueue.Subscriber subscriber;
    private final ThreadScope threads;
    private boolean hasListened;
    private volatile @Nullable NotificationListener listener;

    /** Creates the state of a session that ends when {@code end} is canceled. */
    SessionNotifications(
            Database database, IntSupplier processId, Supplier<Transaction> transaction, Cancellation end) {
        this.database = database;
        this.processId = processId;
        this.transaction = transaction;
        this.subscriber = database.notifications().new Subscriber(processId.getAsInt());
        this.threads = new ThreadScope(database.env());
        end.onCancel(subscriber::close);
    }

    void listen(String channel) {
        requireLeader("LISTEN");
        hasListened = true;
        add(new NotificationQueue.Subscription(subscriber, channel, true));
    }

    /** Leaves a channel, or all channels if it is null. */
    void unlisten(@Nullable String channel) {
        if (hasListened) { // Connection pools send the statement often.
            add(new NotificationQueue.Subscription(subscriber, channel, false));
        }
    }

    void send(String channel, String payload) {
        requireLeader("NOTIFY");
        if (channel.isEmpty() || !Identifier.truncate(channel).equals(channel)) {
            throw new TarnException(
                    ErrorCode.INVALID_PARAMETER_VALUE,
                    channel.isEmpty() ? "channel name cannot be empty" : "channel name too long");
        }
        if (payload.length() > MAX_PAYLOAD_BYTES
                || payload.getBytes(StandardCharsets.UTF_8).length > MAX_PAYLOAD_BYTES) {
            throw new TarnException(ErrorCode.INVALID_PARAMETER_VALUE, "payload string too long");
        }
        add(new NotificationQueue.Message(channel, payload, processId.getAsInt()));
    }

    private void requireLeader(String statement) {
        if (!database.isLeader()) {
            throw new TarnException(ErrorCode.READ_ONLY_TRANSACTION, "cannot execute " + statement + " on a follower")
                    .withHint("Connect to the leader. Only the leader delivers notifications.");
        }
    }

    private void add(NotificationQueue.Action action) {
        transaction.get().addNotification(action);
    }

    Set<String> channels() {
        return subscriber.channels();
    }

    @Override
    public boolean isListening() {
        return subscriber.isListening();
    }

    @Override
    public int backlog() {
        return subscriber.backlog();
    }

    @Override
    public @Nullable Notification poll() {
        NotificationQueue.Message message = subscriber.poll();
        return message == null ? null : new Notification(message.channel(), message.payload(), message.senderId());
    }

    @Override
    public boolean await() {
        return subscriber.await(database.env().waits());
    }

    /** Sets or replaces the listener. Its thread runs until the session stops. */
    void setListener(NotificationListener replacement) {
        boolean first = listener == null;
        listener = replacement;
        if (first) {
            threads.start("tarn-notify-" + database.name() + "-" + processId.getAsInt(), this::deliver);
        }
    }

    void awaitListener() {
        threads.join();
    }

    private void deliver() {
        for (boolean open = true; open; ) {
            open = await();
            Notification notification = poll();
            NotificationListener current = listener;
            try {
                if (current != null && notification != null) {
                    current.onNotification(notification);
                } else if (current != null && !open) {
                    current.onClose();
                }
            } catch (RuntimeException | Error e) {
                System.getLogger("org.tarndb.notify").log(System.Logger.Level.WARNING, "listener failed", e);
            }
        }
    }
}
