package org.tarndb.planner.function.format;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.Month;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoField;
import java.time.temporal.JulianFields;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.format.DateTimeTemplate.Token;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.DateTimes;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TimeZones;
import org.tarndb.storage.type.ZonedTimes;

/**
 * The fields that a {@link DateTimeTemplate} reads from one string, with the lenient rules in section 9.8 of the
 * PostgreSQL manual. A field that is out of range causes a {@link java.time.DateTimeException}.
 */
final class TemplateParser {
    private static final List<String> MONTHS =
            Stream.of(Month.values()).map(Month::name).toList();
    private static final List<String> DAYS =
            Stream.of(DayOfWeek.values()).map(DayOfWeek::name).toList();
    private static final List<String> ROMAN_MONTHS =
            IntStream.rangeClosed(1, 12).mapToObj(Spelling::roman).toList();
    private static final Set<String> GREGORIAN =
            Set.of("Y,YYY", "YYYY", "YYY", "YY", "Y", "MONTH", "MON", "MM", "RM", "WW", "W", "DDD", "DD", "D");

    private enum Field {
        BC,
        CENTURY,
        YEAR,
        QUARTER,
        MONTH,
        WEEK,
        WEEK_OF_MONTH,
        DAY,
        DAY_OF_YEAR,
        DAY_OF_WEEK,
        JULIAN_DAY,
        PM,
        HOUR,
        MINUTE,
        SECOND,
        SECOND_OF_DAY,
        MICROSECOND,
        ZONE_HOUR,
        ZONE_MINUTE
    }

    private final String text;
    private final Map<Field, Integer> fields = new EnumMap<>(Field.class);
    private int index;
    /** The number of input characters that were skipped in excess of the separators in the template. */
    private int skipped;

    private boolean exact;
    private boolean iso;
    private boolean gregorian;
    private boolean twelveHourClock;
    private boolean shortYear;
    private boolean westOfUtc;
    private @Nullable String zoneName;

    /** @param standard whether the text must match all separators and end with the template */
    TemplateParser(List<Token> tokens, String text, boolean standard) {
        this.text = text;
        this.exact = standard;
        int i = 0;
        for (; i < tokens.size() && index < text.length(); i++) {
            Token token = tokens.get(i);
            boolean literal =
                    token.keyword().equals(Token.SEPARATOR) || token.keyword().equals(Token.TEXT);
            if (standard && literal && !text.startsWith(token.text(), index)) {
                throw invalid("unmatched format text \"" + token.text() + "\"");
            }
            switch (token.keyword()) {
                case "FX" -> exact = true;
                case Token.SEPARATOR -> skipSeparator();
                case Token.TEXT -> skipText(token.text().length());
                default ->
                    readField(token, i + 1 < tokens.size() && tokens.get(i + 1).width() > 0);
            }
        }
        if (standard && i < tokens.size()) {
            throw invalid("input string is too short for datetime format");
        }
        if (standard && index < text.length() && !text.substring(index).isBlank()) {
            throw invalid("trailing characters remain in input string after datetime format");
        }
        if (iso && gregorian) {
            throw invalid("invalid combination of date conventions")
                    .withHint("Do not mix Gregorian and ISO week date fields.");
        }
    }

    private void skipSeparator() {
        if (exact || !Character.isLetterOrDigit(peek())) {
            index++;
        } else {
            skipped--;
        }
    }

    private void skipText(int length) {
        int alreadySkipped = Math.max(0, Math.min(skipped, length));
        skipped -= alreadySkipped;
        index += length - alreadySkipped;
    }

    private void skipSpaces() {
        while (!exact && Character.isWhitespace(peek())) {
            index++;
            skipped++;
        }
    }

    private void readField(Token token, boolean beforeDigits) {
        skipSpaces();
        iso |= token.keyword().startsWith("I");
        gregorian |= GREGORIAN.contains(token.keyword());
        if (token.width() == 0) {
            readWord(token);
        } else {
            int start = index;
            int value = integer(
                    token, beforeDigits && token.padded() && token.ordinal().isEmpty() ? token.width() : 0);
            storeNumber(token, value, index - start);
            index += token.ordinal().length();
        }
        skipped = 0;
        skipSpaces();
    }

    private void storeNumber(Token token, int value, int digits) {
        twelveHourClock |= token.keyword().equals("HH") || token.keyword().equals("HH12");
        switch (token.keyword()) {
            case "CC" -> set(Field.CENTURY, value);
            case "Y,YYY" -> {
                skipSeparator();
                set(Field.YEAR, Math.toIntExact(value * 1000L + integer(token, 3)));
            }
            case "YYYY", "IYYY" -> set(Field.YEAR, value);
            case "YYY", "YY", "Y", "IYY", "IY", "I" -> {
                shortYear = token.width() <= 2;
                set(Field.YEAR, digits < 4 ? nearestYear(value) : value);
            }
            case "Q" -> set(Field.QUARTER, value);
            case "MM" -> set(Field.MONTH, value);
            case "WW", "IW" -> set(Field.WEEK, value);
            case "W" -> set(Field.WEEK_OF_MONTH, value);
            case "DDD", "IDDD" -> set(Field.DAY_OF_YEAR, value);
            case "DD" -> set(Field.DAY, value);
            case "D" -> set(Field.DAY_OF_WEEK, value == 1 ? 7 : value - 1);
            case "ID" -> set(Field.DAY_OF_WEEK, value);
            case "J" -> set(Field.JULIAN_DAY, value);
            case "HH", "HH12", "HH24" -> set(Field.HOUR, value);
            case "MI" -> set(Field.MINUTE, value);
            case "SS" -> set(Field.SECOND, value);
            case "SSSS", "SSSSS" -> set(Field.SECOND_OF_DAY, value);
            case "TZM" -> set(Field.ZONE_MINUTE, value);
            default -> addFraction(token, value, digits);
        }
    }

    /** Completes a year of fewer than four digits to the one nearest to 2020. */
    private static int nearestYear(int value) {
        return value + (value < 70 ? 2000 : value < 100 ? 1900 : value < 520 ? 2000 : 1000);
    }

    private void addFraction(Token token, int value, int digits) {
        BigDecimal seconds =
                BigDecimal.valueOf(value, Math.min(digits, token.keyword().equals("MS") ? 3 : 6));
        ChronoField.MICRO_OF_SECOND.checkValidValue(seconds.movePointRight(6).longValue());
        int micros = seconds.setScale(token.width(), RoundingMode.HALF_UP)
                .movePointRight(6)
                .intValue();
        fields.merge(Field.MICROSECOND, micros, Integer::sum);
    }

    private void readWord(Token token) {
        boolean dotted = token.keyword().contains(".");
        switch (token.keyword()) {
            case "AM", "PM", "A.M.", "P.M." -> {
                twelveHourClock = true;
                set(Field.PM, choice(token, dotted ? List.of("A.M.", "P.M.") : List.of("AM", "PM")));
            }
            case "AD", "BC", "A.D.", "B.C." ->
                set(Field.BC, choice(token, dotted ? List.of("A.D.", "B.C.") : List.of("AD", "BC")));
            case "MONTH", "MON" -> set(Field.MONTH, choice(token, MONTHS) + 1);
            case "RM" -> set(Field.MONTH, choice(token, ROMAN_MONTHS) + 1);
            case "DAY", "DY" -> set(Field.DAY_OF_WEEK, choice(token, DAYS) + 1);
            default -> {
                if (token.keyword().equals("TZ") && Character.isLetter(peek())) {
                    readZoneName(token);
                } else {
                    readOffset(token);
                }
            }
        }
    }

    private void readZoneName(Token token) {
        int start = index;
        while (Character.isLetter(peek())) {
            index++;
        }
        try {
            zoneName = text.substring(start, index);
            TimeZones.forValue(zoneName, ZoneOffset.UTC, 0);
        } catch (TarnException e) {
            throw e.wrap(ErrorCode.INVALID_DATETIME, invalidValue(token, start).primaryMessage());
        }
    }

    private void readOffset(Token token) {
        // A separator in the template may already have consumed the minus sign.
        westOfUtc = peek() == '-' || (peek() != '+' && skipped > 0 && text.charAt(index - 1) == '-');
        index += peek() == '-' || peek() == '+' ? 1 : 0;
        set(Field.ZONE_HOUR, integer(token, isDigit(index + 2) && isDigit(index + 1) ? 2 : 0));
        if (!token.keyword().equals("TZH") && peek() == ':') {
            index++;
            set(Field.ZONE_MINUTE, integer(token, 0));
        }
    }

    /** Reads the longest matching name and returns its index. */
    private int choice(Token token, List<String> names) {
        boolean abbreviated = token.keyword().equals("MON") || token.keyword().equals("DY");
        int best = -1;
        int bestLength = 0;
        for (int i = 0; i < names.size(); i++) {
            int length = abbreviated ? 3 : names.get(i).length();
            if (length > bestLength && text.regionMatches(true, index, names.get(i), 0, length)) {
                best = i;
                bestLength = length;
            }
        }
        if (best < 0) {
            throw invalidValue(token, index);
        }
        index += bestLength;
        return best;
    }

    /** Reads an integer of exactly {@code width} characters, or of any length if the width is 0. */
    private int integer(Token token, int width) {
        while (Character.isWhitespace(peek())) {
            index++;
        }
        int start = index;
        int sign = peek() == '-' ? -1 : 1;
        index += peek() == '-' || peek() == '+' ? 1 : 0;
        int firstDigit = index;
        int value = 0;
        while (isDigit(index) && (width == 0 || index - start < width)) {
            value = Math.toIntExact(value * 10L + text.charAt(index++) - '0');
        }
        if (index == firstDigit || index - start < width) {
            throw invalidValue(token, start);
        }
        return sign * value;
    }

    private boolean isDigit(int position) {
        return position < text.length() && text.charAt(position) >= '0' && text.charAt(position) <= '9';
    }

    private char peek() {
        return index < text.length() ? text.charAt(index) : 0;
    }

    private void set(Field field, int value) {
        if (get(field) != 0 && get(field) != value) {
            throw invalid("conflicting values for the " + field + " field in formatting string");
        }
        fields.put(field, value);
    }

    private int get(Field field) {
        return fields.getOrDefault(field, 0);
    }

    /** Returns a one-based field. Zero counts as absent. */
    private int getOrFirst(Field field) {
        return get(field) == 0 ? 1 : get(field);
    }

    long date() {
        return DateTimes.checkDay(localDate().toEpochDay());
    }

    private LocalDate localDate() {
        if (get(Field.JULIAN_DAY) != 0) {
            return LocalDate.EPOCH.with(JulianFields.JULIAN_DAY, get(Field.JULIAN_DAY));
        }
        long weekStart = (get(Field.WEEK) - 1L) * 7;
        int dayOfYear = get(Field.WEEK) == 0
                ? get(Field.DAY_OF_YEAR)
                : Math.toIntExact(weekStart + (iso ? getOrFirst(Field.DAY_OF_WEEK) : 1));
        if (dayOfYear != 0 && (get(Field.MONTH) == 0 || get(Field.DAY) == 0)) {
            if (year() == 0 && get(Field.BC) == 0) {
                throw invalid("cannot calculate day of year without year information");
            }
            return iso
                    ? LocalDate.of(year(), 1, 4).with(DayOfWeek.MONDAY).plusDays(dayOfYear - 1L)
                    : LocalDate.ofYearDay(year(), dayOfYear);
        }
        int day = get(Field.WEEK_OF_MONTH) == 0
                ? getOrFirst(Field.DAY)
                : Math.toIntExact(get(Field.WEEK_OF_MONTH) * 7L - 6);
        return LocalDate.of(year(), getOrFirst(Field.MONTH), day);
    }

    private int year() {
        long year = get(Field.YEAR);
        long century = get(Field.CENTURY);
        if (century != 0 && (shortYear || year == 0)) {
            year = (century - 1) * 100 + (year == 0 ? 1 : (year - 1) % 100 + 1);
        }
        long signed = get(Field.BC) == 0 ? year : -year;
        return Math.toIntExact(signed < 0 ? signed + 1 : signed);
    }

    /** Returns a value of the type that has exactly the kinds of fields that were read. */
    DateTimeTemplate.Parsed typed(ZoneId sessionZone) {
        boolean dated = fields.keySet().stream().anyMatch(field -> field.compareTo(Field.PM) < 0);
        boolean timed = fields.keySet().stream()
                .anyMatch(field -> field.compareTo(Field.PM) >= 0 && field.compareTo(Field.ZONE_HOUR) < 0);
        boolean zoned =
                zoneName != null || fields.containsKey(Field.ZONE_HOUR) || fields.containsKey(Field.ZONE_MINUTE);
        if (!timed && (zoned || !dated)) {
            throw invalid("datetime format is " + (dated ? "zoned but not timed" : "not dated and not timed"));
        }
        if (!timed) {
            return new DateTimeTemplate.Parsed(SqlType.DATE, date(), ZoneOffset.UTC);
        }
        long local = localTimestamp();
        long time = local - DateTimes.dateToTimestamp(date());
        if (!zoned) {
            return new DateTimeTemplate.Parsed(
                    dated ? SqlType.TIMESTAMP : SqlType.TIME, dated ? local : time, ZoneOffset.UTC);
        }
        if (get(Field.ZONE_HOUR) < 0
                || get(Field.ZONE_HOUR) > 15
                || get(Field.ZONE_MINUTE) < 0
                || get(Field.ZONE_MINUTE) > 59) {
            throw new TarnException(ErrorCode.INVALID_TIME_ZONE_DISPLACEMENT, "time zone displacement out of range");
        }
        long instant = timestamp(sessionZone);
        ZoneOffset offset = ZoneOffset.ofTotalSeconds((int) ((local - instant) / DateTimes.MICROS_PER_SECOND));
        return dated
                ? new DateTimeTemplate.Parsed(SqlType.TIMESTAMP_TZ, instant, offset)
                : new DateTimeTemplate.Parsed(SqlType.TIME_TZ, ZonedTimes.of(time, offset.getTotalSeconds()), offset);
    }

    private long localTimestamp() {
        int hour = get(Field.HOUR);
        if (twelveHourClock && (hour < 1 || hour > 12)) {
            throw invalid("hour \"" + hour + "\" is invalid for the 12-hour clock")
                    .withHint("Use HH24, or an hour between 1 and 12.");
        }
        LocalTime time = get(Field.SECOND_OF_DAY) != 0
                ? LocalTime.ofSecondOfDay(get(Field.SECOND_OF_DAY))
                : LocalTime.of(
                        twelveHourClock ? hour % 12 + 12 * get(Field.PM) : hour, get(Field.MINUTE), get(Field.SECOND));
        return DateTimes.checkMicros(DateTimes.toMicros(localDate().atTime(time)) + get(Field.MICROSECOND));
    }

    long timestamp(ZoneId sessionZone) {
        long local = localTimestamp();
        int sign = westOfUtc ? -1 : 1;
        ZoneId zone = fields.containsKey(Field.ZONE_HOUR) || fields.containsKey(Field.ZONE_MINUTE)
                ? ZoneOffset.ofHoursMinutes(sign * get(Field.ZONE_HOUR), sign * get(Field.ZONE_MINUTE))
                : zoneName == null ? sessionZone : TimeZones.forValue(zoneName, sessionZone, local);
        return DateTimes.fromLocal(local, zone);
    }

    private TarnException invalidValue(Token token, int start) {
        String value = text.substring(
                Math.min(start, text.length()),
                Math.min(text.length(), start + token.text().length()));
        return invalid("invalid value \"" + value + "\" for \"" + token.text() + "\"");
    }

    private static TarnException invalid(String message) {
        return new TarnException(ErrorCode.INVALID_DATETIME, message);
    }
}
