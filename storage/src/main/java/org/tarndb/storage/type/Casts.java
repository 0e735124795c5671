package org.tarndb.storage.type;

import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Locale;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * Type conversions for CAST and store assignment (ISO/IEC 9075-2, subclauses 6.13 and 9.2). Numbers are rounded half
 * away from zero, and fractional seconds are truncated.
 */
public final class Casts {
    private Casts() {}

    /** Performs an explicit CAST with UTC as the session time zone. */
    public static @Nullable Object cast(@Nullable Object value, SqlType from, SqlType to) {
        return cast(value, from, to, ZoneOffset.UTC);
    }

    /**
     * Performs an explicit CAST on a value in internal form. Strings are truncated or padded, and numbers are rounded.
     *
     * @param zone the session time zone, used for conversions to and from TIMESTAMP WITH TIME ZONE
     * @throws TarnException DATATYPE_MISMATCH if the types are not convertible; INVALID_CAST or INVALID_DATETIME for
     *     malformed text; NUMERIC_OUT_OF_RANGE or DATETIME_OVERFLOW if the value is out of range; STRING_TOO_LONG if
     *     the text of a non-string value does not fit
     */
    public static @Nullable Object cast(@Nullable Object value, SqlType from, SqlType to, ZoneId zone) {
        if (value == null || (from.equals(to) && !needsPadding(to))) {
            return value;
        }
        return convert(value, from, to, Truncation.ALLOWED, zone);
    }

    /**
     * Converts a value for storage in a column, with UTC as the session time zone. Unlike a cast, an assignment can
     * truncate only trailing spaces or zero bytes.
     *
     * @param column the column name for error messages
     * @throws TarnException STRING_TOO_LONG if the value does not fit, or any error of a cast
     */
    public static @Nullable Object assign(@Nullable Object value, SqlType from, SqlType to, String column) {
        return assign(value, from, to, column, ZoneOffset.UTC);
    }

    /** Converts a value for storage in a column, using the specified session time zone. */
    public static @Nullable Object assign(
            @Nullable Object value, SqlType from, SqlType to, String column, ZoneId zone) {
        if (value == null || (from.equals(to) && !needsPadding(to))) {
            return value;
        }
        try {
            return convert(value, from, to, Truncation.PADDING_ONLY, zone);
        } catch (TarnException e) {
            throw e.wrap(e.code(), e.primaryMessage() + " in column \"" + column + "\"");
        }
    }

    /** Returns whether the type has a fixed length. A client can supply a CHAR(n) value that is not yet padded. */
    private static boolean needsPadding(SqlType type) {
        return type.kind() == TypeKind.CHAR || type.kind() == TypeKind.BINARY;
    }

    private static Object convert(Object value, SqlType from, SqlType to, Truncation truncation, ZoneId zone) {
        return switch (to.kind()) {
            case BOOLEAN -> toBoolean(value, from, to);
            case TINYINT, SMALLINT, INTEGER, BIGINT -> Numbers.toInteger(toNumber(value, from, to), from, to);
            case DECIMAL -> Numbers.toDecimal(toNumber(value, from, to), from, to);
            case REAL, DOUBLE_PRECISION -> Numbers.toDouble(toNumber(value, from, to), from, to);
            case CHAR, VARCHAR -> toText(value, from, to, truncation);
            case BINARY, VARBINARY -> fitToLength(toBinary(value, from, to), to, truncation);
            case DATE -> DateTimes.toDate(value, from, to, zone);
            case TIME -> DateTimes.toTime(value, from, to, zone);
            case TIMESTAMP -> DateTimes.toTimestamp(value, from, to, zone);
            case TIMESTAMP_WITH_TIME_ZONE -> DateTimes.toTimestampWithZone(value, from, to, zone);
            case UUID -> toUuid(value, from, to);
            case INTERVAL_YEAR_MONTH, INTERVAL_DAY_TIME -> toInterval(value, from, to);
            case NULL -> throw cannotCast(from, to);
        };
    }

    private static Object toBoolean(Object value, SqlType from, SqlType to) {
        if (value instanceof Boolean) {
            return value;
        }
        if (from.kind().isInteger()) {
            return (Long) value != 0;
        }
        if (value instanceof BigDecimal decimal) {
            return decimal.signum() != 0;
        }
        if (!from.kind().isCharacter()) {
            throw cannotCast(from, to);
        }
        return switch (value.toString().strip().toLowerCase(Locale.ROOT)) {
            case "true", "t", "yes", "y", "on", "1" -> true;
            case "false", "f", "no", "n", "off", "0" -> false;
            default -> throw invalidInput(value, to);
        };
    }

    /** Converts the value to a Long, Double or BigDecimal. */
    private static Object toNumber(Object value, SqlType from, SqlType to) {
        if (from.kind().isNumeric()) {
            return value;
        }
        if (from.kind().isCharacter()) {
            return Numbers.parse((String) value, to);
        }
        if (value instanceof Boolean bool) {
            return bool ? 1L : 0L;
        }
        throw cannotCast(from, to);
    }

    private static String toText(Object value, SqlType from, SqlType to, Truncation truncation) {
        if (value instanceof String text) {
            return fitToLength(text, to, truncation);
        }
        String text = String.valueOf(Values.print(from, value));
        return fitToLength(text, to, Truncation.PADDING_ONLY);
    }

    private static byte[] toBinary(Object value, SqlType from, SqlType to) {
        if (value instanceof byte[] bytes) {
            return bytes;
        }
        if (value instanceof UUID uuid) {
            return ByteBuffer.allocate(16)
                    .putLong(uuid.getMostSignificantBits())
                    .putLong(uuid.getLeastSignificantBits())
                    .array();
        }
        if (!from.kind().isCharacter()) {
            throw cannotCast(from, to);
        }
        try {
            return HexFormat.of().parseHex(value.toString().strip());
        } catch (IllegalArgumentException e) {
            throw invalidInput(value, to);
        }
    }

    private static UUID toUuid(Object value, SqlType from, SqlType to) {
        if (value instanceof UUID uuid) {
            return uuid;
        }
        if (value instanceof byte[] bytes && bytes.length == 16) {
            ByteBuffer buffer = ByteBuffer.wrap(bytes);
            return new UUID(buffer.getLong(), buffer.getLong());
        }
        if (!from.kind().isCharacter()) {
            throw cannotCast(from, to);
        }
        String text = value.toString().strip();
        if (text.length() == 36) {
            try {
                return UUID.fromString(text);
            } catch (IllegalArgumentException e) {
                throw invalidInput(value, to);
            }
        }
        throw invalidInput(value, to);
    }

    private static Object toInterval(Object value, SqlType from, SqlType to) {
        if (from.kind() == to.kind()) {
            return value;
        }
        if (!from.kind().isCharacter()) {
            throw cannotCast(from, to);
        }
        return to.kind() == TypeKind.INTERVAL_YEAR_MONTH
                ? Intervals.parseMonths((String) value, to)
                : Intervals.parseMicros((String) value, to);
    }

    /** Returns the local date and time in the session time zone. */
    static LocalDateTime toLocal(OffsetDateTime dateTime, ZoneId zone) {
        return dateTime.atZoneSameInstant(zone).toLocalDateTime();
    }

    static TarnException invalidInput(Object value, SqlType to) {
        return new TarnException(ErrorCode.INVALID_CAST, invalidSyntax(value.toString(), to));
    }

    static String invalidSyntax(String text, SqlType type) {
        return "invalid input syntax for type " + type + ": \"" + abbreviate(text) + "\"";
    }

    static TarnException cannotCast(SqlType from, SqlType to) {
        return new TarnException(ErrorCode.DATATYPE_MISMATCH, "cannot cast type " + from + " to " + to);
    }

    static String abbreviate(String text) {
        return text.length() <= 60 ? text : text.substring(0, 57) + "...";
    }

    /** The rule for strings that exceed the length of the target type. */
    private enum Truncation {
        ALLOWED,
        /** Only trailing spaces or zero bytes may be removed. */
        PADDING_ONLY
    }

    private static String fitToLength(String text, SqlType type, Truncation truncation) {
        int limit = type.precision();
        if (limit == SqlType.UNSPECIFIED) {
            return text;
        }
        boolean padded = type.kind() == TypeKind.CHAR;
        if (text.length() <= limit && !padded) {
            return text;
        }
        int length = text.codePointCount(0, text.length());
        if (length <= limit) {
            return padded && length < limit ? text + " ".repeat(limit - length) : text;
        }
        int end = text.offsetByCodePoints(0, limit);
        if (truncation == Truncation.PADDING_ONLY && !isBlank(text, end)) {
            throw new TarnException(ErrorCode.STRING_TOO_LONG, "value too long for type " + type)
                    .withDetail("The value \"" + abbreviate(text) + "\" has " + length + " characters.");
        }
        return text.substring(0, end);
    }

    private static byte[] fitToLength(byte[] bytes, SqlType type, Truncation truncation) {
        int limit = type.precision();
        if (limit == SqlType.UNSPECIFIED || (bytes.length <= limit && type.kind() == TypeKind.VARBINARY)) {
            return bytes;
        }
        for (int i = limit; i < bytes.length; i++) {
            if (bytes[i] != 0 && truncation == Truncation.PADDING_ONLY) {
                throw new TarnException(ErrorCode.STRING_TOO_LONG, "value too long for type " + type)
                        .withDetail("The value has " + bytes.length + " bytes.");
            }
        }
        return bytes.length == limit ? bytes : Arrays.copyOf(bytes, limit);
    }

    private static boolean isBlank(String text, int from) {
        for (int i = from; i < text.length(); i++) {
            if (text.charAt(i) != ' ') {
                return false;
            }
        }
        return true;
    }
}
