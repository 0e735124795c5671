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
                regex.append(quoted(pattern.charAt(i)));
            } else if (inBrackets) {
                inBrackets = c != ']';
                regex.append(bracketed(pattern, i));
                if (pattern.startsWith("[:", i)) {
                    i = Math.max(i, pattern.indexOf(":]", i) + 1);
                }
            } else {
                inBrackets = c == '[';
                regex.append(outside(c));
            }
        }
        return regex.toString();
    }

    private static String outside(char c) {
        return switch (c) {
            case '%' -> ".*";
            case '_' -> ".";
            case '|', '*', '+', '?', '(', ')', '{', '}', '[' -> String.valueOf(c);
            default -> quoted(c);
        };
    }

    /** Translates an element of a bracket expression, including named classes such as {@code [:ALPHA:]}. */
    private static String bracketed(String pattern, int at) {
        if (pattern.startsWith("[:", at)) {
            int end = pattern.indexOf(":]", at);
            String name = end < 0 ? "" : pattern.substring(at + 2, end);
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
        char c = pattern.charAt(at);
        return c == '^' || c == '-' || c == ']' ? String.valueOf(c) : quoted(c);
    }

    private static String quoted(char c) {
        return Character.isLetterOrDigit(c) || Character.isSurrogate(c) || c == ' ' ? String.valueOf(c) : "\\" + c;
    }
}
