package org.tarndb.storage.journal;

import org.tarndb.storage.error.TarnException;

/**
 * An ordered log that makes transactions durable. Callers must not assume that it is a local file.
 *
 * <p>Callers must serialize appends. Other methods can be called from any thread. Only {@link #flush} and
 * {@link #close} wait for I/O.
 */
public interface Journal extends AutoCloseable {
    /**
     * A callback for the outcomes of appended records. Calls are made one at a time, with no journal lock held.
     * Implementations must not throw.
     */
    interface Listener {
        /**
         * Reports that all records up to {@code csn} have reached their requested durability. If a record requested
         * SYNC, all earlier records have also been forced. The CSN increases with every call.
         */
        void durable(long csn);

        /**
         * Reports that the records appended so far with a CSN of at least {@code fromCsn} will never be durable.
         *
         * <p>If the journal could not undo a failed write, the cause has the code OUTCOME_UNKNOWN, and recovery may or
         * may not find those records.
         *
         * @param fromCsn the first rejected CSN, or {@link Long#MAX_VALUE} if no record was pending
         * @param permanent true if future records will also be rejected, through further calls; false if appending can
         *     resume, in which case the listener must call {@link Journal#discardQueued} before it returns
         */
        void failed(long fromCsn, boolean permanent, TarnException cause);
    }

    /** Starts the journal. Must be called exactly once, before any other method. */
    void start(Listener listener);

    /**
     * Queues a record without blocking and takes ownership of its arrays. After a permanent failure, the record is
     * rejected either through the listener or with an exception.
     *
     * @param csn a CSN greater than that of every earlier record that was not rejected
     * @param durability the requested durability. Records are acknowledged in CSN order, so a record also waits for its
     *     predecessors.
     * @throws TarnException if the journal is closed or its thread has terminated; the record is not queued, and the
     *     listener receives the outcomes of all earlier records
     */
    void append(long csn, JournalRecord record, Durability durability);

    /** Behaves like {@link #append}, but may leave the record queued until the caller invokes {@link #flush}. */
    default void appendDeferred(long csn, JournalRecord record, Durability durability) {
        append(csn, record, durability);
    }

    /**
     * Ensures that the queued records will be written. May write them and notify the listener on the calling thread,
     * which must therefore hold no latch. Uninterruptible; failures are reported only to the listener.
     */
    default void flush() {}

    /**
     * Discards the records that were appended while a temporary failure was being reported. The listener calls this
     * method while it excludes appends, so the journal drops exactly the records that the listener rolls back.
     */
    default void discardQueued() {}

    /** Returns the size of the records whose outcome is pending, for use in backpressure. */
    long queuedBytes();

    /**
     * Allows records up to {@code csn} to be deleted because a durable checkpoint includes them. Deletion is
     * asynchronous. A failed deletion does not fail the journal, but a failed sync does.
     */
    void releaseUpTo(long csn);

    /** Starts a new file with the next record, so that a later {@link #releaseUpTo} deletes all earlier records. */
    default void startNewFile() {}

    /** Returns the number of bytes that recovery would read, for use in scheduling checkpoints. */
    long sizeBytes();

    /**
     * Announces the journal size that triggers the next checkpoint. A segmented journal should keep its segments much
     * smaller, so that a partly released segment does not trigger another checkpoint immediately.
     */
    default void expectCheckpointAt(long bytes) {}

    /** Returns the counters since the journal was opened, or zeros if the implementation keeps none. */
    default JournalStatistics statistics() {
        return JournalStatistics.NONE;
    }

    /**
     * Writes, forces and acknowledges all queued records regardless of the sync policy, then stops the journal.
     * Idempotent and uninterruptible; the interrupt status is preserved.
     *
     * @throws TarnException if writing fails, after the listener has been notified
     */
    @Override
    void close();
}
