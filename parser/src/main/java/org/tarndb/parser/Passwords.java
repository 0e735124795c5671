package org.tarndb.parser;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Removal of passwords from statement text that is displayed or logged. */
public final class Passwords {
    /** The words that precede a password, in order. Matching words instead of syntax also covers invalid statements. */
    private static final List<String> WORDS =
            List.of("(?i)\\b(create|alter)(\\s++(user|role)\\b|\\s*+(/\\*|--))", "(?i)\\b(password|identified)\\b");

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
}
