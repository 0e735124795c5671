package org.tarndb.replication;

import java.util.concurrent.CompletableFuture;
import org.apache.ratis.server.raftlog.RaftLog;
import org.tarndb.storage.error.TarnException;

/**
 * The detector of a disk that hangs or keeps failing. It counts ticks instead of time, so a pause of the whole process
 * is not a stall. Only {@link #problem} is thread-safe.
 */
final class DiskMonitor {
    private static final int STALL_TIMEOUTS = 5;

    private final NodeContext context;
    private final RaftLog log;
    private final Watermark watermark;
    private final long ticksPerTimeout;

    private CompletableFuture<Void> probe = CompletableFuture.completedFuture(null);
    private long ticks;
    private long flushedIndex;
    private long appliedIndex;

    // The last tick at which each kind of work was idle or made progress.
    private long flushTick;
    private long applyTick;
    private long probeTick;
    private long checkpointTick;

    private volatile String problem = "";

    DiskMonitor(NodeContext context, RaftLog log, Watermark watermark) {
        this.context = context;
        this.log = log;
        this.watermark = watermark;
        this.ticksPerTimeout =
                Math.max(1, context.config().options.electionTimeout().toMillis() / RatisLog.TICK_MILLIS);
    }

    /** Returns why this node should not lead, or empty text. */
    String problem() {
        return problem;
    }

    void tick(boolean leader) {
        ticks++;
        if (flushedIndex != log.getFlushIndex() || flushedIndex >= log.getNextIndex() - 1) {
            flushedIndex = log.getFlushIndex();
            flushTick = ticks;
        }
        if (appliedIndex != context.replica().appliedIndex() || appliedIndex >= log.getLastCommittedIndex()) {
            appliedIndex = context.replica().appliedIndex();
            applyTick = ticks;
        }
        if (probe.isDone()) {
            probeTick = ticks;
            // Writers that hang in a read never reach the log.
            if (leader && ticks % ticksPerTimeout == 0) {
                probe = CompletableFuture.runAsync(watermark::rewrite, context.executor());
            }
        }
        TarnException error = context.replica().checkpointError();
        if (error == null) {
            checkpointTick = ticks;
        }
        long oldest = ticks - STALL_TIMEOUTS * ticksPerTimeout;
        if (Math.min(flushTick, probeTick) < oldest) {
            problem = "a write to the disk has not completed";
        } else if (error != null && checkpointTick < oldest) {
            problem = error.primaryMessage();
        } else {
            problem = applyTick < oldest ? "applying log entry " + (appliedIndex + 1) + " has not completed" : "";
        }
    }
}
