package org.tarndb.storage.type;

import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** A cursor in the text form of a value, such as an array or a range. Only ASCII characters count as white space. */
public class TextScanner {
    private final String text;
    private final ErrorCode code;
    private final String message;
    private int position;

    /** Creates a scanner whose errors have a code, and a message that is followed by the text. */
    public TextScanner(String text, ErrorCode code, String message) {
        this.text = text;
        this.code = code;
        this.message = message;
    }

    public static boolean isSpace(int c) {
        return c == ' ' || (c >= '\t' && c <= '\r');
    }

    /** Returns the next character, or a space at the end. */
    public char peek() {
        return position < text.length() ? text.charAt(position) : ' ';
    }

    public boolean atEnd() {
        return position == text.length();
    }

    /** Consumes and returns the code points up to the first that fails a test. */
    public String acceptWhile(IntPredicate test) {
        int start = position;
        while (!atEnd() && test.test(text.codePointAt(position))) {
            position = text.offsetByCodePoints(position, 1);
        }
        return text.substring(start, position);
    }

    public boolean atSpace() {
        return isSpace(peek());
    }

    /** Skips white space, and returns whether any text remains. */
    public boolean skipSpaces() {
        while (position < text.length() && atSpace()) {
            position++;
        }
        return position < text.length();
    }

    /** Consumes a character, which must exist. */
    public char next() {
        require(position < text.length(), "Unexpected end of input.");
        return text.charAt(position++);
    }

    /** Consumes the next character if it is the expected one, which must not be a space. */
    public boolean accept(char expected) {
        boolean found = peek() == expected;
        position += found ? 1 : 0;
        return found;
    }

    /** Skips white space, and consumes a token in either case if it follows. */
    public boolean acceptToken(String token) {
        boolean found = skipSpaces() && text.regionMatches(true, position, token, 0, token.length());
        position += found ? token.length() : 0;
        return found;
    }

    /** Consumes a match if one starts here. The matcher must be for the whole text. */
    boolean acceptMatch(Matcher matcher) {
        boolean found = matcher.region(position, text.length()).lookingAt();
        position = found ? matcher.end() : position;
        return found;
    }

    /** Reads a field of a row or a bound of a range, up to one of the delimiters. Returns null if it is omitted. */
    @Nullable
    String field(String delimiters) {
        int start = position;
        StringBuilder content = new StringBuilder();
        for (boolean quoted = false; quoted || delimiters.indexOf(peek()) < 0; ) {
            char c = next();
            if (c != '"' || (quoted && accept('"'))) {
                content.append(c == '\\' ? next() : c);
            } else {
                quoted = !quoted;
            }
        }
        return position == start ? null : content.toString();
    }

    /** Throws a syntax error with a detail message unless a condition holds. */
    public void require(boolean condition, String detail) {
        if (!condition) {
            throw syntaxError().withDetail(detail);
        }
    }

    void requireEnd() {
        require(!skipSpaces(), "Unexpected text after the end of the value.");
    }

    TarnException syntaxError() {
        return new TarnException(code, message + ": " + Casts.quote(text));
    }
}
