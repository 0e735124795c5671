package org.tarndb.planner.function.format;

import static org.tarndb.storage.type.DateTimes.MICROS_PER_DAY;
import static org.tarndb.storage.type.DateTimes.MICROS_PER_HOUR;
import static org.tarndb.storage.type.DateTimes.MICROS_PER_MINUTE;
import static org.tarndb.storage.type.DateTimes.MICROS_PER_SECOND;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.IsoFields;
import java.time.temporal.JulianFields;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.DateTimes;
import org.tarndb.storage.type.Interval;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TimeZones;

/** A template for dates, times and intervals, such as {@code YYYY-MM-DD HH24:MI}. Thread-safe after construction. */
public final class DateTimeTemplate {
    /** Each keyword precedes its prefixes. */
    private static final List<String> KEYWORDS = List.of(
            ("A.D. A.M. AD AM B.C. BC CC DAY Day DDD DD DY Dy D FF1 FF2 FF3 FF4 FF5 FF6 FX HH24 HH12 HH IDDD ID IW"
                            + " IYYY IYY IY I J MI MM MONTH Month MON Mon MS OF P.M. PM Q RM SSSSS SSSS SS TZH TZM TZ US WW W"
                            + " Y,YYY YYYY YYY YY Y")
                    .split(" ", -1));

    private static final int NAME_WIDTH = 9;

    /**
     * A field or literal text.
     *
     * @param keyword the field in upper case, {@link #TEXT} or {@link #SEPARATOR}
     * @param ordinal the suffix TH or th, or an empty string
     */
    record Token(String keyword, String text, boolean padded, String ordinal) {
        static final String TEXT = "text";
        static final String SEPARATOR = "separator";

        /** Returns the number of digits of a numeric field, or 0 for any other token. */
        int width() {
            return switch (keyword) {
                case "D", "I", "ID", "J", "Q", "W", "Y", "FF1", "SSSS", "SSSSS", "Y,YYY" -> 1;
                case "CC", "DD", "HH", "HH12", "HH24", "IW", "IY", "MI", "MM", "SS", "TZM", "WW", "YY", "FF2" -> 2;
                case "DDD", "IDDD", "IYY", "YYY", "MS", "FF3" -> 3;
                case "IYYY", "YYYY", "FF4" -> 4;
                case "FF5" -> 5;
                case "US", "FF6" -> 6;
                default -> 0;
            };
        }

        boolean isFraction() {
            return keyword.startsWith("FF") || keyword.equals("MS") || keyword.equals("US");
        }
    }

    private final List<Token> tokens = new ArrayList<>();
    private @Nullable String nonstandardSeparator;

    public DateTimeTemplate(String template) {
        TemplateScanner scanner = new TemplateScanner(template);
        while (scanner.hasNext()) {
            String prefix = scanner.keyword(List.of("FM", "TM"));
            String keyword = scanner.keyword(KEYWORDS);
            if (keyword.isEmpty()) {
                boolean quoted = scanner.atQuote();
                String text = scanner.literal();
                nonstandardSeparator = quoted || "-./,':; ".contains(text) ? nonstandardSeparator : text;
                tokens.add(new Token(
                        quoted || text.chars().allMatch(Character::isLetterOrDigit) ? Token.TEXT : Token.SEPARATOR,
                        text,
                        false,
                        ""));
            } else {
                tokens.add(new Token(
                        keyword.toUpperCase(Locale.ROOT), keyword, prefix.isEmpty(), scanner.keyword(List.of("TH"))));
            }
        }
    }

    /** Formats a finite timestamp with time zone, or one without if {@code zone} is null. */
    public String format(long timestamp, @Nullable ZoneId zone) {
        long local = zone == null ? timestamp : DateTimes.toLocal(timestamp, zone);
        LocalDate date = DateTimes.toLocalDateTime(local).toLocalDate();
        return format(new Fields(
                yearOfEra(date.getYear()),
                date.getMonthValue(),
                date.getDayOfMonth(),
                Math.floorMod(local, MICROS_PER_DAY),
                date,
                zone == null ? null : DateTimes.toInstant(timestamp).atZone(zone)));
    }

    public String format(Interval interval) {
        return format(new Fields(
                interval.months() / 12, interval.months() % 12, interval.days(), interval.micros(), null, null));
    }

    private String format(Fields fields) {
        StringBuilder result = new StringBuilder();
        for (Token token : tokens) {
            String text = token.width() > 0 ? fields.digits(token) : fields.word(token);
            result.append(text);
            if (token.width() > 0 && !token.ordinal.isEmpty()) {
                result.append(Spelling.inCaseOf(token.ordinal, Spelling.ordinalSuffix(text)));
            }
        }
        return result.toString();
    }

    /** Parses a date and returns its epoch day. */
    public long parseDate(String text) {
        return new TemplateParser(tokens, text, false).date();
    }

    /** Parses a timestamp with time zone, using {@code zone} unless the text specifies one. */
    public long parseTimestamp(String text, ZoneId zone) {
        return new TemplateParser(tokens, text, false).timestamp(zone);
    }

    /** A value of the type that a template's fields imply, and the offset in its text or else UTC. */
    public record Parsed(SqlType type, long value, ZoneOffset offset) {}

    /** Throws INVALID_DATETIME if the template has unquoted text that the SQL standard does not allow. */
    public void requireStandardSeparators() {
        if (nonstandardSeparator != null) {
            throw new TarnException(
                    ErrorCode.INVALID_DATETIME, "invalid datetime format separator: \"" + nonstandardSeparator + "\"");
        }
    }

    /** Parses by the rules of the SQL standard, under which the text must match the whole template exactly. */
    public Parsed parseStandard(String text, ZoneId sessionZone) {
        try {
            return new TemplateParser(tokens, text, true).typed(sessionZone);
        } catch (DateTimeException | ArithmeticException e) {
            throw new TarnException(
                    ErrorCode.DATETIME_OVERFLOW, "date/time field value out of range: " + Casts.quote(text), e);
        }
    }

    private static int yearOfEra(int year) {
        return year > 0 ? year : 1 - year;
    }

    /** The fields of a timestamp, or of an interval if there is no date. */
    private record Fields(
            int year,
            int month,
            int day,
            long time,
            @Nullable LocalDate date,
            @Nullable ZonedDateTime zoned) {
        String digits(Token token) {
            if (token.isFraction()) {
                long fraction = time % MICROS_PER_SECOND / (long) Math.pow(10, 6 - token.width());
                return Spelling.zeroPadded(fraction, token.width() - (fraction < 0 ? 1 : 0));
            }
            if (token.keyword.equals("Q") && month == 0) {
                return "";
            }
            if (token.keyword.startsWith("DD") && number(token) < 0) {
                // As in a fraction, the sign of an interval's days takes the place of a digit.
                return Spelling.zeroPadded(number(token), token.padded ? token.width() - 1 : 1);
            }
            return token.keyword.equals("Y,YYY")
                    ? year / 1000 + "," + Spelling.zeroPadded(year % 1000, 3)
                    : Spelling.zeroPadded(number(token), token.padded ? token.width() : 1);
        }

        private long number(Token token) {
            long hour = time / MICROS_PER_HOUR;
            long dayOfYear = date == null ? (year * 12L + month) * 30 + day : date.getDayOfYear();
            return switch (token.keyword) {
                case "HH24" -> hour;
                case "HH", "HH12" -> hour % 12 == 0 ? 12 : hour % 12;
                case "MI" -> time / MICROS_PER_MINUTE % 60;
                case "SS" -> time / MICROS_PER_SECOND % 60;
                case "SSSS", "SSSSS" -> time / MICROS_PER_SECOND;
                case "YYYY", "YYY", "YY", "Y" -> lastDigits(year, token);
                case "IYYY", "IYY", "IY", "I" ->
                    lastDigits(yearOfEra(calendar().get(IsoFields.WEEK_BASED_YEAR)), token);
                case "CC" -> date == null ? year / 100 : (year + 99L) / 100 * (date.getYear() > 0 ? 1 : -1);
                case "Q" -> (month - 1) / 3 + 1;
                case "MM" -> month;
                case "WW" -> (dayOfYear - 1) / 7 + 1;
                case "W" -> (day - 1L) / 7 + 1;
                case "IW" -> calendar().get(IsoFields.WEEK_OF_WEEK_BASED_YEAR);
                case "DDD" -> dayOfYear;
                case "IDDD" ->
                    (calendar().get(IsoFields.WEEK_OF_WEEK_BASED_YEAR) - 1L) * 7
                            + calendar().getDayOfWeek().getValue();
                case "D" -> calendar().getDayOfWeek().plus(1).getValue();
                case "ID" -> calendar().getDayOfWeek().getValue();
                case "J" -> calendar().getLong(JulianFields.JULIAN_DAY);
                case "TZM" -> Math.abs(offsetMinutes() % 60);
                default -> day;
            };
        }

        private static long lastDigits(int year, Token token) {
            return token.width() == 4 ? year : year % (long) Math.pow(10, token.width());
        }

        String word(Token token) {
            return switch (token.keyword) {
                case "AM", "PM", "A.M.", "P.M." ->
                    abbreviation(token, time / MICROS_PER_HOUR % 24 >= 12 ? "P.M." : "A.M.");
                case "AD", "BC", "A.D.", "B.C." ->
                    abbreviation(token, calendar().getYear() > 0 ? "A.D." : "B.C.");
                case "MONTH" -> name(token, calendar().getMonth().name(), NAME_WIDTH);
                case "MON" -> name(token, calendar().getMonth().name().substring(0, 3), 3);
                case "DAY" -> name(token, calendar().getDayOfWeek().name(), NAME_WIDTH);
                case "DY" -> name(token, calendar().getDayOfWeek().name().substring(0, 3), 3);
                case "RM" ->
                    year == 0 && month == 0
                            ? ""
                            : name(
                                    token,
                                    Spelling.roman(month > 0 ? month : month < 0 ? 13 + month : year < 0 ? 1 : 12),
                                    4);
                case "TZ" -> zoned == null ? "" : Spelling.inCaseOf(token.text, TimeZones.abbreviation(zoned));
                case "TZH" -> offset(2).substring(0, 3);
                case "OF" -> offset(token.padded ? 2 : 1);
                case "FX" -> "";
                default -> token.text;
            };
        }

        private static String abbreviation(Token token, String dotted) {
            return Spelling.inCaseOf(token.text, token.text.contains(".") ? dotted : dotted.replace(".", ""));
        }

        private static String name(Token token, String name, int width) {
            return Spelling.inCaseOf(token.text, name) + " ".repeat(token.padded ? width - name.length() : 0);
        }

        private String offset(int hourDigits) {
            int minutes = Math.abs(offsetMinutes());
            return (offsetMinutes() < 0 ? "-" : "+")
                    + Spelling.zeroPadded(minutes / 60, hourDigits)
                    + (minutes % 60 == 0 ? "" : ":" + Spelling.zeroPadded(minutes % 60, 2));
        }

        private int offsetMinutes() {
            return zoned == null ? 0 : zoned.getOffset().getTotalSeconds() / 60;
        }

        private LocalDate calendar() {
            if (date == null) {
                throw new TarnException(
                                ErrorCode.INVALID_DATETIME, "invalid format specification for an interval value")
                        .withHint("Intervals are not tied to specific calendar dates.");
            }
            return date;
        }
    }
}
