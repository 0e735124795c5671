package org.tarndb.txn.commit;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.Durability;
import org.tarndb.storage.journal.Journal;
import org.tarndb.storage.journal.JournalRecord;
import org.tarndb.storage.version.DatabaseVersion;

/** A journal driven by a test thread, which waits for records and confirms or rejects them. */
final class ThreadedJournal implements Journal {
    /** A journaled commit that only advances the CSN. */
    static final Preparation EMPTY_COMMIT = new Preparation() {
        @Override
        public DatabaseVersion applyTo(DatabaseVersion tip) {
            return tip;
        }

        @Override
        public JournalRecord record() {
            return CommitRecord.encode(Changes.NONE);
        }
    };

    private static final long STOP = -1;

    private final BlockingQueue<Long> records = new LinkedBlockingQueue<>();
    private @Nullable CommitPipeline pipeline;

    void start(CommitPipeline started) {
        pipeline = started;
    }

    private CommitPipeline pipeline() {
        if (pipeline == null) {
            throw new IllegalStateException("not started");
        }
        return pipeline;
    }

    /** Confirms records as they arrive until {@link #stop} is called. */
    void confirmAll() throws InterruptedException {
        for (long csn; (csn = records.take()) != STOP; ) {
            pipeline().durable(csn);
        }
    }

    /** Waits for a record and rejects it together with all later records. */
    void rejectNext() throws InterruptedException {
        long first = records.take();
        CommitPipeline target = pipeline();
        target.holdLatch(); // Prevents appends between the rollback and clearing the queue.
        try {
            target.failed(first, false, new TarnException(ErrorCode.COMMIT_ROLLED_BACK, "injected"));
            records.removeIf(csn -> csn != STOP);
        } finally {
            target.releaseLatch();
        }
    }

    /** Ends {@link #confirmAll}, from any thread. */
    void stop() {
        records.add(STOP);
    }

    @Override
    public void start(Listener listener) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void append(long csn, JournalRecord record, Durability durability) {
        records.add(csn);
    }

    @Override
    public long queuedBytes() {
        return records.size();
    }

    @Override
    public void releaseUpTo(long csn) {}

    @Override
    public long sizeBytes() {
        return 0;
    }

    @Override
    public void close() {}
}
