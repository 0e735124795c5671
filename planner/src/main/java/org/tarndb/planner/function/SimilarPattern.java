package org.tarndb.planner.function;

import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** The translation of SIMILAR TO patterns (ISO/IEC 9075-2, subclause 8.6) to Java regular expressions. */
final class SimilarPattern {
    private SimilarPattern() {}

    static String toRegex(String pattern, @Nullable String escape) {
        if (escape != null && escape.length() != 1) {
            throw new TarnException(ErrorCode.INVALID_ESCAPE, "invalid escape string \"" + escape + "\"")
                    .withHint("The escape string must be one character.");
        }
        StringBuilder regex = new StringBuilder();
        boolean inBrackets = false;
        for (int i = 0; i < pattern.length(); i++) {
            char c = pattern.charAt(i);
            if (escape != null && c == escape.charAt(0)) {
                if (++i >= pattern.length()) {
                    throw new TarnException(
                            ErrorCode.INVALID_ESCAPE, "pattern \"" + pattern + "\" must not end with escape character");
                }
                regex.append(quote(pattern.charAt(i)));
            } else if (inBrackets) {
                inBrackets = c != ']';
                regex.append(translateBracketElement(pattern, i));
                if (pattern.startsWith("[:", i)) {
                    i = Math.max(i, pattern.indexOf(":]", i) + 1);
                }
            } else {
                inBrackets = c == '[';
                regex.append(translateCharacter(c));
            }
        }
        return regex.toString();
    }

    private static String translateCharacter(char c) {
        return switch (c) {
            case '%' -> ".*";
            case '_' -> ".";
            case '|', '*', '+', '?', '(', ')', '{', '}', '[' -> String.valueOf(c);
            default -> quote(c);
        };
    }

    /** Translates an element of a bracket expression, including named classes such as {@code [:ALPHA:]}. */
    private static String translateBracketElement(String pattern, int index) {
        if (pattern.startsWith("[:", index)) {
            int end = pattern.indexOf(":]", index);
            String name = end < 0 ? "" : pattern.substring(index + 2, end);
            return switch (name.toUpperCase(Locale.ROOT)) {
                case "ALPHA" -> "\\p{IsAlphabetic}";
                case "UPPER" -> "\\p{Lu}";
                case "LOWER" -> "\\p{Ll}";
                case "DIGIT" -> "0-9";
                case "SPACE", "WHITESPACE" -> "\\s";
                case "ALNUM" -> "\\p{IsAlphabetic}0-9";
                default ->
                    throw new TarnException(
                            ErrorCode.INVALID_REGULAR_EXPRESSION,
                            "invalid character class [:" + name + ":] in pattern \"" + pattern + "\"");
            };
        }
        char c = pattern.charAt(index);
        return c == '^' || c == '-' || c == ']' ? String.valueOf(c) : quote(c);
    }

    private static String quote(char c) {
        return Character.isLetterOrDigit(c) || Character.isSurrogate(c) || c == ' ' ? String.valueOf(c) : "\\" + c;
    }
}
