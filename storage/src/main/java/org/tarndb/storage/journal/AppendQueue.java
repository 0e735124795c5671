package org.tarndb.storage.journal;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.env.Signal;
import org.tarndb.storage.env.Waits;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * The request queue of a journal. Taking a batch grants the exclusive right to write until {@link #markProcessed}.
 * Thread-safe; only {@link #await} blocks.
 */
final class AppendQueue {
    /** A record waiting to be written. */
    record Entry(long csn, JournalRecord record, Durability durability) {}

    /**
     * The requests taken from the queue in one call.
     *
     * @param releasedCsn the CSN up to which records may be deleted, or {@code Long.MIN_VALUE} if there is no such
     *     request
     * @param closing whether the journal must close after this batch
     */
    record Batch(List<Entry> entries, long bytes, long releasedCsn, boolean closing) {}

    static final Batch EMPTY_BATCH = new Batch(List.of(), 0, Long.MIN_VALUE, false);

    @GuardedBy("this")
    private List<Entry> entries = new ArrayList<>();

    @GuardedBy("this")
    private long bytes;

    @GuardedBy("this")
    private long releasedCsn = Long.MIN_VALUE;

    @GuardedBy("this")
    private boolean closing;

    /** The thread that is processing a batch, or null. */
    @GuardedBy("this")
    private @Nullable Thread writer;

    @GuardedBy("this")
    private long deadlineNanos = Waits.NO_DEADLINE;

    @GuardedBy("this")
    private boolean deadlinePassed;

    /** The error that terminated the journal thread, or null. */
    @GuardedBy("this")
    private @Nullable TarnException terminationCause;

    /** The signal that the journal thread is waiting for, or null if it is not waiting. */
    @GuardedBy("this")
    private @Nullable Signal wakeUp;

    /**
     * Enqueues a record. The caller must then call {@link #wake} or {@link #poll}.
     *
     * @throws TarnException DATABASE_CLOSED, or the error that terminated the journal thread
     */
    synchronized void add(long csn, JournalRecord record, Durability durability) {
        if (terminationCause != null) {
            throw terminationCause.wrap(terminationCause.code(), terminationCause.primaryMessage());
        }
        if (closing) {
            throw new TarnException(ErrorCode.DATABASE_CLOSED, "cannot append CSN " + csn + ": journal is closed");
        }
        entries.add(new Entry(csn, record, durability));
        bytes += record.sizeBytes();
    }

    synchronized void release(long csn) {
        releasedCsn = Math.max(releasedCsn, csn);
        wake();
    }

    synchronized void close() {
        closing = true;
        wake();
    }

    /** Makes all future calls to {@link #add} fail with the specified cause. */
    synchronized void terminate(TarnException cause) {
        if (terminationCause == null) {
            terminationCause = cause;
            closing = true;
        }
    }

    /** Discards queued records without allocating. Returns the first discarded CSN, or {@code Long.MAX_VALUE}. */
    synchronized long discard() {
        long first = entries.isEmpty() ? Long.MAX_VALUE : entries.get(0).csn();
        while (!entries.isEmpty()) {
            bytes -= entries.remove(entries.size() - 1).record().sizeBytes();
        }
        return first;
    }

    /** Behaves like {@link #discard}, but atomically terminates the queue if it is already empty. */
    synchronized long discardOrTerminate(TarnException cause) {
        if (entries.isEmpty()) {
            terminate(cause);
        }
        return discard();
    }

    /** Wakes the journal thread, unless a writer is active and will do so when it finishes. */
    synchronized void wake() {
        if (wakeUp != null && writer == null) {
            wakeUp.set();
            wakeUp = null;
        }
    }

    synchronized long bytes() {
        return bytes;
    }

    /**
     * Gives up the right to write. Requests that arrived meanwhile are left to the journal thread.
     *
     * @param count the size of the processed batch in bytes
     * @param nextDeadlineNanos when the journal thread must take a batch, even an empty one
     */
    synchronized void markProcessed(long count, long nextDeadlineNanos) {
        bytes -= count;
        writer = null;
        if (hasRequests() || deadlinePassed || deadlineNanos != nextDeadlineNanos) {
            deadlineNanos = nextDeadlineNanos;
            wake();
        }
    }

    /** Takes the queued records if no other thread is writing. Returns null if another thread will write them. */
    synchronized @Nullable Batch poll() {
        // Closing and releasing have already woken the journal thread.
        return writer != null || entries.isEmpty() || closing || releasedCsn != Long.MIN_VALUE ? null : take();
    }

    /** Waits for the right to write and for a request or the deadline, then removes all pending requests. */
    Batch await(Waits waits) throws InterruptedException {
        boolean timedOut = false;
        while (true) {
            Signal signal = new Signal();
            long deadline;
            synchronized (this) {
                deadlinePassed |= timedOut;
                if (writer == null && (deadlinePassed || hasRequests())) {
                    deadlinePassed = false;
                    return take();
                }
                wakeUp = signal;
                deadline = deadlinePassed ? Waits.NO_DEADLINE : deadlineNanos;
            }
            timedOut = !waits.await(signal, deadline);
        }
    }

    /** Acquires the right to write for a journal thread that is failing. Does not allocate. */
    void takeOver() {
        while (true) {
            synchronized (this) {
                if (writer == null || writer == Thread.currentThread()) {
                    writer = Thread.currentThread();
                    return;
                }
            }
            Thread.yield();
        }
    }

    @GuardedBy("this")
    private boolean hasRequests() {
        return !entries.isEmpty() || closing || releasedCsn != Long.MIN_VALUE;
    }

    @GuardedBy("this")
    private Batch take() {
        Batch batch = new Batch(entries, bytes, releasedCsn, closing); // No other batch is in progress.
        entries = new ArrayList<>();
        releasedCsn = Long.MIN_VALUE;
        writer = Thread.currentThread();
        return batch;
    }
}
