package org.tarndb.planner.upgrade;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.DatabaseProperty;
import org.tarndb.storage.checkpoint.DatabaseFiles;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.FileHandle;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.ByteReader;
import org.tarndb.storage.format.ByteWriter;
import org.tarndb.storage.format.RecordCodec;
import org.tarndb.storage.journal.JournalRecord;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.SequencePosition;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.commit.CommitRecord;
import org.tarndb.txn.commit.JournalEntry;
import org.tarndb.txn.commit.LogPosition;
import org.tarndb.txn.index.SortSpace;
import org.tarndb.txn.recovery.FormatUpgrade;
import org.tarndb.txn.recovery.Replay;
import org.tarndb.txn.status.TransactionOutcomes;

/** The upgrade from catalog version 7 with runs of version 2. See docs/internals/file-format.md. Thread-safe. */
public final class Catalog7Upgrade extends FormatUpgrade {
    private static final int LOG_ENTRY_VERSION = 2;

    /** Creates the provider. Called by {@link java.util.ServiceLoader}. */
    public Catalog7Upgrade() {}

    @Override
    protected Catalog catalog(byte[] bytes, String source) {
        ByteReader in = new ByteReader(bytes, source).substituting(new FormerRecords());
        in.requireVersion(CATALOG_VERSION);
        Catalog catalog = RecordCodec.read(in, Catalog.class);
        in.requireEnd();
        return catalog.withProperty(UNCONVERTED, "");
    }

    /** Appends the missing {@link LogPosition#commitEpoch} for a cluster member. All nodes use the base epoch. */
    @Override
    protected byte[] properties(byte[] bytes) {
        ByteReader in = new ByteReader(bytes, "checkpoint properties");
        in.getByte();
        TransactionOutcomes.read(in);
        for (long i = 2L * in.getCount(); i > 0; i--) {
            in.getVarint();
        }
        for (int i = in.getCount(); i > 0; i--) {
            in.getVarint();
            SequencePosition.read(in);
        }
        if (!in.getBoolean()) {
            return bytes;
        }
        long baseEpoch = ByteBuffer.wrap(bytes).getLong(bytes.length - 3 * Long.BYTES); // The term and index follow.
        return new ByteWriter().putRaw(bytes).putLong(baseEpoch).toBytes();
    }

    @Override
    protected boolean canRead(Consumer<BiConsumer<Long, JournalRecord>> journal) {
        try {
            journal.accept((csn, record) -> CommitRecord.catalogChanges(csn, record, new FormerRecords()));
            return true;
        } catch (TarnException e) {
            if (e.code() != ErrorCode.FILE_FORMAT_UNKNOWN) {
                throw e;
            }
            return false;
        }
    }

    @Override
    protected DatabaseVersion convert(DatabaseVersion checkpointed, SortSpace sorts, boolean follower) {
        Catalog catalog = checkpointed.catalog().withProperty(UNCONVERTED, null);
        return new Conversion(checkpointed.withCatalog(catalog), sorts, follower).ofCheckpoint();
    }

    @Override
    protected Replay.Commit replay(
            DatabaseVersion version, long csn, JournalRecord record, SortSpace sorts, boolean follower) {
        FormerRecords records = new FormerRecords();
        JournalEntry entry =
                CommitRecord.decode(record, "journal record at CSN " + csn, version.catalog(), sorts, records);
        Changes changes = new Changes(
                records.resolve(entry.changes().catalogChanges(), version.catalog()),
                entry.changes().writeSet(),
                Map.of());
        DatabaseVersion changed = new Conversion(version, sorts, follower).ofCommit(changes);
        return new Replay.Commit(changed.withCommit(csn, CommitRecord.commitMicros(record)), entry.id(), changes);
    }

    @Override
    protected void archiveJournal(Env env, DatabaseFiles files, DatabaseVersion from, DatabaseVersion to) {
        if (to.csn() > from.csn() && to.catalog().property(DatabaseProperty.ARCHIVE) != null) {
            FormerArchive.seal(env.files(), files, from, to);
        }
    }

    /** Inserts the owner's ID after the two sizes that start the descriptor. */
    @Override
    public byte[] descriptor(byte[] body, long csn, long micros, Supplier<UUID> ownerId) {
        ByteReader in = new ByteReader(body, "backup descriptor");
        byte[] sizes;
        try {
            sizes = new ByteWriter()
                    .putVarint(in.getVarint())
                    .putVarint(in.getVarint())
                    .toBytes();
            // Both formats have the same version, but only the former one has the backup's commit after these runs.
            for (int i = in.getCount(); i > 0; i--) {
                in.getVarint();
                if (!in.getString().endsWith(".run")) {
                    return body;
                }
            }
            if (in.getVarint() != csn || in.getVarint() != micros) {
                return body;
            }
            in.getBytes();
            in.getCount();
            if (in.getByte() != CATALOG_VERSION) {
                return body;
            }
        } catch (TarnException | IllegalArgumentException e) {
            return body;
        }
        UUID owner = ownerId.get();
        return new ByteWriter()
                .putRaw(sizes)
                .putLong(owner.getMostSignificantBits())
                .putLong(owner.getLeastSignificantBits())
                .putRaw(Arrays.copyOfRange(body, sizes.length, body.length))
                .toBytes();
    }

    @Override
    public boolean isArchiveFile(FileHandle file) {
        return FormerArchive.matches(file);
    }

    /** Adds the epoch of the previous commit, and marks the records. */
    @Override
    public byte @Nullable [] logEntry(byte[] entry, LogPosition position, long csn) {
        ByteReader in = new ByteReader(entry, "replicated log entry");
        in.getByte();
        long term = in.getVarint();
        long previousCsn = in.getVarint();
        if (previousCsn < csn) {
            return null; // The entry repeats an earlier one.
        }
        long offsetBytes = in.getVarint();
        ByteWriter out =
                new ByteWriter().putByte(LOG_ENTRY_VERSION).putVarint(term).putVarint(previousCsn);
        out.putVarint(position.commitEpoch()).putVarint(offsetBytes).putBoolean(in.getBoolean());
        int items = in.getCount();
        out.putVarint(items);
        for (int item = 0; item < items; item++) {
            out.putVarint(in.getVarint());
            List<byte[]> parts = new ArrayList<>();
            for (int i = in.getCount(); i > 0; i--) {
                parts.add(in.getBytes());
            }
            JournalRecord record = JournalRecord.ofParts(parts);
            out.putVarint(record.parts().size());
            (offsetBytes == 0 ? CommitRecord.asFormer(record) : record).parts().forEach(out::putBytes);
        }
        in.requireEnd();
        return out.toBytes();
    }
}
