package org.tarndb.planner.session;

import java.util.Locale;
import org.tarndb.parser.script.Highlighter;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.txn.Database;

/** The measurement of one execution for {@code log_min_duration_statement}. Not thread-safe. */
final class SlowStatementLog implements Cancellation.Registration {
    static final String SETTING = "log_min_duration_statement";

    private static final System.Logger LOGGER = System.getLogger("org.tarndb.statement");
    private static final int MAX_SQL_LENGTH = 4096;

    private final Database database;
    private final String sql;
    private final long thresholdNanos;
    private final long startNanos;
    private boolean finished;

    SlowStatementLog(Database database, String sql, long thresholdNanos) {
        this.database = database;
        this.sql = sql;
        this.thresholdNanos = thresholdNanos;
        this.startNanos = database.env().clock().nanoTime();
    }

    /** Logs the statement if it was slow. Idempotent. */
    @Override
    public void close() {
        long nanos = database.env().clock().nanoTime() - startNanos;
        if (!finished && nanos >= thresholdNanos) {
            LOGGER.log(
                    System.Logger.Level.WARNING,
                    () -> String.format(
                            Locale.ROOT,
                            "duration: %.3f ms  database: %s  statement: %s",
                            nanos / 1e6,
                            database.name(),
                            redact(sql)));
        }
        finished = true;
    }

    /** Returns the start of a statement on one line, without literals and comments, which may contain secrets. */
    private static String redact(String sql) {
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
}
