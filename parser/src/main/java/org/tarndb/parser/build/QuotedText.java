package org.tarndb.parser.build;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.antlr.v4.runtime.Token;
import org.tarndb.parser.error.ParseException;

/** A decoder for quoted strings and identifiers (PostgreSQL manual, section 4.1). */
final class QuotedText {
    private static final Pattern ESCAPE =
            Pattern.compile("\\\\(?:([0-7]{1,3})|x(\\p{XDigit}{1,2})|u(\\p{XDigit}{4})|U(\\p{XDigit}{8})|([^uU]))");
    private static final Pattern UNICODE_DIGITS = Pattern.compile("\\p{XDigit}{4}|\\+\\p{XDigit}{6}");

    private final Token token;
    private final String text;
    private final StringBuilder value = new StringBuilder();
    private int offset;

    private QuotedText(Token token) {
        this.token = token;
        this.text = token.getText();
    }

    /** Returns the contents of a string or quoted identifier token, with its escapes replaced. */
    static String decode(Token token) {
        String text = token.getText();
        char quote = text.charAt(0);
        boolean isPlain = (quote == '\'' || quote == '"') && text.indexOf(quote, 1) == text.length() - 1;
        return isPlain ? text.substring(1, text.length() - 1) : new QuotedText(token).decode();
    }

    private String decode() {
        switch (text.charAt(0)) {
            case '$' -> {
                int tagLength = text.indexOf('$', 1) + 1;
                value.append(text, tagLength, text.length() - tagLength);
            }
            case 'E', 'e' -> readSegments(1, true);
            case 'N', 'n' -> readSegments(1, false);
            case 'U', 'u' -> {
                readSegments(2, false);
                replaceUnicodeEscapes(offset < text.length() ? text.charAt(text.length() - 2) : '\\');
            }
            default -> readSegments(0, false);
        }
        return value.toString();
    }

    /** Reads quoted segments up to the end of the token or its UESCAPE clause. */
    private void readSegments(int start, boolean escapes) {
        char quote = text.charAt(start);
        offset = start;
        while (offset < text.length() && !Character.isLetter(text.charAt(offset))) {
            char next = text.charAt(offset++);
            if (next == quote) {
                readSegment(quote, escapes);
            } else if (next == '-') {
                while (text.charAt(offset) != '\n' && text.charAt(offset) != '\r') {
                    offset++;
                }
            }
        }
        if (escapes) {
            checkSurrogates();
        }
    }

    private void readSegment(char quote, boolean escapes) {
        while (true) {
            char next = text.charAt(offset);
            if (escapes && next == '\\') {
                readEscapes();
                continue;
            }
            if (next == quote && (++offset == text.length() || text.charAt(offset) != quote)) {
                return;
            }
            value.append(next);
            offset++;
        }
    }

    /** Reads consecutive backslash escapes. Octal and hexadecimal escapes are bytes that must form valid UTF-8. */
    private void readEscapes() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Matcher escape = ESCAPE.matcher(text);
        for (; text.charAt(offset) == '\\'; offset = escape.end()) {
            if (!escape.region(offset, text.length()).lookingAt()) {
                throw error("22025", "invalid Unicode escape");
            }
            if (escape.group(1) != null) {
                bytes.write(Integer.parseInt(escape.group(1), 8));
            } else if (escape.group(2) != null) {
                bytes.write(Integer.parseInt(escape.group(2), 16));
            } else if (escape.group(5) == null) {
                flush(bytes);
                appendCodePoint(escape.group().substring(2));
            } else {
                flush(bytes);
                int control = "bfnrtv".indexOf(escape.group(5));
                value.append(control < 0 ? escape.group(5) : "\b\f\n\r\t\013".substring(control, control + 1));
            }
        }
        flush(bytes);
    }

    private void flush(ByteArrayOutputStream bytes) {
        String decoded = bytes.toString(StandardCharsets.UTF_8);
        if (decoded.indexOf(0) >= 0 || !Arrays.equals(decoded.getBytes(StandardCharsets.UTF_8), bytes.toByteArray())) {
            throw error("22021", "invalid byte sequence for encoding \"UTF8\"");
        }
        value.append(decoded);
        bytes.reset();
    }

    private void replaceUnicodeEscapes(char escape) {
        if (escape == '+' || Character.digit(escape, 16) >= 0 || Character.isWhitespace(escape)) {
            throw error("42601", "invalid Unicode escape character");
        }
        String raw = value.toString();
        value.setLength(0);
        Matcher digits = UNICODE_DIGITS.matcher(raw);
        int next = 0;
        while (next < raw.length()) {
            char c = raw.charAt(next++);
            if (c != escape) {
                value.append(c);
            } else if (next < raw.length() && raw.charAt(next) == escape) {
                value.append(raw.charAt(next++));
            } else if (digits.region(next, raw.length()).lookingAt()) {
                appendCodePoint(digits.group());
                next = digits.end();
            } else {
                throw error("42601", "invalid Unicode escape");
            }
        }
        checkSurrogates();
    }

    private void appendCodePoint(String hex) {
        long codePoint = Long.parseLong(hex, 16);
        if (codePoint == 0 || codePoint > Character.MAX_CODE_POINT) {
            throw error("42601", "invalid Unicode escape value");
        }
        value.appendCodePoint((int) codePoint);
    }

    private void checkSurrogates() {
        if (value.codePoints().anyMatch(codePoint -> Character.getType(codePoint) == Character.SURROGATE)) {
            throw error("42601", "invalid Unicode surrogate pair");
        }
    }

    private ParseException error(String sqlState, String message) {
        return ParseException.of(sqlState, new SourceText(token.getInputStream().toString()).position(token), message);
    }
}
