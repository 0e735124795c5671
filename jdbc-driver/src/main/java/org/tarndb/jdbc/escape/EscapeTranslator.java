package org.tarndb.jdbc.escape;

import java.util.Locale;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * A translator from JDBC escape syntax (JDBC 4.3, section 13.4 and appendix C) to SQL. Quoted text and comments are
 * left unchanged.
 */
public final class EscapeTranslator {
    private static final int END_OF_INPUT = -1;

    private final String sql;
    private final StringBuilder out;
    private int position;

    private EscapeTranslator(String sql) {
        this.sql = sql;
        this.out = new StringBuilder(sql.length() + 16);
    }

    /**
     * Returns the SQL with all escapes translated.
     *
     * @throws TarnException if an escape is unknown, unterminated or a procedure call
     */
    public static String translate(String sql) {
        return sql.indexOf('{') < 0 ? sql : new EscapeTranslator(sql).run();
    }

    private String run() {
        copyUntil(END_OF_INPUT);
        return out.toString();
    }

    /** Translates the input up to the closing character, which is consumed but not copied. */
    private void copyUntil(int closing) {
        while (position < sql.length()) {
            char c = sql.charAt(position);
            if (c == closing) {
                position++;
                return;
            }
            if (c == '{') {
                translateEscape();
            } else {
                int end = SqlText.endOfToken(sql, position);
                out.append(sql, position, end);
                position = end;
            }
        }
        if (closing != END_OF_INPUT) {
            throw error(ErrorCode.SYNTAX_ERROR, "unterminated JDBC escape", sql.length());
        }
    }

    private void translateEscape() {
        int start = position++;
        skipSpaces();
        int wordStart = position;
        while (position < sql.length()
                && (Character.isLetter(sql.charAt(position)) || "?=".indexOf(sql.charAt(position)) >= 0)) {
            position++;
        }
        String word = sql.substring(wordStart, position).toLowerCase(Locale.ROOT);
        int outStart = out.length();
        switch (word) {
            case "d" -> translateLiteral("DATE");
            case "t" -> translateLiteral("TIME");
            case "ts" -> translateLiteral("TIMESTAMP");
            case "oj" -> copyUntil('}');
            case "escape" -> translateLiteral("ESCAPE");
            case "limit" -> {
                out.append("LIMIT");
                copyUntil('}');
            }
            case "fn" -> {
                copyUntil('}');
                EscapedFunction.rewrite(out, outStart);
            }
            case "call", "?=call", "?" ->
                throw error(ErrorCode.FEATURE_NOT_SUPPORTED, "stored procedures are not supported", start);
            default -> throw error(ErrorCode.SYNTAX_ERROR, "unrecognized JDBC escape \"" + word + "\"", start);
        }
    }

    private void translateLiteral(String keyword) {
        out.append(keyword).append(' ');
        skipSpaces();
        copyUntil('}');
    }

    private void skipSpaces() {
        while (position < sql.length() && Character.isWhitespace(sql.charAt(position))) {
            position++;
        }
    }

    private TarnException error(ErrorCode code, String message, int offset) {
        int line = 1;
        int column = 1;
        for (int i = 0; i < offset; i++) {
            boolean newLine = sql.charAt(i) == '\n';
            line += newLine ? 1 : 0;
            column = newLine ? 1 : column + 1;
        }
        return new TarnException(code, message).withPosition(line, column);
    }
}
