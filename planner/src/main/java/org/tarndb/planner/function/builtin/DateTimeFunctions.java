package org.tarndb.planner.function.builtin;

import static org.tarndb.storage.type.DateTimes.MICROS_PER_DAY;
import static org.tarndb.storage.type.DateTimes.MICROS_PER_HOUR;
import static org.tarndb.storage.type.DateTimes.MICROS_PER_MINUTE;
import static org.tarndb.storage.type.DateTimes.MICROS_PER_SECOND;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAdjusters;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.Arguments;
import org.tarndb.planner.function.Declarations;
import org.tarndb.planner.function.Function.Input;
import org.tarndb.planner.function.FunctionLibrary;
import org.tarndb.planner.function.ScalarFunction;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.DateTimes;
import org.tarndb.storage.type.Interval;
import org.tarndb.storage.type.NonFinite;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TimeZones;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.storage.type.ZonedTimes;

/** The operators and functions on dates, times and intervals. */
final class DateTimeFunctions implements FunctionLibrary {
    private static final String TIME_FIELDS = "hour integer, min integer, sec float8";

    @Override
    public void declare(Declarations d) {
        arithmetic(d);
        intervals(d);
        fields(d);
        constructors(d);
        timeZones(d);
    }

    private static void arithmetic(Declarations d) {
        d.scalar("+(date, integer) -> date", "Adds days.", a -> plusDays(a.integer(0), a.integer(1)));
        d.scalar("+(integer, date) -> date", "Adds days.", a -> plusDays(a.integer(1), a.integer(0)));
        d.scalar("-(date, integer) -> date", "Subtracts days.", a -> plusDays(a.integer(0), -a.integer(1)));
        d.scalar(
                "-(date, date) -> integer",
                "Difference in days.",
                a -> finiteDate(a.integer(0)) - finiteDate(a.integer(1)));
        d.scalar(
                "+(date, time) -> timestamp",
                "Combines a date and a time.",
                a -> plus(a, 0, Interval.ofMicros(a.integer(1))));
        d.scalar(
                "+(time, date) -> timestamp",
                "Combines a date and a time.",
                a -> plus(a, 1, Interval.ofMicros(a.integer(0))));
        d.scalar(
                "+(date, timetz) -> timestamptz; timestamptz(date, timetz) -> timestamptz",
                "Combines a date and a time.",
                a -> atTime(a.integer(0), a.integer(1)));
        d.scalar(
                "+(timetz, date) -> timestamptz",
                "Combines a date and a time.",
                a -> atTime(a.integer(1), a.integer(0)));
        d.scalar(
                "+(T, interval) -> timestamp for date, timestamp; +(T, interval) -> T for time, timetz",
                "Adds an interval.",
                a -> plus(a, 0, a.interval(1)));
        d.scalar(
                "+(interval, T) -> timestamp for date, timestamp; +(interval, T) -> T for time, timetz",
                "Adds an interval.",
                a -> plus(a, 1, a.interval(0)));
        d.scalar(
                "-(T, interval) -> timestamp for date, timestamp; -(T, interval) -> T for time, timetz",
                "Subtracts an interval.",
                a -> plus(a, 0, a.interval(1).negate()));
        d.scalar(
                        "+ date_add(timestamptz, interval) -> timestamptz",
                        "Adds in the session time zone.",
                        a -> plus(a, 0, a.interval(1)))
                .stable(Input.TIME_ZONE);
        d.scalar(
                        "+(interval, timestamptz) -> timestamptz",
                        "Adds in the session time zone.",
                        a -> plus(a, 1, a.interval(0)))
                .stable(Input.TIME_ZONE);
        d.scalar(
                        "- date_subtract(timestamptz, interval) -> timestamptz",
                        "Subtracts in the session time zone.",
                        a -> plus(a, 0, a.interval(1).negate()))
                .stable(Input.TIME_ZONE);
        d.scalar(
                "-(T, T) -> interval for timestamp, timestamptz",
                "Difference in days and time.",
                a -> Interval.between(a.integer(1), a.integer(0)));
        d.scalar("-(time, time) -> interval", "Difference.", a -> Interval.ofMicros(a.integer(0) - a.integer(1)));
        d.scalar(
                        "timestampadd(unit text, count bigint, T) -> T for timestamp, timestamptz",
                        "Adds units (JDBC).",
                        a -> plus(a, 2, unit(a).length().multiply((double) a.integer(1))))
                .stable(Input.TIME_ZONE);
        d.scalar(
                        "timestampdiff(unit text, start T, end T) -> bigint for timestamp, timestamptz",
                        "Difference in whole units (JDBC).",
                        DateTimeFunctions::unitsBetween)
                .stable(Input.TIME_ZONE);
    }

    private static void intervals(Declarations d) {
        d.scalar(
                "+(interval, interval) -> interval",
                "Addition.",
                a -> a.interval(0).plus(a.interval(1)));
        d.scalar(
                "-(interval, interval) -> interval",
                "Subtraction.",
                a -> a.interval(0).minus(a.interval(1)));
        d.scalar("-(interval) -> interval", "Negation.", a -> a.interval(0).negate());
        d.scalar(
                "*(interval, float8) -> interval",
                "Multiplication.",
                a -> a.interval(0).multiply(a.real(1)));
        d.scalar(
                "*(float8, interval) -> interval",
                "Multiplication.",
                a -> a.interval(1).multiply(a.real(0)));
        d.scalar(
                "/(interval, float8) -> interval",
                "Division.",
                a -> a.interval(0).divide(a.real(1)));
        d.scalar(
                "justify_hours(interval) -> interval",
                "Converts 24 hours to a day.",
                a -> a.interval(0).justifyHours());
        d.scalar(
                "justify_days(interval) -> interval",
                "Converts 30 days to a month.",
                a -> a.interval(0).justifyDays());
        d.scalar(
                "justify_interval(interval) -> interval",
                "Justifies hours and days, and aligns the signs.",
                a -> a.interval(0).justify());
        zoned(
                d,
                "age(T, T) -> interval",
                "timestamp",
                "Difference in years, months, days and time.",
                a -> age(local(a, 0), local(a, 1)));
        d.scalar(
                        "age(T) -> interval for timestamp, timestamptz",
                        "Age at the start of the current date.",
                        a -> age(DateTimeUnit.DAY.truncate(SystemFunctions.localNow(a)), local(a, 0)))
                .stable(Input.CLOCK);
        String periods = Stream.of("T, T, T, T", "T, interval, T, interval", "T, T, T, interval", "T, interval, T, T")
                .map(parameters -> "overlaps(" + parameters + ") -> boolean for time, timetz, timestamp, timestamptz")
                .collect(Collectors.joining("; "));
        d.scalar(periods, "Implements `(start, end) OVERLAPS (start, end)`.", DateTimeFunctions::overlaps)
                .acceptsNulls()
                .stable(Input.TIME_ZONE);
    }

    private static void fields(Declarations d) {
        String types = "date, time, timetz, timestamp, interval";
        zoned(
                        d,
                        "extract(unit text, T) -> numeric",
                        types,
                        "Implements `extract(unit FROM value)`.",
                        DateTimeFunctions::extract)
                .forEach(Declarations.Declaration::mayReturnNull);
        zoned(d, "date_part(unit text, T) -> float8", types, "Extracts a field.", DateTimeFunctions::datePart)
                .forEach(Declarations.Declaration::mayReturnNull);
        zoned(
                d,
                "date_trunc(unit text, T) -> T",
                "timestamp, interval",
                "Truncates to a unit.",
                DateTimeFunctions::truncate);
        d.scalar(
                "date_bin(stride interval, T, origin T) -> T for timestamp, timestamptz",
                "Rounds down to a multiple of the stride.",
                DateTimeFunctions::bin);
        d.scalar(
                "isfinite(T) -> boolean for date, timestamp, timestamptz, interval",
                "Tests for a value other than infinity.",
                a -> isFinite(a, 0));
        d.scalar(
                "last_day(date) -> date",
                "Last day of the month.",
                a -> LocalDate.ofEpochDay(finiteDate(a.integer(0)))
                        .with(TemporalAdjusters.lastDayOfMonth())
                        .toEpochDay());
    }

    private static void constructors(Declarations d) {
        d.scalar(
                "make_date(year integer, month integer, day integer) -> date",
                "Creates a date. Negative years are BC.",
                DateTimeFunctions::makeDate);
        d.scalar("make_time(" + TIME_FIELDS + ") -> time", "Creates a time.", a -> makeTime(a, 0));
        d.scalar(
                "make_timestamp(year integer, month integer, mday integer, " + TIME_FIELDS + ") -> timestamp",
                "Creates a timestamp.",
                DateTimeFunctions::makeTimestamp);
        d.scalar(
                        "make_timestamptz(year integer, month integer, mday integer, " + TIME_FIELDS
                                + " [, timezone text]) -> timestamptz",
                        "Creates a timestamp in the specified or the session time zone.",
                        DateTimeFunctions::makeInstant)
                .stable(Input.TIME_ZONE);
        d.scalar(
                "make_interval(years integer = 0, months integer = 0, weeks integer = 0, days integer = 0,"
                        + " hours integer = 0, mins integer = 0, secs float8 = 0) -> interval",
                "Creates an interval. Arguments can be named: `days => 3`.",
                DateTimeFunctions::makeInterval);
        d.scalar("to_timestamp(float8) -> timestamptz", "Converts seconds since 1970.", a -> fromEpoch(a.real(0)));
    }

    private static void timeZones(Declarations d) {
        d.scalar(
                "timezone(zone T, timestamptz) -> timestamp for text, interval",
                "Implements `AT TIME ZONE`.",
                a -> DateTimes.toLocal(a.integer(1), zone(a, 0, a.integer(1))));
        d.scalar(
                "timezone(zone T, timestamp) -> timestamptz for text, interval",
                "Implements `AT TIME ZONE`.",
                a -> DateTimes.fromLocal(a.integer(1), zone(a, 0, a.integer(1))));
        d.scalar(
                "timezone(zone interval, timetz) -> timetz",
                "Implements `AT TIME ZONE`.",
                a -> ZonedTimes.withOffset(a.integer(1), offsetSeconds(a.interval(0))));
        d.scalar(
                        "timezone(zone text, timetz) -> timetz",
                        "Implements `AT TIME ZONE`, with the zone's current offset.",
                        a -> withCurrentOffset(a, zone(a, 0, SystemFunctions.now(a))))
                .stable(Input.CLOCK);
        d.scalar("timezone(timetz) -> timetz", "Implements `AT LOCAL`.", a -> withCurrentOffset(a, a.zone()))
                .stable(Input.CLOCK);
        d.scalar("timezone(timestamptz) -> timestamp", "Implements `AT LOCAL`.", a -> local(a, 0))
                .stable(Input.TIME_ZONE);
        d.scalar(
                        "timezone(timestamp) -> timestamptz",
                        "Implements `AT LOCAL`.",
                        a -> DateTimes.fromLocal(a.integer(0), a.zone()))
                .stable(Input.TIME_ZONE);
        d.scalar(
                "date_trunc(unit text, timestamptz, zone text) -> timestamptz",
                "Truncates in a time zone.",
                a -> unit(a).truncate(a.integer(1), zone(a, 2, a.integer(1))));
        d.scalar(
                "date_add(timestamptz, interval, zone text) -> timestamptz",
                "Adds in a time zone.",
                a -> a.interval(1).addTo(a.integer(0), zone(a, 2, a.integer(0))));
        d.scalar(
                "date_subtract(timestamptz, interval, zone text) -> timestamptz",
                "Subtracts in a time zone.",
                a -> a.interval(1).negate().addTo(a.integer(0), zone(a, 2, a.integer(0))));
    }

    /** Declares a function that is immutable for {@code types}, and uses the session time zone for timestamptz. */
    private static List<Declarations.Declaration> zoned(
            Declarations d, String signature, String types, String description, ScalarFunction function) {
        return List.of(
                d.scalar(signature + " for " + types, description, function),
                d.scalar(signature.replace("T", "timestamptz"), description, function)
                        .stable(Input.TIME_ZONE));
    }

    private static DateTimeUnit unit(Arguments a) {
        return DateTimeUnit.of(a.text(0));
    }

    private static ZoneId zone(Arguments a, int index, long time) {
        return a.value(index) instanceof Interval offset
                ? ZoneOffset.ofTotalSeconds(Math.toIntExact(offsetSeconds(offset)))
                : TimeZones.forValue(a.text(index), a.zone(), time);
    }

    private static long offsetSeconds(Interval offset) {
        if (offset.months() != 0 || offset.days() != 0) {
            throw new TarnException(
                    ErrorCode.INVALID_PARAMETER_VALUE,
                    "interval time zone \"" + offset + "\" must not include months or days");
        }
        return offset.micros() / MICROS_PER_SECOND;
    }

    private static long withCurrentOffset(Arguments a, ZoneId zone) {
        long now = ZonedTimes.ofInstant(SystemFunctions.now(a), zone);
        return ZonedTimes.withOffset(a.integer(a.count() - 1), ZonedTimes.offsetSeconds(now));
    }

    private static long atTime(long date, long zonedTime) {
        long midnight = DateTimes.dateToTimestamp(date);
        return DateTimes.isFinite(midnight)
                ? DateTimes.checkMicros(midnight + ZonedTimes.utcMicros(zonedTime))
                : midnight;
    }

    /** Converts a date or timestamp argument to a timestamp without time zone. */
    private static long local(Arguments a, int index) {
        return switch (a.type(index).kind()) {
            case DATE -> DateTimes.dateToTimestamp(a.integer(index));
            case TIMESTAMP_WITH_TIME_ZONE -> DateTimes.toLocal(a.integer(index), a.zone());
            default -> a.integer(index);
        };
    }

    private static boolean isFinite(Arguments a, int index) {
        return !(a.value(index) instanceof Long value)
                || (a.type(index).kind() == TypeKind.DATE ? DateTimes.isFiniteDate(value) : DateTimes.isFinite(value));
    }

    private static long finiteDate(long date) {
        if (!DateTimes.isFiniteDate(date)) {
            throw new TarnException(ErrorCode.DATETIME_OVERFLOW, "date must be finite");
        }
        return date;
    }

    private static long plusDays(long date, long days) {
        return DateTimes.isFiniteDate(date) ? DateTimes.checkDay(date + days) : date;
    }

    private static long plus(Arguments a, int index, Interval interval) {
        return switch (a.type(index).kind()) {
            case TIME -> plusTime(a.integer(index), interval);
            case TIME_WITH_TIME_ZONE ->
                ZonedTimes.of(
                        plusTime(ZonedTimes.localMicros(a.integer(index)), interval),
                        ZonedTimes.offsetSeconds(a.integer(index)));
            case TIMESTAMP_WITH_TIME_ZONE -> interval.addTo(a.integer(index), a.zone());
            default -> interval.addTo(local(a, index));
        };
    }

    private static long plusTime(long time, Interval interval) {
        return Math.floorMod(time + interval.micros() % MICROS_PER_DAY, MICROS_PER_DAY);
    }

    private static long unitsBetween(Arguments a) {
        Interval length = unit(a).length();
        if (length.months() > 0) {
            return age(local(a, 2), local(a, 1)).months() / length.months();
        }
        Interval difference = length.days() > 0
                ? Interval.between(local(a, 1), local(a, 2))
                : Interval.between(a.integer(1), a.integer(2));
        return difference.toMicros() / length.toMicros();
    }

    /** Subtracts field by field. Days are borrowed from the month of the earlier timestamp. */
    private static Interval age(long later, long earlier) {
        if (later < earlier) {
            return age(Math.max(later, earlier), Math.min(later, earlier)).negate();
        }
        LocalDate start = DateTimes.toLocalDateTime(earlier).toLocalDate();
        LocalDate end = DateTimes.toLocalDateTime(later).toLocalDate();
        long time = Math.floorMod(later, MICROS_PER_DAY) - Math.floorMod(earlier, MICROS_PER_DAY);
        int days = end.getDayOfMonth() - start.getDayOfMonth() - (time < 0 ? 1 : 0);
        int months = (int) ChronoUnit.MONTHS.between(YearMonth.from(start), YearMonth.from(end));
        return new Interval(
                days < 0 ? months - 1 : months,
                days < 0 ? days + start.lengthOfMonth() : days,
                Math.floorMod(time, MICROS_PER_DAY));
    }

    /** A half-open time period, whose end may be unknown. */
    private record Period(long start, @Nullable Long end) {
        static @Nullable Period of(Arguments a, int index) {
            Object second = a.get(index + 1);
            if (a.isNull(index)) {
                return second instanceof Long known ? new Period(known, null) : null;
            }
            long first = a.integer(index);
            if (second == null) {
                return new Period(first, null);
            }
            long other = second instanceof Interval length ? plus(a, index, length) : (Long) second;
            return new Period(Math.min(first, other), Math.max(first, other));
        }

        boolean surrounds(long point) {
            return start < point && end != null && point < end;
        }
    }

    private static @Nullable Boolean overlaps(Arguments a) {
        Period first = Period.of(a, 0);
        Period second = Period.of(a, 2);
        if (first == null || second == null) {
            return null;
        }
        if (first.surrounds(second.start) || second.surrounds(first.start)) {
            return true;
        }
        return first.end == null || second.end == null ? null : first.start == second.start;
    }

    private static @Nullable Object extract(Arguments a) {
        if (isFinite(a, 1)) {
            return a.type(1).kind() == TypeKind.DATE ? unit(a).ofDate(a.integer(1), SqlType.DATE) : field(a);
        }
        return unit(a).isMonotonic() ? NonFinite.of(Long.signum(a.integer(1)) * Double.POSITIVE_INFINITY) : null;
    }

    private static @Nullable Double datePart(Arguments a) {
        if (isFinite(a, 1)) {
            return field(a).doubleValue();
        }
        return unit(a).isMonotonic() ? Long.signum(a.integer(1)) * Double.POSITIVE_INFINITY : null;
    }

    private static BigDecimal field(Arguments a) {
        return switch (a.type(1).kind()) {
            case INTERVAL -> unit(a).ofInterval(a.interval(1));
            case TIME -> unit(a).ofTime(a.integer(1), SqlType.TIME);
            case TIME_WITH_TIME_ZONE -> unit(a).ofZonedTime(a.integer(1));
            case TIMESTAMP_WITH_TIME_ZONE -> unit(a).ofInstant(a.integer(1), a.zone());
            default -> unit(a).ofTimestamp(local(a, 1));
        };
    }

    private static Object truncate(Arguments a) {
        return switch (a.type(1).kind()) {
            case INTERVAL -> unit(a).truncate(a.interval(1));
            case TIMESTAMP_WITH_TIME_ZONE -> unit(a).truncate(a.integer(1), a.zone());
            default -> unit(a).truncate(a.integer(1));
        };
    }

    private static long bin(Arguments a) {
        if (!isFinite(a, 1)) {
            return a.integer(1);
        }
        if (a.interval(0).months() != 0) {
            throw new TarnException(
                    ErrorCode.FEATURE_NOT_SUPPORTED,
                    "timestamps cannot be binned into intervals containing months or years");
        }
        long stride = a.interval(0).toMicros();
        if (stride <= 0) {
            throw new TarnException(ErrorCode.DATETIME_OVERFLOW, "stride must be greater than zero");
        }
        long elapsed = Math.subtractExact(a.integer(1), DateTimes.checkMicros(a.integer(2)));
        return DateTimes.checkMicros(Math.subtractExact(a.integer(1), Math.floorMod(elapsed, stride)));
    }

    private static long makeDate(Arguments a) {
        int year = (int) a.integer(0);
        if (year == 0) {
            throw new TarnException(ErrorCode.DATETIME_OVERFLOW, "date field value out of range: year 0");
        }
        return DateTimes.checkDay(LocalDate.of(year < 0 ? year + 1 : year, (int) a.integer(1), (int) a.integer(2))
                .toEpochDay());
    }

    private static long makeTime(Arguments a, int first) {
        long hour = a.integer(first);
        long minute = a.integer(first + 1);
        double second = a.real(first + 2);
        long time = hour * MICROS_PER_HOUR + minute * MICROS_PER_MINUTE + toMicros(second);
        if (hour < 0 || minute < 0 || minute > 59 || second < 0 || second > 60 || time > MICROS_PER_DAY) {
            throw new TarnException(
                    ErrorCode.DATETIME_OVERFLOW,
                    "time field value out of range: " + hour + ":" + minute + ":" + second);
        }
        return time;
    }

    private static long makeTimestamp(Arguments a) {
        return DateTimes.checkMicros(DateTimes.dateToTimestamp(makeDate(a)) + makeTime(a, 3));
    }

    private static Object makeInstant(Arguments a) {
        if (a.count() == 6) {
            return DateTimes.fromLocal(makeTimestamp(a), a.zone());
        }
        // Unlike in AT TIME ZONE, a numeric offset has the ISO sign, as it does in a literal.
        return a.text(6).startsWith("+") || a.text(6).startsWith("-")
                ? SqlType.TIMESTAMP_TZ.parse(
                        SqlType.TIMESTAMP.format(makeTimestamp(a), a.zone()) + " " + a.text(6), a.zone())
                : DateTimes.fromLocal(makeTimestamp(a), zone(a, 6, makeTimestamp(a)));
    }

    private static Interval makeInterval(Arguments a) {
        long time = a.integer(4) * MICROS_PER_HOUR + a.integer(5) * MICROS_PER_MINUTE;
        return new Interval(
                Math.toIntExact(a.integer(0) * 12 + a.integer(1)),
                Math.toIntExact(a.integer(2) * 7 + a.integer(3)),
                Math.addExact(time, toMicros(a.real(6))));
    }

    private static long fromEpoch(double seconds) {
        if (Double.isInfinite(seconds)) {
            return seconds > 0 ? DateTimes.INFINITY : DateTimes.NEGATIVE_INFINITY;
        }
        return DateTimes.checkMicros(toMicros(seconds));
    }

    private static long toMicros(double seconds) {
        double micros = Math.rint(seconds * MICROS_PER_SECOND);
        if (!(Math.abs(micros) < 0x1p63)) {
            throw new TarnException(ErrorCode.DATETIME_OVERFLOW, "seconds out of range: " + seconds);
        }
        return (long) micros;
    }
}
