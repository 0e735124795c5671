package org.tarndb.txn.job;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Authorizer;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.job.JobWait.Reason;

/**
 * The status of a job at one point in time: a row of {@code information_schema.tarn_jobs}.
 *
 * @param indexId the ID of the job: that of its index, foreign key or table change, or a new one for a refresh
 * @param phase the current phase; {@code PAUSED} as soon as a pause is requested
 * @param metrics progress and performance counters
 * @param waitReason the reason for waiting, or null if the job is not waiting
 * @param blockers the IDs of the awaited transactions in commit order; if only internal commits are pending, the
 *     resource that they wait for, such as {@code JOURNAL}
 * @param failure the error of a failed or canceled job, otherwise null
 * @param userId the user as whom the job runs a statement, or null if it runs as the table's owner
 */
public record JobStatus(
        long indexId,
        String name,
        long tableId,
        ObjectName table,
        JobKind kind,
        boolean unique,
        JobPhase phase,
        Metrics metrics,
        @Nullable Reason waitReason,
        List<String> blockers,
        JobSettings settings,
        @Nullable TarnException failure,
        @Nullable Long userId) {
    /**
     * Progress and performance counters.
     *
     * @param rowsDone the number of rows scanned
     * @param rowsTotal the number of rows in the table version being scanned, which stays constant during a step; after
     *     the job ends, the table's row count at that time
     * @param rowsPerSecond the recent scan rate, or the overall rate after the job ends; 0 if unknown
     * @param started when the job started, or resumed after the database was reopened
     * @param estimatedEnd when the scan will finish at the current rate, or null if unknown
     * @param ended when the job ended, or null if it is running
     * @param restarts how often a step or the activation was retried
     * @param spilledBytes the number of bytes that sorts wrote to temporary files
     * @param rounds the number of catch-up rounds
     * @param latchSharePercent the highest percentage of a round for which the job held the commit latch
     * @param latchHolds how often the job held the commit latch
     * @param latchP99Nanos the 99th percentile of the hold times, overestimated by at most 12.5%
     * @param longestLatchNanos the longest hold time
     */
    public record Metrics(
            long rowsDone,
            long rowsTotal,
            long rowsPerSecond,
            Instant started,
            @Nullable Instant estimatedEnd,
            @Nullable Instant ended,
            int restarts,
            long spilledBytes,
            int rounds,
            int latchSharePercent,
            long latchHolds,
            long latchP99Nanos,
            long longestLatchNanos) {}

    public JobStatus {
        blockers = List.copyOf(blockers);
    }

    /** Returns whether a user may see the values in the job's error, which can come from any table that it reads. */
    public boolean showsErrorTo(Authorizer user) {
        return kind == JobKind.REFRESH
                ? user.owns(user.catalog().addressOfTable(tableId))
                : user.seesValuesInErrors(tableId) && (userId == null || user.inherits(userId));
    }

    public long rowsDone() {
        return metrics.rowsDone;
    }

    public long rowsTotal() {
        return metrics.rowsTotal;
    }

    public boolean isEnded() {
        return metrics.ended != null;
    }

    /** Returns the message of {@link #failure}, or null if there is none. */
    public @Nullable String error() {
        return failure == null ? null : failure.getMessage();
    }
}
