package org.tarndb.txn.job;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.tarndb.storage.catalog.IndexOption;
import org.tarndb.storage.env.Workers;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * The user-defined settings of one job. The catalog stores them as index options until the job ends.
 *
 * @param maxRowsPerSecond the maximum number of rows scanned in any one-second window, or 0 for no limit
 * @param memoryBytes the sort memory, or 0 for the database default
 * @param paused whether the job was paused with {@code ALTER JOB ... PAUSE}
 * @param maxWorkers the limit on workers of the session that started the job
 */
public record JobSettings(long maxRowsPerSecond, long memoryBytes, boolean paused, int maxWorkers) {
    public static final JobSettings DEFAULT = new JobSettings(0, 0, false);

    // Internal options that the WITH clause does not accept.
    private static final String PAUSED = "PAUSED";
    private static final String WORKERS = "WORKERS";

    /** Creates settings without a limit on workers. */
    public JobSettings(long maxRowsPerSecond, long memoryBytes, boolean paused) {
        this(maxRowsPerSecond, memoryBytes, paused, Workers.ALL);
    }

    /** Parses index options that have already been validated. */
    static JobSettings of(Map<String, String> options) {
        return new JobSettings(
                Long.parseLong(options.getOrDefault(IndexOption.MAX_ROWS_PER_SECOND.name(), "0")),
                Long.parseLong(options.getOrDefault(IndexOption.MEMORY.name(), "0")),
                options.containsKey(PAUSED),
                Integer.parseInt(options.getOrDefault(WORKERS, String.valueOf(Workers.ALL))));
    }

    /** Returns the settings as index options, omitting defaults. */
    public SortedMap<String, String> toOptions() {
        SortedMap<String, String> options = new TreeMap<>();
        if (maxRowsPerSecond != 0) {
            options.put(IndexOption.MAX_ROWS_PER_SECOND.name(), String.valueOf(maxRowsPerSecond));
        }
        if (memoryBytes != 0) {
            options.put(IndexOption.MEMORY.name(), String.valueOf(memoryBytes));
        }
        if (paused) {
            options.put(PAUSED, "TRUE");
        }
        if (maxWorkers != Workers.ALL) {
            options.put(WORKERS, String.valueOf(maxWorkers));
        }
        return options;
    }

    /** Returns these settings, or throws FEATURE_NOT_SUPPORTED if a kind of job would ignore one. */
    JobSettings requireSupportedBy(JobKind kind) {
        if (memoryBytes != 0 && kind.runsStatement()) {
            throw new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, "option \"memory\" is not supported for " + kind)
                    .withHint("Set work_mem before starting the job.");
        }
        return this;
    }

    public JobSettings withMaxRowsPerSecond(long limit) {
        return new JobSettings(limit, memoryBytes, paused, maxWorkers);
    }

    public JobSettings withMemoryBytes(long bytes) {
        return new JobSettings(maxRowsPerSecond, bytes, paused, maxWorkers);
    }

    public JobSettings withMaxWorkers(int limit) {
        return new JobSettings(maxRowsPerSecond, memoryBytes, paused, limit);
    }

    /** Returns the stored options of a job after it has been paused. */
    public static SortedMap<String, String> pause(Map<String, String> options) {
        return of(options).withPaused(true).toOptions();
    }

    /** Returns the stored options of a job without those that a {@code WITH} clause cannot express. */
    public static SortedMap<String, String> resume(Map<String, String> options) {
        return of(options).withPaused(false).withMaxWorkers(Workers.ALL).toOptions();
    }

    public JobSettings withPaused(boolean isPaused) {
        return new JobSettings(maxRowsPerSecond, memoryBytes, isPaused, maxWorkers);
    }
}
