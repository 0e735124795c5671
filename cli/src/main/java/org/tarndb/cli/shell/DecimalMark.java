package org.tarndb.cli.shell;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The character before the fraction of a number. The other one, a space or an apostrophe may group the digits. A number
 * may have a currency symbol, and parentheses or a trailing minus if it is negative.
 */
enum DecimalMark implements Notation {
    POINT('.', ','),
    COMMA(',', '.');

    private static final Pattern AMOUNT = Pattern.compile(
            "\\h*+([(+\u2212-]?+)\\h*+\\p{Sc}?+\\h*+([\u2212-]?+)([\\d.,](?:[\\d.,'\u2019\\h]*\\d)?)([eE][+-]?\\d+)?\\h*+\\p{Sc}?+([)-]?)\\h*");
    private static final int MAX_LENGTH = 200;

    private final Pattern digits;

    DecimalMark(char mark, char separator) {
        // The second form of grouping is Indian, as in 12,34,567.
        String group = "[" + separator + "'\u2019\\h]";
        digits = Pattern.compile("(\\d*|[1-9]\\d{0,2}(?:" + group + "\\d{3})+|[1-9]\\d?(?:" + group + "\\d\\d)+" + group
                + "\\d{3})(?:[" + mark + "](\\d+))?");
    }

    @Override
    public @Nullable String read(String value) {
        if (value.length() > MAX_LENGTH || (isPlain(value) && (this == POINT || value.indexOf('.') < 0))) {
            return value;
        }
        Matcher amount = AMOUNT.matcher(value);
        if (!amount.matches()) {
            return value;
        }
        String sign = amount.group(1) + amount.group(2) + amount.group(5);
        if (!(sign.equals("()") || (sign.length() <= 1 && !"(".equals(sign) && !")".equals(sign)))) {
            return value;
        }
        Matcher number = digits.matcher(amount.group(3));
        if (!number.matches()) {
            return (this == POINT ? COMMA : POINT)
                            .digits
                            .matcher(amount.group(3))
                            .matches()
                    ? null
                    : value;
        }
        // Without a fraction, a plus sign may be part of a telephone number.
        StringBuilder result =
                new StringBuilder(sign.isEmpty() ? "" : !sign.equals("+") ? "-" : number.group(2) == null ? "+" : "");
        number.group(1).chars().filter(c -> c >= '0' && c <= '9').forEach(result::appendCodePoint);
        if (number.group(2) != null) {
            result.append('.').append(number.group(2));
        }
        return result.append(amount.group(4) == null ? "" : amount.group(4)).toString();
    }

    /** Returns whether a value has only digits, with at most one point between them. It is faster than a pattern. */
    static boolean isPlain(String value) {
        int point = value.indexOf('.');
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            if ((c < '0' || c > '9') && (i != point || i == 0 || i == value.length() - 1)) {
                return false;
            }
        }
        return true;
    }

    /** Returns the currency symbol in a value, or an empty string. */
    static String currency(String value) {
        for (int i = 0; i < value.length(); i++) {
            if (Character.getType(value.charAt(i)) == Character.CURRENCY_SYMBOL) {
                return value.substring(i, i + 1);
            }
        }
        return "";
    }

    @Override
    public String option() {
        return "decimal=" + name().toLowerCase(Locale.ROOT);
    }
}
