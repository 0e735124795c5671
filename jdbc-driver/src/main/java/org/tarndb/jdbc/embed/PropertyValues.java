package org.tarndb.jdbc.embed;

import java.time.Duration;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.Durability;
import org.tarndb.storage.journal.SyncPolicy;
import org.tarndb.txn.IsolationLevel;

/** Reads the values of connection properties; all throw INVALID_PROPERTY with the values that are accepted. */
final class PropertyValues {
    private static final Pattern DURATION = Pattern.compile("(\\d{1,9})\\s*(ms|s|min)");
    private static final Pattern SIZE = Pattern.compile("(\\d{1,9})\\s*(B|KB|MB|GB)");

    private static final Pattern PERCENT = Pattern.compile("(\\d{1,3})\\s*%");

    private PropertyValues() {}

    /** Parses the sync policy. The interval is always kept because a transaction may request DURABILITY INTERVAL. */
    static SyncPolicy parseSync(ConnectionProperty property, String value, Duration interval) {
        return switch (normalize(value)) {
            case "sync" -> new SyncPolicy(Durability.SYNC, interval.toNanos());
            case "interval" -> SyncPolicy.interval(interval.toNanos());
            case "off" -> new SyncPolicy(Durability.OFF, interval.toNanos());
            default -> throw invalidValue(property, value, String.join(", ", property.choices()));
        };
    }

    static IsolationLevel parseIsolation(ConnectionProperty property, String value) {
        return switch (normalize(value)) {
            case "read_committed" -> IsolationLevel.READ_COMMITTED;
            case "repeatable_read" -> IsolationLevel.REPEATABLE_READ;
            case "serializable" -> IsolationLevel.SERIALIZABLE;
            default -> throw invalidValue(property, value, String.join(", ", property.choices()));
        };
    }

    static boolean parseBoolean(ConnectionProperty property, String value) {
        return switch (normalize(value)) {
            case "true" -> true;
            case "false" -> false;
            default -> throw invalidValue(property, value, "true, false");
        };
    }

    /** Parses a positive duration such as {@code 500ms}. */
    static Duration parseDuration(ConnectionProperty property, String value) {
        Matcher matcher = DURATION.matcher(normalize(value));
        if (!matcher.matches() || Long.parseLong(matcher.group(1)) == 0) {
            throw invalidValue(property, value, "a positive number with ms, s or min, as in 500ms or 10s");
        }
        long amount = Long.parseLong(matcher.group(1));
        return switch (matcher.group(2)) {
            case "ms" -> Duration.ofMillis(amount);
            case "s" -> Duration.ofSeconds(amount);
            default -> Duration.ofMinutes(amount);
        };
    }

    /** Parses a positive size such as {@code 64MB}. The units are powers of 1024. */
    static long parseSize(ConnectionProperty property, String value) {
        Matcher matcher = SIZE.matcher(value.strip().toUpperCase(Locale.ROOT));
        if (!matcher.matches() || Long.parseLong(matcher.group(1)) == 0) {
            throw invalidValue(property, value, "a positive number with B, KB, MB or GB, as in 64MB");
        }
        long amount = Long.parseLong(matcher.group(1));
        return switch (matcher.group(2)) {
            case "B" -> amount;
            case "KB" -> amount << 10;
            case "MB" -> amount << 20;
            default -> amount << 30;
        };
    }

    /** Parses a size or a percentage of the maximum heap. */
    static long parseMemoryLimit(ConnectionProperty property, String value) {
        Matcher matcher = PERCENT.matcher(value.strip());
        if (!matcher.matches()) {
            return parseSize(property, value);
        }
        long percent = Long.parseLong(matcher.group(1));
        if (percent < 1 || percent > 100) {
            throw invalidValue(property, value, "1% to 100%, or a size as in 512MB");
        }
        long heapBytes = Runtime.getRuntime().maxMemory();
        return heapBytes / 100 * percent + heapBytes % 100 * percent / 100;
    }

    private static String normalize(String value) {
        return value.strip().toLowerCase(Locale.ROOT);
    }

    private static TarnException invalidValue(ConnectionProperty property, String value, String accepted) {
        return new TarnException(
                        ErrorCode.INVALID_PROPERTY,
                        "invalid value for connection property \"" + property.key() + "\": \"" + value + "\"")
                .withHint("Valid values: " + accepted + ".");
    }
}
