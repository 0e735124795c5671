package org.tarndb.txn.sequence;

import java.util.concurrent.locks.ReentrantLock;
import org.tarndb.storage.env.Waits;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.SequencePosition;
import org.tarndb.txn.commit.CommitPipeline;
import org.tarndb.txn.commit.PendingCommit;

/**
 * The generator of catalog object IDs. Thread-safe.
 *
 * <p>An ID never denotes two objects while a node is running, so sessions and background tasks may remember the ID of an
 * object whose creation has rolled back. In a cluster, the leader therefore issues only IDs that a confirmed commit has
 * reserved for it.
 */
public final class ObjectIdGenerator {
    /** The counter under which the end of the reserved IDs is stored. No sequence has this ID. */
    static final long COUNTER_ID = 0;

    private static final int BLOCK_SIZE = 1024;

    private final CommitPipeline pipeline;
    private final Sequences sequences;
    private final Waits waits;
    private final ReentrantLock lock = new ReentrantLock();

    // Guarded by the lock.
    private long last;
    private long blockEnd;
    private long blockEpoch;

    public ObjectIdGenerator(CommitPipeline pipeline, Sequences sequences, Waits waits) {
        this.waits = waits;
        this.pipeline = pipeline;
        this.sequences = sequences;
        this.last = highestUsed(pipeline.tip());
    }

    /**
     * Returns a new ID. In a cluster, this may wait for a commit, so the caller must not hold the commit latch.
     *
     * @throws TarnException COMMIT_ROLLED_BACK if that commit fails or times out, or the reason why the node cannot write
     */
    public long next() {
        if (pipeline.holdsLatch()) {
            throw TarnException.internal("object ID requested under the commit latch");
        }
        lock.lock();
        try {
            if (pipeline.isReplicated() && (last >= blockEnd || blockEpoch != pipeline.epoch())) {
                reserveBlock();
            }
            return ++last;
        } finally {
            lock.unlock();
        }
    }

    private void reserveBlock() {
        long start;
        long epoch;
        PendingCommit commit;
        pipeline.holdLatch();
        try {
            start = Math.max(last, highestUsed(pipeline.tip()));
            epoch = pipeline.epoch();
            commit = sequences.store(COUNTER_ID, new SequencePosition(start + BLOCK_SIZE, true));
        } finally {
            pipeline.releaseLatch();
        }
        if (!commit.awaitWithinTimeout(waits) || !commit.isConfirmed()) {
            throw new TarnException(
                    ErrorCode.COMMIT_ROLLED_BACK,
                    "transaction was rolled back: no quorum has confirmed a block of object IDs",
                    commit.rollbackCause());
        }
        last = start;
        blockEnd = start + BLOCK_SIZE;
        blockEpoch = epoch;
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
