package org.tarndb.planner.function.search;

import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Set;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;

/** The options of {@code ts_headline}, parsed from a list such as {@code MaxWords=10, StartSel="<i>"}. */
public final class HeadlineOptions {
    int maxWords = 35;
    int minWords = 15;
    int shortWord = 3;
    int maxFragments;
    boolean highlightAll;
    byte[] startSel = marker("<b>");
    byte[] stopSel = marker("</b>");
    byte[] fragmentDelimiter = marker(" ... ");

    private final String text;
    private int at;

    public HeadlineOptions(String text) {
        this.text = text;
        while (skip(",")) {
            String name = read("=");
            if (!skip("") || text.charAt(at++) != '=' || !skip("")) {
                throw malformed();
            }
            set(name, read(","));
        }
        if (!highlightAll) {
            require(minWords < maxWords, "MinWords must be less than MaxWords");
            require(minWords > 0, "MinWords must be positive");
            require(shortWord >= 0, "ShortWord must be >= 0");
            require(maxFragments >= 0, "MaxFragments must be >= 0");
        }
    }

    private void set(String name, String value) {
        switch (name.toLowerCase(Locale.ROOT)) {
            case "maxwords" -> maxWords = integer(value);
            case "minwords" -> minWords = integer(value);
            case "shortword" -> shortWord = integer(value);
            case "maxfragments" -> maxFragments = integer(value);
            case "highlightall" ->
                highlightAll = Set.of("1", "on", "t", "true", "y", "yes").contains(value.toLowerCase(Locale.ROOT));
            case "startsel" -> startSel = marker(value);
            case "stopsel" -> stopSel = marker(value);
            case "fragmentdelimiter" -> fragmentDelimiter = marker(value);
            default -> require(false, "unrecognized headline parameter: \"" + name + "\"");
        }
    }

    private static int integer(String value) {
        return ((Long) SqlType.INTEGER.parse(value, ZoneOffset.UTC)).intValue();
    }

    private static byte[] marker(String value) {
        return value.getBytes(StandardCharsets.UTF_8);
    }

    private boolean isAt(String delimiters) {
        return Character.isWhitespace(text.charAt(at)) || delimiters.indexOf(text.charAt(at)) >= 0;
    }

    /** Skips white space and delimiters, and returns whether any text remains. */
    private boolean skip(String delimiters) {
        while (at < text.length() && isAt(delimiters)) {
            at++;
        }
        return at < text.length();
    }

    /** Reads a quoted string, or the text before white space or a delimiter. Only a value can have single quotes. */
    private String read(String delimiter) {
        boolean isValue = delimiter.equals(",");
        at += isValue && text.startsWith("E'", at) ? 1 : 0;
        char first = text.charAt(at++);
        StringBuilder result = new StringBuilder();
        if (first != '"' && !(isValue && first == '\'')) {
            for (result.append(first); at < text.length() && !isAt(delimiter); at++) {
                result.append(text.charAt(at));
            }
            return result.toString();
        }
        while (at < text.length()) {
            char c = text.charAt(at++);
            if ((c == first || (c == '\\' && first == '\'')) && at < text.length() && text.charAt(at) == c) {
                at++;
            } else if (c == first) {
                return result.toString();
            }
            result.append(c);
        }
        throw malformed();
    }

    private TarnException malformed() {
        return new TarnException(ErrorCode.SYNTAX_ERROR, "invalid parameter list format: \"" + text + "\"");
    }

    private static void require(boolean valid, String message) {
        if (!valid) {
            throw new TarnException(ErrorCode.INVALID_PARAMETER_VALUE, message);
        }
    }
}
