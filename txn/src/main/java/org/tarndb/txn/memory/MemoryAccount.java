package org.tarndb.txn.memory;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * The memory pool shared by the transactions, queries and version histories of a server's databases, each of which has
 * one instance. All sizes are estimated heap bytes. Thread-safe.
 */
public final class MemoryAccount {
    /** One eighth of the limit is reserved for small transactions, so that a large one cannot starve them. */
    private static final int RESERVE_DIVISOR = 8;
    /** A transaction is large if it holds more than one sixteenth of the limit. */
    private static final int LARGE_TRANSACTION_DIVISOR = 16;

    /** An operator needs this much memory to spill efficiently. */
    private static final long MIN_OPERATOR_BYTES = 128 << 10;
    /** Queries may exceed a smaller pool up to this size, so that they can still run. */
    private static final long MIN_QUERY_LIMIT_BYTES = 8 << 20;

    /** The work memory of all pools at which operators and sorts spill, unless their own pool is larger. */
    private static final long SHARED_WORK_LIMIT_BYTES = Runtime.getRuntime().maxMemory() / 4;

    /** The work memory, which is that of queries and index sorts, of all open databases in this class loader. */
    private static final AtomicLong ALL_WORK_BYTES = new AtomicLong();

    /** The rows that workers compute ahead may take this fraction of the pool. */
    private static final int READ_AHEAD_DIVISOR = 4;

    private static final AtomicLong ALL_READ_AHEAD_BYTES = new AtomicLong();

    private final long limitBytes;
    private final AtomicLong readAheadBytes;
    private final AtomicLong queryBytes;
    private final AtomicLong spilledBytes = new AtomicLong();
    private final AtomicLong spilledFiles = new AtomicLong();
    private final AtomicLong spilledStatements = new AtomicLong();
    private final AtomicLong transactionBytes;
    private final AtomicLong allHistoryBytes;
    private final List<MemoryAccount> accounts;
    private final AtomicLong historyBytes = new AtomicLong();
    private volatile Evictable history = bytes -> false;
    private volatile Evictable cache = bytes -> false;

    @GuardedBy("this")
    private long workBytes;

    @GuardedBy("this")
    private long ownReadAheadBytes;

    @GuardedBy("this")
    private boolean closed;

    public MemoryAccount(long limitBytes) {
        if (limitBytes <= 0) {
            throw new IllegalArgumentException("memory limit must be positive: " + limitBytes);
        }
        this.limitBytes = limitBytes;
        this.queryBytes = new AtomicLong();
        this.readAheadBytes = new AtomicLong();
        this.transactionBytes = new AtomicLong();
        this.allHistoryBytes = new AtomicLong();
        this.accounts = new CopyOnWriteArrayList<>(List.of(this));
    }

    /** Creates the account of another database in the same pool. */
    public MemoryAccount(MemoryAccount pool) {
        this.limitBytes = pool.limitBytes;
        this.queryBytes = pool.queryBytes;
        this.readAheadBytes = pool.readAheadBytes;
        this.transactionBytes = pool.transactionBytes;
        this.allHistoryBytes = pool.allHistoryBytes;
        this.accounts = pool.accounts;
        accounts.add(this);
    }

    /** Stops counting the history of a closed database, and the work memory of its remaining results. */
    public synchronized void close() {
        accounts.remove(this);
        setHistoryBytes(0);
        addWorkBytes(-workBytes);
        addReadAheadBytes(-ownReadAheadBytes);
        closed = true;
    }

    synchronized void addWorkBytes(long change) {
        if (!closed) {
            workBytes += change;
            ALL_WORK_BYTES.addAndGet(change);
        }
    }

    /** Returns the work memory that all pools have left. It only decides when to spill, and never causes an error. */
    long freeWorkBytes() {
        return Math.max(limitBytes, SHARED_WORK_LIMIT_BYTES) - ALL_WORK_BYTES.get();
    }

    void addReadAheadBytes(long change) {
        synchronized (this) {
            if (!closed) {
                ownReadAheadBytes += change;
                readAheadBytes.addAndGet(change);
                ALL_READ_AHEAD_BYTES.addAndGet(change);
            }
        }
        if (change > 0) {
            evictExcess();
        }
    }

    /**
     * Returns the memory that workers may still take. Their use depends on timing, so it has its own budget, and never
     * decides when an operator spills or fails.
     *
     * @param mayIdle whether the reader may pause indefinitely. Such readers leave half of the budget to the others.
     */
    long freeReadAheadBytes(boolean mayIdle) {
        int divisor = mayIdle ? 2 * READ_AHEAD_DIVISOR : READ_AHEAD_DIVISOR;
        long budget = Math.min(limitBytes / divisor, limitBytes - transactionBytes.get() - queryBytes.get());
        return Math.min(
                budget - readAheadBytes.get(),
                Math.max(limitBytes, SHARED_WORK_LIMIT_BYTES) / divisor - ALL_READ_AHEAD_BYTES.get());
    }

    /** Evicts from the largest history, so that an idle database cannot displace the history of an active one. */
    private boolean evictHistory(long bytes) {
        MemoryAccount largest = this;
        for (MemoryAccount account : accounts) {
            if (account.historyBytes() > largest.historyBytes()) {
                largest = account;
            }
        }
        // Another thread may have emptied that history since.
        return largest.history.evict(bytes) || accounts.stream().anyMatch(other -> other.history.evict(bytes));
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

    /** Returns the memory held by in-progress and prepared transactions. */
    public long transactionBytes() {
        return transactionBytes.get();
    }

    public long historyBytes() {
        return historyBytes.get();
    }

    /** Updates the size of the history. The caller must then call {@link #evictExcess}. */
    public void setHistoryBytes(long bytes) {
        allHistoryBytes.addAndGet(bytes - historyBytes.getAndSet(bytes));
    }

    /** Evicts the cache and histories while usage exceeds the limit. The caller must not hold a history's lock. */
    public void evictExcess() {
        for (long excess; (excess = excessBytes()) > 0; ) {
            cache.evict(excess);
            if (!evictHistory(excess)) {
                return;
            }
        }
    }

    private long excessBytes() {
        long used = transactionBytes.get() + competingQueryBytes() + readAheadBytes.get() + allHistoryBytes.get();
        return Math.max(0, used - limitBytes);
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
            long used = transactionBytes.get();
            long missing = used + allHistoryBytes.get() + bytes - ceiling;
            if (missing <= 0) {
                if (transactionBytes.compareAndSet(used, used + bytes)) {
                    return true;
                }
            } else if (used + bytes > ceiling || !(cache.evict(missing) || evictHistory(missing))) {
                return false;
            }
        }
    }

    void release(long bytes) {
        if (transactionBytes.addAndGet(-bytes) < 0) {
            throw TarnException.internal("released more memory than was reserved");
        }
    }

    /** Returns the memory held by query operators, their workers and stored results. */
    public long queryBytes() {
        return queryBytes.get() + readAheadBytes.get();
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
    /**
     * Returns the size up to which an operator may grow: twice the memory that is still free for queries. An operator
     * therefore leaves a third of what it found to the operators that start later.
     *
     * @param ignoredBytes query memory that counts as free
     */
    long operatorShareBytes(long ignoredBytes) {
        long free = Math.min(limitBytes / 2, limitBytes - transactionBytes.get()) - queryBytes.get();
        return Math.max(MIN_OPERATOR_BYTES, 2 * (Math.min(free, freeWorkBytes()) + ignoredBytes));
    }

    /**
     * Returns the query memory that competes with transactions and history. Queries cannot displace more than half of
     * the pool.
     */
    private long competingQueryBytes() {
        return Math.min(queryBytes.get(), limitBytes / 2);
    }

    void addQueryBytes(long change) {
        long total = queryBytes.addAndGet(change);
        if (change <= 0) {
            addWorkBytes(change);
            return;
        }
        if (total > Math.max(limitBytes, MIN_QUERY_LIMIT_BYTES)) {
            queryBytes.addAndGet(-change);
            throw new TarnException(ErrorCode.OUT_OF_MEMORY, "query memory limit exceeded")
                    .withDetail("Running statements need " + formatSize(total) + ", and the limit is "
                            + formatSize(limitBytes) + ".")
                    .withHint("Use smaller values, close unused results, or increase memory_limit.");
        }
        addWorkBytes(change);
        evictExcess();
    }

    TarnException limitExceededError(long bytes, long held) {
        return new TarnException(ErrorCode.OUT_OF_MEMORY, "transaction memory limit exceeded")
                .withDetail("The transaction holds " + formatSize(held) + " and needs " + formatSize(bytes)
                        + " more. All transactions together hold " + formatSize(transactionBytes.get())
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
        return lockBytes > limitBytes / 64 && transactionBytes.get() + queryBytes.get() > limitBytes / 2;
    }
}
