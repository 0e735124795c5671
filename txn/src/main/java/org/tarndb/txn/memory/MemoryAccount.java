package org.tarndb.txn.memory;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * One database's use of a memory pool, which limits transactions, queries and version histories. A server's databases share a pool, and so do all databases with the default limit. All sizes are estimated heap bytes. Thread-safe.
 */
public final class MemoryAccount {
    /** The size of the pool that the databases in this class loader share by default. */
    public static final long DEFAULT_LIMIT_BYTES = Runtime.getRuntime().maxMemory() / 4;

    private static final MemoryAccount DEFAULT_POOL = new MemoryAccount(DEFAULT_LIMIT_BYTES);

    /** One eighth of the limit is reserved for small transactions, so that a large one cannot starve them. */
    private static final int RESERVE_DIVISOR = 8;
    /** A transaction is large if it holds more than one sixteenth of the limit. */
    private static final int LARGE_TRANSACTION_DIVISOR = 16;

    /** An operator needs this much memory to spill efficiently. */
    private static final long MIN_OPERATOR_BYTES = 128 << 10;
    /** Queries may exceed a smaller pool up to this size, so that they can still run. */
    private static final long MIN_QUERY_LIMIT_BYTES = 8 << 20;

    private final long limitBytes;
    private final Usage queryBytes;
    private final AtomicLong spilledBytes = new AtomicLong();
    private final AtomicLong spilledFiles = new AtomicLong();
    private final AtomicLong spilledStatements = new AtomicLong();
    private final Usage transactionBytes;
    private final Usage historyBytes;

    /** The pool's accounts that have a history to evict. */
    private final Set<MemoryAccount> withHistory;

    private volatile Evictable history = bytes -> false;
    private volatile Evictable cache = bytes -> false;

    @GuardedBy("this")
    private boolean closed;

    /** Creates an account in a new pool. */
    public MemoryAccount(long limitBytes) {
        if (limitBytes <= 0) {
            throw new IllegalArgumentException("memory limit must be positive: " + limitBytes);
        }
        this.limitBytes = limitBytes;
        this.queryBytes = new Usage(new AtomicLong());
        this.transactionBytes = new Usage(new AtomicLong());
        this.historyBytes = new Usage(new AtomicLong());
        this.withHistory = ConcurrentHashMap.newKeySet();
    }

    /** Creates the account of another database in the same pool. */
    public MemoryAccount(MemoryAccount pool) {
        this.limitBytes = pool.limitBytes;
        this.queryBytes = new Usage(pool.queryBytes.pool);
        this.transactionBytes = new Usage(pool.transactionBytes.pool);
        this.historyBytes = new Usage(pool.historyBytes.pool);
        this.withHistory = pool.withHistory;
    }

    /** Creates an account in the shared pool if the limit is the default, and otherwise in a new pool. */
    public static MemoryAccount open(long limitBytes) {
        return limitBytes == DEFAULT_LIMIT_BYTES ? new MemoryAccount(DEFAULT_POOL) : new MemoryAccount(limitBytes);
    }

    /** Returns all memory of a closed database to the pool, including that of sessions that are never closed. */
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        withHistory.remove(this);
        queryBytes.leavePool();
        transactionBytes.leavePool();
        historyBytes.leavePool();
    }

    /** Evicts from the largest history, so that an idle database cannot displace the history of an active one. */
    private boolean evictHistory(long bytes) {
        MemoryAccount largest = this;
        for (MemoryAccount account : withHistory) {
            if (account.historyBytes() > largest.historyBytes()) {
                largest = account;
            }
        }
        // Another thread may have emptied that history since.
        return largest.history.evict(bytes) || withHistory.stream().anyMatch(other -> other.history.evict(bytes));
    }

    /** Sets the version history, which is evicted before a reservation fails. */
    public void setHistory(Evictable evictable) {
        history = evictable;
    }

    /** Sets a cache that is evicted before the history. Its size does not count toward the limit. */
    public void setCache(Evictable evictable) {
        cache = evictable;
    }

    public long limitBytes() {
        return limitBytes;
    }

    /** Returns the memory held by the database's in-progress and prepared transactions. */
    public long transactionBytes() {
        return transactionBytes.ofDatabase();
    }

    public long historyBytes() {
        return historyBytes.ofDatabase();
    }

    /** Updates the size of the history. The caller must then call {@link #evictExcess}. */
    public synchronized void setHistoryBytes(long bytes) {
        historyBytes.add(bytes - historyBytes.ofDatabase());
        if (bytes > 0 && !closed) {
            withHistory.add(this);
        } else {
            withHistory.remove(this);
        }
    }

    /** Evicts the cache and histories while the pool exceeds its limit. The caller must not hold a history's lock. */
    public void evictExcess() {
        for (long excess;
                (excess = transactionBytes.ofPool() + competingQueryBytes() + historyBytes.ofPool() - limitBytes)
                        > 0; ) {
            cache.evict(excess);
            if (!evictHistory(excess)) {
                return;
            }
        }
    }

    /**
     * Reserves memory, evicting the cache and history if necessary, and returns whether it succeeded.
     *
     * @param held the amount that the transaction has already reserved
     */
    boolean tryReserve(long bytes, long held) {
        long ceiling = held + bytes > limitBytes / LARGE_TRANSACTION_DIVISOR
                ? limitBytes - limitBytes / RESERVE_DIVISOR
                : limitBytes;
        ceiling -= competingQueryBytes();
        while (true) {
            long used = transactionBytes.ofPool();
            long missing = used + historyBytes.ofPool() + bytes - ceiling;
            if (missing <= 0) {
                if (transactionBytes.tryAdd(used, bytes)) {
                    return true;
                }
            } else if (used + bytes > ceiling || !(cache.evict(missing) || evictHistory(missing))) {
                return false;
            }
        }
    }

    void release(long bytes) {
        transactionBytes.add(-bytes);
        if (transactionBytes.ofDatabase() < 0) {
            throw TarnException.internal("released more memory than was reserved");
        }
    }

    /** Returns the memory held by the database's query operators and stored results. */
    public long queryBytes() {
        return queryBytes.ofDatabase();
    }
    /** Returns the number of bytes that statements have written to temporary files since the database opened. */
    public long spilledBytes() {
        return spilledBytes.get();
    }

    public long spilledFiles() {
        return spilledFiles.get();
    }

    /** Returns the number of statements that have written temporary files since the database opened. */
    public long spilledStatements() {
        return spilledStatements.get();
    }

    void recordSpill(long bytes, int newFiles, boolean firstOfStatement) {
        spilledFiles.addAndGet(newFiles);
        spilledBytes.addAndGet(bytes);
        if (firstOfStatement) {
            spilledStatements.incrementAndGet();
        }
    }
    /** Returns the size up to which an operator may grow: twice the memory that is still free for queries. An operator therefore leaves a third of what it found to the operators that start later. */
    long operatorShareBytes() {
        long free = Math.min(limitBytes / 2, limitBytes - transactionBytes.ofPool()) - queryBytes.ofPool();
        return Math.max(MIN_OPERATOR_BYTES, 2 * free);
    }
    /** Returns the query memory that competes with transactions and history. Queries cannot displace more than half of the pool. */
    private long competingQueryBytes() {
        return Math.min(queryBytes.ofPool(), limitBytes / 2);
    }

    void addQueryBytes(long change) {
        long total = queryBytes.add(change);
        if (change <= 0) {
            return;
        }
        if (total > Math.max(limitBytes, MIN_QUERY_LIMIT_BYTES)) {
            queryBytes.add(-change);
            throw new TarnException(ErrorCode.OUT_OF_MEMORY, "query memory limit exceeded")
                    .withDetail("Running statements need " + formatSize(total) + ", and the limit is "
                            + formatSize(limitBytes) + ".")
                    .withHint("Use smaller values, close unused results, or increase memory_limit.");
        }
        evictExcess();
    }

    TarnException limitExceededError(long bytes, long held) {
        return new TarnException(ErrorCode.OUT_OF_MEMORY, "transaction memory limit exceeded")
                .withDetail("The transaction holds " + formatSize(held) + " and needs " + formatSize(bytes)
                        + " more. The transactions of all databases in the pool hold "
                        + formatSize(transactionBytes.ofPool())
                        + ", and the limit is " + formatSize(limitBytes) + ".")
                .withHint("Commit more often or increase memory_limit.");
    }

    /** Formats a size for messages, rounding up to kilobytes. */
    public static String formatSize(long bytes) {
        long kilobytes = (bytes + 1023) >> 10;
        return kilobytes < 10 << 10 ? kilobytes + " KB" : (kilobytes >> 10) + " MB";
    }

    /** Returns whether a transaction whose locks have this size should lock whole tables if that needs no wait. */
    public boolean suggestsEscalation(long lockBytes) {
        return lockBytes > limitBytes / 8;
    }

    /** Returns whether such a transaction must wait for table locks, because half of the pool is in use. */
    public boolean requiresEscalation(long lockBytes) {
        return lockBytes > limitBytes / 64 && transactionBytes.ofPool() + queryBytes.ofPool() > limitBytes / 2;
    }

    /** A byte count of one database, which is part of the pool's count until the database closes. */
    private static final class Usage {
        private final AtomicLong pool;

        /** Twice the database's count, plus 1 after it has left the pool, so that one update sees both. */
        private final AtomicLong state = new AtomicLong();

        Usage(AtomicLong pool) {
            this.pool = pool;
        }

        long ofDatabase() {
            return state.get() >> 1;
        }

        long ofPool() {
            return pool.get();
        }

        /** Returns the pool's new count. */
        long add(long bytes) {
            return pool.addAndGet(isInPool(state.addAndGet(2 * bytes)) ? bytes : 0);
        }

        /** Adds bytes if the pool's count has the expected value. */
        boolean tryAdd(long expected, long bytes) {
            if (!pool.compareAndSet(expected, expected + bytes)) {
                return false;
            }
            if (!isInPool(state.addAndGet(2 * bytes))) {
                pool.addAndGet(-bytes);
            }
            return true;
        }

        /** Must be called at most once. */
        void leavePool() {
            pool.addAndGet(-(state.getAndIncrement() >> 1));
        }

        private static boolean isInPool(long state) {
            return (state & 1) == 0;
        }
    }
}
