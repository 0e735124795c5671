package org.tarndb.jdbc;

import java.sql.SQLException;
import java.util.List;
import org.tarndb.planner.api.Notification;
import org.tarndb.planner.api.NotificationListener;

/**
 * A connection extension for receiving the messages of {@code NOTIFY}. Obtain it with {@code unwrap}:
 *
 * <pre>{@code
 * connection.unwrap(Notifications.class).setNotificationListener(message -> cache.invalidate(message.payload()));
 * statement.execute("LISTEN changes");
 * }</pre>
 */
public interface Notifications {
    /**
     * Sets or replaces the listener, which also receives the notifications that are already waiting. The first call
     * starts a thread that ends when the connection closes. Closing waits up to five seconds for that thread.
     *
     * @throws SQLException if the connection is closed
     */
    void setNotificationListener(NotificationListener listener) throws SQLException;

    /**
     * Removes and returns the waiting notifications, for an application without a listener. Does not block.
     *
     * @throws SQLException if the connection is closed
     */
    List<Notification> pollNotifications() throws SQLException;
}
