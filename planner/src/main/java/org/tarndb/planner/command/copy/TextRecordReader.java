package org.tarndb.planner.command.copy;

import java.io.IOException;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tarndb.storage.type.Utf8;

/** A reader for PostgreSQL's text format, in which a backslash escapes special characters. */
final class TextRecordReader extends RecordReader {
    /** The letters that follow a backslash to represent the corresponding {@link #CONTROLS}. */
    static final String LETTERS = "bfnrtv";

    static final String CONTROLS = "\b\f\n\r\t\013";

    /** A run of octal or hexadecimal bytes, which may form multibyte characters, or one escaped character. */
    private static final Pattern ESCAPE =
            Pattern.compile("((?:\\\\[0-7]{1,3}|\\\\x\\p{XDigit}{1,2})++)|\\\\(.?)", Pattern.DOTALL);

    private final Reader input;
    private final char[] buffer = new char[8192];
    private final StringBuilder raw = new StringBuilder();
    private int position;
    private int limit;
    private long line;
    private long nextLine = 1;

    TextRecordReader(Reader input, CopyOptions options) {
        super(options);
        this.input = input;
    }

    @Override
    long line() {
        return line;
    }

    @Override
    boolean read() throws IOException {
        line = nextLine++;
        if (peek() < 0) {
            return false;
        }
        int end = readField();
        if (end != options.delimiter && "\\.".contentEquals(raw)) {
            return false;
        }
        addField();
        while (end == options.delimiter) {
            end = readField();
            addField();
        }
        if (end == '\r' && peek() == '\n') {
            position++;
        }
        return true;
    }

    /** Reads a field without decoding it. Returns the character that ends it, or -1. */
    private int readField() throws IOException {
        raw.setLength(0);
        boolean escaped = false;
        for (int c; (c = peek()) >= 0; ) {
            position++;
            if (!escaped && (c == options.delimiter || c == '\n' || c == '\r')) {
                return c;
            }
            if (raw.length() == MAX_FIELD_CHARS) {
                throw badFormat("field is longer than " + MAX_FIELD_CHARS + " characters");
            }
            nextLine += c == '\n' ? 1 : 0;
            escaped = !escaped && c == '\\';
            raw.append((char) c);
        }
        return -1;
    }

    private int peek() throws IOException {
        while (position == limit) {
            position = 0;
            limit = input.read(buffer);
        }
        return limit < 0 ? -1 : buffer[position];
    }

    private void addField() {
        String text = raw.toString();
        if (text.equals(options.nullText)) {
            add(null, false);
        } else {
            add(
                    text.indexOf('\\') < 0
                            ? text
                            : ESCAPE.matcher(text).replaceAll(match -> Matcher.quoteReplacement(unescape(match))),
                    text.equals(options.defaultText));
        }
    }

    private static String unescape(MatchResult match) {
        if (match.group(1) != null) {
            return decodeBytes(match.group().substring(1).split("\\\\", -1));
        }
        String character = match.group().substring(1);
        if (character.equals(".")) {
            throw badFormat("end-of-copy marker is not alone on its line");
        }
        int control = character.isEmpty() ? -1 : LETTERS.indexOf(character);
        return control < 0 ? character : CONTROLS.substring(control, control + 1);
    }

    private static String decodeBytes(String[] numbers) {
        ByteBuffer bytes = ByteBuffer.allocate(numbers.length);
        for (String number : numbers) {
            bytes.put((byte)
                    (number.startsWith("x") ? Integer.parseInt(number.substring(1), 16) : Integer.parseInt(number, 8)));
        }
        return Utf8.decodeStrictly(bytes.flip());
    }
}
