package org.tarndb.storage.type;

import static org.tarndb.storage.type.DateTimes.MICROS_PER_HOUR;
import static org.tarndb.storage.type.DateTimes.MICROS_PER_MINUTE;

import java.math.BigDecimal;
import java.util.List;
import java.util.stream.Stream;

/** The output formats of intervals (PostgreSQL manual, section 8.5.5). */
public enum IntervalStyle {
    POSTGRES,
    POSTGRES_VERBOSE,
    SQL_STANDARD,
    ISO_8601;

    private static final List<String> UNITS = List.of("year", "mon", "day", "hour", "min", "sec");
    private static final int FIRST_TIME_FIELD = 3;

    String format(Interval value) {
        return switch (this) {
            case POSTGRES -> value.toString();
            case POSTGRES_VERBOSE -> verbose(fields(value));
            case SQL_STANDARD -> standard(value);
            case ISO_8601 -> value.equals(Interval.ZERO) ? "PT0S" : iso(fields(value), value.micros() != 0);
        };
    }

    /** Returns the amount of each of the {@link #UNITS}. */
    private static List<BigDecimal> fields(Interval value) {
        return Stream.of(
                        BigDecimal.valueOf(value.months() / 12),
                        BigDecimal.valueOf(value.months() % 12),
                        BigDecimal.valueOf(value.days()),
                        BigDecimal.valueOf(value.micros() / MICROS_PER_HOUR),
                        BigDecimal.valueOf(value.micros() / MICROS_PER_MINUTE % 60),
                        BigDecimal.valueOf(value.micros() % MICROS_PER_MINUTE, SqlType.MAX_TIME_PRECISION))
                .map(BigDecimal::stripTrailingZeros)
                .toList();
    }

    private static String verbose(List<BigDecimal> fields) {
        StringBuilder text = new StringBuilder("@");
        int firstSign = 0;
        for (int i = 0; i < fields.size(); i++) {
            if (fields.get(i).signum() != 0) {
                firstSign = firstSign == 0 ? fields.get(i).signum() : firstSign;
                String amount = (firstSign < 0 ? fields.get(i).negate() : fields.get(i)).toPlainString();
                boolean singular = amount.equals("1") || (amount.equals("-1") && i == fields.size() - 1);
                text.append(' ').append(amount).append(' ').append(UNITS.get(i)).append(singular ? "" : "s");
            }
        }
        return text + (firstSign == 0 ? " 0" : firstSign < 0 ? " ago" : "");
    }

    private static String iso(List<BigDecimal> fields, boolean hasTime) {
        StringBuilder text = new StringBuilder("P");
        for (int i = 0; i < fields.size(); i++) {
            text.append(i == FIRST_TIME_FIELD && hasTime ? "T" : "");
            if (fields.get(i).signum() != 0) {
                text.append(fields.get(i).toPlainString()).append("YMDHMS".charAt(i));
            }
        }
        return text.toString();
    }

    /** Prints a value that the SQL standard does not allow with all three parts, each with a sign. */
    private static String standard(Interval value) {
        String months = Math.abs(value.months() / 12) + "-" + Math.abs(value.months() % 12);
        long days = Math.abs((long) value.days());
        String time = DateTimes.formatTime(value.micros()).replaceFirst("^0", "");
        if (value.days() == 0 && value.micros() == 0) {
            return value.months() == 0 ? "0" : (value.months() < 0 ? "-" : "") + months;
        }
        if (value.months() == 0 && Long.signum(value.days()) * Long.signum(value.micros()) >= 0) {
            return (value.days() < 0 || value.micros() < 0 ? "-" : "") + (days == 0 ? "" : days + " ") + time;
        }
        return sign(value.months()) + months + " " + sign(value.days()) + days + " " + sign(value.micros()) + time;
    }

    private static String sign(long number) {
        return number < 0 ? "-" : "+";
    }
}
