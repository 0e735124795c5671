package org.tarndb.storage.catalog;

import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Interval;
import org.tarndb.storage.type.SqlType;

/** Validation of option names and values. The {@code require} methods return a value's canonical text. */
final class OptionValues {
    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,18}");

    private OptionValues() {}

    /** Finds an option by name, ignoring case, or throws UNDEFINED_OBJECT. */
    static <E extends Enum<E>> E find(E[] options, String name, String kind) {
        for (E option : options) {
            if (option.name().equals(name.toUpperCase(Locale.ROOT))) {
                return option;
            }
        }
        String names = Arrays.stream(options).map(Enum::name).collect(Collectors.joining(", "));
        throw new TarnException(ErrorCode.UNDEFINED_OBJECT, "unrecognized " + kind + " \"" + name + "\"")
                .withHint("Valid names: " + names.toLowerCase(Locale.ROOT) + ".");
    }

    private static TarnException invalidValue(String name, String text, @Nullable Throwable cause) {
        return new TarnException(
                ErrorCode.INVALID_PARAMETER_VALUE,
                "invalid value for option \"" + name.toLowerCase(Locale.ROOT) + "\": \"" + text + "\"",
                cause);
    }

    /** Validates an integer within inclusive bounds. */
    static String requireNumber(String name, String text, long min, long max) {
        boolean number = NUMBER.matcher(text).matches();
        if (!number || Long.parseLong(text) < min || Long.parseLong(text) > max) {
            throw invalidValue(name, text, null)
                    .withDetail("Valid values are integers between " + min + " and " + max + ".");
        }
        return String.valueOf(Long.parseLong(text));
    }

    /** Validates a size and converts it to bytes. A number without a unit counts bytes. */
    static String requireSize(String name, String text, long minBytes) {
        long bytes = NUMBER.matcher(text).matches() ? Long.parseLong(text) : ByteSize.parse(text);
        if (bytes < minBytes) {
            throw invalidValue(name, text, null)
                    .withHint("Specify a size of at least " + (minBytes >> 20) + "MB, such as '64MB'.");
        }
        return String.valueOf(bytes);
    }

    /** Validates a non-negative day-time interval. A plain {@code 0} is also accepted. */
    static String requireDuration(String name, String text) {
        Interval interval;
        try {
            interval = (Interval) SqlType.INTERVAL.parse(text, ZoneOffset.UTC);
        } catch (TarnException e) {
            throw invalidValue(name, text, e).withHint("Specify an interval, such as INTERVAL '1' HOUR.");
        }
        if (interval.months() != 0 || interval.toMicros() < 0) {
            throw invalidValue(name, text, null).withDetail("The interval must not be negative or contain months.");
        }
        return interval.toString();
    }

    static String requireEngine(String name, String text) {
        TableEngine engine = TableEngine.find(text);
        if (engine == null) {
            throw invalidValue(name, text, null).withHint("Specify 'lsm' or 'memory'.");
        }
        return engine.sqlName();
    }
}
