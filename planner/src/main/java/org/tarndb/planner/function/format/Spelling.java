package org.tarndb.planner.function.format;

import java.util.List;
import java.util.Locale;

/** Ordinals, Roman numerals, padding and letter case in formatted output. */
final class Spelling {
    static final int MAX_ROMAN = 3999;

    private static final List<String> ROMAN_DIGITS =
            List.of("M", "CM", "D", "CD", "C", "XC", "L", "XL", "X", "IX", "V", "IV", "I");
    private static final int[] ROMAN_VALUES = {1000, 900, 500, 400, 100, 90, 50, 40, 10, 9, 5, 4, 1};

    private Spelling() {}

    static String roman(int number) {
        StringBuilder text = new StringBuilder();
        int rest = number;
        for (int i = 0; i < ROMAN_VALUES.length; i++) {
            text.append(ROMAN_DIGITS.get(i).repeat(rest / ROMAN_VALUES[i]));
            rest %= ROMAN_VALUES[i];
        }
        return text.toString();
    }

    static String ordinalSuffix(String digits) {
        boolean teen = digits.startsWith("1", digits.length() - 2);
        return switch (teen ? '0' : digits.charAt(digits.length() - 1)) {
            case '1' -> "ST";
            case '2' -> "ND";
            case '3' -> "RD";
            default -> "TH";
        };
    }

    /** Converts an upper-case word to the case of a keyword such as MONTH, Month or month. */
    static String inCaseOf(String keyword, String word) {
        int capitals = Character.isLowerCase(keyword.charAt(0))
                ? 0
                : Character.isLowerCase(keyword.charAt(1)) ? 1 : word.length();
        return word.substring(0, capitals) + word.substring(capitals).toLowerCase(Locale.ROOT);
    }

    static String zeroPadded(long number, int width) {
        String digits = Long.toString(Math.abs(number));
        return (number < 0 ? "-" : "") + "0".repeat(Math.max(0, width - digits.length())) + digits;
    }
}
