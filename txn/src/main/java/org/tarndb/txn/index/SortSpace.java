package org.tarndb.txn.index;

import org.tarndb.storage.lsm.StoreManager;
import org.tarndb.storage.sort.SortFiles;
import org.tarndb.txn.memory.MemoryAccount;
import org.tarndb.txn.memory.SortMemory;

/** The temporary files and the memory account that index sorts use. Thread-safe. */
public record SortSpace(SortFiles files, MemoryAccount memory, StoreManager stores) {
    private static final int HEAP_DIVISOR = 32;

    private static final long MIN_DEFAULT_BYTES = 16L << 20;
    private static final long MAX_DEFAULT_BYTES = 1L << 30;
    /** Caps the reservation for a sort of few rows. */
    private static final long BYTES_PER_ROW = 1 << 10;

    private static final long MIN_BYTES = 1 << 20;

    /** Sorts entirely on the heap, without spilling or a memory limit. */
    public static final SortSpace HEAP =
            new SortSpace(SortFiles.NONE, new MemoryAccount(Long.MAX_VALUE), StoreManager.HEAP);

    /** Returns the default sort budget: 1/32 of the maximum heap, clamped to between 16 MiB and 1 GiB. */
    public static long defaultBytes() {
        return Math.max(
                MIN_DEFAULT_BYTES,
                Math.min(MAX_DEFAULT_BYTES, Runtime.getRuntime().maxMemory() / HEAP_DIVISOR));
    }

    /** Reserves up to {@code sortBytes} for sorting an estimated number of rows. */
    SortMemory reserve(long rows, long sortBytes) {
        if (files == SortFiles.NONE) {
            return SortMemory.reserve(memory, Long.MAX_VALUE / 4);
        }
        long useful = rows > sortBytes / BYTES_PER_ROW ? sortBytes : Math.max(MIN_BYTES, rows * BYTES_PER_ROW);
        return SortMemory.reserve(memory, Math.min(sortBytes, useful));
    }
}
