package org.tarndb.txn.recovery;

import java.util.Map;
import java.util.Optional;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.CatalogCodec;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.checkpoint.Checkpoint;
import org.tarndb.storage.checkpoint.CheckpointStore;
import org.tarndb.storage.checkpoint.DatabaseFiles;
import org.tarndb.storage.checkpoint.TreeRef;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.JournalEnd;
import org.tarndb.storage.journal.JournalReader;
import org.tarndb.storage.run.EntrySource;
import org.tarndb.storage.run.RunReader;
import org.tarndb.storage.sort.SortFiles;
import org.tarndb.storage.tree.Tree;
import org.tarndb.storage.tree.TreeBuilder;
import org.tarndb.storage.version.BuildCursor;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.IndexVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.commit.ConfirmedState;
import org.tarndb.txn.index.SortSpace;
import org.tarndb.txn.memory.MemoryAccount;
import org.tarndb.txn.status.TransactionOutcomes;

/** Crash recovery, which rebuilds the confirmed state from a database's files. Writes only temporary files. */
public final class Recovery {
    /**
     * The result of recovery.
     *
     * @param state the state after all confirmed commits
     * @param journalEnd the position at which appending resumes
     * @param records the number of journal records read
     */
    public record RecoveredState(ConfirmedState state, JournalEnd journalEnd, long records) {}

    private Recovery() {}

    /**
     * Loads the newest checkpoint and replays the later journal records.
     *
     * @param sorts temporary files for rebuilding indexes created since the checkpoint
     * @throws TarnException FILE_CORRUPTED, with the file and offset
     */
    public static RecoveredState run(Env env, DatabaseFiles files, CheckpointStore checkpoints, SortFiles sorts) {
        Optional<Checkpoint> newest = checkpoints.latest();
        CheckpointProperties properties = newest.map(Recovery::properties).orElseGet(CheckpointProperties::none);
        DatabaseVersion version = newest.isPresent()
                ? load(newest.get(), properties.rowsCsns()).withSequencePositions(properties.sequencePositions())
                : DatabaseVersion.empty();
        TransactionOutcomes outcomes = properties.outcomes();
        Replay replay = new Replay(new SortSpace(sorts, new MemoryAccount(Long.MAX_VALUE)));
        long records = 0;
        try (JournalReader journal = JournalReader.open(env.files(), files.journalFiles(), version.csn())) {
            while (journal.next()) {
                Replay.Commit commit = replay.apply(version, journal.csn(), journal.record());
                version = commit.version();
                if (commit.id() != null) {
                    outcomes.markCommitted(commit.id());
                }
                records++;
            }
            JournalEnd end = journal.end();
            return new RecoveredState(
                    new ConfirmedState(version, end.lastCsn(), outcomes, properties.logPosition()), end, records);
        }
    }

    private static CheckpointProperties properties(Checkpoint checkpoint) {
        return CheckpointProperties.decode(checkpoint.properties(), "checkpoint properties at CSN " + checkpoint.csn());
    }

    private static DatabaseVersion load(Checkpoint checkpoint, Map<Long, Long> rowsCsns) {
        Catalog catalog = CatalogCodec.decode(checkpoint.catalog(), "checkpoint catalog at CSN " + checkpoint.csn());
        DatabaseVersion version = DatabaseVersion.empty().withCatalog(catalog);
        for (TableDef table : catalog.tables()) {
            version = version.withTable(table.id(), load(checkpoint, table));
        }
        version = version.withCsn(checkpoint.csn());
        for (Map.Entry<Long, Long> rows : rowsCsns.entrySet()) {
            version = version.withRowsCsn(rows.getKey(), rows.getValue());
        }
        return version;
    }

    private static TableVersion load(Checkpoint checkpoint, TableDef table) {
        TableVersion version = TableVersion.empty().withRows(readRows(checkpoint, TreeRef.rows(table.id()), table));
        for (IndexDef index : table.indexes()) {
            // Build steps are not persistent, so an unfinished build starts over.
            version = version.withIndex(
                    index.isActive()
                            ? new IndexVersion(
                                    index.id(),
                                    readEntries(checkpoint, TreeRef.index(table.id(), index.id())),
                                    BuildCursor.END)
                            : IndexVersion.startBuild(index.id()));
        }
        return version;
    }

    private static Tree<byte[]> readRows(Checkpoint checkpoint, TreeRef ref, TableDef table) {
        TreeBuilder<byte[]> builder = Tree.builder();
        try (RunReader run = checkpoint.open(ref)) {
            for (EntrySource rows = run.cursor(); rows.next(); ) {
                if (!table.layout().isWellFormed(rows.value())) {
                    throw new TarnException(
                                    ErrorCode.FILE_CORRUPTED,
                                    "malformed row of table \"" + table.name() + "\" in checkpoint at CSN "
                                            + checkpoint.csn())
                            .withHint("Restore the database from a backup.");
                }
                builder.add(rows.key(), rows.value());
            }
        }
        return builder.build();
    }

    private static Tree<byte[]> readEntries(Checkpoint checkpoint, TreeRef ref) {
        TreeBuilder<byte[]> builder = Tree.builder();
        try (RunReader run = checkpoint.open(ref)) {
            for (EntrySource entries = run.cursor(); entries.next(); ) {
                byte[] value = entries.value();
                builder.add(entries.key(), value.length == 0 ? IndexEntries.NO_VALUE : value);
            }
        }
        return builder.build();
    }
}
