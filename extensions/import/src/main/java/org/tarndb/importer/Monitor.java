package org.tarndb.importer;

import java.sql.SQLException;
import java.sql.Statement;
import java.util.Locale;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.tarndb.jdbc.error.SqlErrors;
import org.tarndb.storage.error.ErrorCode;

/** The progress reports and the cancellation of an import. */
final class Monitor {
    private static final long REPORT_INTERVAL_NANOS = 2_000_000_000L;

    private Consumer<String> listener = message -> {};
    private long lastReportNanos = System.nanoTime();
    private volatile boolean canceled;
    private volatile @Nullable Statement running;

    void setListener(Consumer<String> listener) {
        this.listener = listener;
    }

    void report(String message) {
        lastReportNanos = System.nanoTime();
        listener.accept(message);
    }

    /** Checks for cancellation, and reports the work if the last report is some time ago. */
    void working(String work, long rows) throws SQLException {
        check();
        if (System.nanoTime() - lastReportNanos > REPORT_INTERVAL_NANOS) {
            report(rows == 0 ? work : String.format(Locale.ROOT, "%s: %,d rows", work, rows));
        }
    }

    /** Registers the statement that {@link #cancel} stops. */
    Statement watch(Statement statement) throws SQLException {
        running = statement;
        check();
        return statement;
    }

    void check() throws SQLException {
        if (canceled || Thread.currentThread().isInterrupted()) {
            throw SqlErrors.of(ErrorCode.QUERY_CANCELED, "the import was canceled");
        }
    }

    void cancel() {
        canceled = true;
        stop(running);
    }

    static void stop(@Nullable Statement statement) {
        try {
            if (statement != null && !statement.isClosed()) {
                statement.cancel();
            }
        } catch (SQLException e) {
            // The statement has ended meanwhile.
        }
    }
}
