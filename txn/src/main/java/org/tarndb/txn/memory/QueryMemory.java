package org.tarndb.txn.memory;

import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.Speculation;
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

    /**
     * Creates the memory of one morsel.
     *
     * @param safeBytes the size up to which the pool exhausts none of its reservations
     */
    public Part newPart(long safeBytes) {
        return new Part(this, safeBytes);
    }

    /** See {@link MemoryAccount#freeReadAheadBytes}. */
    public long freeReadAheadBytes(boolean mayIdle) {
        return account.freeReadAheadBytes(mayIdle);
    }

    /** Ignores the statement's morsels, which are in the pool only if no worker has computed them. */
    long poolShareBytes() {
        return account.operatorShareBytes(usage == null ? 0 : usage.morselBytes);
    }

    void add(long change) {
        usage().add(change);
    }

    /** Creates an empty reservation for one data structure. */
    public Reservation newReservation() {
        return new Reservation(this);
    }
    /** Returns the size above which a reservation is always exhausted. */
    public long operatorLimitBytes() {
        return operatorLimitBytes;
    }
    /** Returns the size at which a new reservation would now be exhausted. */
    public long shareBytes() {
        return Math.min(operatorLimitBytes, poolShareBytes());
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

    /**
     * The memory of one morsel. Closing it releases only its own reservations.
     *
     * <p><b>Invariant: no reservation behaves differently because a morsel ran ahead.</b> A morsel that runs ahead uses
     * a separate budget, and fails before it outgrows the size at which it could spill in its turn.
     */
    public static final class Part extends QueryMemory {
        /** The reference keeps the statement's memory from counting as abandoned. */
        private final QueryMemory whole;

        private final long safeBytes;
        private long reservedBytes;
        private long rowBytes;
        private boolean isAhead;
        private long aheadLimitBytes;
        private boolean mayIdle;

        private Part(QueryMemory whole, long safeBytes) {
            super(whole.session, whole.account, whole.operatorLimitBytes);
            super.usage = whole.usage();
            this.whole = whole;
            this.safeBytes = safeBytes;
        }

        /**
         * Prepares this empty part for a worker. Until {@link #takeTurn}, spilling or exceeding the limit or the
         * workers' budget {@linkplain Speculation#abandon fails the task}.
         */
        public void runAhead(long limitBytes, boolean readerMayIdle) {
            isAhead = true;
            aheadLimitBytes = Math.min(limitBytes, safeBytes);
            mayIdle = readerMayIdle;
        }

        /** Records rows that a worker has stored. They stay in the workers' budget until this part is closed. */
        public void addRows(long bytes) {
            addAhead(bytes);
            rowBytes += bytes;
        }

        /** Moves the reservations to the pool, so that the statement's thread can continue the morsel. */
        public void takeTurn() {
            addInTurn(reservedBytes);
            usage().addReadAhead(-reservedBytes);
            isAhead = false;
        }

        @Override
        void add(long change) {
            if (isAhead) {
                addAhead(change);
            } else {
                addInTurn(change);
            }
            reservedBytes += change;
        }

        private void addAhead(long change) {
            if (change > 0
                    && change > Math.min(aheadLimitBytes - reservedBytes - rowBytes, freeReadAheadBytes(mayIdle))) {
                throw Speculation.abandon();
            }
            usage().addReadAhead(change);
        }

        private void addInTurn(long change) {
            super.add(change);
            usage().morselBytes += change;
        }

        @Override
        long poolShareBytes() {
            return isAhead ? safeBytes : Math.max(safeBytes, whole.account.operatorShareBytes(0));
        }

        @Override
        public SortFiles files() {
            if (isAhead) {
                throw Speculation.abandon();
            }
            return super.files();
        }

        @Override
        public long spilledBytes() {
            return isAhead ? 0 : super.spilledBytes();
        }

        @Override
        public void close() {
            add(-reservedBytes);
            addRows(-rowBytes);
        }
    }
}
