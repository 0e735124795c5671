package org.tarndb.txn.commit;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.BigEndian;
import org.tarndb.storage.format.ByteReader;
import org.tarndb.storage.format.ByteWriter;
import org.tarndb.storage.format.Crc32c;
import org.tarndb.storage.format.RecordCodec;
import org.tarndb.storage.format.Stored;
import org.tarndb.storage.format.Substitution;
import org.tarndb.storage.journal.JournalRecord;
import org.tarndb.storage.journal.RecordSpool;
import org.tarndb.storage.run.Run;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreLoader;
import org.tarndb.storage.store.StoreSpace;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.txn.capture.StreamRules;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.index.SortSpace;
import org.tarndb.txn.status.TransactionId;
import org.tarndb.txn.view.TableWrites;
import org.tarndb.txn.view.WriteSet;

/**
 * The binary encoding of {@link JournalEntry}, specified in docs/internals/file-format.md. Records contain object IDs
 * and row bytes rather than SQL, so decoding needs no name resolution or expression evaluation. Index entries are not
 * recorded.
 */
public final class CommitRecord {
    private static final int VERSION = 7;

    private static final int KIND_OFFSET = 1;

    /** The commit time follows the version, the kind and the flags. */
    private static final int TIME_OFFSET = 3;

    // Record kinds.
    private static final int COMMIT = 1;
    private static final int FORMER_COMMIT = 2;

    // Commit flags.
    private static final int HAS_ID = 1;
    private static final int HAS_FIELDS = 2;
    private static final int HAS_OPERATIONS = 8;
    private static final int REVISED_STREAM_RULES = 16;

    /** Makes a release that lacks columnar blocks reject the record instead of reporting damage. */
    private static final int MAY_HAVE_COLUMNS = 4;

    // Table flags.
    private static final int TRUNCATED = 1;
    private static final int HAS_BLOCKS = 2;

    /** The numbered fields of a commit. A commit that only changes rows omits them. */
    private record CommitFields(@Stored(1) List<CatalogChange> catalogChanges) {}

    private CommitRecord() {}

    /** Encodes a commit that has no transaction ID. */
    public static JournalRecord encode(Changes changes) {
        return encode(new JournalEntry(null, changes));
    }

    /** Encodes an entry in bounded parts, so that a large transaction does not need one large array. */
    public static JournalRecord encode(JournalEntry entry) {
        return JournalRecord.ofParts(encode(entry, null));
    }

    /**
     * Encodes an entry into a temporary file. Spilled rows, which must have been {@linkplain StoreSpace#flatten
     * flattened}, are copied as compressed blocks. Throws DISK_FULL or IO_ERROR.
     */
    static JournalRecord encodeTo(JournalEntry entry, RecordSpool spool) {
        encode(entry, spool::add).forEach(spool::add);
        JournalRecord record = spool.record();
        return record.withFirstPart(record.parts().get(0)); // Stays on the heap for setCommitMicros.
    }

    /** Sets the commit time of a newly encoded record, which is known only under the commit latch. */
    static void setCommitMicros(JournalRecord record, long micros) {
        BigEndian.putLong(record.parts().get(0), TIME_OFFSET, micros);
    }

    /** Returns the commit time in microseconds since 1970. */
    public static long commitMicros(JournalRecord record) {
        ByteReader reader = readerAtFlags(record);
        reader.getByte();
        return reader.getLong();
    }

    private static ByteReader readerAtFlags(JournalRecord record) {
        ByteReader reader = new ByteReader(record.parts(), record.sizeBytes(), "journal record");
        reader.requireVersion(VERSION);
        reader.getByte();
        return reader;
    }

    /** Returns the rules by which the change log follows from a record. */
    public static StreamRules streamRules(JournalRecord record) {
        ByteReader reader = readerAtFlags(record);
        return (reader.getByte() & REVISED_STREAM_RULES) != 0 ? StreamRules.REVISED : StreamRules.ORIGINAL;
    }

    /** Marks a record, or its first fragment, as one that was written for catalog version 7. */
    public static JournalRecord asFormer(JournalRecord record) {
        byte[] first = record.parts().get(0).clone();
        first[KIND_OFFSET] = FORMER_COMMIT;
        return record.withFirstPart(first);
    }

    public static boolean isFormer(JournalRecord record) {
        byte[] first = record.sizeBytes() > KIND_OFFSET ? record.parts().get(0) : Run.NO_VALUE;
        return first.length > KIND_OFFSET && first[KIND_OFFSET] == FORMER_COMMIT;
    }

    private static List<byte[]> encode(JournalEntry entry, @Nullable Consumer<byte[]> sink) {
        TransactionId id = entry.id();
        List<CatalogChange> catalogChanges = entry.changes().catalogChanges();
        byte[] operations = entry.changes().operations();
        ByteWriter writer = new ByteWriter(
                JournalRecord.MAX_PART_BYTES,
                ByteWriter.INITIAL_CAPACITY + (operations == null ? 0L : operations.length));
        int flags = (id == null ? 0 : HAS_ID)
                | (catalogChanges.isEmpty() ? 0 : HAS_FIELDS)
                | (sink != null && entry.changes().writeSet().isSpilled() ? MAY_HAVE_COLUMNS : 0)
                | (operations == null ? 0 : HAS_OPERATIONS)
                | (operations == null && catalogChanges.isEmpty() ? 0 : REVISED_STREAM_RULES);
        writer.putByte(VERSION).putByte(COMMIT).putByte(flags).putLong(0);
        if (id != null) {
            writer.putVarint(id.epoch()).putVarint(id.number());
        }
        if (operations != null) {
            writer.putBytes(operations);
        }
        if ((flags & HAS_FIELDS) != 0) {
            RecordCodec.write(writer, CommitFields.class, new CommitFields(catalogChanges));
        }
        write(writer, entry.changes().writeSet(), sink);
        return writer.toParts();
    }

    private static void write(ByteWriter writer, WriteSet writeSet, @Nullable Consumer<byte[]> sink) {
        writer.putVarint(writeSet.tableCount());
        for (int i = 0; i < writeSet.tableCount(); i++) {
            TableWrites writes = writeSet.writes(i);
            boolean hasBlocks = sink != null && writes.hasRuns();
            writer.putVarint(writeSet.tableId(i))
                    .putByte((writes.isTruncated() ? TRUNCATED : 0) | (hasBlocks ? HAS_BLOCKS : 0))
                    .putVarint(writes.size());
            if (hasBlocks) {
                writeBlocks(writer, writes.rows(), Objects.requireNonNull(sink));
                continue;
            }
            Cursor<byte[]> rows = writes.cursor();
            while (rows.next()) {
                writeRow(writer, rows.key(), rows.value());
                if (sink != null) {
                    writer.drainTo(sink);
                }
            }
        }
    }

    private static void writeBlocks(ByteWriter writer, SortedStore spilled, Consumer<byte[]> sink) {
        if (spilled.heapBytes() > 0
                || spilled.runs().stream().mapToLong(Run::entries).sum() != spilled.size()) {
            throw TarnException.internal("spilled rows have not been flattened");
        }
        for (Run run : spilled.runs()) {
            run.forEachStoredBlock(
                    block -> writer.putBytes(block).putVarint(checksum(block)).drainTo(sink));
        }
    }

    private static void writeRow(ByteWriter writer, byte[] key, byte[] row) {
        writer.putBytes(key).putBoolean(row == WriteSet.DELETED);
        if (row != WriteSet.DELETED) {
            writer.putBytes(row);
        }
    }

    /**
     * Decodes the record that follows a catalog, and spills a large write set.
     *
     * @param source the record's location, for error messages
     * @throws org.tarndb.storage.error.TarnException FILE_CORRUPTED, FILE_FORMAT_UNKNOWN, DISK_FULL or IO_ERROR
     */
    public static JournalEntry decode(JournalRecord record, String source, Catalog catalog, SortSpace sorts) {
        return decode(record, source, catalog, sorts, null);
    }

    /** Behaves like {@link #decode(JournalRecord, String, Catalog, SortSpace)}. A former record needs a substitution. */
    public static JournalEntry decode(
            JournalRecord record,
            String source,
            Catalog catalog,
            SortSpace sorts,
            @Nullable Substitution substitution) {
        ByteReader reader = new ByteReader(record.parts(), record.sizeBytes(), source);
        JournalEntry header = readHeader(reader, substitution);
        Changes changes = readChanges(reader, header.changes().catalogChanges(), catalog, sorts);
        reader.requireEnd();
        return new JournalEntry(
                header.id(), changes.withOperationHeader(header.changes().operations()));
    }

    /** Throws FILE_FORMAT_UNKNOWN if a record requires a later release. Does not read the rows. */
    public static void requireSupported(long csn, JournalRecord record) {
        catalogChanges(csn, record);
    }

    /** Returns the catalog changes of a record. Does not read the rows. */
    public static List<CatalogChange> catalogChanges(long csn, JournalRecord record) {
        return catalogChanges(csn, record, null);
    }

    /** Behaves like {@link #catalogChanges(long, JournalRecord)}. A former record needs a substitution. */
    public static List<CatalogChange> catalogChanges(
            long csn, JournalRecord record, @Nullable Substitution substitution) {
        return readHeader(
                        new ByteReader(record.parts(), record.sizeBytes(), "journal record at CSN " + csn),
                        substitution)
                .changes()
                .catalogChanges();
    }

    /** Reads everything that precedes the rows. */
    private static JournalEntry readHeader(ByteReader reader, @Nullable Substitution substitution) {
        reader.requireVersion(VERSION);
        int kind = reader.getByte();
        if (kind != COMMIT && (kind != FORMER_COMMIT || substitution == null)) {
            throw reader.unsupportedError("record kind " + kind);
        }
        int flags = reader.getByte();
        if ((flags & ~(HAS_ID | HAS_FIELDS | MAY_HAVE_COLUMNS | HAS_OPERATIONS | REVISED_STREAM_RULES)) != 0) {
            throw reader.unsupportedError("commit flags " + flags);
        }
        reader.getLong(); // See commitMicros.
        TransactionId id = (flags & HAS_ID) == 0 ? null : readId(reader);
        byte[] operations = (flags & HAS_OPERATIONS) == 0 ? null : reader.getBytes();
        if ((flags & HAS_FIELDS) == 0) {
            return new JournalEntry(id, Changes.NONE.withOperationHeader(operations));
        }
        CommitFields fields = RecordCodec.read(reader.substituting(substitution), CommitFields.class);
        return new JournalEntry(
                id, new Changes(fields.catalogChanges(), WriteSet.EMPTY, Map.of()).withOperationHeader(operations));
    }

    private static TransactionId readId(ByteReader reader) {
        long epoch = reader.getVarint();
        long number = reader.getVarint();
        if (epoch <= 0 || number <= 0) {
            throw reader.corruptionError("invalid transaction ID " + epoch + "-" + number);
        }
        return new TransactionId(epoch, number);
    }

    private static Changes readChanges(
            ByteReader reader, List<CatalogChange> catalogChanges, Catalog catalog, SortSpace sorts) {
        WriteSet writeSet = WriteSet.EMPTY;
        for (int i = reader.getCount(); i > 0; i--) {
            long tableId = reader.getVarint();
            int flags = reader.getByte();
            if ((flags & ~(TRUNCATED | HAS_BLOCKS)) != 0) {
                throw reader.corruptionError("invalid table flags " + flags);
            }
            if ((flags & TRUNCATED) != 0) {
                writeSet = writeSet.truncate(tableId);
            }
            // DDL can change the engine. If a memory table receives runs, the next dump loads them.
            TableDef table = catalogChanges.isEmpty() ? catalog.table(tableId) : null;
            StoreSpace space = table == null
                    ? sorts.stores().changeSpace()
                    : sorts.stores().space(table).forChanges();
            // Callers bound the heap by the size of records, which says little about compressed rows.
            long heapBytes = (flags & HAS_BLOCKS) != 0 ? 0 : 2 * sorts.spillBytes() - writeSet.bytes();
            try (StoreLoader rows = space.loader(heapBytes)) {
                writeSet = writeSet.with(
                        tableId, (flags & HAS_BLOCKS) != 0 ? readBlocks(reader, rows) : readRows(reader, rows));
            }
        }
        return new Changes(catalogChanges, writeSet, Map.of());
    }

    private static SortedStore readBlocks(ByteReader reader, StoreLoader rows) {
        for (long count = reader.getVarint(); rows.size() != count; ) {
            byte[] block = reader.getBytes();
            if (reader.getVarint() != checksum(block)) {
                throw reader.corruptionError("checksum mismatch in block of rows");
            }
            Run.forEachEntry(block, (key, row) -> rows.add(key, row.length == 0 ? WriteSet.DELETED : row));
        }
        return rows.build();
    }

    /** Protects the decoder of blocks, which trusts its input. The result is never 0, not even for no bytes. */
    private static long checksum(byte[] block) {
        return 1L << Integer.SIZE | Integer.toUnsignedLong(Crc32c.of(block, 0, block.length));
    }

    private static SortedStore readRows(ByteReader reader, StoreLoader rows) {
        byte[] last = null;
        for (long i = reader.getVarint(); i > 0; i--) {
            byte[] key = reader.getBytes();
            if (last != null && Arrays.compareUnsigned(last, key) >= 0) {
                throw reader.corruptionError("row keys are not in order");
            }
            last = key;
            rows.add(key, reader.getBoolean() ? WriteSet.DELETED : reader.getBytes());
        }
        return rows.build();
    }
}
