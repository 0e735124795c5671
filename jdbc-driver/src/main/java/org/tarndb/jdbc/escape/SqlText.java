package org.tarndb.jdbc.escape;

/** Just enough of SQL's lexical rules to tell what is quoted or a comment. */
final class SqlText {
    private SqlText() {}

    /** Returns the index after the quoted text, comment or single character at {@code start}. */
    static int endOfToken(String sql, int start) {
        char c = sql.charAt(start);
        if (c == '\'' || c == '"') {
            return endOfQuoted(sql, start, c);
        }
        if (sql.startsWith("--", start)) {
            return indexAfter(sql, sql.indexOf('\n', start), 1);
        }
        if (sql.startsWith("/*", start)) {
            return indexAfter(sql, sql.indexOf("*/", start + 2), 2);
        }
        return start + 1;
    }

    /** Treats a doubled quote as two adjacent quoted texts, which is sufficient for skipping them. */
    private static int endOfQuoted(String sql, int start, char quote) {
        return indexAfter(sql, sql.indexOf(quote, start + 1), 1);
    }

    private static int indexAfter(String sql, int found, int length) {
        return found < 0 ? sql.length() : found + length;
    }
}
