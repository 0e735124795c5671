package org.tarndb.cli.shell;

import java.math.BigInteger;
import java.time.Month;
import java.time.Year;
import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Pattern;

/** The column types that an import can infer. A type is chosen only if the text has no other meaning. */
enum InferredType {
    /** The type of a column in which all values so far were empty. */
    UNKNOWN,
    BOOLEAN,
    BIGINT,
    NUMERIC,
    DATE,
    TIME,
    TIMESTAMP,
    TIMESTAMPTZ,
    UUID,
    TEXT;

    private static final String DATE_SYNTAX = "\\d{4}-\\d\\d-\\d\\d";
    private static final String TIME_SYNTAX = "(?:[01]\\d|2[0-3]):[0-5]\\d(?::[0-5]\\d(?:\\.\\d{1,6})?)?";
    private static final int MAX_NUMBER_LENGTH = 1000;

    /** Requires seconds, because 12:30 may also be a duration or a score. */
    private static final Pattern TIME_TEXT = Pattern.compile("(?=.{8})" + TIME_SYNTAX);

    private static final Pattern TIMESTAMP_TEXT = Pattern.compile(DATE_SYNTAX + "[ T]" + TIME_SYNTAX);
    private static final Pattern TIMESTAMPTZ_TEXT =
            Pattern.compile(DATE_SYNTAX + "[ T]" + TIME_SYNTAX + "(?:Z|[+-](?:0\\d|1[0-5])(?::?[0-5]\\d)?)");
    private static final Pattern UUID_TEXT = Pattern.compile("\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    /** Returns the narrowest type that holds all values of this type and another value. */
    InferredType widen(String value) {
        if (value.isEmpty() || accepts(value)) {
            return this;
        }
        return switch (this) {
            case UNKNOWN ->
                Arrays.stream(values())
                        .filter(type -> type.accepts(value))
                        .findFirst()
                        .orElseThrow();
            case BIGINT -> NUMERIC.widen(value);
            default -> TEXT;
        };
    }

    String sql() {
        return this == UNKNOWN ? "text" : name().toLowerCase(Locale.ROOT);
    }

    private boolean accepts(String value) {
        return switch (this) {
            case UNKNOWN -> false;
            case BOOLEAN -> value.equalsIgnoreCase("true") || value.equalsIgnoreCase("false");
            case BIGINT ->
                value.indexOf('.') < 0
                        && isDecimal(value)
                        && (value.length() < 19 || new BigInteger(value).bitLength() < Long.SIZE);
            case NUMERIC -> isDecimal(value);
            case DATE -> value.length() == 10 && DateOrder.isPlain(value) && dayExists(value);
            case TIME -> TIME_TEXT.matcher(value).matches();
            case TIMESTAMP -> TIMESTAMP_TEXT.matcher(value).matches() && dayExists(value);
            case TIMESTAMPTZ -> TIMESTAMPTZ_TEXT.matcher(value).matches() && dayExists(value);
            case UUID -> UUID_TEXT.matcher(value).matches();
            case TEXT -> true;
        };
    }

    /** Accepts only what PostgreSQL prints. Leading zeros, plus signs and exponents may be part of codes. */
    private static boolean isDecimal(String value) {
        boolean isNegative = value.startsWith("-");
        String digits = isNegative ? value.substring(1) : value;
        if (digits.isEmpty() || digits.length() > MAX_NUMBER_LENGTH || !DecimalMark.isPlain(digits)) {
            return false;
        }
        return digits.charAt(0) != '0'
                || ((digits.length() == 1 || digits.charAt(1) == '.') && !(isNegative && digits.matches("[0.]+")));
    }

    private static boolean dayExists(String date) {
        int year = Integer.parseInt(date, 0, 4, 10);
        int month = Integer.parseInt(date, 5, 7, 10);
        int day = Integer.parseInt(date, 8, 10, 10);
        return year > 0
                && month > 0
                && month <= 12
                && day > 0
                && day <= Month.of(month).length(Year.isLeap(year));
    }
}
