package org.tarndb.txn;

import java.time.Duration;
import org.tarndb.storage.journal.SyncPolicy;
import org.tarndb.storage.lsm.StorageOptions;
import org.tarndb.txn.access.ExternalAccess;

/**
 * The configuration of an open database. Timeouts are capped at one year.
 *
 * @param sync when journal records are forced to disk
 * @param lockTimeout how long a statement waits for a lock or a prepared commit; zero fails immediately
 * @param limboTimeout how long a commit in a cluster waits for a quorum; must be positive
 * @param checkpointJournalBytes the journal size that always triggers a checkpoint; must be positive
 * @param memoryLimitBytes the limit for write sets, locks and the version history; must be positive
 * @param externalAccess the policy under which publications run in the background
 */
public record DatabaseOptions(
        SyncPolicy sync,
        Duration lockTimeout,
        Duration limboTimeout,

        long checkpointJournalBytes,
        long memoryLimitBytes,
        ExternalAccess externalAccess,
        StorageOptions storage) {
    private static final Duration MAX_TIMEOUT = Duration.ofDays(365);

    public DatabaseOptions {
        if (lockTimeout.isNegative() || limboTimeout.isNegative() || limboTimeout.isZero()) {
            throw new IllegalArgumentException(
                    "invalid lock timeout " + lockTimeout + " or limbo timeout " + limboTimeout);
        }
        if (checkpointJournalBytes <= 0 || memoryLimitBytes <= 0) {
            throw new IllegalArgumentException("checkpoint threshold " + checkpointJournalBytes + " and memory limit "
                    + memoryLimitBytes + " must be positive");
        }
        lockTimeout = capTimeout(lockTimeout);
        limboTimeout = capTimeout(limboTimeout);
    }

    private static Duration capTimeout(Duration timeout) {
        return timeout.compareTo(MAX_TIMEOUT) > 0 ? MAX_TIMEOUT : timeout;
    }

    /** Returns the defaults. The memory limit is a quarter of the maximum heap. */
    public static DatabaseOptions defaults() {
        return new DatabaseOptions(
                SyncPolicy.SYNC,
                Duration.ofSeconds(10),
                Duration.ofSeconds(5),
                64L << 20,
                Runtime.getRuntime().maxMemory() / 4,
                ExternalAccess.NONE,
                StorageOptions.defaults());
    }

    public DatabaseOptions withSync(SyncPolicy newSync) {
        return new DatabaseOptions(
                newSync, lockTimeout, limboTimeout, checkpointJournalBytes, memoryLimitBytes, externalAccess, storage);
    }

    public DatabaseOptions withLockTimeout(Duration timeout) {
        return new DatabaseOptions(
                sync, timeout, limboTimeout, checkpointJournalBytes, memoryLimitBytes, externalAccess, storage);
    }

    public DatabaseOptions withLimboTimeout(Duration timeout) {
        return new DatabaseOptions(
                sync, lockTimeout, timeout, checkpointJournalBytes, memoryLimitBytes, externalAccess, storage);
    }

    public DatabaseOptions withCheckpointJournalBytes(long bytes) {
        return new DatabaseOptions(sync, lockTimeout, limboTimeout, bytes, memoryLimitBytes, externalAccess, storage);
    }

    public DatabaseOptions withMemoryLimitBytes(long bytes) {
        return new DatabaseOptions(
                sync, lockTimeout, limboTimeout, checkpointJournalBytes, bytes, externalAccess, storage);
    }

    public DatabaseOptions withExternalAccess(ExternalAccess access) {
        return new DatabaseOptions(
                sync, lockTimeout, limboTimeout, checkpointJournalBytes, memoryLimitBytes, access, storage);
    }

    public DatabaseOptions withStorage(StorageOptions newStorage) {
        return new DatabaseOptions(
                sync, lockTimeout, limboTimeout, checkpointJournalBytes, memoryLimitBytes, externalAccess, newStorage);
    }
}
