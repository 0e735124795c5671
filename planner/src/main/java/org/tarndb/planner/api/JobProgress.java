package org.tarndb.planner.api;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A progress report for a background job. The values match {@code information_schema.tarn_jobs}.
 *
 * @param name the name of the job's index or constraint, or else of its table
 * @param phase the current phase, such as SCANNING or SORTING; DONE, FAILED or CANCELED once the job has ended
 * @param rowsDone the number of rows scanned
 * @param rowsTotal the current number of rows in the table
 * @param rowsPerSecond the recent scan rate, or 0 if unknown
 * @param estimatedEnd the expected end of the scan, or null if unknown
 * @param waitReason the reason for waiting, such as RATE LIMIT, or null if the job is not waiting
 * @param waitsFor the IDs of the transactions that the job is waiting for
 */
public record JobProgress(
        String schema,
        String table,
        String name,
        String phase,
        long rowsDone,
        long rowsTotal,
        long rowsPerSecond,
        @Nullable Instant estimatedEnd,
        @Nullable String waitReason,
        List<String> waitsFor) {
    public JobProgress {
        waitsFor = List.copyOf(waitsFor);
    }

    /** Describes the current work for a progress bar, such as {@code scanning orders_idx}. */
    public String activity() {
        return phase.toLowerCase(Locale.ROOT) + " " + name
                + (waitReason == null ? "" : " (waiting for " + waitReason.toLowerCase(Locale.ROOT) + ")");
    }

    /** Returns the percentage of rows scanned, from 0 to 100. */
    public int percent() {
        return rowsTotal == 0 ? 100 : (int) Math.min(100, rowsDone * 100 / rowsTotal);
    }
}
