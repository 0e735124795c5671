package org.tarndb.storage.type;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** A single-use parser for intervals in PostgreSQL, SQL and ISO 8601 notation (PostgreSQL manual, section 8.5.4). */
final class IntervalParser {
    private static final int MAX_LENGTH = 256;
    private static final String NUMBER = "[+-]? *(?:\\d+\\.?\\d*|\\.\\d+)";
    private static final Pattern FIELD = Pattern.compile("\\G[\\s,@]*(?:(?<sign>[+-]?) *"
            + "(?:(?<time>\\d+(?::\\d+){1,2}(?:\\.\\d*)?)|(?<years>\\d+)-(?<months>\\d+))"
            + "|(?<amount>" + NUMBER + ")\\s*(?<unit>[a-z]+)?)");
    private static final Pattern ISO_FIELD = Pattern.compile("\\G(?:(" + NUMBER + ")([YMWDHS])|T)");
    private static final Pattern ISO_ALTERNATIVE =
            Pattern.compile("^P(\\d{4})-?(\\d\\d)-?(\\d\\d)T(\\d\\d):?(\\d\\d):?([\\d.]+)$");

    private enum Unit {
        MICROSECOND(1, "us usec usecs usecond useconds microsecond microseconds"),
        MILLISECOND(1000, "ms msec msecs msecond mseconds millisecond milliseconds"),
        SECOND(DateTimes.MICROS_PER_SECOND, "s sec secs second seconds"),
        MINUTE(DateTimes.MICROS_PER_MINUTE, "m min mins minute minutes"),
        HOUR(DateTimes.MICROS_PER_HOUR, "h hr hrs hour hours"),
        DAY(1, "d day days"),
        WEEK(7, "w week weeks"),
        MONTH(1, "mon mons month months"),
        YEAR(12, "y yr yrs year years"),
        DECADE(120, "dec decs decade decades"),
        CENTURY(1200, "c cent century centuries"),
        MILLENNIUM(12_000, "mil mils millennium millenniums millennia");

        /** The size in microseconds, days or months. */
        private final long size;

        private final String names;

        Unit(long size, String names) {
            this.size = size;
            this.names = " " + names + " ";
        }
    }

    private final String text;
    private final IntervalType type;
    /** Whether a leading minus sign applies to all fields, as in the SQL standard. */
    private final boolean allNegative;

    private final Set<Unit> seen = EnumSet.noneOf(Unit.class);
    private int years;
    private int months;
    private int days;
    private long micros;

    IntervalParser(String text, IntervalType type, IntervalStyle style) {
        this.allNegative = style == IntervalStyle.SQL_STANDARD && text.matches("(?s)[\\s@]*-(?!.*(?<!\\d)[+-]).*");
        this.text = text;
        this.type = type;
    }

    Interval parse() {
        String input = text.replace('"', ' ').replace('\'', ' ').trim().toLowerCase(Locale.ROOT);
        require(input.length() <= MAX_LENGTH);
        if (input.endsWith("infinity")) {
            throw Interval.infinityNotSupported();
        }
        boolean ago = input.endsWith(" ago");
        try {
            if (text.startsWith("P")) {
                readIsoFields(ISO_ALTERNATIVE
                        .matcher(text)
                        .replaceFirst("P$1Y$2M$3DT$4H$5M$6S")
                        .substring(1));
            } else {
                readFields(ago ? input.substring(0, input.lastIndexOf(' ')).trim() : input);
            }
        } catch (ArithmeticException e) {
            throw fieldOutOfRange();
        }
        int sign = ago ? -1 : 1;
        Interval interval = Interval.exact(() -> new Interval(
                Math.toIntExact(sign * (months + 12L * years)),
                Math.multiplyExact(days, sign),
                Math.multiplyExact(micros, sign)));
        return interval.requireFinite();
    }

    private void readIsoFields(String input) {
        Matcher field = ISO_FIELD.matcher(input);
        boolean inTime = false;
        do {
            require(field.find());
            String letter = field.group(2);
            if (letter == null) {
                inTime = true;
            } else {
                require((inTime ? "HMS" : "YMWD").contains(letter));
                add(field.group(1), !inTime && letter.equals("M") ? Unit.MONTH : unit(letter.toLowerCase(Locale.ROOT)));
            }
        } while (field.end() < input.length());
    }

    private void readFields(String input) {
        Matcher field = FIELD.matcher(input);
        do {
            require(field.find());
            String sign = field.group("sign");
            if (field.group("time") != null) {
                readTime(sign, field.group("time").split(":", -1));
            } else if (field.group("years") != null) {
                add(sign + field.group("years"), Unit.YEAR);
                add(sign + requireBelow(field.group("months"), 12), Unit.MONTH);
            } else {
                String name = field.group("unit");
                add(field.group("amount"), name != null ? unit(name) : impliedUnit(input.substring(field.end())));
            }
        } while (field.end() < input.length());
    }

    /** Returns the unit of a bare number: the type's last field at the end of the input, or days before hours. */
    private Unit impliedUnit(String rest) {
        if (rest.isEmpty()) {
            return unit(type.lastField());
        }
        require(rest.matches("[+-]?\\d+(:| *h).*") || type.lastField().equals("hour"));
        return Unit.DAY;
    }

    private void readTime(String sign, String[] parts) {
        boolean omitsHours =
                parts.length == 2 && (parts[1].contains(".") || type.name().endsWith("minute to second"));
        int minutes = omitsHours ? 0 : 1;
        add(omitsHours ? "0" : sign + parts[0], Unit.HOUR);
        add(sign + requireBelow(parts[minutes], 60), Unit.MINUTE);
        add(minutes + 1 < parts.length ? sign + requireBelow(parts[minutes + 1], 61) : "0", Unit.SECOND);
    }

    private Unit unit(String name) {
        return Arrays.stream(Unit.values())
                .filter(unit -> unit.names.contains(" " + name + " "))
                .findFirst()
                .orElseThrow(() -> type.invalidInput(text));
    }

    private void add(String number, Unit unit) {
        require(seen.add(unit));
        BigDecimal amount = new BigDecimal(number.replace(" ", "")).multiply(BigDecimal.valueOf(unit.size));
        amount = allNegative ? amount.abs().negate() : amount;
        switch (unit) {
            case YEAR, DECADE, CENTURY, MILLENNIUM ->
                addYears(amount.setScale(0, RoundingMode.HALF_EVEN).longValueExact());
            case MONTH -> addMonths(amount);
            case DAY, WEEK -> addDays(amount);
            default -> addMicros(amount);
        }
    }

    private void addYears(long inMonths) {
        years = Math.addExact(years, Math.toIntExact(inMonths / 12));
        months = Math.addExact(months, (int) (inMonths % 12));
    }

    private void addMonths(BigDecimal amount) {
        months = Math.addExact(months, amount.toBigInteger().intValueExact());
        addDays(amount.remainder(BigDecimal.ONE).multiply(BigDecimal.valueOf(Interval.DAYS_PER_MONTH)));
    }

    private void addDays(BigDecimal amount) {
        days = Math.addExact(days, amount.toBigInteger().intValueExact());
        addMicros(amount.remainder(BigDecimal.ONE).multiply(BigDecimal.valueOf(DateTimes.MICROS_PER_DAY)));
    }

    private void addMicros(BigDecimal amount) {
        micros =
                Math.addExact(micros, amount.setScale(0, RoundingMode.HALF_EVEN).longValueExact());
    }

    private String requireBelow(String number, int limit) {
        if (Double.parseDouble(number) >= limit) {
            throw fieldOutOfRange();
        }
        return number;
    }

    private void require(boolean condition) {
        if (!condition) {
            throw type.invalidInput(text);
        }
    }

    private TarnException fieldOutOfRange() {
        return new TarnException(
                ErrorCode.INTERVAL_FIELD_OVERFLOW, "interval field value out of range: " + Casts.quote(text));
    }
}
