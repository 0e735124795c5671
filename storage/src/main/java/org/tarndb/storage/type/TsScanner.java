package org.tarndb.storage.type;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** A reader for the text forms of {@code tsvector} and {@code tsquery}, and the helpers for their other forms. */
final class TsScanner extends TextScanner {
    private final TypeKind type;

    TsScanner(String text, TypeKind type) {
        super(text, ErrorCode.SYNTAX_ERROR, "syntax error in " + type.sqlName());
        this.type = type;
    }

    void expect(char expected) {
        if (!accept(expected)) {
            throw syntaxError();
        }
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
        return TsVector.weightOf(peek()) < 0 ? -1 : TsVector.weightOf(next());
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
        Utf8.decodeStrictly(ByteBuffer.wrap(lexeme));
        requireValid(lexeme.length > 0);
        return lexeme;
    }

    static void requireValid(boolean valid) {
        if (!valid) {
            throw new TarnException(ErrorCode.INVALID_BINARY_REPRESENTATION, "invalid binary text search value");
        }
    }
}
