package org.tarndb.storage.lsm;

import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.TableEngine;

/**
 * The configuration of the storage engines.
 *
 * @param defaultEngine the engine of new tables, or null for LSM in a directory and MEMORY otherwise
 * @param memtableBytes the heap size of undumped changes that starts a dump, or 0 to derive it from the heap size
 * @param cacheBytes the capacity of the database's own block cache, or 0 to use the cache that databases share
 */
public record StorageOptions(@Nullable TableEngine defaultEngine, long memtableBytes, long cacheBytes) {
    public StorageOptions {
        if (memtableBytes < 0 || cacheBytes < 0) {
            throw new IllegalArgumentException(
                    "memtable size " + memtableBytes + " or cache size " + cacheBytes + " is negative");
        }
    }

    /**
     * Returns the defaults, which the system properties {@code tarn.default_engine}, {@code tarn.memtable_size} and
     * {@code tarn.cache_size} override. Their sizes are in bytes.
     */
    public static StorageOptions defaults() {
        return new StorageOptions(
                TableEngine.find(System.getProperty("tarn.default_engine")),
                Long.getLong("tarn.memtable_size", 0),
                Long.getLong("tarn.cache_size", 0));
    }

    public StorageOptions withDefaultEngine(@Nullable TableEngine engine) {
        return new StorageOptions(engine, memtableBytes, cacheBytes);
    }

    public StorageOptions withMemtableBytes(long bytes) {
        return new StorageOptions(defaultEngine, bytes, cacheBytes);
    }

    public StorageOptions withCacheBytes(long bytes) {
        return new StorageOptions(defaultEngine, memtableBytes, bytes);
    }
}
