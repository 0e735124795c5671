package org.tarndb.storage.lsm;

import java.util.concurrent.atomic.AtomicInteger;
import org.tarndb.storage.run.BlockCache;

/** The default memory of the LSM engine, which all databases in this class loader share. Thread-safe. */
final class HeapBudget {
    private static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();
    private static final long MIN_MEMTABLE_BYTES = 512 << 10;
    private static final long MAX_MEMTABLE_BYTES = 128 << 20;

    static final BlockCache SHARED_CACHE = new BlockCache(HEAP_BYTES / 8);
    static final AtomicInteger OPEN_DATABASES = new AtomicInteger();

    private HeapBudget() {}

    /** Returns the dump threshold of one database. Its memtables can reach twice this size during a dump. */
    static long memtableBytes() {
        long share = HEAP_BYTES / 16 / Math.max(1, OPEN_DATABASES.get());
        return Math.max(MIN_MEMTABLE_BYTES, Math.min(MAX_MEMTABLE_BYTES, share));
    }
}
