package org.tarndb.planner.api;

import org.jspecify.annotations.Nullable;

/** The notifications that a session has yet to receive. Thread-safe, but only one thread may wait. */
public interface NotificationInbox {
    /** Returns whether a LISTEN is in effect. */
    boolean isListening();

    /** Returns an upper bound of the number of waiting notifications. */
    int backlog();

    /** Removes the oldest notification, or returns null. */
    @Nullable
    Notification poll();

    /** Waits uninterruptibly for a {@link #backlog}. Returns false once the session has stopped. */
    boolean await();
}
