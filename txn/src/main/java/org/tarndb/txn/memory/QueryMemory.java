package org.tarndb.txn.memory;

import org.jspecify.annotations.Nullable;
import org.tarndb.storage.run.Pin;
import org.tarndb.storage.sort.SortFiles;

/**
 * The memory and temporary files of one statement. A statement that needs little memory never touches shared state. Not
 * thread-safe.
 */
public sealed class QueryMemory implements AutoCloseable {
    private final SessionMemory session;
    private final MemoryAccount account;
    private final long operatorLimitBytes;
    private SessionMemory.@Nullable Usage usage;

    QueryMemory(SessionMemory session, MemoryAccount account, long operatorLimitBytes) {
        this.session = session;
        this.account = account;
        this.operatorLimitBytes = operatorLimitBytes;
    }
    /** Creates a part of this memory for another thread. Closing it releases only its own reservations. */
    public Part newPart() {
        return new Part(this);
    }

    void add(long change) {
        usage().add(change);
    }

    /** Creates an empty reservation for one data structure. */
    public Reservation newReservation() {
        return new Reservation(this, account);
    }
    /** Returns the size above which a reservation is always exhausted. */
    public long operatorLimitBytes() {
        return operatorLimitBytes;
    }
    /** Returns the size at which a new reservation would now be exhausted. */
    public long shareBytes() {
        return Math.min(operatorLimitBytes, account.operatorShareBytes());
    }

    /** Returns the location for the statement's temporary files. */
    public SortFiles files() {
        return usage().group;
    }

    /** Takes ownership of the statement's pin, so that it is released even if the result is never closed. */
    public void hold(Pin pin) {
        usage().pin = pin;
    }

    SessionMemory.Usage usage() {
        if (usage == null) {
            usage = session.register(this);
        }
        return usage;
    }

    public long usedBytes() {
        return usage == null ? 0 : usage.bytes;
    }

    public long peakBytes() {
        return usage == null ? 0 : usage.peakBytes;
    }
    /** Returns the total size of the temporary files written so far. */
    public long spilledBytes() {
        return usage == null ? 0 : usage.spilledBytes;
    }
    /** Releases all reservations and deletes all files, including those of operators that failed to open. Idempotent. */
    @Override
    public void close() {
        if (usage != null) {
            usage.release();
        }
    }

    /** The share of a statement's memory that one worker's task uses. */
    public static final class Part extends QueryMemory {
        /** The reference keeps the statement's memory from counting as abandoned. */
        private final QueryMemory whole;

        private long partBytes;

        /** The limit while a worker uses this part, and otherwise 0. */
        private long workerLimitBytes;

        private Part(QueryMemory whole) {
            super(whole.session, whole.account, whole.operatorLimitBytes);
            super.usage = whole.usage();
            this.whole = whole;
        }

        /**
         * Restricts this part while a worker uses it, so that the worker cannot make any statement run out of memory.
         * Spilling, exceeding the limit, or using memory that the pool cannot spare then throws {@link
         * IllegalStateException}.
         *
         * @param bytes the limit, or 0 to lift the restrictions
         */
        public void setWorkerLimit(long bytes) {
            workerLimitBytes = bytes;
        }

        @Override
        void add(long change) {
            if (workerLimitBytes > 0
                    && change > 0
                    && change > Math.min(workerLimitBytes - partBytes, whole.account.freeQueryBytes())) {
                throw new IllegalStateException("a worker needs too much memory");
            }
            super.add(change);
            partBytes += change;
        }

        @Override
        public SortFiles files() {
            if (workerLimitBytes > 0) {
                throw new IllegalStateException("a worker cannot spill");
            }
            return super.files();
        }

        @Override
        public long spilledBytes() {
            return 0;
        }

        @Override
        public void close() {
            add(-partBytes);
        }
    }
}
