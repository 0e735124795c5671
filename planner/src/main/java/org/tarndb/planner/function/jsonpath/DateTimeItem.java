package org.tarndb.planner.function.jsonpath;

import static org.tarndb.storage.type.DateTimes.MICROS_PER_SECOND;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.format.DateTimeTemplate;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.DateTimes;
import org.tarndb.storage.type.Json;
import org.tarndb.storage.type.JsonPath.Method;
import org.tarndb.storage.type.JsonPath.MethodCall;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/**
 * An item of a date or time type.
 *
 * @param offset the offset with which a timestamp with time zone is printed
 */
record DateTimeItem(SqlType type, long value, ZoneOffset offset) {
    private static final Pattern HOUR_OFFSET = Pattern.compile("(:.*[-+]\\d\\d)( BC|)$");
    private static final Pattern DATED = Pattern.compile("\\s*[-+]?\\d+-");
    private static final List<DateTimeTemplate> TIMES = isoTemplates("");
    private static final List<DateTimeTemplate> DATES = List.of(new DateTimeTemplate("YYYY-MM-DD"));
    private static final List<DateTimeTemplate> TIMESTAMPS = isoTemplates("YYYY-MM-DD ");
    private static final List<DateTimeTemplate> T_TIMESTAMPS = isoTemplates("YYYY-MM-DD\"T\"");

    /** The session time zone, and whether the caller allows conversions that need it. */
    record Zone(boolean convertible, Supplier<ZoneId> session) {
        /** Returns the zone that decides the meaning of an abbreviation. */
        ZoneId forAbbreviations() {
            return convertible ? session.get() : ZoneOffset.UTC;
        }
    }

    /** Returns the templates without a fraction, followed by those with one. */
    private static List<DateTimeTemplate> isoTemplates(String date) {
        return Stream.of("", "TZ", ".US", ".USTZ")
                .map(suffix -> new DateTimeTemplate(date + "HH24:MI:SS" + suffix))
                .toList();
    }

    /** Applies {@code datetime()} or one of the methods that are named after a type. */
    static DateTimeItem parse(String text, MethodCall call, Zone zone) {
        Json argument = call.arguments().isEmpty() ? null : call.arguments().get(0);
        if (argument instanceof Json.JsonString pattern) {
            DateTimeTemplate template = new DateTimeTemplate(pattern.value());
            template.requireStandardSeparators();
            return PathError.suppressible(() -> parse(text, template, zone));
        }
        DateTimeItem item = parseIso(text, call.method(), zone);
        if (call.method() == Method.DATETIME) {
            return item;
        }
        TypeKind kind = switch (call.method()) {
            case DATE -> TypeKind.DATE;
            case TIME -> TypeKind.TIME;
            case TIME_TZ -> TypeKind.TIME_WITH_TIME_ZONE;
            case TIMESTAMP -> TypeKind.TIMESTAMP;
            default -> TypeKind.TIMESTAMP_WITH_TIME_ZONE;
        };
        double digits =
                argument instanceof Json.JsonNumber number ? number.value().doubleValue() : SqlType.UNSPECIFIED;
        if (digits > Integer.MAX_VALUE) {
            throw new PathError(ErrorCode.INVALID_JSON_DATETIME, "time precision is out of range for type integer");
        }
        SqlType target = SqlType.of(kind, (int) Math.min(digits, SqlType.MAX_TIME_PRECISION), 0);
        if (!Casts.exists(item.type, target)) {
            throw unrecognized(text, call.method());
        }
        return item.convert(target, zone);
    }

    private static DateTimeItem parse(String text, DateTimeTemplate template, Zone zone) {
        DateTimeTemplate.Parsed parsed = template.parseStandard(text, zone.forAbbreviations());
        return new DateTimeItem(parsed.type(), parsed.value(), parsed.offset());
    }

    private static DateTimeItem parseIso(String text, Method method, Zone zone) {
        int colon = text.indexOf(':');
        List<DateTimeTemplate> templates = DATES;
        if (colon >= 0) {
            List<DateTimeTemplate> timestamps = text.lastIndexOf('T', colon) < 0 ? TIMESTAMPS : T_TIMESTAMPS;
            int first = text.contains(".") ? 2 : 0;
            templates = (DATED.matcher(text).lookingAt() ? timestamps : TIMES).subList(first, first + 2);
        }
        for (DateTimeTemplate template : templates) {
            try {
                return PathError.suppressible(() -> parse(text, template, zone));
            } catch (PathError e) {
                // Try the next template.
            }
        }
        throw unrecognized(text, method);
    }

    private static PathError unrecognized(String text, Method method) {
        return new PathError(
                ErrorCode.INVALID_JSON_DATETIME, method + " format is not recognized: " + Casts.quote(text));
    }

    private DateTimeItem convert(SqlType target, Zone zone) {
        if (type.dependsOnZone() != target.dependsOnZone() && !zone.convertible) {
            throw new TarnException(
                            ErrorCode.FEATURE_NOT_SUPPORTED,
                            "cannot convert value from " + type.shortName() + " to " + target.shortName()
                                    + " without time zone usage")
                    .withHint("Use a function whose name ends in _tz.");
        }
        boolean zoned = type.kind() != target.kind() && (type.dependsOnZone() || target.dependsOnZone());
        ZoneId session = zoned ? zone.session.get() : ZoneOffset.UTC;
        long converted = (Long) Objects.requireNonNull(Casts.cast(value, type, target, session));
        ZoneOffset shown = offset;
        if (zoned && target.kind() == TypeKind.TIMESTAMP_WITH_TIME_ZONE && DateTimes.isFinite(converted)) {
            long local = type.kind() == TypeKind.DATE ? DateTimes.dateToTimestamp(value) : value;
            shown = ZoneOffset.ofTotalSeconds(
                    (int) ((local - DateTimes.fromLocal(local, session)) / MICROS_PER_SECOND));
        }
        return new DateTimeItem(target.unconstrained(), converted, shown);
    }

    /** Compares two items. Returns null if only one of them has a date. */
    @Nullable
    Integer compare(DateTimeItem other, Zone zone) {
        if (type.kind().isTimeOfDay() != other.type.kind().isTimeOfDay()) {
            return null;
        }
        if (type.kind() == other.type.kind()) {
            return Long.compare(value, other.value);
        }
        if (type.kind().compareTo(other.type.kind()) > 0) {
            return -Objects.requireNonNull(other.compare(this, zone));
        }
        try {
            return Long.compare(convert(other.type, zone).value, other.value);
        } catch (TarnException e) {
            if (e.code() != ErrorCode.DATETIME_OVERFLOW) {
                throw e;
            }
            // The value lies beyond all finite timestamps.
            return DateTimes.isFinite(other.value) ? Long.signum(value) : -Long.signum(other.value);
        }
    }

    /** Returns the value in the ISO 8601 format. */
    @Override
    public String toString() {
        String text = type.format(value, offset);
        return HOUR_OFFSET.matcher(text.replaceFirst(" (?=\\d)", "T")).replaceFirst("$1:00$2");
    }
}
