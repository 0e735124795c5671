package org.tarndb.txn.recovery;

import java.util.ServiceLoader;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.CatalogCodec;
import org.tarndb.storage.catalog.StoredSql;
import org.tarndb.storage.checkpoint.DatabaseFiles;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.FileHandle;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.ByteReader;
import org.tarndb.storage.format.Substitution;
import org.tarndb.storage.journal.JournalRecord;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.commit.CommitRecord;
import org.tarndb.txn.commit.LogPosition;
import org.tarndb.txn.index.SortSpace;

/**
 * The {@link ServiceLoader} service that reads the <em>former</em> format, whose catalog has version 7. The planner
 * provides it, because stored SQL must be bound again. Opening a current database does not load the provider. See
 * docs/internals/file-format.md. Thread-safe.
 */
public abstract class FormatUpgrade {
    /** The property that distinguishes a catalog that has been decoded but not yet {@linkplain #convert converted}. */
    protected static final String UNCONVERTED = "former format";

    protected static final int CATALOG_VERSION = 7;

    private static final class Holder {
        static final @Nullable FormatUpgrade PROVIDER = ServiceLoader.load(
                        FormatUpgrade.class, FormatUpgrade.class.getClassLoader())
                .findFirst()
                .orElse(null);
    }

    /** Returns the provider, or null if the planner is not on the class path. */
    public static @Nullable FormatUpgrade find() {
        return Holder.PROVIDER;
    }

    /** Returns the provider, or throws FILE_FORMAT_UNKNOWN. */
    public static FormatUpgrade get() {
        FormatUpgrade provider = find();
        if (provider == null) {
            throw new TarnException(ErrorCode.FILE_FORMAT_UNKNOWN, "cannot upgrade data of an earlier version")
                    .withHint("Add tarn-planner to the class path.");
        }
        return provider;
    }

    /** Decodes the catalog of a checkpoint in either format. */
    public static Catalog decodeCatalog(byte[] bytes, String source) {
        return bytes.length > 0 && bytes[0] == CATALOG_VERSION
                ? get().catalog(bytes, source)
                : CatalogCodec.decode(bytes, source);
    }

    static boolean isFormer(DatabaseVersion checkpointed) {
        return checkpointed.catalog().properties().containsKey(UNCONVERTED);
    }

    /**
     * Returns whether a journal that follows no checkpoint needs the upgrade. Its records have the same version in both
     * formats, so only their definitions can show this.
     *
     * @param journal passes each CSN and record to its argument
     * @throws TarnException FILE_FORMAT_UNKNOWN if a record requires a later release
     */
    public static boolean isFormer(Consumer<BiConsumer<Long, JournalRecord>> journal) {
        Detector detector = new Detector();
        TarnException unsupported = null;
        try {
            journal.accept((csn, record) -> CommitRecord.catalogChanges(csn, record, detector));
        } catch (TarnException e) {
            if (e.code() != ErrorCode.FILE_FORMAT_UNKNOWN) {
                throw e;
            }
            unsupported = e;
        }
        FormatUpgrade provider = unsupported != null || detector.hasPlainSql ? find() : null;
        if (provider != null && provider.canRead(journal)) {
            return true;
        }
        if (unsupported != null) {
            throw unsupported;
        }
        return false;
    }

    private static final class Detector implements Substitution {
        boolean hasPlainSql;

        @Override
        public Object read(ByteReader in, Class<?> type, Supplier<Object> standard) {
            Object value;
            try {
                value = standard.get();
            } catch (TarnException e) {
                // The former format has a collation number that is now invalid.
                throw type == SqlType.class && e.code() == ErrorCode.FILE_CORRUPTED
                        ? e.wrap(ErrorCode.FILE_FORMAT_UNKNOWN, e.primaryMessage())
                        : e;
            }
            hasPlainSql |= value instanceof StoredSql sql && sql.mayLackReferences();
            return value;
        }
    }

    /** Decodes a former catalog, and sets {@link #UNCONVERTED}. */
    protected abstract Catalog catalog(byte[] bytes, String source);

    /** Translates the properties of a former checkpoint. */
    protected abstract byte[] properties(byte[] bytes);

    /** Returns whether all records of a journal are valid in the former format. */
    protected abstract boolean canRead(Consumer<BiConsumer<Long, JournalRecord>> journal);

    /**
     * Converts the version in a former checkpoint. The result shares no run with it.
     *
     * @param follower whether to leave the building of indexes to the caller
     */
    protected abstract DatabaseVersion convert(DatabaseVersion checkpointed, SortSpace sorts, boolean follower);

    /** Applies a {@linkplain CommitRecord#asFormer former record} to a converted version, and converts the result. */
    protected abstract Replay.Commit replay(
            DatabaseVersion version, long csn, JournalRecord record, SortSpace sorts, boolean follower);

    /** Durably queues the former journal records between two versions for archiving, if that is enabled. */
    protected abstract void archiveJournal(Env env, DatabaseFiles files, DatabaseVersion from, DatabaseVersion to);

    /** Translates the body of the descriptor of a backup at a commit, or returns it if it is current. */
    public abstract byte[] descriptor(byte[] body, long csn, long micros, Supplier<UUID> ownerId);

    /** Returns whether an archive file is a former one, which has no header. */
    public abstract boolean isArchiveFile(FileHandle file);

    /** Translates a former entry of a cluster's log. Returns null if a node at a CSN must skip it. */
    public abstract byte @Nullable [] logEntry(byte[] entry, LogPosition position, long csn);
}
