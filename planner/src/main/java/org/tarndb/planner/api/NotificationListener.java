package org.tarndb.planner.api;

/**
 * A receiver of the notifications on the channels that a connection listens to. It is called on a thread of its own, in
 * commit order, and may use the connection. An exception is logged and does not stop the delivery.
 */
@FunctionalInterface
public interface NotificationListener {
    void onNotification(Notification notification);

    /** Reports that no more notifications will arrive, because the connection has ended. */
    default void onClose() {}
}
