package org.tarndb.planner.api;

import org.jspecify.annotations.Nullable;

/** A message to the client that does not end the statement. */
public record Notice(
        Severity severity,
        String sqlState,
        String message,
        @Nullable String detail,
        @Nullable String hint) {
    /** The levels of messages in ascending order. */
    public enum Severity {
        DEBUG,
        LOG,
        INFO,
        NOTICE,
        WARNING;

        /** Returns the SQLSTATE of a message that does not specify one. */
        public String sqlState() {
            return this == WARNING ? "01000" : "00000";
        }

        /** Returns whether a client receives this level, given its {@code client_min_messages}. */
        public boolean isSent(String minimum) {
            for (Severity level : values()) {
                if (minimum.regionMatches(true, 0, level.name(), 0, level.name().length())) {
                    return this == INFO || compareTo(level) >= 0;
                }
            }
            return this == INFO;
        }
    }

    public Notice(Severity severity, String message) {
        this(severity, severity.sqlState(), message, null, null);
    }
}
