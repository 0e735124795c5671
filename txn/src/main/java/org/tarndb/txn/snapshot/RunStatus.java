package org.tarndb.txn.snapshot;

import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.error.TarnException;

/**
 * The progress of one table in one run: a row of {@code information_schema.tarn_publication_runs}.
 *
 * @param runId an ID shared by the tables that are published together
 * @param publication the publication name, or null for a PUBLISH statement
 * @param location the table's location, or the parent location of several tables
 * @param rowsDone the rows processed in the current phase
 * @param rowsTotal the total rows of the current phase, or -1 if unknown
 * @param rowsPerSecond the recent rate, or the average of a finished run; 0 if unknown
 * @param restarts the number of restarts caused by commit conflicts
 * @param estimatedEnd the estimated end of the current phase, or null if unknown
 * @param ended the end time, or null while the run is active
 * @param failure the error of a failed or canceled run, otherwise null
 */
public record RunStatus(
        long runId,
        @Nullable String publication,
        ObjectName table,
        String location,
        PublishPhase phase,
        long rowsDone,
        long rowsTotal,
        long rowsPerSecond,
        long bytesWritten,
        int restarts,
        Instant started,
        @Nullable Instant estimatedEnd,
        @Nullable Instant ended,
        @Nullable TarnException failure) {
    /** The value of {@code rowsTotal} when the total is not known. */
    public static final long UNKNOWN = -1;
}
