package org.tarndb.storage.type;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** A reader for the text forms of {@code tsvector} and {@code tsquery}, and the helpers for their other forms. */
final class TsScanner {
    private final String text;
    private final TypeKind type;
    private int at;

    TsScanner(String text, TypeKind type) {
        this.text = text;
        this.type = type;
    }

    /** Returns the next character, or a space at the end. */
    char peek() {
        return at < text.length() ? text.charAt(at) : ' ';
    }

    boolean atSpace() {
        return Character.isWhitespace(peek());
    }

    /** Skips white space, and returns whether any text remains. */
    boolean skipSpaces() {
        while (at < text.length() && atSpace()) {
            at++;
        }
        return at < text.length();
    }

    boolean accept(char expected) {
        boolean found = peek() == expected;
        at += found ? 1 : 0;
        return found;
    }

    void expect(char expected) {
        if (!accept(expected)) {
            throw syntaxError();
        }
    }

    private char next() {
        if (at == text.length()) {
            throw syntaxError();
        }
        return text.charAt(at++);
    }

    boolean atDigit() {
        return peek() >= '0' && peek() <= '9';
    }

    /** Reads digits. A number that is too large becomes the largest {@code int}. */
    int number() {
        if (!atDigit()) {
            throw syntaxError();
        }
        long number = 0;
        while (atDigit()) {
            number = Math.min(number * 10 + next() - '0', Integer.MAX_VALUE);
        }
        return (int) number;
    }

    /** Reads the letter of a weight, or returns -1. */
    int weight() {
        int weight = TsVector.weightOf(peek());
        at += weight < 0 ? 0 : 1;
        return weight;
    }

    /** Reads a quoted or unquoted lexeme. */
    String word() {
        StringBuilder word = new StringBuilder();
        if (accept('\'')) {
            for (char c = next(); c != '\'' || accept('\''); c = next()) {
                word.append(c == '\\' ? next() : c);
            }
        } else {
            while (!atSpace()
                    && (peek() != ':' || word.isEmpty())
                    && (type == TypeKind.TSVECTOR || "!&|()<".indexOf(peek()) < 0)) {
                accept('\\');
                word.append(next());
            }
        }
        if (word.isEmpty() || word.indexOf("\0") >= 0) {
            throw syntaxError();
        }
        return word.toString();
    }

    TarnException syntaxError() {
        return new TarnException(
                ErrorCode.SYNTAX_ERROR, "syntax error in " + type.sqlName() + ": " + Casts.quote(text));
    }

    static void appendQuoted(StringBuilder out, String lexeme) {
        out.append('\'').append(lexeme.replace("\\", "\\\\").replace("'", "''")).append('\'');
    }

    /** Writes the low bytes of a number, the most significant first. */
    static void write(ByteArrayOutputStream out, int number, int bytes) {
        for (int i = bytes - 1; i >= 0; i--) {
            out.write(number >> (Byte.SIZE * i));
        }
    }

    /** Reads a lexeme in UTF-8 that ends with a zero byte. */
    static byte[] readTerminated(ByteBuffer data) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (byte b = data.get(); b != 0; b = data.get()) {
            out.write(b);
        }
        byte[] lexeme = out.toByteArray();
        try {
            StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(lexeme));
        } catch (CharacterCodingException e) {
            throw new TarnException(
                    ErrorCode.CHARACTER_NOT_IN_REPERTOIRE, "invalid byte sequence for encoding \"UTF8\"", e);
        }
        require(lexeme.length > 0);
        return lexeme;
    }

    static void require(boolean valid) {
        if (!valid) {
            throw new TarnException(ErrorCode.INVALID_BINARY_REPRESENTATION, "invalid binary text search value");
        }
    }
}
