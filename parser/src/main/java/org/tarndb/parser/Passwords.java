package org.tarndb.parser;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tarndb.parser.script.Highlighter;

/** Removal of passwords from statement text that is displayed or logged. */
public final class Passwords {
    /** The words that precede a password, in order. Matching words instead of syntax also covers invalid statements. */
    private static final List<String> WORDS =
            List.of("(?i)\\b(create|alter)(\\s++(user|role)\\b|\\s*+(/\\*|--))", "(?i)\\b(password|identified)\\b");

    private static final int MAX_SQL_LENGTH = 4096;

    private Passwords() {}

    /** Returns the text without everything that follows the keyword PASSWORD of CREATE USER or ALTER USER. */
    public static String redact(String sql) {
        String lower = sql.toLowerCase(Locale.ROOT);
        if (!lower.contains("password") && !lower.contains("identified")) {
            return sql;
        }
        int end = 0;
        for (String word : WORDS) {
            Matcher matcher = Pattern.compile(word).matcher(sql);
            if (!matcher.find(end)) {
                return sql;
            }
            end = matcher.end();
        }
        return sql.substring(0, end) + " <redacted>";
    }

    /** Returns the start of a statement on one line, without literals and comments, which may contain secrets. */
    public static String withoutLiterals(String sql) {
        StringBuilder text = new StringBuilder();
        for (Highlighter.Span span : Highlighter.highlight(sql.substring(0, Math.min(sql.length(), MAX_SQL_LENGTH)))) {
            switch (span.kind()) {
                case STRING, NUMBER, ERROR -> text.append('?');
                case COMMENT -> text.append(' ');
                default -> text.append(sql, span.start(), span.end());
            }
        }
        return text.toString().replaceAll("\\s+", " ").strip() + (sql.length() > MAX_SQL_LENGTH ? " ..." : "");
    }

    /** Returns whether a statement mentions a password or a key, so that any of its literals may be a secret. */
    public static boolean mayHaveSecrets(String sql) {
        return Secrets.WORDS.matcher(sql).find();
    }

    private static final class Secrets {
        static final Pattern WORDS = Pattern.compile(
                "(?i)passw|passphrase|identified|secret|crypt|hmac|credential|(api|access|private)_?key|\\bkey\\s*+=?\\s*+['$]");
    }
}
