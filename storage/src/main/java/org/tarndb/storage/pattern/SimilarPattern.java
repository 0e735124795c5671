package org.tarndb.storage.pattern;

import java.util.List;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** The translation of SIMILAR TO patterns to regular expressions. */
public final class SimilarPattern {
    /** The translations of the two escaped quotes that enclose the result of SUBSTRING. */
    private static final List<String> SEPARATORS = List.of("){1,1}?(", "){1,1}(?:");

    private SimilarPattern() {}

    /** Translates a pattern. {@code escape} is a code point, or -1 for none. */
    public static String toRegex(String pattern, int escape) {
        RegexParser.checkSize(pattern.length());
        StringBuilder regex = new StringBuilder("^(?:");
        int separators = 0;
        int listStart = -1;
        boolean escaped = false;
        for (int c : pattern.codePoints().toArray()) {
            if (escaped) {
                regex.append(c == '"' && listStart < 0 ? separator(separators++) : "\\" + Character.toString(c));
                escaped = false;
            } else if (c == escape) {
                escaped = true;
            } else if (listStart >= 0) {
                listStart = c == ']' && isComplete(regex.substring(listStart)) ? -1 : listStart;
                regex.append(c == '\\' ? "\\" : "").appendCodePoint(c);
            } else {
                listStart = c == '[' ? regex.length() + 1 : -1;
                regex.append(translate(c));
            }
        }
        return regex.append(")$").toString();
    }

    /** Returns whether a bracket would end a list, rather than be its first member or end a class like [:alpha:]. */
    private static boolean isComplete(String list) {
        return !list.isEmpty() && !list.equals("^") && list.lastIndexOf("[:") <= list.lastIndexOf(":]");
    }

    private static String separator(int index) {
        if (index >= SEPARATORS.size()) {
            throw new TarnException(
                    ErrorCode.INVALID_USE_OF_ESCAPE_CHARACTER,
                    "SQL regular expression may not contain more than two escape-double-quote separators");
        }
        return SEPARATORS.get(index);
    }

    private static String translate(int c) {
        return switch (c) {
            case '%' -> ".*";
            case '_' -> ".";
            case '(' -> "(?:";
            case '\\', '.', '^', '$' -> "\\" + (char) c;
            default -> Character.toString(c);
        };
    }
}
