package org.tarndb.planner.session;

import java.util.Locale;
import org.tarndb.parser.Passwords;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.txn.Database;

/** The measurement of one execution for {@code log_min_duration_statement}. Not thread-safe. */
final class SlowStatementLog implements Cancellation.Registration {

    private static final System.Logger LOGGER = System.getLogger("org.tarndb.statement");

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
                            Passwords.withoutLiterals(sql)));
        }
        finished = true;
    }
}
