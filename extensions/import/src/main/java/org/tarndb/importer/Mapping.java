package org.tarndb.importer;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.reflect.Array;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import java.time.temporal.Temporal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A way to store a source's values in Tarn.
 *
 * @param type the column's type and collation
 * @param javaClass the class in which the stored values are read back
 * @param change what the user must be told if this mapping is chosen, or null
 */
record Mapping(
        String type,
        Class<?> javaClass,
        Converter converter,
        @Nullable String change) {
    @FunctionalInterface
    interface Converter {
        /** Returns a canonical value, or null if the value does not fit. Accepts its own results. */
        @Nullable
        Object convert(Object value);
    }

    static final String CREATE_NOCASE =
            "CREATE COLLATION nocase (provider = icu, locale = 'und-u-ks-level2', deterministic = false)";

    static final Mapping TEXT =
            of("text", String.class, value -> value instanceof String text && text.indexOf(0) < 0 ? text : null);
    static final Mapping BYTEA = exact("bytea", byte[].class);
    static final Mapping BIGINT = of("bigint", Long.class, Mapping::toLong);
    static final Mapping DOUBLE = of("double precision", Double.class, Mapping::toDouble);
    static final Mapping NUMERIC = of("numeric", BigDecimal.class, Mapping::toDecimal);
    /** The mapping of decimal values whose trailing zeros count, unlike those of {@link #NUMERIC}. */
    static final Mapping SCALED_NUMERIC = of(
            "numeric",
            BigDecimal.class,
            value -> value instanceof BigDecimal number ? number.setScale(Math.max(0, number.scale())) : null);

    static final Mapping BOOLEAN = of("boolean", Boolean.class, Mapping::toBoolean);
    static final Mapping DATE =
            of("date", LocalDate.class, value -> parseTime(value) instanceof LocalDate date ? date : null);

    private static final Mapping ANY_TEXT = of("text", String.class, Mapping::toText);
    private static final Mapping ENCODABLE_BYTES = of("bytea", byte[].class, Mapping::toBytes);
    private static final Mapping ANY_BYTES = of(
            "bytea",
            byte[].class,
            value -> value instanceof byte[] ? value : print(value).getBytes(UTF_8));
    private static final String USUAL_FORM = "0000-00-00 00:00:00";
    private static final Pattern TIME = Pattern.compile("(\\d{4}-\\d\\d-\\d\\d)?"
            + "(?:(?:^|(?<=\\d)[ T])(\\d\\d:\\d\\d(?::\\d\\d(?:\\.\\d{1,9})?)?) ?(Z|[+-][\\d:]+)?)?");

    static Mapping of(String type, Class<?> javaClass, Converter converter) {
        return new Mapping(type, javaClass, converter, null);
    }

    static Mapping exact(String type, Class<?> javaClass) {
        return of(type, javaClass, value -> javaClass.isInstance(value) ? value : null);
    }

    Mapping as(String otherType) {
        return new Mapping(otherType, javaClass, converter, change);
    }

    Mapping reporting(String description) {
        return new Mapping(type, javaClass, converter, description);
    }

    /** Returns this mapping as a fallback, which is always reported. */
    Mapping reported() {
        return change == null ? reporting("stored as " + type) : this;
    }

    /** Appends the mappings for values that fit none of the given ones. The last accepts every value. */
    static List<Mapping> withFallbacks(List<Mapping> preferred) {
        List<Mapping> all = new ArrayList<>(preferred);
        Stream.of(TEXT, BIGINT, DOUBLE, NUMERIC, BYTEA, ANY_TEXT, ENCODABLE_BYTES)
                .forEach(other -> all.add(other.reported()));
        all.add(ANY_BYTES.reporting("stored as bytea, with ? for each unpaired surrogate"));
        return all;
    }

    /** Returns the mappings of a string type that ignores case. The collation needs the ICU extension. */
    static List<Mapping> ignoringCase(Mapping string) {
        return List.of(string.as(string.type + " COLLATE nocase"), string.reporting("compared case-sensitively"));
    }

    static Mapping decimal(int precision, int scale) {
        Converter limited = value -> {
            BigDecimal number = toDecimal(value);
            boolean fits = number != null
                    && number.scale() <= scale
                    && (number.signum() == 0 || number.precision() - number.scale() <= precision - scale);
            return fits ? number : null;
        };
        return of("numeric(" + precision + ", " + scale + ")", BigDecimal.class, limited);
    }

    /** Returns the mappings of a time or timestamp type: the exact one, and those that drop offsets or nanoseconds. */
    static List<Mapping> time(String type, Class<? extends Temporal> javaClass) {
        Converter precise = value -> {
            Object time = parseTime(value);
            if (time instanceof LocalDate date) {
                time = date.atStartOfDay();
            } else if (time instanceof OffsetDateTime instant) {
                time = instant.withOffsetSameInstant(ZoneOffset.UTC);
            }
            return javaClass.isInstance(time) ? time : null;
        };
        Converter exact = value -> precise.convert(value) instanceof Temporal time && nanos(time) == 0 ? time : null;
        Converter truncated = value ->
                precise.convert(value) instanceof Temporal time ? time.minus(nanos(time), ChronoUnit.NANOS) : null;
        if (javaClass != OffsetDateTime.class) {
            return List.of(
                    of(type, javaClass, exact), of(type, javaClass, truncated).reporting("truncated to microseconds"));
        }
        Converter utc = value -> parseTime(value) instanceof OffsetDateTime time
                        && time.getOffset().equals(ZoneOffset.UTC)
                ? exact.convert(time)
                : null;
        return List.of(
                of(type, javaClass, utc),
                of(type, javaClass, exact).reporting("converted to UTC"),
                of(type, javaClass, truncated).reporting("converted to UTC and truncated to microseconds"));
    }

    Mapping array() {
        Converter elements = value -> {
            if (!(value instanceof Object[] source)) {
                return null;
            }
            @Nullable Object[] result = (Object[]) Array.newInstance(javaClass, source.length);
            for (int i = 0; i < source.length; i++) {
                if (source[i] != null && (result[i] = converter.convert(source[i])) == null) {
                    return null;
                }
            }
            return result;
        };
        return new Mapping(type.replaceFirst("( COLLATE .*)?$", "[]$1"), javaClass.arrayType(), elements, change);
    }

    private static int nanos(Temporal time) {
        return time.get(ChronoField.NANO_OF_SECOND) % 1000;
    }

    /** Parses a string in one of the ISO 8601 forms that SQLite uses. Returns any other value unchanged. */
    private static Object parseTime(Object value) {
        if (!(value instanceof String text)) {
            return value;
        }
        try {
            if (hasUsualForm(text)) {
                return LocalDateTime.of(parseDate(text), parseClock(text.substring(USUAL_FORM.indexOf(' ') + 1)));
            }
            Matcher parts = TIME.matcher(text);
            if (!parts.matches() || parts.end() == 0) {
                return value;
            }
            LocalDate day = parts.group(1) == null ? null : parseDate(text);
            if (parts.group(2) == null) {
                return Objects.requireNonNull(day);
            }
            LocalTime time = parseClock(parts.group(2));
            if (parts.group(3) == null) {
                return day == null ? time : LocalDateTime.of(day, time);
            }
            ZoneOffset offset = ZoneOffset.of(parts.group(3));
            return day == null ? OffsetTime.of(time, offset) : OffsetDateTime.of(day, time, offset);
        } catch (DateTimeException e) {
            return value;
        }
    }

    /** Recognizes the results of SQLite's {@code datetime} faster than {@link #TIME} does. */
    private static boolean hasUsualForm(String text) {
        boolean matches = text.length() == USUAL_FORM.length();
        for (int i = 0; matches && i < text.length(); i++) {
            char c = text.charAt(i);
            matches = USUAL_FORM.charAt(i) == (c >= '0' && c <= '9' ? '0' : c);
        }
        return matches;
    }

    private static LocalDate parseDate(String text) {
        return LocalDate.of(
                Integer.parseInt(text, 0, 4, 10), Integer.parseInt(text, 5, 7, 10), Integer.parseInt(text, 8, 10, 10));
    }

    /** Parses a time that matches {@link #TIME}, several times faster than {@link LocalTime#parse}. */
    private static LocalTime parseClock(String text) {
        String full = text + "00:00:00.000000000".substring(text.length());
        return LocalTime.of(
                Integer.parseInt(full, 0, 2, 10),
                Integer.parseInt(full, 3, 5, 10),
                Integer.parseInt(full, 6, 8, 10),
                Integer.parseInt(full, 9, 18, 10));
    }

    private static @Nullable Long toLong(Object value) {
        return value instanceof Long || value instanceof Integer ? Long.valueOf(((Number) value).longValue()) : null;
    }

    private static @Nullable Double toDouble(Object value) {
        Long integer = toLong(value);
        if (integer != null && integer >= -(1L << 53) && integer <= 1L << 53) {
            return integer.doubleValue();
        }
        return value instanceof Double number ? number : null;
    }

    private static @Nullable BigDecimal toDecimal(Object value) {
        try {
            return value instanceof BigDecimal number
                    ? number.stripTrailingZeros()
                    : value instanceof Number ? new BigDecimal(value.toString()).stripTrailingZeros() : null;
        } catch (NumberFormatException e) {
            return null; // NaN or infinite
        }
    }

    private static @Nullable Boolean toBoolean(Object value) {
        return switch (value.toString()) {
            case "1", "t", "true", "TRUE" -> Boolean.TRUE;
            case "0", "f", "false", "FALSE" -> Boolean.FALSE;
            default -> null;
        };
    }

    private static @Nullable Object toText(Object value) {
        return value instanceof byte[] ? null : TEXT.converter.convert(print(value));
    }

    private static @Nullable Object toBytes(Object value) {
        return value instanceof byte[] || UTF_8.newEncoder().canEncode(print(value))
                ? ANY_BYTES.converter.convert(value)
                : null;
    }

    private static String print(Object value) {
        return value instanceof Object[] array ? Arrays.deepToString(array) : value.toString();
    }
}
