package org.tarndb.storage.type;

import static org.tarndb.storage.type.DateTimes.MICROS_PER_DAY;

import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Locale;
import org.tarndb.storage.type.TextStyle.DateFormat;
import org.tarndb.storage.type.TextStyle.DateOrder;

/** The DATE, TIME, TIMESTAMP and TIMESTAMP WITH TIME ZONE types. */
final class DateTimeType extends LongType {
    /** PostgreSQL rounds timestamps half away from its epoch, 2000-01-01. */
    private static final long ROUNDING_ORIGIN = 10_957 * MICROS_PER_DAY;

    DateTimeType(TypeKind kind, int precision) {
        super(kind, precision, kind == TypeKind.DATE ? Integer.BYTES : Long.BYTES);
    }

    @Override
    Object input(String text, ZoneId zone) {
        return input(text, zone, TextStyle.DEFAULT);
    }

    @Override
    Object input(String text, ZoneId zone, TextStyle style) {
        long local = kind() == TypeKind.TIME ? NOT_PLAIN : DateTimeParser.parsePlain(text, 0, text.length());
        if (local == NOT_PLAIN) {
            return new DateTimeParser(text, this, style.dateOrder()).parse(zone);
        }
        if (kind() == TypeKind.DATE) {
            return DateTimes.timestampToDate(local);
        }
        return dependsOnZone() ? DateTimes.fromLocal(local, zone) : local;
    }

    @Override
    public long parsePlain(String text, int start, int end) {
        if (kind() == TypeKind.DATE && end - start == DateTimeParser.PLAIN_DATE_LENGTH) {
            return DateTimeParser.parsePlainDate(text, start);
        }
        return kind() == TypeKind.TIMESTAMP ? DateTimeParser.parsePlain(text, start, end) : NOT_PLAIN;
    }

    @Override
    public String format(Object value, ZoneId zone) {
        return format(value, zone, TextStyle.DEFAULT);
    }

    @Override
    public String format(Object value, ZoneId zone, TextStyle style) {
        long number = (Long) value;
        if (kind() == TypeKind.TIME) {
            return DateTimes.formatTime(number);
        }
        if (!(kind() == TypeKind.DATE ? DateTimes.isFiniteDate(number) : DateTimes.isFinite(number))) {
            return number < 0 ? "-infinity" : "infinity";
        }
        if (style.dateFormat() == DateFormat.ISO) {
            return formatIso(number, zone);
        }
        if (kind() == TypeKind.DATE) {
            return formatDate(LocalDate.ofEpochDay(number), "", style);
        }
        long local = dependsOnZone() ? DateTimes.toLocal(number, zone) : number;
        String time = " " + DateTimes.formatTime(Math.floorMod(local, MICROS_PER_DAY));
        LocalDate date = LocalDate.ofEpochDay(DateTimes.timestampToDate(local));
        String offset = dependsOnZone()
                ? " " + TimeZones.abbreviation(DateTimes.toInstant(number).atZone(zone))
                : "";
        if (style.dateFormat() != DateFormat.POSTGRES) {
            return formatDate(date, time + offset, style);
        }
        String month = abbreviate(date.getMonth());
        String day = DateTimes.pad(date.getDayOfMonth(), 2);
        return abbreviate(date.getDayOfWeek()) + " "
                + (style.dateOrder() == DateOrder.DMY ? day + " " + month : month + " " + day)
                + time + " " + year(date) + offset + era(date);
    }

    private String formatIso(long number, ZoneId zone) {
        long local = dependsOnZone() ? DateTimes.toLocal(number, zone) : number;
        LocalDate date = LocalDate.ofEpochDay(kind() == TypeKind.DATE ? number : DateTimes.timestampToDate(local));
        DateTimeText text = new DateTimeText().date(date);
        if (kind() != TypeKind.DATE) {
            text.add(' ').time(Math.floorMod(local, MICROS_PER_DAY));
        }
        if (dependsOnZone()) {
            text.offset(local - number);
        }
        return text.toString().concat(era(date));
    }

    private static String formatDate(LocalDate date, String time, TextStyle style) {
        String month = DateTimes.pad(date.getMonthValue(), 2);
        String day = DateTimes.pad(date.getDayOfMonth(), 2);
        boolean dayFirst = style.dateOrder() == DateOrder.DMY;
        String text = switch (style.dateFormat()) {
            case ISO -> new DateTimeText().date(date).toString();
            case GERMAN -> day + "." + month + "." + year(date);
            case SQL -> (dayFirst ? day + "/" + month : month + "/" + day) + "/" + year(date);
            case POSTGRES -> (dayFirst ? day + "-" + month : month + "-" + day) + "-" + year(date);
        };
        return text + time + era(date);
    }

    private static String year(LocalDate date) {
        return DateTimes.pad(date.getYear() > 0 ? date.getYear() : 1 - date.getYear(), 4);
    }

    private static String era(LocalDate date) {
        return date.getYear() > 0 ? "" : " BC";
    }

    private static String abbreviate(Enum<?> name) {
        return name.name().charAt(0) + name.name().substring(1, 3).toLowerCase(Locale.ROOT);
    }

    static String formatOffset(long micros) {
        return new DateTimeText().offset(micros).toString();
    }

    @Override
    boolean canConvert(SqlType from) {
        return kind() == TypeKind.TIME
                ? from.kind().hasFractionalSeconds()
                : from.kind().isDateTime();
    }

    @Override
    Object convert(Object value, SqlType from, ZoneId zone) {
        if (from.kind() == kind()) {
            return value;
        }
        if (from.kind() == TypeKind.TIME_WITH_TIME_ZONE) {
            return ZonedTimes.localMicros((Long) value);
        }
        long local = switch (from.kind()) {
            case DATE -> DateTimes.dateToTimestamp((Long) value);
            case TIMESTAMP_WITH_TIME_ZONE -> DateTimes.toLocal((Long) value, zone);
            case INTERVAL -> ((Interval) value).micros() % MICROS_PER_DAY;
            default -> (Long) value;
        };
        return switch (kind()) {
            case DATE -> DateTimes.timestampToDate(local);
            case TIME -> Math.floorMod(DateTimes.checkMicros(local), MICROS_PER_DAY);
            case TIMESTAMP_WITH_TIME_ZONE -> DateTimes.fromLocal(local, zone);
            default -> local;
        };
    }

    @Override
    Object constrain(Object value, boolean truncate) {
        if (precision() == UNSPECIFIED || !DateTimes.isFinite((Long) value)) {
            return value;
        }
        return kind() == TypeKind.TIME
                ? DateTimes.round((Long) value, precision())
                : DateTimes.checkMicros(ROUNDING_ORIGIN + DateTimes.round((Long) value - ROUNDING_ORIGIN, precision()));
    }

    @Override
    boolean includes(SqlType other) {
        return other.kind() == kind() && (precision() == MAX_TIME_PRECISION || hasPrecisionOf(other));
    }

    @Override
    public String toString() {
        return kind().sqlName().replace(" with", precisionSuffix() + " with");
    }
}
