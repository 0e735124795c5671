package org.tarndb.storage.journal;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.env.Signal;
import org.tarndb.storage.env.Waits;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** The request queue of the journal thread. Thread-safe; only {@link #await} blocks. */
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
    record Batch(List<Entry> entries, long releasedCsn, boolean closing) {
        long bytes() {
            long sum = 0;
            for (Entry entry : entries) {
                sum += entry.record().sizeBytes();
            }
            return sum;
        }
    }

    static final Batch EMPTY_BATCH = new Batch(List.of(), Long.MIN_VALUE, false);

    @GuardedBy("this")
    private List<Entry> entries = new ArrayList<>();

    @GuardedBy("this")
    private long bytes;

    @GuardedBy("this")
    private long releasedCsn = Long.MIN_VALUE;

    @GuardedBy("this")
    private boolean closing;

    /** The error that terminated the journal thread, or null. */
    @GuardedBy("this")
    private @Nullable TarnException terminationCause;

    /** The signal that the journal thread is waiting for, or null if it is not waiting. */
    @GuardedBy("this")
    private @Nullable Signal wakeUp;

    /**
     * Enqueues a record.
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
        wake();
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

    @GuardedBy("this")
    private void wake() {
        if (wakeUp != null) {
            wakeUp.set();
            wakeUp = null;
        }
    }

    synchronized long bytes() {
        return bytes;
    }

    /** Subtracts a processed batch from the queued byte count. */
    synchronized void markProcessed(long count) {
        bytes -= count;
    }

    /** Waits for a request or the deadline, then removes and returns all pending requests. */
    Batch await(Waits waits, long deadlineNanos) throws InterruptedException {
        Signal signal = beginWait();
        if (signal != null) {
            waits.await(signal, deadlineNanos);
        }
        return take();
    }

    private synchronized @Nullable Signal beginWait() {
        if (!entries.isEmpty() || closing || releasedCsn != Long.MIN_VALUE) {
            return null;
        }
        wakeUp = new Signal();
        return wakeUp;
    }

    private synchronized Batch take() {
        Batch batch = new Batch(entries, releasedCsn, closing);
        entries = new ArrayList<>();
        releasedCsn = Long.MIN_VALUE;
        wakeUp = null;
        return batch;
    }
}
