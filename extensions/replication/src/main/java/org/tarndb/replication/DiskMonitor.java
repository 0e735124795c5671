package org.tarndb.replication;

import java.util.concurrent.CompletableFuture;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.replica.Replica;

/**
 * A detector of a disk that hangs or keeps failing. It counts ticks instead of time, so a pause of the whole process
 * is not a stall. One thread calls {@link #tick}; the other methods are thread-safe.
 */
final class DiskMonitor {
    private static final int STALL_TIMEOUTS = 5;

    private final NodeContext context;
    private final RaftLog log;
    private final Watermark watermark;
    private final long ticksPerTimeout;

    private CompletableFuture<Void> probe = CompletableFuture.completedFuture(null);
    private CompletableFuture<Void> readRetry = CompletableFuture.completedFuture(null);
    private CompletableFuture<Void> checkpointRetry = CompletableFuture.completedFuture(null);
    private long ticks;
    private long flushedIndex;
    private long appliedIndex;

    // The last tick at which each kind of work was idle or made progress.
    private long flushTick;
    private long applyTick;
    private long probeTick;
    private long roleTick;
    private long checkpointTick;
    private long readTick;

    private volatile String problem = "";
    private volatile boolean damaged;

    DiskMonitor(NodeContext context, RaftLog log, Watermark watermark) {
        this.context = context;
        this.log = log;
        this.watermark = watermark;
        this.ticksPerTimeout = context.config().ticksPerElectionTimeout();
        this.damaged = isCorruption(context.replica().damage());
    }

    private static boolean isCorruption(@Nullable TarnException error) {
        return error != null && error.code() == ErrorCode.FILE_CORRUPTED;
    }

    /** Returns why this node should not lead, or an empty string. */
    String problem() {
        return problem;
    }

    /** Returns whether a run is corrupted, or has remained unreadable although the read was repeated. */
    boolean isDamaged() {
        return damaged;
    }

    void tick(boolean leader, boolean updatingRole) {
        Replica replica = context.replica();
        ticks++;
        if (flushedIndex != log.getFlushIndex() || flushedIndex >= log.getNextIndex() - 1) {
            flushedIndex = log.getFlushIndex();
            flushTick = ticks;
        }
        if (appliedIndex != replica.appliedIndex() || appliedIndex >= log.getLastCommittedIndex()) {
            appliedIndex = replica.appliedIndex();
            applyTick = ticks;
        }
        if (probe.isDone()) {
            probeTick = ticks;
            // Writers that hang in a read never reach the log.
            if (leader && ticks % ticksPerTimeout == 0) {
                probe = CompletableFuture.runAsync(watermark::rewrite, context.executor());
            }
        }
        TarnException readError = replica.damage();
        TarnException checkpointError = replica.checkpointError();
        roleTick = updatingRole ? roleTick : ticks;
        readTick = readError != null ? readTick : ticks;
        checkpointTick = checkpointError != null ? checkpointTick : ticks;

        // An idle node would never find out that an error was temporary.
        if (readRetry.isDone() && isRetryDue(readTick)) {
            readRetry = CompletableFuture.runAsync(replica::probeRuns, context.executor());
        }
        if (checkpointRetry.isDone() && isRetryDue(checkpointTick)) {
            checkpointRetry = CompletableFuture.runAsync(replica::checkpoint, context.executor());
        }

        damaged = isCorruption(readError) || isStalled(readTick);
        if (readError != null && damaged) {
            problem = readError.primaryMessage();
        } else if (isStalled(flushTick) || isStalled(probeTick)) {
            problem = "a write to the disk has not completed";
        } else if (checkpointError != null && isStalled(checkpointTick)) {
            problem = checkpointError.primaryMessage();
        } else if (isStalled(roleTick)) {
            problem = "a change of role has not completed";
        } else {
            problem = isStalled(applyTick) ? "applying log entry " + (appliedIndex + 1) + " has not completed" : "";
        }
    }

    private boolean isStalled(long lastTick) {
        return ticks - lastTick > STALL_TIMEOUTS * ticksPerTimeout;
    }

    /** Returns true every other election timeout after the tick. */
    private boolean isRetryDue(long lastTick) {
        return ticks > lastTick && (ticks - lastTick) % (2 * ticksPerTimeout) == 0;
    }
}
