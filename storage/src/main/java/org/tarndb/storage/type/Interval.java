package org.tarndb.storage.type;

import static org.tarndb.storage.type.DateTimes.MICROS_PER_DAY;
import static org.tarndb.storage.type.DateTimes.MICROS_PER_SECOND;

import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.StringJoiner;
import java.util.function.DoubleUnaryOperator;
import java.util.function.Supplier;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * An INTERVAL value. The three fields are independent, because months and days vary in length.
 *
 * <p>{@link #compareTo} counts a month as 30 days and a day as 24 hours, so it is inconsistent with {@code equals}.
 * Arithmetic follows PostgreSQL and reports overflow as DATETIME_OVERFLOW.
 */
public record Interval(int months, int days, long micros) implements Comparable<Interval> {
    public static final Interval ZERO = new Interval(0, 0, 0);

    static final int DAYS_PER_MONTH = 30;
    private static final int SECONDS_PER_DAY = 86_400;

    public static Interval ofMicros(long micros) {
        return new Interval(0, 0, micros);
    }

    /** Returns the difference of two finite timestamps in days and time. */
    public static Interval between(long startMicros, long endMicros) {
        return ofMicros(DateTimes.checkMicros(endMicros))
                .minus(ofMicros(DateTimes.checkMicros(startMicros)))
                .justifyHours();
    }

    public Interval plus(Interval other) {
        return exact(
                () -> of((long) months + other.months, (long) days + other.days, Math.addExact(micros, other.micros)));
    }

    public Interval minus(Interval other) {
        return exact(() ->
                of((long) months - other.months, (long) days - other.days, Math.subtractExact(micros, other.micros)));
    }

    public Interval negate() {
        return ZERO.minus(this);
    }

    public Interval multiply(double factor) {
        return scale(field -> field * factor);
    }

    public Interval divide(double divisor) {
        if (divisor == 0) {
            throw new TarnException(ErrorCode.DIVISION_BY_ZERO, "division by zero");
        }
        return scale(field -> field / divisor);
    }

    /** Scales each field, and carries fractions of months and days into the next smaller field. */
    private Interval scale(DoubleUnaryOperator operator) {
        double newMonths = operator.applyAsDouble(months);
        double newDays = operator.applyAsDouble(days);
        double carriedDays = roundToMillionths(newMonths % 1 * DAYS_PER_MONTH);
        double carriedSeconds = roundToMillionths((newDays % 1 + carriedDays % 1) * SECONDS_PER_DAY);
        double newMicros = Math.rint(
                operator.applyAsDouble((double) micros) + carriedSeconds % SECONDS_PER_DAY * MICROS_PER_SECOND);
        if (Double.isNaN(newMicros) || Math.abs(newMicros) >= 0x1p63) {
            throw DateTimes.outOfRange("interval");
        }
        return of(
                (long) newMonths,
                (long) newDays + (long) carriedDays + (long) (carriedSeconds / SECONDS_PER_DAY),
                (long) newMicros);
    }

    private static double roundToMillionths(double value) {
        return Math.rint(value * 1e6) / 1e6;
    }

    /** Converts each 24 hours to a day. */
    public Interval justifyHours() {
        Interval length = new Interval(0, days, micros).justify();
        return of(months, (long) length.months * DAYS_PER_MONTH + length.days, length.micros);
    }

    /** Converts each 30 days to a month. */
    public Interval justifyDays() {
        long total = (long) months * DAYS_PER_MONTH + days;
        return of(total / DAYS_PER_MONTH, total % DAYS_PER_MONTH, micros);
    }

    /** Converts hours to days and days to months, so that all fields have the same sign. */
    public Interval justify() {
        return ofLength(wholeDays(), remainingMicros());
    }

    static Interval ofLength(long wholeDays, long remainingMicros) {
        int borrow = wholeDays < 0 && remainingMicros > 0 ? 1 : 0;
        long total = wholeDays + borrow;
        return of(total / DAYS_PER_MONTH, total % DAYS_PER_MONTH, remainingMicros - borrow * MICROS_PER_DAY);
    }

    /** Returns the length, counting a month as 30 days. */
    public long toMicros() {
        return exact(() -> Math.addExact(Math.multiplyExact(wholeDays(), MICROS_PER_DAY), remainingMicros()));
    }

    /** Adds this interval to a TIMESTAMP. */
    public long addTo(long timestamp) {
        return addTo(timestamp, ZoneOffset.UTC);
    }

    /** Adds this interval to a TIMESTAMP WITH TIME ZONE. Months and days keep the local time in the zone. */
    public long addTo(long timestamp, ZoneId zone) {
        if (!DateTimes.isFinite(timestamp)) {
            return timestamp;
        }
        long shifted = shift(shift(timestamp, months, ChronoUnit.MONTHS, zone), days, ChronoUnit.DAYS, zone);
        return DateTimes.checkMicros(exact(() -> Math.addExact(shifted, micros)));
    }

    private static long shift(long timestamp, int amount, ChronoUnit unit, ZoneId zone) {
        if (amount == 0) {
            return timestamp;
        }
        LocalDateTime local = DateTimes.toLocalDateTime(DateTimes.toLocal(timestamp, zone));
        return DateTimes.fromLocal(DateTimes.toMicros(local.plus(amount, unit)), zone);
    }

    /** Returns the length in days, rounded down. */
    long wholeDays() {
        return (long) months * DAYS_PER_MONTH + days + Math.floorDiv(micros, MICROS_PER_DAY);
    }

    long remainingMicros() {
        return Math.floorMod(micros, MICROS_PER_DAY);
    }

    private static Interval of(long months, long days, long micros) {
        Interval result = exact(() -> new Interval(Math.toIntExact(months), Math.toIntExact(days), micros));
        if (result.isInfinite()) {
            throw DateTimes.outOfRange("interval");
        }
        return result;
    }

    /** Returns whether all fields have their minimum, or all their maximum, which PostgreSQL reads as infinite. */
    private boolean isInfinite() {
        return months == days
                && ((days == Integer.MIN_VALUE && micros == Long.MIN_VALUE)
                        || (days == Integer.MAX_VALUE && micros == Long.MAX_VALUE));
    }

    /** Returns this input value. Throws FEATURE_NOT_SUPPORTED if PostgreSQL reads it as infinite. */
    public Interval requireFinite() {
        if (isInfinite()) {
            throw infinityNotSupported();
        }
        return this;
    }

    static TarnException infinityNotSupported() {
        return new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, "infinite intervals are not supported");
    }

    static <T> T exact(Supplier<T> computation) {
        try {
            return computation.get();
        } catch (ArithmeticException e) {
            throw DateTimes.outOfRange("interval");
        }
    }

    @Override
    public int compareTo(Interval other) {
        int order = Long.compare(wholeDays(), other.wholeDays());
        return order != 0 ? order : Long.compare(remainingMicros(), other.remainingMicros());
    }

    /** Returns PostgreSQL's default text form, such as {@code 1 year 2 mons -3 days +04:05:06}. */
    @Override
    public String toString() {
        int[] amounts = {months / 12, months % 12, days};
        String[] units = {" year", " mon", " day"};
        StringJoiner text = new StringJoiner(" ");
        String plus = "";
        for (int i = 0; i < amounts.length; i++) {
            if (amounts[i] != 0) {
                text.add((amounts[i] > 0 ? plus : "") + amounts[i] + units[i] + (amounts[i] == 1 ? "" : "s"));
                plus = amounts[i] < 0 ? "+" : "";
            }
        }
        if (micros != 0 || text.length() == 0) {
            text.add((micros < 0 ? "-" : plus) + DateTimes.formatTime(micros));
        }
        return text.toString();
    }
}
