package org.tarndb.planner.session;

import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.SessionInfo;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.Durability;
import org.tarndb.txn.isolation.IsolationLevel;

/** A session's configuration parameters, as read by SHOW and changed by SET. Not thread-safe. */
final class SessionSettings {
    static final List<String> NAMES = List.of(
            "autocommit",
            "schema",
            "statement_timeout",
            "time_zone",
            "transaction_durability",
            "transaction_isolation",
            "transaction_read_only");

    private final DefaultSession session;
    private SessionInfo info;
    private long timeoutNanos;

    SessionSettings(DefaultSession session, SessionInfo info) {
        this.session = session;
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
    private void setTimeZone(String text) {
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
    private void setTimeout(@Nullable String text) {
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

    private long timeoutMillis() {
        return TimeUnit.NANOSECONDS.toMillis(timeoutNanos);
    }

    @Nullable
    String get(String name) {
        return switch (name) {
            case "autocommit" -> onOff(session.autoCommit());
            case "schema" -> session.schema();
            case "statement_timeout" -> Long.toString(timeoutMillis());
            case "time_zone" -> info().zone().getId();
            case "transaction_durability" -> session.transaction().durability().name();
            case "transaction_isolation" -> session.isolation().name().replace('_', ' ');
            case "transaction_read_only" -> onOff(session.readOnly());
            default -> null;
        };
    }

    private static String onOff(boolean on) {
        return on ? "ON" : "OFF";
    }

    void set(String name, @Nullable String value) {
        switch (name) {
            case "autocommit" -> session.setAutoCommit(value == null || parseBoolean(name, value));
            case "schema" -> session.setSchema(value == null ? "public" : value);
            case "statement_timeout" -> setTimeout(value);
            case "time_zone" -> setTimeZone(value == null ? "LOCAL" : value);
            case "transaction_durability" ->
                session.transaction().setSessionDurability(value == null ? Durability.DEFAULT : parseDurability(value));
            case "transaction_read_only" -> session.setAccessMode(value == null ? null : parseBoolean(name, value));
            case "transaction_isolation" ->
                session.setIsolation(value == null ? IsolationLevel.READ_COMMITTED : parseIsolation(value));
            default ->
                throw new TarnException(
                                ErrorCode.UNDEFINED_OBJECT, "unrecognized configuration parameter \"" + name + "\"")
                        .withHint("Available parameters: " + String.join(", ", NAMES) + ".");
        }
    }

    private static Durability parseDurability(String text) {
        return switch (text.toUpperCase(Locale.ROOT)) {
            case "DEFAULT" -> Durability.DEFAULT;
            case "SYNC" -> Durability.SYNC;
            case "INTERVAL" -> Durability.INTERVAL;
            case "OFF" -> Durability.OFF;
            default ->
                throw new TarnException(
                                ErrorCode.INVALID_PARAMETER_VALUE,
                                "invalid value for parameter \"transaction_durability\": \"" + text + "\"")
                        .withHint("Available values: default, sync, interval, off.");
        };
    }

    private static IsolationLevel parseIsolation(String text) {
        return switch (text.toUpperCase(Locale.ROOT).replace('_', ' ')) {
            case "READ UNCOMMITTED", "READ COMMITTED" -> IsolationLevel.READ_COMMITTED;
            case "REPEATABLE READ" -> IsolationLevel.REPEATABLE_READ;
            case "SERIALIZABLE" -> IsolationLevel.SERIALIZABLE;
            default ->
                throw new TarnException(
                                ErrorCode.INVALID_PARAMETER_VALUE,
                                "invalid value for parameter \"transaction_isolation\": \"" + text + "\"")
                        .withHint("Available values: serializable, repeatable read, read committed, read uncommitted.");
        };
    }

    private static boolean parseBoolean(String name, String value) {
        return switch (value.toUpperCase(Locale.ROOT)) {
            case "ON", "TRUE", "1" -> true;
            case "OFF", "FALSE", "0" -> false;
            default ->
                throw new TarnException(
                        ErrorCode.INVALID_PARAMETER_VALUE, "parameter \"" + name + "\" requires a Boolean value");
        };
    }
}
