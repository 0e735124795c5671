package org.tarndb.planner.session;

import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.SessionInfo;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** A session's configuration parameters, as read by SHOW and changed by SET. Not thread-safe. */
final class SessionSettings {
    private SessionInfo info;
    private long timeoutNanos;

    SessionSettings(SessionInfo info) {
        this.info = info;
    }

    /** Returns the values behind functions such as CURRENT_SCHEMA. */
    SessionInfo info() {
        return info;
    }

    void setSchema(String schema, Catalog catalog) {
        if (!catalog.schemas().contains(schema) && !schema.equals(Catalog.INFORMATION_SCHEMA)) {
            throw new TarnException(ErrorCode.UNDEFINED_SCHEMA, "schema \"" + schema + "\" does not exist")
                    .withHint("Available schemas: " + String.join(", ", catalog.schemas()) + ".");
        }
        info = info.withSchema(schema);
    }

    /** Sets the time zone from a zone ID, or to the JVM's default for {@code LOCAL}. */
    void setTimeZone(String text) {
        ZoneId zone;
        try {
            zone = text.equalsIgnoreCase("LOCAL")
                    ? ZoneId.systemDefault()
                    : ZoneId.of(ZoneId.getAvailableZoneIds().contains(text) ? text : text.toUpperCase(Locale.ROOT));
        } catch (DateTimeException e) {
            throw new TarnException(ErrorCode.INVALID_PARAMETER_VALUE, "time zone \"" + text + "\" not recognized", e)
                    .withHint("Use a name such as 'Europe/Paris', an offset such as '+02:00', or LOCAL.");
        }
        info = info.withZone(zone);
    }

    /** Returns the default statement timeout, or 0 for none. */
    long timeoutNanos() {
        return timeoutNanos;
    }

    /** Sets the default statement timeout in milliseconds. Null disables it. */
    void setTimeout(@Nullable String text) {
        if (text == null) {
            timeoutNanos = 0;
            return;
        }
        long millis;
        try {
            millis = Long.parseLong(text.trim());
        } catch (NumberFormatException e) {
            throw invalidTimeout(text, e);
        }
        if (millis < 0 || millis > TimeUnit.DAYS.toMillis(365)) {
            throw invalidTimeout(text, null);
        }
        timeoutNanos = TimeUnit.MILLISECONDS.toNanos(millis);
    }

    private static TarnException invalidTimeout(String text, @Nullable Throwable cause) {
        return new TarnException(
                        ErrorCode.INVALID_PARAMETER_VALUE,
                        "invalid value for parameter \"statement_timeout\": \"" + text + "\"",
                        cause)
                .withHint("Specify milliseconds, from 0 (no timeout) up to one year.");
    }

    long timeoutMillis() {
        return TimeUnit.NANOSECONDS.toMillis(timeoutNanos);
    }
}
