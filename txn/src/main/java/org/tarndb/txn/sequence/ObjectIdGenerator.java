package org.tarndb.txn.sequence;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.SequencePosition;
import org.tarndb.txn.commit.CommitPipeline;
import org.tarndb.txn.commit.PendingCommit;

/**
 * The generator of catalog object IDs. Thread-safe.
 *
 * <p>An ID never denotes two objects while a node is running, so sessions and background tasks may remember the ID of
 * an object whose creation has rolled back. In a cluster, the leader therefore issues only IDs that a confirmed commit
 * has reserved for it.
 */
public final class ObjectIdGenerator {
    /** The counter under which the end of the reserved IDs is stored. No sequence has this ID. */
    static final long COUNTER_ID = 0;

    private static final int BLOCK_SIZE = 1024;

    private final CommitPipeline pipeline;
    private final Sequences sequences;
    private final ReentrantLock lock = new ReentrantLock();
    private final AtomicLong lastPlaceholder = new AtomicLong(1L << 40);

    // Guarded by the lock.
    private long last;
    private long blockEnd;
    private long blockEpoch;
    /** The commit of the block, until its outcome has been seen. */
    private @Nullable PendingCommit reservation;

    public ObjectIdGenerator(CommitPipeline pipeline, Sequences sequences) {
        this.pipeline = pipeline;
        this.sequences = sequences;
        this.last = highestUsed(pipeline.tip());
    }

    /**
     * Returns a new ID. In a cluster, this may wait for a commit, so the caller must not hold the commit latch.
     *
     * @throws TarnException LOCK_TIMEOUT, the cancellation's reason, or an error from committing a new block
     */
    public long next(Cancellation cancellation) {
        if (pipeline.holdsLatch()) {
            throw TarnException.internal("object ID requested under the commit latch");
        }
        while (true) {
            PendingCommit pending;
            lock.lock();
            try {
                pending = pipeline.isReplicated() ? reserve() : null;
                if (pending == null) {
                    return ++last;
                }
            } finally {
                lock.unlock();
            }
            sequences.await(pending, "a block of object IDs", cancellation);
        }
    }

    /** Returns an ID that no real object has, for a definition that cannot be committed. */
    public long nextPlaceholder() {
        return lastPlaceholder.incrementAndGet();
    }

    /** Returns null if the next ID is in a confirmed block, and otherwise the commit to wait for. */
    private @Nullable PendingCommit reserve() {
        if (reservation != null && reservation.isDecided()) {
            blockEnd = reservation.isConfirmed() ? blockEnd : last;
            reservation = null;
        }
        if (last >= blockEnd || blockEpoch != pipeline.epoch()) {
            pipeline.holdLatch();
            try {
                long start = Math.max(last, highestUsed(pipeline.tip()));
                reservation = sequences.store(COUNTER_ID, new SequencePosition(start + BLOCK_SIZE, true));
                last = start;
                blockEnd = start + BLOCK_SIZE;
                blockEpoch = pipeline.epoch();
            } finally {
                pipeline.releaseLatch();
            }
        }
        return reservation;
    }

    private static long highestUsed(DatabaseVersion version) {
        SequencePosition reserved = version.sequencePosition(COUNTER_ID);
        long highest = Math.max(version.catalog().lastObjectId(), reserved == null ? 0 : reserved.value());
        // A sequence whose creation never committed can have a stored position, which a new one must not inherit.
        for (long id : version.sequencePositions().keySet()) {
            highest = Math.max(highest, id);
        }
        return highest;
    }
}
