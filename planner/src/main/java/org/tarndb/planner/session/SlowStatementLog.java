package org.tarndb.planner.session;

import java.util.Locale;
import java.util.function.Supplier;
import org.tarndb.parser.script.Highlighter;
import org.tarndb.planner.api.Result;
import org.tarndb.planner.api.Rows;
import org.tarndb.txn.Database;

/** The measurement of one execution for {@code log_min_duration_statement}. Not thread-safe. */
final class SlowStatementLog {
    static final String SETTING = "log_min_duration_statement";

    private static final System.Logger LOGGER = System.getLogger("org.tarndb.statement");
    private static final int MAX_SQL_LENGTH = 4096;

    private final Database database;
    private final String sql;
    private final long thresholdNanos;
    private final long startNanos;
    private boolean finished;

    private SlowStatementLog(Database database, String sql, long thresholdNanos) {
        this.database = database;
        this.sql = sql;
        this.thresholdNanos = thresholdNanos;
        this.startNanos = database.env().clock().nanoTime();
    }

    /** Runs a statement and logs it if it is slow, even if it fails. A query runs until its rows are read or closed. */
    static Result measure(Database database, String sql, long thresholdNanos, Supplier<Result> execution) {
        SlowStatementLog log = new SlowStatementLog(database, sql, thresholdNanos);
        Rows rows = null;
        try {
            Result result = execution.get();
            rows = result.rows();
            return rows == null ? result : Result.ofRows(new RowsWithCleanup(rows, log::finish, false));
        } finally {
            if (rows == null) {
                log.finish();
            }
        }
    }

    private void finish() {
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
