package org.tarndb.txn.commit;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.tarndb.storage.env.Signal;

/** The {@linkplain WriteDelay delays} that one job or migration imposes while it catches up. Not thread-safe. */
public final class WriteDelayControl {
    private final CommitPipeline pipeline;
    private final long maxNanosPerRow;
    private List<WriteDelay> delays = List.of();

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
        WriteDelay previous = isImposed() ? delays.get(0) : null;
        long nanos =
                Math.max(2 * roundNanos / Math.max(1, changedRows), previous == null ? 0 : 4 * previous.nanosPerRow());
        Signal lifted = previous == null ? new Signal() : previous.lifted();
        pipeline.writeDelays().removeAll(delays);
        delays = tableIds.stream()
                .map(id -> new WriteDelay(id, Math.min(maxNanosPerRow, nanos), lifted))
                .toList();
        pipeline.writeDelays().addAll(delays);
    }

    public boolean isImposed() {
        return !delays.isEmpty();
    }

    /** Removes the delays, if any, and ends the waits for them. */
    public void lift() {
        if (isImposed()) {
            pipeline.writeDelays().removeAll(delays);
            delays.get(0).lifted().set();
            delays = List.of();
        }
    }
}
