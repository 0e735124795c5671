package org.tarndb.txn.recovery;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.tarndb.storage.checkpoint.Checkpoint;
import org.tarndb.storage.checkpoint.CheckpointStore;
import org.tarndb.storage.checkpoint.DatabaseFiles;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.FileErrors;
import org.tarndb.storage.lsm.StorageOptions;
import org.tarndb.storage.lsm.StoreMaintenance;
import org.tarndb.storage.lsm.StoreManager;
import org.tarndb.storage.sort.SortFiles;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.commit.ConfirmedState;

/**
 * A locked database directory with its recovered state. Recovering starts no threads. Except for an upgrade, it changes
 * neither the journal nor the checkpoints; that happens only when the database is started as the writer.
 *
 * @param warnings harmless findings, such as a torn journal tail
 */
public record RecoveredDatabase(
        DatabaseFiles files,
        CheckpointStore checkpoints,
        StoreMaintenance maintenance,
        Recovery.RecoveredState recovered,
        List<String> warnings)
        implements AutoCloseable {
    /**
     * Locks a directory, creates an empty database if there is none, and recovers the confirmed state.
     *
     * @throws TarnException DATABASE_IN_USE, CANNOT_CONNECT, FILE_FORMAT_UNKNOWN, FILE_CORRUPTED or IO_ERROR
     */
    public static RecoveredDatabase open(Env env, Path directory, StorageOptions options) {
        DatabaseFiles files = DatabaseFiles.open(env, directory);
        StoreMaintenance maintenance = null;
        try {
            StoreManager stores = StoreManager.inDirectory(env.files(), options, files.checkpointDirectory(), null);
            CheckpointStore checkpoints = CheckpointStore.open(
                    env.files(), stores.directory(), files.databaseId(), FormatUpgrade::decodeCatalog);
            maintenance = new StoreMaintenance(stores, checkpoints);
            boolean former = Recovery.requireSupported(env, files, checkpoints.latest());
            if (former) {
                checkpoints.removeLeftovers(); // An interrupted upgrade may have filled the disk.
            }
            List<String> warnings = new ArrayList<>(SortFiles.deleteLeftovers(env.files(), files.temporaryDirectory()));
            SortFiles sorts = SortFiles.in(env.files(), files.temporaryDirectory());
            // Replay writes the runs of a spilled commit again, and needs the space of the orphaned ones.
            Recovery.RecoveredState recovered =
                    Recovery.run(env, files, maintenance, sorts, former, checkpoints::removeLeftovers);
            if (former) {
                commitUpgrade(env, files, maintenance, recovered.state());
            }
            recovered.journalEnd().tornTail().ifPresent(tail -> warnings.add(tail.describe()));
            warnings.addAll(ZonedIndexes.warnings(recovered.state().version().catalog()));
            return new RecoveredDatabase(files, checkpoints, maintenance, recovered, List.copyOf(warnings));
        } catch (RuntimeException | Error e) {
            try (files;
                    StoreMaintenance opened = maintenance) {
                throw e;
            }
        }
    }

    /** Writes the checkpoint after which no former run or journal record is needed. */
    private static void commitUpgrade(
            Env env, DatabaseFiles files, StoreMaintenance maintenance, ConfirmedState state) {
        DatabaseVersion previous =
                maintenance.latestCheckpoint().map(Checkpoint::version).orElseGet(DatabaseVersion::empty);
        FormatUpgrade.get().archiveJournal(env, files, previous, state.version());
        maintenance.checkpoint(state.version(), CheckpointProperties.encode(state), () -> {});
        maintenance.sweep();
    }

    /**
     * Opens the directory of a node that has run in a cluster, and must therefore have a checkpoint.
     *
     * @param replaceable whether to replace a damaged database with an empty one, because other nodes have a copy
     */
    public static RecoveredDatabase openMember(Env env, Path directory, StorageOptions options, boolean replaceable) {
        try {
            RecoveredDatabase stored = open(env, directory, options);
            if (stored.recovered.state().position() != null) {
                return stored;
            }
            stored.close();
            throw FileErrors.corrupted("checkpoint of cluster member \"" + directory + "\" is missing");
        } catch (TarnException e) {
            if (!replaceable || e.code() != ErrorCode.FILE_CORRUPTED) {
                throw e;
            }
            DatabaseFiles.setAside(env, directory);
            RecoveredDatabase empty = open(env, directory, options);
            return new RecoveredDatabase(
                    empty.files,
                    empty.checkpoints,
                    empty.maintenance,
                    empty.recovered,
                    List.of(e.primaryMessage() + "; copying the database from another node"));
        }
    }

    /** Releases the directory lock. */
    @Override
    public void close() {
        try (files) {
            maintenance.close();
        }
    }
}
