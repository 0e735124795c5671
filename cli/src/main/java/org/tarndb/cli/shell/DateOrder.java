package org.tarndb.cli.shell;

import java.time.LocalDate;
import java.time.YearMonth;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The order of the day, month and year in a numeric date. A year of four digits at the start implies its order. */
enum DateOrder implements Notation {
    DMY,
    MDY,
    YMD;

    private static final Pattern DATE =
            Pattern.compile("(?<![\\w:./+-])(?:(\\d{4}|\\d\\d?)(?:[./-] ?| )(\\d\\d?)(?:[./-] ?| )(\\d{4}|\\d\\d?)"
                    + "|(\\d\\d)(\\d\\d)(\\d\\d)(?![.\\d]))(?![\\d:])\\.?");
    private static final Pattern TIME =
            Pattern.compile("(?i)(\\d{4}-\\d\\d-\\d\\d),?\\h+(\\d\\d?)(:[\\d:.]+)(?:\\h*([ap])m)?");
    private static final Pattern ISO = Pattern.compile("\\d{4}-\\d\\d-\\d\\d(?:[ T]\\d\\d:[\\d:.+Z-]*)?");
    /** As in PostgreSQL, a year of two digits is in the range from 1970 to 2069. */
    private static final int FIRST_SHORT_YEAR = 70;

    @Override
    public @Nullable String read(String value) {
        if (isPlain(value) || ISO.matcher(value).matches()) {
            return value;
        }
        StringBuilder result = new StringBuilder();
        Matcher date = DATE.matcher(value);
        while (date.find()) {
            // Six digits are a time if they follow a date.
            if (date.group(4) == null || date.start() == 0) {
                LocalDate day = parse(date);
                if (day == null) {
                    return null;
                }
                date.appendReplacement(result, day.toString());
            }
        }
        Matcher time = TIME.matcher(date.appendTail(result));
        if (!time.matches()) {
            return result.toString();
        }
        int hour = Integer.parseInt(time.group(2));
        if (time.group(4) != null && hour <= 12) {
            hour = hour % 12 + (time.group(4).equalsIgnoreCase("p") ? 12 : 0);
        }
        return time.group(1) + (hour < 10 ? " 0" : " ") + hour + time.group(3);
    }

    /** Returns whether a value is an ISO date, alone or with a time in whole seconds. It is faster than a pattern. */
    static boolean isPlain(String value) {
        String form = "0000-00-00 00:00:00";
        boolean plain = value.length() == "0000-00-00".length() || value.length() == form.length();
        for (int i = 0; plain && i < value.length(); i++) {
            char c = value.charAt(i);
            plain = form.charAt(i) == (c >= '0' && c <= '9' ? '0' : c == 'T' ? ' ' : c);
        }
        return plain;
    }

    private @Nullable LocalDate parse(MatchResult date) {
        int first = date.group(1) == null ? 4 : 1;
        String order = date.group(first).length() == 4 ? YMD.name() : name();
        String digits = date.group(first + order.indexOf('Y'));
        int year = Integer.parseInt(digits);
        int month = Integer.parseInt(date.group(first + order.indexOf('M')));
        int day = Integer.parseInt(date.group(first + order.indexOf('D')));
        if (digits.length() == 2) {
            year += year < FIRST_SHORT_YEAR ? 2000 : 1900;
        }
        return digits.length() > 1
                        && month >= 1
                        && month <= 12
                        && YearMonth.of(year, month).isValidDay(day)
                ? LocalDate.of(year, month, day)
                : null;
    }

    @Override
    public String option() {
        return "dates=" + name().toLowerCase(Locale.ROOT);
    }
}
