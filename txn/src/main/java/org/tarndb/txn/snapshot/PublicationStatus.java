package org.tarndb.txn.snapshot;

import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.PublicationDef;
import org.tarndb.storage.error.TarnException;

/**
 * The status of a publication: a row of {@code information_schema.tarn_publications}.
 *
 * @param last the last successful run since the database was opened, or null
 * @param failures the number of consecutive failures
 * @param error the most recent of these failures, or null
 * @param warnings the number of warnings since the database was opened
 * @param due the approximate time of the next run, or null while publishing or paused
 */
public record PublicationStatus(
        PublicationDef definition,
        State state,
        @Nullable LastRun last,
        int failures,
        @Nullable TarnException error,
        long warnings,
        @Nullable String lastWarning,
        @Nullable Instant due) {
    /** The current activity of a publication. */
    public enum State {
        WAITING,
        PUBLISHING,
        /** Backing off after a failure. */
        RETRYING,
        PAUSED,
        /** Dropped, but still deleting its manifest store rows. */
        DROPPING
    }

    /**
     * The statistics of a successful run.
     *
     * @param csn the CSN of the published database version
     * @param files the number of files written
     * @param rows the total number of rows in the published tables
     * @param bytes the number of bytes written
     */
    public record LastRun(Instant time, long csn, long files, long rows, long bytes) {}
}
