package org.tarndb.txn.index;

import java.util.function.LongConsumer;
import org.tarndb.storage.env.WorkerPool;
import org.tarndb.storage.env.Workers;
import org.tarndb.storage.journal.RecordSpool;
import org.tarndb.storage.lsm.StoreManager;
import org.tarndb.storage.sort.SortFiles;
import org.tarndb.storage.sort.SortOptions;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreEditor;
import org.tarndb.storage.store.StoreSpace;
import org.tarndb.txn.memory.MemoryAccount;
import org.tarndb.txn.memory.SortMemory;

/** The temporary files, the memory account and the workers that index sorts use. Thread-safe. */
public record SortSpace(SortFiles files, MemoryAccount memory, StoreManager stores, Workers workers) {
    private static final int HEAP_DIVISOR = 32;

    private static final long MIN_DEFAULT_BYTES = 16L << 20;
    private static final long MAX_DEFAULT_BYTES = 1L << 30;
    /** Caps the reservation for a sort of few rows. */
    private static final long BYTES_PER_ROW = 1 << 10;

    private static final long MIN_BYTES = 1 << 20;

    public static final long MIN_SPILL_BYTES = 4 << 10;
    private static final int SPILL_SHARE_DIVISOR = 16;

    /** Auxiliary structures count a memtable of up to this size as {@link #SCRATCH_FACTOR} times as large. */
    private static final long SMALL_MEMTABLE_BYTES = 256 << 10;

    private static final int SCRATCH_FACTOR = 64;

    /** Sorts entirely on the heap, without spilling or a memory limit. */
    public static final SortSpace HEAP =
            new SortSpace(SortFiles.NONE, new MemoryAccount(Long.MAX_VALUE), StoreManager.HEAP);

    /** Creates a space without workers. */
    public SortSpace(SortFiles files, MemoryAccount memory, StoreManager stores) {
        this(files, memory, stores, WorkerPool.NONE);
    }

    /** Returns this space with a limit on the workers of each scan and sort. */
    public SortSpace withMaxWorkers(int limit) {
        return limit == Workers.ALL ? this : new SortSpace(files, memory, stores, workers.limitedTo(limit));
    }

    /** Returns the options for a sort in this space. */
    public SortOptions options(long memoryBytes, Runnable cancellationCheck, LongConsumer onSpill) {
        return new SortOptions(memoryBytes, files, cancellationCheck, onSpill, workers);
    }

    /** Returns the default sort budget: 1/32 of the maximum heap, clamped to between 16 MiB and 1 GiB. */
    public static long defaultBytes() {
        return Math.max(
                MIN_DEFAULT_BYTES,
                Math.min(MAX_DEFAULT_BYTES, Runtime.getRuntime().maxMemory() / HEAP_DIVISOR));
    }

    /** Reserves up to {@code sortBytes} for sorting an estimated number of rows. */
    public SortMemory reserve(long rows, long sortBytes) {
        if (files == SortFiles.NONE) {
            return SortMemory.reserve(memory, Long.MAX_VALUE / 4);
        }
        long useful = rows > sortBytes / BYTES_PER_ROW ? sortBytes : Math.max(MIN_BYTES, rows * BYTES_PER_ROW);
        return SortMemory.reserve(memory, Math.min(sortBytes, useful));
    }

    /**
     * Returns the heap size above which a transaction moves its changes to LSM tables to runs. It shrinks once
     * transactions hold half of the pool, so that many of them can load rows at the same time.
     */
    public long spillBytes() {
        return spillBytes(stores.memtableBytes());
    }

    private long spillBytes(long memtableBytes) {
        long usual = Math.min(memtableBytes / 4, memory.limitBytes() / SPILL_SHARE_DIVISOR);
        long share = (memory.limitBytes() / 4 * 3 - memory.transactionBytes()) / 4;
        return Math.max(MIN_SPILL_BYTES, Math.max(usual / SPILL_SHARE_DIVISOR, Math.min(usual, share)));
    }

    /**
     * Returns the heap size above which each auxiliary structure of a transaction spills. A spill forces a file, so a
     * limit in proportion to a small memtable would make the rounds of a migration slower than its writers.
     */
    public long scratchBytes() {
        long memtable = stores.memtableBytes();
        return spillBytes(Math.max(memtable, SCRATCH_FACTOR * Math.min(memtable, SMALL_MEMTABLE_BYTES))) / 2;
    }

    /** Spills an auxiliary store if it is large, and returns the editor to continue with. */
    public StoreEditor spillIfLarge(StoreEditor editor, StoreSpace space, Runnable cancellationCheck) {
        if (!space.isOnDisk() || editor.heapBytes() <= scratchBytes()) {
            return editor;
        }
        SortedStore store = editor.build();
        space.spill(store, cancellationCheck);
        return store.edit();
    }

    public RecordSpool newSpool() {
        return new RecordSpool(files);
    }
}
