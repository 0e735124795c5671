package org.tarndb.txn.sequence;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.catalog.SequenceOptions;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.JournalRecord;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.SequencePosition;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.commit.CommitPipeline;
import org.tarndb.txn.commit.CommitRecord;
import org.tarndb.txn.commit.PendingCommit;
import org.tarndb.txn.commit.Preparation;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.status.TransactionId;

/**
 * The counters of a database's sequences. Thread-safe.
 *
 * <p>A counter issues values from a block in memory. It first commits the end of the block, independently of any
 * transaction, and recovery resumes from there. That record precedes the record of every transaction that uses one of
 * the values, so a crash can skip values but never repeats a committed one.
 */
public final class Sequences {
    private static final long MIN_BLOCK_SIZE = 32;
    /** Blocks double up to this size, so a busy sequence rarely waits and an idle one skips few values in a crash. */
    private static final long MAX_BLOCK_SIZE = 16_384;

    private final CommitPipeline pipeline;
    private final Env env;
    private final long timeoutNanos;
    private final Map<Long, Counter> counters = new ConcurrentHashMap<>();
    /** Not a monitor: a virtual thread that waits for the commit latch inside a monitor blocks its carrier. */
    private final ReentrantLock countersLock = new ReentrantLock();

    /** The number of registrations since unreachable counters were last removed. Guarded by the counters' lock. */
    private int registrations;

    /** Whether the tip may store the positions of removed counters. */
    private volatile boolean hasStalePositions;

    /** @param timeoutNanos how long a caller waits for a position to be confirmed */
    public Sequences(CommitPipeline pipeline, Env env, long timeoutNanos) {
        this.pipeline = pipeline;
        this.env = env;
        this.timeoutNanos = timeoutNanos;
    }

    /** Replaces the counters with the stored positions. No transaction may be able to commit. */
    public void reload() {
        countersLock.lock();
        try {
            counters.clear();
            DatabaseVersion version = pipeline.tip();
            List<SequenceDef> all = new ArrayList<>(version.catalog().objects(SequenceDef.class));
            if (!version.catalog().tablesWithJobs().isEmpty()) {
                all.addAll(ofJobs(version).toList());
            }
            for (SequenceDef sequence : all) {
                counters.put(sequence.counterId(), new Counter(sequence, storedPosition(version, sequence), null));
            }
            hasStalePositions = true;
        } finally {
            countersLock.unlock();
        }
    }

    /** Returns false if the counter of a sequence has been removed, because its creation was rolled back. */
    public boolean exists(SequenceDef sequence) {
        return counters.containsKey(sequence.counterId());
    }

    /** Returns whether other transactions can use the counter of a sequence. */
    public boolean isCommitted(SequenceDef sequence) {
        return pipeline.tip().catalog().object(sequence.id()) instanceof SequenceDef committed
                && committed.counterId() == sequence.counterId();
    }

    /** Returns whether a job fills a column from the counter of a sequence. */
    public boolean isUsedByJob(SequenceDef sequence) {
        return ofJobs(pipeline.tip()).anyMatch(filled -> filled.counterId() == sequence.counterId());
    }

    private static Stream<SequenceDef> ofJobs(DatabaseVersion version) {
        return version.catalog().tablesWithJobs().stream()
                .flatMap(table -> table.jobs().stream())
                .flatMap(job -> job.conversion().sequences().stream());
    }

    /** Returns the position that a version has journaled, which follows all values that its rows use. */
    public static SequencePosition storedPosition(DatabaseVersion version, SequenceDef sequence) {
        return Objects.requireNonNullElse(version.sequencePosition(sequence.counterId()), initialPosition(sequence));
    }

    private static SequencePosition initialPosition(SequenceDef sequence) {
        return new SequencePosition(sequence.initialValue(), false);
    }

    /** Creates the counter of a new or restarted sequence. Does nothing if the counter exists. */
    public void register(SequenceDef sequence, @Nullable TransactionId creator) {
        countersLock.lock();
        try {
            // The removal visits all counters, so its cost is spread over a proportional number of registrations.
            if (++registrations > counters.size() / 4) {
                registrations = 0;
                removeUnreachable();
            }
            counters.computeIfAbsent(
                    sequence.counterId(), id -> new Counter(sequence, initialPosition(sequence), creator));
        } finally {
            countersLock.unlock();
        }
    }

    /** Removes the counters of dropped and rolled-back sequences. */
    private void removeUnreachable() {
        // Transactions are listed first: one that ends afterwards has already prepared its version.
        Set<TransactionId> active = new HashSet<>();
        pipeline.activeTransactions().forEach(transaction -> active.add(transaction.startId()));
        Collection<DatabaseVersion> versions = pipeline.openVersions();
        if (counters.values()
                .removeIf(counter -> (counter.creator == null || !active.contains(counter.creator))
                        && versions.stream().noneMatch(counter::isUsedIn))) {
            hasStalePositions = true;
        }
    }

    /**
     * Advances a sequence and returns its new value.
     *
     * @throws TarnException SEQUENCE_LIMIT_EXCEEDED, or an error from committing a new block
     */
    public long next(SequenceDef sequence, Cancellation cancellation) {
        Counter counter = counter(sequence);
        while (true) {
            PendingCommit reservation;
            counter.lock.lock();
            try {
                reservation = counter.reserve(sequence);
                if (reservation == null) {
                    return counter.advance(sequence);
                }
            } finally {
                counter.lock.unlock();
            }
            await(reservation, cancellation);
        }
    }

    /** Moves a sequence and waits until the position is confirmed. A failure leaves the sequence unchanged. */
    public void set(SequenceDef sequence, SequencePosition position, Cancellation cancellation) {
        SequenceOptions options = sequence.options();
        if (position.value() < options.min() || position.value() > options.max()) {
            throw new TarnException(
                    ErrorCode.NUMERIC_OUT_OF_RANGE,
                    "setval: value " + position.value() + " is out of bounds for " + sequence.describe() + " ("
                            + options.min() + ".." + options.max() + ")");
        }
        Counter counter = counter(sequence);
        PendingCommit move = beginMove(counter, sequence, position, cancellation);
        try {
            await(move, cancellation);
        } catch (TarnException e) {
            if (counter.abandon(move)) {
                throw e;
            }
        }
    }

    private PendingCommit beginMove(
            Counter counter, SequenceDef sequence, SequencePosition position, Cancellation cancellation) {
        while (true) {
            PendingCommit earlier;
            counter.lock.lock();
            try {
                counter.settle();
                earlier = counter.target == null ? null : counter.reservation;
                if (earlier == null) {
                    if (position.precedes(counter.position, sequence)) {
                        counter.rewindCount++;
                    }
                    return counter.moveTo(position);
                }
            } finally {
                counter.lock.unlock();
            }
            await(earlier, cancellation);
        }
    }

    /** Returns the current position of a sequence. */
    public SequencePosition position(SequenceDef sequence) {
        if (!pipeline.isLeader()) {
            return storedPosition(pipeline.confirmed(), sequence);
        }

        return counter(sequence).settle();
    }

    /** Returns how often a sequence has been advanced or set since this node became the writer. */
    public long changeCount(SequenceDef sequence) {
        Counter counter = counters.get(sequence.counterId());
        return counter == null ? -1 : counter.changeCount();
    }

    /** Returns how many attempts to set a sequence back have started since this node became the writer. */
    public long rewindCount(SequenceDef sequence) {
        Counter counter = counter(sequence);
        counter.lock.lock();
        try {
            return counter.rewindCount;
        } finally {
            counter.lock.unlock();
        }
    }

    /** Returns a version with the exact positions of its sequences instead of the ends of their blocks. */
    public DatabaseVersion withCurrentPositions(DatabaseVersion version) {
        Map<Long, SequencePosition> positions = version.sequencePositions();
        positions.replaceAll((id, stored) -> {
            Counter counter = counters.get(id);
            return counter == null ? stored : counter.settle();
        });
        return version.withSequencePositions(positions);
    }

    /** Commits the exact positions, so that a clean shutdown skips no values. */
    public void releaseBlocks() {
        try {
            counters.values().forEach(Counter::releaseBlock);
        } catch (TarnException e) {
            // If the journal has failed, recovery resumes after the reserved blocks.
            if (e.code() == ErrorCode.INTERNAL_ERROR) {
                throw e;
            }
        }
    }

    private Counter counter(SequenceDef sequence) {
        if (!pipeline.isLeader()) {
            pipeline.requireWritable();
        }
        Counter counter = counters.get(sequence.counterId());
        if (counter == null) {
            throw new TarnException(
                            ErrorCode.SCHEMA_CHANGED, sequence.describe() + " was dropped or restarted concurrently")
                    .withHint("Retry the transaction.");
        }
        return counter;
    }

    private void await(PendingCommit commit, Cancellation cancellation) {
        await(commit, "a sequence position", cancellation);
    }

    void await(PendingCommit commit, String subject, Cancellation cancellation) {
        if (!commit.awaitDecided(env.waits(), env.clock().deadlineAfter(timeoutNanos), cancellation)) {
            throw new TarnException(ErrorCode.LOCK_TIMEOUT, "canceling statement due to lock timeout")
                    .withDetail("The statement was waiting for " + subject + " to be confirmed.");
        }
        TarnException cause = commit.rollbackCause();
        if (cause != null) {
            // Only the statement fails, so the error must not claim that the caller's transaction was rolled back.
            throw cause.wrap(cause.code(), "could not store " + subject + ": " + cause.primaryMessage());
        }
    }

    /** Starts a commit that stores the position of a counter. The caller must hold the commit latch. */
    PendingCommit store(long counterId, SequencePosition position) {
        Set<Long> liveCounterIds = hasStalePositions ? counters.keySet() : null;
        hasStalePositions = false;
        return pipeline.prepare(new PositionCommit(counterId, position, liveCounterIds), null);
    }

    /** The state of one sequence. Mutable fields are guarded by the counter's lock. */
    private final class Counter {
        private final ReentrantLock lock = new ReentrantLock();
        private final long id;
        private final long sequenceId;
        private final @Nullable TransactionId creator;
        private SequencePosition position;
        private long changeCount;
        private long rewindCount;
        private long blockSize = MIN_BLOCK_SIZE;
        /** The number of unused values in the block. */
        private long remaining;
        /** The options that the block was computed with. */
        private @Nullable SequenceOptions blockOptions;
        /** The commit of the block or of a move, until its outcome has been seen. */
        private @Nullable PendingCommit reservation;
        /** The position that takes effect if the reservation is confirmed, or null unless it is a move. */
        private @Nullable SequencePosition target;

        Counter(SequenceDef sequence, SequencePosition position, @Nullable TransactionId creator) {
            this.id = sequence.counterId();
            this.sequenceId = sequence.id();
            this.position = position;
            this.creator = creator;
        }

        boolean isUsedIn(DatabaseVersion version) {
            return (version.catalog().object(sequenceId) instanceof SequenceDef sequence && sequence.counterId() == id)
                    || ofJobs(version).anyMatch(filled -> filled.counterId() == id);
        }

        /** Returns null if the next value is in a confirmed block, and otherwise the commit to wait for. */
        @Nullable
        PendingCommit reserve(SequenceDef sequence) {
            settle();
            SequenceOptions options = sequence.options();
            if (reservation == null && (remaining == 0 || !options.equals(blockOptions))) {
                long first = nextValue(sequence);
                // A crash skips the rest of a block, which must not exhaust a small sequence.
                long share = options.stepsAfter(first, Long.MAX_VALUE) / 1024;
                long steps = options.stepsAfter(first, Math.min(blockSize, Math.max(MIN_BLOCK_SIZE, share)) - 1);
                reservation = commit(new SequencePosition(first + steps * options.increment(), true));
                remaining = steps + 1;
                blockOptions = options;
                blockSize = Math.min(2 * blockSize, MAX_BLOCK_SIZE);
            }
            return reservation;
        }

        /** Applies the outcome of the reservation, if it is known, and returns the position. */
        SequencePosition settle() {
            lock.lock();
            try {
                if (reservation != null && reservation.isDecided()) {
                    if (!reservation.isConfirmed()) {
                        remaining = 0;
                    } else if (target != null) {
                        position = target;
                        changeCount++;
                    }
                    reservation = null;
                    target = null;
                }
                return position;
            } finally {
                lock.unlock();
            }
        }

        long changeCount() {
            lock.lock();
            try {
                settle();
                return changeCount;
            } finally {
                lock.unlock();
            }
        }

        /** Overrides a move that may still be confirmed. Returns false if it has already taken effect. */
        boolean abandon(PendingCommit move) {
            lock.lock();
            try {
                settle();
                if (reservation != move) {
                    return !move.isConfirmed();
                }
                moveTo(position);
                return true;
            } finally {
                lock.unlock();
            }
        }

        long advance(SequenceDef sequence) {
            position = new SequencePosition(nextValue(sequence), true);
            changeCount++;
            remaining--;
            return position.value();
        }

        private long nextValue(SequenceDef sequence) {
            SequenceOptions options = sequence.options();
            if (!position.called()) {
                return position.value();
            }
            if (options.stepsAfter(position.value(), 1) == 1) {
                return position.value() + options.increment();
            }
            boolean ascending = options.increment() > 0;
            if (options.cycle()) {
                return ascending ? options.min() : options.max();
            }
            throw new TarnException(
                    ErrorCode.SEQUENCE_LIMIT_EXCEEDED,
                    "nextval: reached " + (ascending ? "maximum" : "minimum") + " value of " + sequence.describe()
                            + " (" + (ascending ? options.max() : options.min()) + ")");
        }

        /** Starts a commit that sets the position. The caller must hold the lock. */
        PendingCommit moveTo(SequencePosition next) {
            PendingCommit commit = commit(next);
            target = next;
            remaining = 0;
            reservation = commit;
            blockSize = MIN_BLOCK_SIZE;
            return commit;
        }

        void releaseBlock() {
            lock.lock();
            try {
                if (remaining > 0) {
                    moveTo(position);
                }
            } finally {
                lock.unlock();
            }
        }

        private PendingCommit commit(SequencePosition stored) {
            pipeline.holdLatch();
            try {
                // A counter from before a reload could move the stored position backward.
                if (counters.get(id) != this) {
                    throw new TarnException(ErrorCode.SCHEMA_CHANGED, "sequence was changed concurrently")
                            .withHint("Retry the transaction.");
                }
                return store(id, stored);
            } finally {
                pipeline.releaseLatch();
            }
        }
    }

    /** A commit that stores one position and, given the IDs of the live counters, discards those of the others. */
    private record PositionCommit(
            long counterId,
            SequencePosition position,
            @Nullable Set<Long> liveCounterIds) implements Preparation {
        @Override
        public DatabaseVersion applyTo(DatabaseVersion tip) {
            DatabaseVersion version = tip.withSequencePosition(counterId, position);
            if (liveCounterIds == null) {
                return version;
            }
            Map<Long, SequencePosition> positions = version.sequencePositions();
            // Followers keep the discarded positions, so an ID that a new counter could receive must stay reserved.
            positions
                    .keySet()
                    .removeIf(id -> !liveCounterIds.contains(id)
                            && id != ObjectIdGenerator.COUNTER_ID
                            && id <= tip.catalog().lastObjectId());
            return version.withSequencePositions(positions);
        }

        @Override
        public JournalRecord record() {
            return CommitRecord.encode(Changes.ofCatalog(new CatalogChange.SetSequencePosition(counterId, position)));
        }
    }
}
