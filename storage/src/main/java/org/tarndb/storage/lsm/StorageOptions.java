package org.tarndb.storage.lsm;

import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.TableEngine;

/**
 * The configuration of the storage engines.
 *
 * @param defaultEngine the engine of new tables, or null for LSM in a directory and MEMORY otherwise
 * @param memtableBytes the heap size of undumped changes that starts a dump, or 0 to derive it from the heap size
 * @param cacheBytes the capacity of the database's own block cache, or 0 to use the cache that databases share
 * @param largeValueBytes the size from which a new value is stored outside its row; must be positive
 */
public record StorageOptions(
        @Nullable TableEngine defaultEngine, long memtableBytes, long cacheBytes, int largeValueBytes) {
    /** A value of this size gets a block of its own in a run, so reading one touches no other. */
    private static final int DEFAULT_LARGE_VALUE_BYTES = 4 << 10;

    public StorageOptions {
        if (memtableBytes < 0 || cacheBytes < 0) {
            throw new IllegalArgumentException(
                    "memtable size " + memtableBytes + " or cache size " + cacheBytes + " is negative");
        }
        if (largeValueBytes <= 0) {
            throw new IllegalArgumentException("large value size " + largeValueBytes + " is not positive");
        }
    }

    public StorageOptions(@Nullable TableEngine defaultEngine, long memtableBytes, long cacheBytes) {
        this(defaultEngine, memtableBytes, cacheBytes, DEFAULT_LARGE_VALUE_BYTES);
    }

    /**
     * Returns the defaults, which the system properties {@code tarn.default_engine}, {@code tarn.memtable_size},
     * {@code tarn.cache_size} and {@code tarn.large_value_size} override. Their sizes are in bytes.
     */
    public static StorageOptions defaults() {
        return new StorageOptions(
                TableEngine.find(System.getProperty("tarn.default_engine")),
                Long.getLong("tarn.memtable_size", 0),
                Long.getLong("tarn.cache_size", 0),
                Integer.getInteger("tarn.large_value_size", DEFAULT_LARGE_VALUE_BYTES));
    }

    public StorageOptions withDefaultEngine(@Nullable TableEngine engine) {
        return new StorageOptions(engine, memtableBytes, cacheBytes, largeValueBytes);
    }

    public StorageOptions withMemtableBytes(long bytes) {
        return new StorageOptions(defaultEngine, bytes, cacheBytes, largeValueBytes);
    }

    public StorageOptions withCacheBytes(long bytes) {
        return new StorageOptions(defaultEngine, memtableBytes, bytes, largeValueBytes);
    }

    public StorageOptions withLargeValueBytes(int bytes) {
        return new StorageOptions(defaultEngine, memtableBytes, cacheBytes, bytes);
    }
}
