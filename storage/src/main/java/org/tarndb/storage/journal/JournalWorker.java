package org.tarndb.storage.journal;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.HeapReserve;
import org.tarndb.storage.env.Signal;
import org.tarndb.storage.env.Waits;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.AppendQueue.Batch;
import org.tarndb.storage.journal.AppendQueue.Entry;

/**
 * The writer of a {@link FileJournal}. Its state belongs to the thread that holds a batch from the {@link AppendQueue}.
 * Other threads access only the volatile fields and the segment size setting.
 */
final class JournalWorker {
    private static final String OUTCOME_UNKNOWN_DETAIL =
            "Commits that were in progress may or may not be present when the database is reopened.";

    /** Keeps automatic retries, such as those of an index build, from spinning while the disk is full. */
    private static final long RETRY_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private final Env env;
    private final SyncPolicy policy;
    private final SegmentSequence segments;
    private final Signal never = new Signal();

    /** The last CSN that was reported durable. */
    private long reportedCsn;

    /** The deadline for forcing INTERVAL records, or {@code NO_DEADLINE} if none are pending. */
    private long forceDeadlineNanos = Waits.NO_DEADLINE;

    /** The error that permanently stopped writing, or null. */
    private @Nullable TarnException failure;

    private boolean lastWriteFailed;

    /** An error raised during shutdown. The closing thread reads it after the journal thread ends. */
    private volatile @Nullable TarnException closeFailure;

    private volatile long sizeBytes;
    private volatile JournalStatistics statistics = JournalStatistics.NONE;

    /** The batch that the journal thread is processing. */
    private Batch currentBatch = AppendQueue.EMPTY_BATCH;

    /** Preallocated, because allocation may be impossible when this error is needed. */
    private final TarnException outOfMemory = new TarnException(
                    ErrorCode.OUTCOME_UNKNOWN, "journal thread ran out of memory")
            .withDetail(OUTCOME_UNKNOWN_DETAIL)
            .withHint("Close the database, increase the JVM heap size and reopen the database.");

    /** Creates a worker. All records up to {@code lastCsn} must already be durable. */
    JournalWorker(Env env, SyncPolicy policy, SegmentSequence segments, long lastCsn) {
        this.env = env;
        this.policy = policy;
        this.segments = segments;
        this.reportedCsn = lastCsn;
        this.sizeBytes = segments.sizeBytes();
    }

    long sizeBytes() {
        return sizeBytes;
    }

    void setSegmentBytes(long bytes) {
        segments.setSegmentBytes(bytes);
    }

    void endSegment() {
        segments.endSegment();
    }

    JournalStatistics statistics() {
        return statistics;
    }

    /** Rethrows the error raised during shutdown, if any. */
    void throwCloseFailure() {
        TarnException thrown = closeFailure;
        if (thrown != null) {
            throw thrown.wrap(thrown.code(), thrown.primaryMessage());
        }
    }

    void run(AppendQueue queue, Journal.Listener listener) {
        try (segments) {
            processQueue(queue, listener);
        } catch (RuntimeException | Error e) {
            queue.terminate(outOfMemory); // Has no effect unless rejectAllPending() also failed.
            throw e;
        }
    }

    private void processQueue(AppendQueue queue, Journal.Listener listener) {
        try {
            while (!currentBatch.closing()) {
                currentBatch = await(queue);
                boolean healthy = failure == null;
                process(currentBatch, listener);
                finish(queue, currentBatch);
                if (currentBatch.closing() && healthy) {
                    closeFailure = failure;
                }
            }
        } catch (RuntimeException | Error e) {
            queue.takeOver();
            rejectAllPending(queue, currentBatch, listener, e);
            throw e;
        }
    }

    /** Writes the queued records on the calling thread, unless another thread is writing. */
    void tryWrite(AppendQueue queue, Journal.Listener listener) {
        Batch batch;
        try {
            batch = queue.poll();
        } catch (OutOfMemoryError e) {
            queue.wake();
            return;
        }
        if (batch == null) {
            return;
        }
        try {
            process(batch, listener);
        } catch (RuntimeException | Error e) {
            rejectAllPending(queue, batch, listener, e);
        } finally {
            finish(queue, batch);
        }
    }

    private void finish(AppendQueue queue, Batch batch) {
        try {
            sizeBytes = segments.sizeBytes();
        } finally {
            queue.markProcessed(batch.bytes(), forceDeadlineNanos);
        }
    }

    /**
     * Stops the journal and rejects all pending records after error handling has failed, so that no commit waits
     * forever.
     */
    private void rejectAllPending(AppendQueue queue, Batch batch, Journal.Listener listener, Throwable thrown) {
        TarnException cause = terminationCause(thrown);
        if (failure == null && batch.closing()) {
            closeFailure = cause;
        }
        failure = cause;
        long rejectedFrom = Math.min(firstRejectedCsn(batch), queue.discard());
        boolean done = false;
        do {
            try {
                listener.failed(rejectedFrom, true, cause);
                rejectedFrom = queue.discardOrTerminate(cause);
                done = rejectedFrom == Long.MAX_VALUE;
            } catch (OutOfMemoryError e) {
                pause(); // Nothing else would wake the committers.
            }
        } while (!done);
    }

    /** Waits before a retry. This works even if the application has exhausted the heap. */
    private void pause() {
        env.waits().awaitUninterruptibly(never, env.clock().deadlineAfter(RETRY_DELAY_NANOS));
    }

    private TarnException terminationCause(Throwable thrown) {
        TarnException previousFailure = failure;
        if (previousFailure != null) {
            return previousFailure;
        }
        try {
            return undoWrites(toError(thrown));
        } catch (OutOfMemoryError e) {
            return outOfMemory;
        }
    }

    private static TarnException toError(Throwable thrown) {
        if (thrown instanceof TarnException error) {
            return error;
        }
        return thrown instanceof OutOfMemoryError
                ? new TarnException(ErrorCode.OUT_OF_MEMORY, "out of memory while writing the journal", thrown)
                : new TarnException(ErrorCode.INTERNAL_ERROR, "journal thread failed: " + thrown, thrown);
    }

    /** Waits for the next batch. Interrupts are ignored, because the thread is stopped through the queue. */
    private Batch await(AppendQueue queue) {
        while (true) {
            try {
                return queue.await(env.waits());
            } catch (InterruptedException e) {
                continue;
            } catch (OutOfMemoryError e) {
                pause();
            }
        }
    }

    private void process(Batch batch, Journal.Listener listener) {
        try {
            if (failure != null) {
                reject(batch, listener);
                return;
            }
            write(batch, listener);
            forceIfDue();
            if (batch.releasedCsn() != Long.MIN_VALUE) {
                release(batch.releasedCsn());
            }
            if (batch.closing()) {
                writeCloseMarker();
            }
        } catch (RuntimeException | Error e) {
            while (!tryFail(e, batch, listener)) {
                HeapReserve.release();
            }
        }
    }

    private void reject(Batch batch, Journal.Listener listener) {
        TarnException cause = failure;
        if (cause != null && !batch.entries().isEmpty()) {
            listener.failed(batch.entries().get(0).csn(), true, cause);
        }
    }

    private void write(Batch batch, Journal.Listener listener) {
        if (batch.entries().isEmpty()) {
            return;
        }
        segments.requireLock();
        statistics = statistics.withBatch(batch.entries().size(), batch.bytes());
        boolean sync = false;
        for (int i = 0; i < batch.entries().size(); i++) {
            Entry entry = batch.entries().get(i);
            if (segments.isFull()) {
                completeSegment(listener);
            }
            segments.forAppend(entry.csn()).append(entry.csn(), entry.record());
            sync |= scheduleForce(policy.resolve(entry.durability()));
        }
        SegmentWriter segment = segments.current();
        if (segment != null) {
            segment.write();
            if (sync) {
                force(segment);
            }
            report(segment, listener);
        }
        lastWriteFailed = false;
    }

    /** Returns whether a record must be forced now. For an INTERVAL record, starts the deadline if none is set. */
    private boolean scheduleForce(Durability durability) {
        if (durability == Durability.INTERVAL && forceDeadlineNanos == Waits.NO_DEADLINE) {
            forceDeadlineNanos = env.clock().nanoTime() + policy.intervalNanos();
        }
        return durability == Durability.SYNC;
    }

    private void force(SegmentWriter segment) {
        if (!segment.isForced()) {
            segment.force();
            statistics = statistics.withForce();
        }
        forceDeadlineNanos = Waits.NO_DEADLINE;
    }

    private void report(SegmentWriter segment, Journal.Listener listener) {
        segments.requireLock(); // A process that has taken over may have read the journal before this write.
        segment.markReported();
        try {
            segments.advanceWatermark(false);
        } finally {
            if (segment.lastCsn() > reportedCsn) {
                reportedCsn = segment.lastCsn();
                listener.durable(reportedCsn);
            }
        }
    }

    /**
     * Forces and closes the current segment under any sync policy. Recovery allows a torn tail only in the last
     * segment.
     */
    private void completeSegment(Journal.Listener listener) {
        SegmentWriter segment = segments.current();
        if (segment != null) {
            segment.write();
            force(segment);
            report(segment, listener);
            segments.completeCurrent(segment);
        }
    }

    private void forceIfDue() {
        SegmentWriter segment = segments.current();
        if (segment != null
                && forceDeadlineNanos != Waits.NO_DEADLINE
                && env.clock().nanoTime() - forceDeadlineNanos >= 0) {
            force(segment);
            segments.requireLock();
            segments.advanceWatermark(false);
        }
    }

    private void release(long csn) {
        SegmentWriter segment = segments.current();
        if (segment != null && segments.isWorthReplacing(csn)) {
            force(segment); // Unlike a failed deletion, a failed force is fatal.
            segments.completeCurrent(segment);
        }
        segments.releaseUpTo(csn);
    }

    private void writeCloseMarker() {
        segments.requireLock();
        SegmentWriter segment = segments.current();
        if (segment != null) {
            try {
                segment.writeCloseMarker();
                segment.markReported();
            } catch (TarnException e) {
                if (!isTemporary(e)) {
                    throw e;
                }
                segment.truncateToReported(); // The records are already forced, and the marker is optional.
            }
        }
        segments.advanceWatermark(true);
    }

    /** Undoes and rejects the unacknowledged records. Returns false if the heap is exhausted; a retry is then safe. */
    private boolean tryFail(Throwable thrown, Batch batch, Journal.Listener listener) {
        try {
            TarnException cause = failure != null ? failure : undoWrites(toError(thrown));
            forceDeadlineNanos = Waits.NO_DEADLINE;
            long fromCsn = firstRejectedCsn(batch);
            if (failure != null || batch.closing() || !isTemporary(cause)) {
                failure = cause;
                listener.failed(fromCsn, true, cause);
                return true;
            }
            segments.abandonCurrent();
            segments.releaseUpTo(batch.releasedCsn());
            if (fromCsn != Long.MAX_VALUE) {
                listener.failed(fromCsn, false, cause);
            }
        } catch (OutOfMemoryError e) {
            return false;
        }
        if (lastWriteFailed) {
            pause();
        }
        lastWriteFailed = true;
        return true;
    }

    /** Returns whether writing can continue. A failed force may have lost records, which only recovery rewrites. */
    private boolean isTemporary(TarnException error) {
        SegmentWriter segment = segments.current();
        return error.code().isResourceShortage() && (segment == null || !segment.hasFailedForce());
    }

    /**
     * Returns the first unacknowledged CSN in the batch. Using {@code reportedCsn + 1} would be wrong, because that CSN
     * may belong to a confirmed commit that needed no record.
     */
    private long firstRejectedCsn(Batch batch) {
        // An iterator could fail to be allocated, and the committers would then wait forever.
        for (int i = 0; i < batch.entries().size(); i++) {
            long csn = batch.entries().get(i).csn();
            if (csn > reportedCsn) {
                return csn;
            }
        }
        return Long.MAX_VALUE;
    }

    /** Truncates unacknowledged records. Returns {@code cause}, or an OUTCOME_UNKNOWN error if truncation fails. */
    private TarnException undoWrites(TarnException cause) {
        SegmentWriter segment = segments.current();
        if (segment == null) {
            return cause;
        }
        try {
            if (segment.hasUnreportedWrites()) {
                segments.requireLock(); // A process that has taken over may have recovered the records.
            }
            segment.truncateToReported();
            if (isTemporary(cause)) {
                segment.force(); // Another segment will follow.
            }
            return cause;
        } catch (RuntimeException | Error e) {
            cause.addSuppressed(e);
            String reason = e instanceof TarnException error ? error.primaryMessage() : e.toString();
            return cause.wrap(ErrorCode.OUTCOME_UNKNOWN, "journal failed: " + cause.primaryMessage())
                    .withDetail("The failed write could not be undone (" + reason + "). " + OUTCOME_UNKNOWN_DETAIL)
                    .withHint("Fix the disk problem, reopen the database and check the transaction's outcome.");
        }
    }
}
