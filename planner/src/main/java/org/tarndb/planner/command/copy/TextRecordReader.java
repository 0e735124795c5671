package org.tarndb.planner.command.copy;

import java.io.IOException;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tarndb.storage.type.Utf8;

/** A reader for PostgreSQL's text format, in which a backslash escapes special characters. */
final class TextRecordReader extends LineRecordReader {
    /** The letters that follow a backslash to represent the corresponding {@link #CONTROLS}. */
    static final String LETTERS = "bfnrtv";

    static final String CONTROLS = "\b\f\n\r\t\013";

    /** A run of octal or hexadecimal bytes, which may form multibyte characters, or one escaped character. */
    private static final Pattern ESCAPE =
            Pattern.compile("((?:\\\\[0-7]{1,3}|\\\\x\\p{XDigit}{1,2})++)|\\\\(.?)", Pattern.DOTALL);

    TextRecordReader(Reader input, CopyOptions options) {
        super(input, options, '\\');
    }

    @Override
    boolean isEndMarker(String text) {
        return "\\.".equals(text);
    }

    @Override
    int readField() throws IOException {
        field.setLength(0);
        boolean escaped = false;
        int c;
        while ((c = take()) >= 0 && (escaped || !endsField(c))) {
            escaped = !escaped && c == '\\';
            append(c);
        }
        return c;
    }

    @Override
    void addField(int index, String text, boolean isPlain) {
        if (text.equals(options.nullText)) {
            add(null, false);
        } else {
            add(
                    isPlain || text.indexOf('\\') < 0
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
