package org.tarndb.txn.recovery;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.AccessControl;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.checkpoint.Checkpoint;
import org.tarndb.storage.checkpoint.DatabaseFiles;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.JournalEnd;
import org.tarndb.storage.journal.JournalReader;
import org.tarndb.storage.journal.JournalRecord;
import org.tarndb.storage.lsm.StorageUsage;
import org.tarndb.storage.lsm.StoreMaintenance;
import org.tarndb.storage.lsm.StoreManager;
import org.tarndb.storage.lsm.WriteThrottle;
import org.tarndb.storage.sort.SortFiles;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.capture.ChangeLog;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.commit.CommitRecord;
import org.tarndb.txn.commit.ConfirmedState;
import org.tarndb.txn.commit.LogPosition;
import org.tarndb.txn.ddl.CatalogChange;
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

    private final StoreMaintenance maintenance;
    private final CheckpointProperties properties;
    private final Replay replay;
    private DatabaseVersion version;
    private long unmeasuredBytes;

    /**
     * Loads the newest checkpoint.
     *
     * @param follower whether to leave the building of indexes to the caller, and to accept duplicate keys
     */
    public Recovery(StoreMaintenance maintenance, SortFiles sorts, boolean follower) {
        Optional<Checkpoint> newest = maintenance.latestCheckpoint();
        this.maintenance = maintenance;
        this.properties = newest.map(Recovery::properties).orElseGet(CheckpointProperties::none);
        SortSpace space = new SortSpace(sorts, new MemoryAccount(Long.MAX_VALUE), maintenance.stores());
        this.replay = new Replay(space, follower);
        this.version = DatabaseVersion.empty();
        if (newest.isPresent()) {
            DatabaseVersion loaded = isFormer(newest.get())
                    ? FormatUpgrade.get().convert(newest.get().version(), space, follower)
                    : maintenance.load(newest.get());
            version = withRowsCsns(loaded, properties.rowsCsns()).withSequencePositions(properties.sequencePositions());
        }
        maintenance.follow(() -> List.of(version));
        for (IndexEntries index : ZonedIndexes.outdated(version.catalog(), properties.zoneRules())) {
            version = follower
                    ? ZonedIndexes.discard(version, index)
                    : ZonedIndexes.rebuild(version, index, sorts, maintenance.stores());
            limitMemtables();
        }
    }

    /** Returns whether a checkpoint, and thus the journal that follows it, needs the {@link FormatUpgrade}. */
    public static boolean isFormer(Checkpoint checkpoint) {
        return FormatUpgrade.isFormer(checkpoint.version());
    }

    /** Returns a checkpoint's position in the replicated log, or null if it has none. */
    public static @Nullable LogPosition logPosition(Checkpoint checkpoint) {
        return properties(checkpoint).logPosition();
    }

    /** Returns whether a checkpoint of a catalog has other time zone rules than a new one would. */
    static boolean hasOtherZoneRules(Checkpoint checkpoint, Catalog catalog) {
        return !properties(checkpoint).zoneRules().equals(ZonedIndexes.rulesOf(catalog));
    }

    /**
     * Throws FILE_FORMAT_UNKNOWN if the checkpoint or a later record requires a later release. Must precede every change
     * to the directory, because such a release may need files that this one takes for leftovers.
     *
     * @return whether the directory needs the {@link FormatUpgrade}
     */
    public static boolean requireSupported(Env env, DatabaseFiles files, Optional<Checkpoint> latest) {
        if (latest.isEmpty()) {
            return FormatUpgrade.isFormer(action -> {
                try (JournalReader journal = JournalReader.open(env.files(), files.journalFiles(), 0)) {
                    while (journal.next()) {
                        action.accept(journal.csn(), journal.record());
                    }
                }
            });
        }
        properties(latest.get());
        boolean former = isFormer(latest.get());
        try (JournalReader journal = JournalReader.open(
                env.files(), files.journalFiles(), latest.get().csn())) {
            while (journal.next()) {
                if (!former) {
                    CommitRecord.requireSupported(journal.csn(), journal.record());
                }
            }
        }
        return former;
    }

    /**
     * Loads the newest checkpoint and replays the later journal records.
     *
     * @param sorts temporary files for rebuilding indexes created since the checkpoint
     * @param former the result of {@link #requireSupported}
     * @param beforeReplay runs before the first record, once the journal is known to continue the checkpoint
     * @throws TarnException FILE_CORRUPTED, with the file and offset
     */
    public static RecoveredState run(
            Env env,
            DatabaseFiles files,
            StoreMaintenance maintenance,
            SortFiles sorts,
            boolean former,
            Runnable beforeReplay) {
        Recovery recovery = new Recovery(maintenance, sorts, false);
        long records = 0;
        try (JournalReader journal = JournalReader.open(env.files(), files.journalFiles(), recovery.version.csn())) {
            while (journal.next()) {
                if (records++ == 0) {
                    beforeReplay.run();
                }
                recovery.apply(journal.csn(), former ? CommitRecord.asFormer(journal.record()) : journal.record());
            }
            JournalEnd end = journal.end();
            return new RecoveredState(
                    new ConfirmedState(
                            recovery.version,
                            end.lastCsn(),
                            recovery.properties.outcomes(),
                            recovery.properties.logPosition()),
                    end,
                    records);
        }
    }

    /** Returns the version after the records applied so far. */
    public DatabaseVersion version() {
        return version;
    }

    /** Stops maintaining the change log, for a replay that ends with {@link #checkpointCopy}. */
    public void ignoreSlots() {
        replay.captures = false;
    }

    /** Applies the next record and returns its changes. */
    public Changes apply(long csn, JournalRecord record) {
        Replay.Commit commit = replay.apply(version, csn, record);
        unmeasuredBytes += Math.max(record.sizeBytes(), commit.rows().appliedBytes(version, commit.version()));
        version = commit.version();
        for (CatalogChange change : commit.changes().catalogChanges()) { // Any of them may have built an index.
            TableVersion table = version.table(change.tableId());
            unmeasuredBytes += table == null ? 0 : table.rows().size() * Changes.INDEX_ENTRY_BYTES;
        }
        if (commit.id() != null) {
            properties.outcomes().markCommitted(commit.id());
        }
        if (commit.rows().isSpilled()
                || unmeasuredBytes > maintenance.stores().memtableBytes() / MEASUREMENTS_PER_MEMTABLE) {
            unmeasuredBytes = 0;
            limitMemtables();
        }
        return commit.changes();
    }

    /** Returns the checkpoint properties of a database that belongs to no cluster. */
    public static byte[] standaloneProperties(DatabaseVersion version, TransactionOutcomes outcomes) {
        return CheckpointProperties.encode(new ConfirmedState(version, version.csn(), outcomes));
    }

    /** Writes the checkpoint of a restored or salvaged database, which neither archives nor belongs to a cluster. */
    public void checkpointCopy(DatabaseVersion original) {
        DatabaseVersion content = ChangeLog.withoutSlots(original);
        Catalog catalog = content.catalog().withoutArchive().withProperty(Catalog.SERVER_KEY, "restored");
        AccessControl access = catalog.access();
        version =
                content.withCatalog(access.database().isMain() ? catalog : catalog.withAccess(access.asMainDatabase()));
        maintenance.checkpoint(version, standaloneProperties(version, properties.outcomes()), () -> {});
    }

    private static CheckpointProperties properties(Checkpoint checkpoint) {
        byte[] bytes = isFormer(checkpoint)
                ? FormatUpgrade.get().properties(checkpoint.properties())
                : checkpoint.properties();
        return CheckpointProperties.decode(bytes, "checkpoint properties at CSN " + checkpoint.csn());
    }

    /** Dumps only if the memtables exceed what a running database allows, so that recovery rarely needs disk space. */
    private void limitMemtables() {
        StoreManager stores = maintenance.stores();
        if (StorageUsage.of(stores, version).memtableBytes()
                > WriteThrottle.stallBytes(stores.memtableBytes()) + stores.memtableBytes()) {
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
