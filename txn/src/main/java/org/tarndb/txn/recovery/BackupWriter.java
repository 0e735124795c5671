package org.tarndb.txn.recovery;

import java.nio.file.Path;
import org.tarndb.storage.checkpoint.CheckpointStore;
import org.tarndb.storage.checkpoint.DatabaseFiles;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.lsm.StorageOptions;
import org.tarndb.storage.lsm.StoreManager;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.NamedStore;
import org.tarndb.txn.commit.ConfirmedState;

/**
 * Writes a confirmed version as a standalone database: a checkpoint and an empty journal. The copy gets a new database
 * ID, so its files cannot be confused with the original's. Does not block writers.
 */
public final class BackupWriter {
    private BackupWriter() {}

    /**
     * Writes a backup, which is durable on return. After a failure, partial output is deleted where possible. An
     * incomplete backup cannot be opened.
     *
     * @param target a directory that is empty or does not exist
     * @throws org.tarndb.storage.error.TarnException BACKUP_TARGET_NOT_EMPTY, IO_ERROR, DISK_FULL or the cancellation
     *     error
     */
    public static BackupResult write(Env env, ConfirmedState state, Path target, Cancellation cancellation) {
        DatabaseVersion version = state.version();
        ConfirmedState standalone = new ConfirmedState(version, state.lastCsn(), state.outcomes());
        long[] sizeBytes = new long[1];
        Path directory = DatabaseFiles.createBackup(env, target, version.csn(), files -> {
            StoreManager stores =
                    StoreManager.inDirectory(env.files(), StorageOptions.defaults(), files.checkpointDirectory(), null);
            CheckpointStore checkpoints = CheckpointStore.open(env.files(), stores.directory(), files.databaseId());
            DatabaseVersion copy = NamedStore.replaceAll(
                    version,
                    named -> named.table().name().isTemporary()
                            ? SortedStore.empty()
                            : stores.diskSpace(named.index()).copy(named.store(), cancellation::throwIfCancelled));
            sizeBytes[0] = checkpoints
                    .write(copy, CheckpointProperties.of(standalone).encode())
                    .sizeBytes();
        });
        return new BackupResult(directory, version.csn(), sizeBytes[0]);
    }
}
