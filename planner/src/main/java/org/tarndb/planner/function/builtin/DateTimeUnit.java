package org.tarndb.planner.function.builtin;

import static org.tarndb.storage.type.DateTimes.MICROS_PER_DAY;
import static org.tarndb.storage.type.DateTimes.MICROS_PER_HOUR;
import static org.tarndb.storage.type.DateTimes.MICROS_PER_MINUTE;
import static org.tarndb.storage.type.DateTimes.MICROS_PER_SECOND;

import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.ChronoField;
import java.time.temporal.IsoFields;
import java.time.temporal.JulianFields;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import org.tarndb.planner.function.Decimals;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.DateTimes;
import org.tarndb.storage.type.Interval;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.ZonedTimes;

/** The units of {@code extract} and {@code date_trunc}. There is no year 0: the year before 1 is -1. */
enum DateTimeUnit {
    MICROSECOND(Interval.ofMicros(1), "us", "usec", "usecond"),
    MILLISECOND(Interval.ofMicros(1000), "ms", "msec", "msecond"),
    SECOND(Interval.ofMicros(MICROS_PER_SECOND), "s", "sec"),
    MINUTE(Interval.ofMicros(MICROS_PER_MINUTE), "m", "min"),
    HOUR(Interval.ofMicros(MICROS_PER_HOUR), "h", "hr"),
    DAY(new Interval(0, 1, 0), "d"),
    WEEK(new Interval(0, 7, 0), "w"),
    MONTH(new Interval(1, 0, 0), "mon"),
    QUARTER(new Interval(3, 0, 0), "qtr"),
    YEAR(new Interval(12, 0, 0), "y", "yr"),
    DECADE(new Interval(120, 0, 0), "dec"),
    CENTURY(new Interval(1200, 0, 0), "c", "cent", "centuries"),
    MILLENNIUM(new Interval(12_000, 0, 0), "mil", "millennia"),
    ISOYEAR,
    JULIAN,
    EPOCH,
    DOW,
    ISODOW,
    DOY,
    TIMEZONE,
    TIMEZONE_HOUR,
    TIMEZONE_MINUTE;

    private static final Map<String, DateTimeUnit> BY_NAME = byName();
    private static final long SECONDS_PER_DAY = MICROS_PER_DAY / MICROS_PER_SECOND;
    private static final long SECONDS_PER_YEAR = SECONDS_PER_DAY * 1461 / 4;

    private final int months;
    private final int days;
    private final long micros;
    private final String aliases;

    DateTimeUnit() {
        this(Interval.ZERO);
    }

    DateTimeUnit(Interval length, String... aliases) {
        this.months = length.months();
        this.days = length.days();
        this.micros = length.micros();
        this.aliases = String.join(" ", aliases);
    }

    private static Map<String, DateTimeUnit> byName() {
        Map<String, DateTimeUnit> units = new HashMap<>();
        for (DateTimeUnit unit : values()) {
            for (String name : (unit + " " + unit.aliases).trim().split(" ", -1)) {
                units.put(name, unit);
                units.putIfAbsent(name + "s", unit);
            }
        }
        return units;
    }

    static DateTimeUnit of(String name) {
        DateTimeUnit unit = BY_NAME.get(name.toLowerCase(Locale.ROOT));
        if (unit == null) {
            throw unrecognized(name);
        }
        return unit;
    }

    /** Returns the length of the unit, or throws if it is only a field, such as DOW. */
    Interval length() {
        if (compareTo(MILLENNIUM) > 0) {
            throw compareTo(TIMEZONE) >= 0 ? unsupported(SqlType.TIMESTAMP) : unrecognized(toString());
        }
        return new Interval(months, days, micros);
    }

    /** Returns whether the field grows without bound, and is therefore infinite for an infinite timestamp. */
    boolean isMonotonic() {
        return compareTo(YEAR) >= 0 && compareTo(EPOCH) <= 0;
    }

    BigDecimal ofTime(long time, SqlType type) {
        return switch (this) {
            case MICROSECOND -> BigDecimal.valueOf(time % MICROS_PER_MINUTE);
            case MILLISECOND -> BigDecimal.valueOf(time % MICROS_PER_MINUTE, 3);
            case SECOND -> BigDecimal.valueOf(time % MICROS_PER_MINUTE, 6);
            case MINUTE -> BigDecimal.valueOf(time / MICROS_PER_MINUTE % 60);
            case HOUR -> BigDecimal.valueOf(time / MICROS_PER_HOUR);
            case EPOCH -> BigDecimal.valueOf(time, 6);
            default -> throw unsupported(type);
        };
    }

    BigDecimal ofDate(long epochDay, SqlType type) {
        LocalDate date = LocalDate.ofEpochDay(epochDay);
        return BigDecimal.valueOf(
                switch (this) {
                    case DAY -> date.getDayOfMonth();
                    case WEEK -> date.get(IsoFields.WEEK_OF_WEEK_BASED_YEAR);
                    case MONTH -> date.getMonthValue();
                    case QUARTER -> date.get(IsoFields.QUARTER_OF_YEAR);
                    case YEAR, CENTURY, MILLENNIUM -> skipZero(Math.floorDiv(date.getYear() - 1, months / 12) + 1);
                    case DECADE -> Math.floorDiv(date.getYear(), 10);
                    case ISOYEAR -> skipZero(date.get(IsoFields.WEEK_BASED_YEAR));
                    case JULIAN -> date.getLong(JulianFields.JULIAN_DAY);
                    case EPOCH -> epochDay * SECONDS_PER_DAY;
                    case DOW -> date.getDayOfWeek().getValue() % 7;
                    case ISODOW -> date.getDayOfWeek().getValue();
                    case DOY -> date.getDayOfYear();
                    default -> throw unsupported(type);
                });
    }

    private static long skipZero(int number) {
        return number > 0 ? number : number - 1L;
    }

    BigDecimal ofTimestamp(long timestamp) {
        long time = Math.floorMod(timestamp, MICROS_PER_DAY);
        if (micros > 0 || this == EPOCH) {
            return ofTime(this == EPOCH ? timestamp : time, SqlType.TIMESTAMP);
        }
        BigDecimal field = ofDate(Math.floorDiv(timestamp, MICROS_PER_DAY), SqlType.TIMESTAMP);
        return this == JULIAN
                ? field.add(Decimals.divide(BigDecimal.valueOf(time), BigDecimal.valueOf(MICROS_PER_DAY)))
                : field;
    }

    BigDecimal ofInstant(long instant, ZoneId zone) {
        long local = DateTimes.toLocal(instant, zone);
        return switch (this) {
            case TIMEZONE -> BigDecimal.valueOf((local - instant) / MICROS_PER_SECOND);
            case TIMEZONE_HOUR -> HOUR.ofTime(local - instant, SqlType.TIME);
            case TIMEZONE_MINUTE -> MINUTE.ofTime(local - instant, SqlType.TIME);
            default -> ofTimestamp(this == EPOCH ? instant : local);
        };
    }

    BigDecimal ofZonedTime(long time) {
        int offset = ZonedTimes.offsetSeconds(time);
        return switch (this) {
            case TIMEZONE -> BigDecimal.valueOf(offset);
            case TIMEZONE_HOUR -> BigDecimal.valueOf(offset / 3600);
            case TIMEZONE_MINUTE -> BigDecimal.valueOf(offset / 60 % 60);
            default ->
                ofTime(this == EPOCH ? ZonedTimes.utcMicros(time) : ZonedTimes.localMicros(time), SqlType.TIME_TZ);
        };
    }

    BigDecimal ofInterval(Interval value) {
        return switch (this) {
            case DAY, WEEK -> BigDecimal.valueOf(value.days() / days);
            case MONTH -> BigDecimal.valueOf(value.months() % 12);
            case QUARTER -> BigDecimal.valueOf(value.months() % 12 / 3 + (value.months() < 0 ? -1L : 1L));
            case YEAR, DECADE, CENTURY, MILLENNIUM -> BigDecimal.valueOf(value.months() / months);
            case EPOCH ->
                BigDecimal.valueOf(value.months() / 12L * SECONDS_PER_YEAR
                                + (value.months() % 12L * 30 + value.days()) * SECONDS_PER_DAY)
                        .add(BigDecimal.valueOf(value.micros(), 6));
            default -> ofTime(value.micros(), SqlType.INTERVAL);
        };
    }

    long truncate(long timestamp) {
        Interval length = length();
        if (!DateTimes.isFinite(timestamp)) {
            return timestamp;
        }
        if (micros > 0 || this == DAY) {
            return timestamp - Math.floorMod(timestamp, length.toMicros());
        }
        LocalDate date = DateTimes.toLocalDateTime(timestamp).toLocalDate();
        // Centuries and millennia start with year 1.
        long month = date.getLong(ChronoField.PROLEPTIC_MONTH) - (compareTo(CENTURY) >= 0 ? 12 : 0);
        LocalDate start = this == WEEK
                ? date.with(DayOfWeek.MONDAY)
                : date.withDayOfMonth(1).minusMonths(Math.floorMod(month, months));
        return DateTimes.checkMicros(start.toEpochDay() * MICROS_PER_DAY);
    }

    /** Truncates an instant. Units below a day keep the offset, which matters in the hour that occurs twice. */
    long truncate(long instant, ZoneId zone) {
        long local = DateTimes.toLocal(instant, zone);
        return micros > 0 ? instant - (local - truncate(local)) : DateTimes.fromLocal(truncate(local), zone);
    }

    Interval truncate(Interval value) {
        if (this == WEEK) {
            throw unsupported(SqlType.INTERVAL);
        }
        return length().months() > 0
                ? new Interval(value.months() / months * months, 0, 0)
                : new Interval(value.months(), value.days(), this == DAY ? 0 : value.micros() / micros * micros);
    }

    private static TarnException unrecognized(String name) {
        return new TarnException(ErrorCode.INVALID_PARAMETER_VALUE, "unit \"" + name + "\" not recognized");
    }

    private TarnException unsupported(SqlType type) {
        return new TarnException(
                ErrorCode.FEATURE_NOT_SUPPORTED, "unit \"" + this + "\" not supported for type " + type);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
