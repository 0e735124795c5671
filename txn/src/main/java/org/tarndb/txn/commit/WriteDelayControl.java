package org.tarndb.txn.commit;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.tarndb.storage.env.Signal;

/** The {@linkplain WriteDelay delays} that one job or migration imposes while it catches up. Not thread-safe. */
public final class WriteDelayControl {
    /** The delay below which a suspended one is not resumed. */
    private static final long MIN_RESUMED_NANOS = 1_000;

    private final CommitPipeline pipeline;
    private final long maxNanosPerRow;
    private List<WriteDelay> delays = List.of();
    private long nanosPerRow;

    public WriteDelayControl(CommitPipeline pipeline, long maxNanosPerRow) {
        this.pipeline = pipeline;
        this.maxNanosPerRow = maxNanosPerRow;
    }

    /** Creates the control for a backfill, whose rounds cost more for each row than those of an index build. */
    public static WriteDelayControl forBackfill(CommitPipeline pipeline) {
        return new WriteDelayControl(pipeline, TimeUnit.MILLISECONDS.toNanos(10));
    }

    /** Delays each row by twice its share of a slow round, and by at least four times as much as before. */
    public void increase(Collection<Long> tableIds, long roundNanos, long changedRows) {
        impose(tableIds, Math.max(2 * roundNanos / Math.max(1, changedRows), 4 * nanosPerRow));
    }

    /** Imposes half of a suspended delay, which therefore fades unless it is increased again. */
    public void resume(Collection<Long> tableIds) {
        if (nanosPerRow >= MIN_RESUMED_NANOS) {
            impose(tableIds, nanosPerRow / 2);
        }
    }

    private void impose(Collection<Long> tableIds, long nanos) {
        nanosPerRow = Math.min(maxNanosPerRow, nanos);
        Signal lifted = isImposed() ? delays.get(0).lifted() : new Signal();
        pipeline.writeDelays().removeAll(delays);
        delays = tableIds.stream()
                .map(id -> new WriteDelay(id, nanosPerRow, lifted))
                .toList();
        pipeline.writeDelays().addAll(delays);
    }

    public boolean isImposed() {
        return !delays.isEmpty();
    }

    /** Removes the delays, if any, and ends the waits for them. */
    public void lift() {
        suspend();
        nanosPerRow = 0;
    }

    /** Lifts the delays, but keeps their length for {@link #resume}. */
    public void suspend() {
        if (isImposed()) {
            pipeline.writeDelays().removeAll(delays);
            delays.get(0).lifted().set();
            delays = List.of();
        }
    }
}
