package org.tarndb.txn;

import org.tarndb.storage.catalog.TableEngine;
import org.tarndb.storage.lsm.StorageOptions;

/** The storage configurations among which randomized tests divide their seeds. */
public enum TestStorage {
    MEMORY(new StorageOptions(TableEngine.MEMORY, 0, 0)),
    /** Dumps every few commits, so that reads combine memtables and runs. */
    LSM(new StorageOptions(TableEngine.LSM, 600, 0)),
    /** Dumps after every commit, writes every build step to a run, and caches no block. */
    LSM_ON_DISK(new StorageOptions(TableEngine.LSM, 32, 1));

    @SuppressWarnings("ImmutableEnumChecker")
    private final StorageOptions storage;

    TestStorage(StorageOptions storage) {
        this.storage = storage;
    }

    public static TestStorage forSeed(long seed) {
        return values()[Math.floorMod(seed, values().length)];
    }

    public DatabaseOptions options() {
        return applyTo(DatabaseOptions.defaults());
    }

    /** Returns options under which most strings are stored outside their rows. */
    public DatabaseOptions optionsWithLargeValues() {
        return DatabaseOptions.defaults().withStorage(storage.withLargeValueBytes(2));
    }

    /** Returns options with large values, under which a backfill of a few rows needs a shadow table. */
    public DatabaseOptions optionsWithShadowTables() {
        return DatabaseOptions.defaults()
                .withStorage(storage.withLargeValueBytes(2)
                        .withMemtableBytes(this == MEMORY ? 128 : storage.memtableBytes()));
    }

    public DatabaseOptions applyTo(DatabaseOptions options) {
        return options.withStorage(storage);
    }
}
