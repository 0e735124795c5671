package org.tarndb.storage.type;

import static org.tarndb.storage.type.DateTimes.MICROS_PER_DAY;
import static org.tarndb.storage.type.DateTimes.MICROS_PER_HOUR;
import static org.tarndb.storage.type.DateTimes.MICROS_PER_MINUTE;
import static org.tarndb.storage.type.DateTimes.MICROS_PER_SECOND;

import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.Month;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.TextStyle.DateOrder;

/** A single-use parser for dates and times. It follows appendix B.1 of the PostgreSQL manual. */
final class DateTimeParser {
    private static final int MAX_LENGTH = 200;
    private static final int MAX_OFFSET_HOURS = 15;
    private static final long NO_TIME = -1;
    static final int PLAIN_DATE_LENGTH = "0000-00-00".length();

    /** Makes a year negative, whichever half of it is invalid. */
    private static final int NOT_DIGITS = -10_000;

    private static final Pattern SEPARATOR = Pattern.compile("[\\s\\p{Punct}&&[^-+.:/]]+");

    private static final Pattern DATE = Pattern.compile("(\\d+|[a-z]+)([-/.])(\\d+|[a-z]+)\\2(\\d+):?");
    /** The input of a time with a date: a Julian day, or a date that the time follows or a full zone name ends. */
    private static final Pattern DATED_TIME = Pattern.compile("(?s).*j\\d.*|" + DATE + "(?:(?:(?<=:)|" + SEPARATOR
            + ")\\d+:.*|.*(?:[a-z]/[\\w/+-]+|[a-z]{3}[+-]?\\d[\\w:]*))");

    private static final Pattern TIME = Pattern.compile("t?(\\d+):(\\d*)(?::(\\d*(?:\\.\\d*)?))?");
    private static final Pattern MINUTES_SECONDS = Pattern.compile("(\\d+):(\\d*\\.\\d*)");
    private static final Pattern COMPACT_DATE = Pattern.compile("(\\d{2,})(\\d\\d)(\\d\\d)");
    private static final Pattern COMPACT_TIME = Pattern.compile("t?(\\d\\d)(\\d\\d)(\\d\\d(?:\\.\\d*)?)?(?!\\d)");
    private static final Pattern DAY_OF_YEAR = Pattern.compile("(\\d{4})[-. ](\\d{3})(?!\\d)");
    private static final Pattern JULIAN_DAY = Pattern.compile("j(\\d+)");
    private static final Pattern OFFSET = Pattern.compile("([+-]) *(\\d\\d??)(?::?(\\d\\d)(?::(\\d\\d))?)?(?![\\d:])");
    private static final Pattern NUMBER = Pattern.compile("\\d+");
    private static final Pattern WORD = Pattern.compile("([ap]m(?![a-z])|[a-z]{3}(?=\\d\\d)|[a-z][\\w/+:-]*)\\.?");

    private final String text;
    private final SqlType type;
    private final DateOrder order;
    private final String input;
    private final Matcher token;
    private int position;

    /** The numeric date fields in input order. */
    private final List<String> numbers = new ArrayList<>();

    private @Nullable Month month;
    private boolean hasWeekday;
    private boolean yearFirst;
    private boolean beforeChrist;
    private long time = NO_TIME;
    private @Nullable ZoneId zone;
    private @Nullable String zoneName;

    DateTimeParser(String text, SqlType type, DateOrder order) {
        this.order = order;
        this.text = text;
        this.type = type;
        // Some drivers send a value in quotes.
        this.input = text.replace('"', ' ').replace('\'', ' ').trim().toLowerCase(Locale.ROOT);
        this.token = SEPARATOR.matcher(input);
    }

    /**
     * Parses the most common ISO forms in {@code text[start, end)} quickly, and returns the local time in microseconds.
     * Returns {@link SqlType#NOT_PLAIN} for any other text, including leap seconds and invalid dates.
     */
    static long parsePlain(String text, int start, int end) {
        boolean hasTime = end - start == PLAIN_DATE_LENGTH + " 00:00:00".length();
        long day = hasTime || end - start == PLAIN_DATE_LENGTH ? parsePlainDate(text, start) : SqlType.NOT_PLAIN;
        int hour = hasTime ? plainField(text, start + 10, ' ') : 0;
        int minute = hasTime ? plainField(text, start + 13, ':') : 0;
        int second = hasTime ? plainField(text, start + 16, ':') : 0;
        return day == SqlType.NOT_PLAIN || (hour | minute | second) < 0 || hour > 23 || minute > 59 || second > 59
                ? SqlType.NOT_PLAIN
                : TimeUnit.SECONDS.toMicros(((day * 24 + hour) * 60 + minute) * 60 + second);
    }

    /** Returns the epoch day of the {@code yyyy-mm-dd} at an offset, or {@link SqlType#NOT_PLAIN}. */
    static long parsePlainDate(String text, int start) {
        int year = 100 * twoDigits(text, start) + twoDigits(text, start + 2);
        int month = plainField(text, start + 4, '-');
        int day = plainField(text, start + 7, '-');
        try {
            return year <= 0 || (month | day) < 0
                    ? SqlType.NOT_PLAIN
                    : LocalDate.of(year, month, day).toEpochDay();
        } catch (DateTimeException e) {
            return SqlType.NOT_PLAIN;
        }
    }

    /** Returns the value of the two digits that follow a separator, or {@link #NOT_DIGITS}. */
    private static int plainField(String text, int position, char separator) {
        return text.charAt(position) == separator ? twoDigits(text, position + 1) : NOT_DIGITS;
    }

    private static int twoDigits(String text, int position) {
        int tens = text.charAt(position) - '0';
        int ones = text.charAt(position + 1) - '0';
        return (tens | ones | (9 - tens) | (9 - ones)) < 0 ? NOT_DIGITS : 10 * tens + ones;
    }

    long parse(ZoneId sessionZone) {
        require(input.length() <= MAX_LENGTH);
        try {
            return switch (input) {
                case "infinity", "+infinity" -> special(DateTimes.INFINITY);
                case "-infinity" -> special(DateTimes.NEGATIVE_INFINITY);
                case "epoch" -> special(0);
                default -> parseFields(sessionZone);
            };
        } catch (DateTimeException | NumberFormatException e) {
            throw fieldOutOfRange();
        }
    }

    private long special(long timestamp) {
        require(!type.kind().isTimeOfDay());
        return type.kind() == TypeKind.DATE ? DateTimes.timestampToDate(timestamp) : timestamp;
    }

    private long parseFields(ZoneId sessionZone) {
        while (position < input.length()) {
            if (!accept(SEPARATOR)) {
                readField();
            }
        }
        if (type.kind().isTimeOfDay()) {
            return timeOfDay(sessionZone);
        }
        if (type.kind() == TypeKind.DATE) {
            return epochDay();
        }
        long local = DateTimes.checkMicros(DateTimes.dateToTimestamp(epochDay()) + Math.max(time, 0));
        if (zoneName != null) {
            zone = TimeZones.find(zoneName, sessionZone, local);
        }
        return type.dependsOnZone() ? DateTimes.fromLocal(local, zone == null ? sessionZone : zone) : local;
    }

    /** Returns a time. A date only selects the offset, which a region does not have without one. */
    private long timeOfDay(ZoneId sessionZone) {
        boolean dated = month != null || !numbers.isEmpty();
        require(time != NO_TIME);
        require(
                dated
                        ? DATED_TIME.matcher(input).matches()
                        : zone == null || zone.getRules().isFixedOffset());
        long day = dated ? epochDay() : 0;
        if (type.kind() == TypeKind.TIME) {
            return time;
        }
        day = dated ? day : ZonedTimeType.today(sessionZone);
        if (zoneName != null) {
            zone = TimeZones.find(zoneName, sessionZone, DateTimes.dateToTimestamp(day) + time);
        }
        return ZonedTimes.ofLocal(time, day, zone == null ? sessionZone : zone);
    }

    private void readField() {
        if (accept(DATE)) {
            require(!hasWeekday);
            List.of(token.group(1), token.group(3), token.group(4)).forEach(this::addDateField);
        } else if (accept(MINUTES_SECONDS)) {
            setTime(0, number(1), seconds(2));
        } else if (accept(TIME) || ((hasDate() || type.kind().isTimeOfDay()) && accept(COMPACT_TIME))) {
            setTime(number(1), number(2), seconds(3));
        } else if (accept(OFFSET)) {
            readOffset();
        } else if (accept(DAY_OF_YEAR)) {
            setDate(LocalDate.ofYearDay(number(1), number(2)));
        } else if (accept(JULIAN_DAY)) {
            setDate(LocalDate.ofEpochDay(DateTimes.MIN_DAY + number(1)));
        } else if (numbers.isEmpty() && accept(COMPACT_DATE)) {
            yearFirst = true;
            Collections.addAll(numbers, token.group(1), token.group(2), token.group(3));
        } else if (accept(NUMBER)) {
            numbers.add(token.group());
        } else {
            require(accept(WORD));
            readWord(token.group(1));
        }
    }

    private void readWord(String word) {
        switch (word) {
            case "ad", "at", "on", "t" -> {}
            case "tues", "weds", "thur", "thurs" -> readWord(word.substring(0, 3));
            case "bc" -> beforeChrist = true;
            case "allballs" -> {
                setTime(0, 0, 0);
                setZone(ZoneOffset.UTC);
            }
            case "am", "pm" -> {
                require(time != NO_TIME);
                if (time >= 13 * MICROS_PER_HOUR) {
                    throw fieldOutOfRange();
                }
                time = time % (12 * MICROS_PER_HOUR) + (word.equals("pm") ? 12 * MICROS_PER_HOUR : 0);
            }
            case "now", "today", "tomorrow", "yesterday" ->
                throw new TarnException(
                                ErrorCode.FEATURE_NOT_SUPPORTED,
                                "date/time value \"" + word + "\" is supported only as a whole literal")
                        .withHint("Use CURRENT_DATE or CURRENT_TIMESTAMP.");
            default -> {
                if (findName(Month.values(), word) != null) {
                    addDateField(word);
                } else if (findName(DayOfWeek.values(), word) != null) {
                    require(!hasWeekday && !type.kind().isTimeOfDay());
                    hasWeekday = true;
                } else {
                    require(!word.matches("[dhmsy]\\d.*")); // A unit, not the name of a POSIX zone.
                    setZone(word.contains("/") ? TimeZones.forSession(word) : TimeZones.find(word, ZoneOffset.UTC, 0));
                    zoneName = word;
                }
            }
        }
    }

    private static <E extends Enum<E>> @Nullable E findName(E[] constants, String word) {
        for (E constant : constants) {
            String name = constant.name().toLowerCase(Locale.ROOT);
            if (name.equals(word) || (name.startsWith(word) && (word.length() == 3 || word.equals("sept")))) {
                return constant;
            }
        }
        return null;
    }

    private void addDateField(String field) {
        if (Character.isDigit(field.charAt(0))) {
            numbers.add(field);
        } else {
            require(month == null);
            month = findName(Month.values(), field);
            require(month != null);
        }
    }

    private void setDate(LocalDate date) {
        beforeChrist = date.getYear() <= 0;
        Collections.addAll(
                numbers,
                DateTimes.pad(beforeChrist ? 1 - date.getYear() : date.getYear(), 4),
                String.valueOf(date.getMonthValue()),
                String.valueOf(date.getDayOfMonth()));
    }

    private void setTime(int hours, int minutes, double seconds) {
        require(time == NO_TIME);
        time = hours * MICROS_PER_HOUR + minutes * MICROS_PER_MINUTE + (long) Math.rint(seconds * MICROS_PER_SECOND);
        if (minutes > 59 || seconds >= 61 || time > MICROS_PER_DAY) {
            throw fieldOutOfRange();
        }
    }

    private void readOffset() {
        require(hasDate() || time != NO_TIME);
        if (number(2) > MAX_OFFSET_HOURS || number(3) > 59 || number(4) > 59) {
            throw new TarnException(
                    ErrorCode.INVALID_TIME_ZONE_DISPLACEMENT,
                    "time zone displacement out of range: " + Casts.quote(text));
        }
        int seconds = number(2) * 3600 + number(3) * 60 + number(4);
        setZone(ZoneOffset.ofTotalSeconds(token.group(1).equals("-") ? -seconds : seconds));
    }

    private void setZone(@Nullable ZoneId found) {
        require(zone == null && found != null);
        zone = found;
    }

    private boolean hasDate() {
        return numbers.size() == (month == null ? 3 : 2);
    }

    private long epochDay() {
        require(hasDate());
        yearFirst |= numbers.get(0).length() > 2
                || (order == DateOrder.YMD && (month == null || numbers.get(1).length() <= 2));
        String yearDigits = numbers.remove(yearFirst ? 0 : numbers.size() - 1);
        int year = Integer.parseInt(yearDigits);
        if (yearDigits.length() <= 2 && !beforeChrist) {
            year += year < 70 ? 2000 : 1900;
        }
        if (year == 0) {
            throw fieldOutOfRange();
        }
        int monthNumber = month != null
                ? month.getValue()
                : Integer.parseInt(numbers.remove(order == DateOrder.DMY && !yearFirst ? 1 : 0));
        return DateTimes.checkDay(
                LocalDate.of(beforeChrist ? 1 - year : year, monthNumber, Integer.parseInt(numbers.get(0)))
                        .toEpochDay());
    }

    private boolean accept(Pattern pattern) {
        boolean found =
                token.usePattern(pattern).region(position, input.length()).lookingAt();
        if (found) {
            position = token.end();
        }
        return found;
    }

    /** Returns the value of a field, which is zero if it is absent or empty. */
    private int number(int group) {
        return token.group(group) == null ? 0 : Integer.parseInt("0" + token.group(group));
    }

    private double seconds(int group) {
        return token.group(group) == null ? 0 : Double.parseDouble("0" + token.group(group));
    }

    private void require(boolean condition) {
        if (!condition) {
            throw type.invalidInput(text);
        }
    }

    private TarnException fieldOutOfRange() {
        return new TarnException(
                ErrorCode.DATETIME_OVERFLOW, "date/time field value out of range: " + Casts.quote(text));
    }
}
