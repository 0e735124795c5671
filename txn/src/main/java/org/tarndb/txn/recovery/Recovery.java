package org.tarndb.txn.recovery;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.checkpoint.Checkpoint;
import org.tarndb.storage.checkpoint.DatabaseFiles;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.JournalEnd;
import org.tarndb.storage.journal.JournalReader;
import org.tarndb.storage.lsm.StorageUsage;
import org.tarndb.storage.lsm.StoreMaintenance;
import org.tarndb.storage.lsm.StoreManager;
import org.tarndb.storage.lsm.WriteThrottle;
import org.tarndb.storage.sort.SortFiles;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.commit.ConfirmedState;
import org.tarndb.txn.commit.LogPosition;
import org.tarndb.txn.index.SortSpace;
import org.tarndb.txn.memory.MemoryAccount;
import org.tarndb.txn.status.TransactionOutcomes;

/** Crash recovery, which rebuilds the confirmed state from a database's files. Changes no existing file. */
public final class Recovery {
    /**
     * The result of recovery.
     *
     * @param state the state after all confirmed commits
     * @param journalEnd the position at which appending resumes
     * @param records the number of journal records read
     */
    public record RecoveredState(ConfirmedState state, JournalEnd journalEnd, long records) {}

    /** Frequent, because a row with its index entries can be much larger on the heap than in the journal. */
    private static final int MEASUREMENTS_PER_MEMTABLE = 256;

    private Recovery() {}

    /** Returns a checkpoint's position in the replicated log, or null if it has none. */
    public static @Nullable LogPosition logPosition(Checkpoint checkpoint) {
        return properties(checkpoint).logPosition();
    }

    /**
     * Loads the newest checkpoint and replays the later journal records.
     *
     * @param sorts temporary files for rebuilding indexes created since the checkpoint
     * @param beforeReplay runs before the first record, once the journal is known to continue the checkpoint
     * @throws TarnException FILE_CORRUPTED, with the file and offset
     */
    public static RecoveredState run(
            Env env, DatabaseFiles files, StoreMaintenance maintenance, SortFiles sorts, Runnable beforeReplay) {
        Optional<Checkpoint> newest = maintenance.latestCheckpoint();
        CheckpointProperties properties = newest.map(Recovery::properties).orElseGet(CheckpointProperties::none);
        DatabaseVersion version = newest.isPresent()
                ? withRowsCsns(maintenance.load(newest.get()), properties.rowsCsns())
                        .withSequencePositions(properties.sequencePositions())
                : DatabaseVersion.empty();
        TransactionOutcomes outcomes = properties.outcomes();
        Replay replay =
                new Replay(new SortSpace(sorts, new MemoryAccount(Long.MAX_VALUE), maintenance.stores()), false);
        long records = 0;
        long unmeasuredBytes = 0;
        try (JournalReader journal = JournalReader.open(env.files(), files.journalFiles(), version.csn())) {
            while (journal.next()) {
                if (records == 0) {
                    beforeReplay.run();
                }
                Replay.Commit commit = replay.apply(version, journal.csn(), journal.record());
                version = commit.version();
                if (commit.id() != null) {
                    outcomes.markCommitted(commit.id());
                }
                records++;
                unmeasuredBytes += journal.record().sizeBytes();
                if (unmeasuredBytes > maintenance.stores().memtableBytes() / MEASUREMENTS_PER_MEMTABLE) {
                    unmeasuredBytes = 0;
                    limitMemtables(maintenance, version);
                }
            }
            JournalEnd end = journal.end();
            return new RecoveredState(
                    new ConfirmedState(version, end.lastCsn(), outcomes, properties.logPosition()), end, records);
        }
    }

    private static CheckpointProperties properties(Checkpoint checkpoint) {
        return CheckpointProperties.decode(checkpoint.properties(), "checkpoint properties at CSN " + checkpoint.csn());
    }

    /** Dumps only if the memtables exceed what a running database allows, so that recovery rarely needs disk space. */
    private static void limitMemtables(StoreMaintenance maintenance, DatabaseVersion version) {
        StoreManager stores = maintenance.stores();
        if (StorageUsage.of(stores, version).memtableBytes()
                > WriteThrottle.stallBytes(stores.memtableBytes()) + stores.memtableBytes()) {
            maintenance.follow(() -> List.of(version));
            maintenance.dump(false, () -> {});
            maintenance.sweep();
        }
    }

    private static DatabaseVersion withRowsCsns(DatabaseVersion loaded, Map<Long, Long> rowsCsns) {
        DatabaseVersion version = loaded;
        for (Map.Entry<Long, Long> rows : rowsCsns.entrySet()) {
            version = version.withRowsCsn(rows.getKey(), rows.getValue());
        }
        return version;
    }
}
