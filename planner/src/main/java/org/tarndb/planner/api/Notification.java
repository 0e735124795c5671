package org.tarndb.planner.api;

/**
 * A message that a committed transaction has sent with {@code NOTIFY} or {@code pg_notify}.
 *
 * @param payload the text, which is empty if the sender has omitted it
 * @param processId the {@code pg_backend_pid()} of the sender
 */
public record Notification(String channel, String payload, int processId) {}
