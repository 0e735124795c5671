package org.tarndb.txn.commit;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.tarndb.storage.catalog.Acl;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.CatalogCodec;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.UserDef;
import org.tarndb.storage.codec.ByteReader;
import org.tarndb.storage.codec.ByteWriter;
import org.tarndb.storage.journal.JournalRecord;
import org.tarndb.storage.journal.RecordSpool;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreLoader;
import org.tarndb.storage.store.StoreSpace;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.version.SequencePosition;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.index.SortSpace;
import org.tarndb.txn.status.TransactionId;
import org.tarndb.txn.view.WriteSet;

/**
 * The binary encoding of {@link JournalEntry}, specified in docs/internals/file-format.md. Records contain object IDs
 * and row bytes rather than SQL, so decoding needs no name resolution or expression evaluation. Index entries are not
 * recorded.
 */
public final class CommitRecord {
    private static final int VERSION = 6;

    /** The commit time follows the version, the kind and the flags. */
    private static final int TIME_OFFSET = 3;

    // Record kinds.
    private static final int COMMIT = 1;

    // Commit flags.
    private static final int HAS_ID = 1;

    // Catalog change kinds.
    private static final int CREATE_SCHEMA = 1;
    private static final int DROP_SCHEMA = 2;
    private static final int CREATE_TABLE = 3;
    private static final int DROP_TABLE = 4;
    private static final int CREATE_INDEX = 5;
    private static final int ACTIVATE_INDEX = 6;
    private static final int DROP_INDEX = 7;
    private static final int SET_PROPERTY = 8;
    private static final int SET_TABLE_OPTIONS = 9;
    private static final int ADD_CHECK = 10;
    private static final int DROP_CHECK = 11;
    private static final int ADD_FOREIGN_KEY = 12;
    private static final int DROP_FOREIGN_KEY = 13;
    private static final int SET_INDEX_OPTIONS = 14;
    private static final int ACTIVATE_FOREIGN_KEY = 15;
    private static final int REINDEX = 16;
    private static final int SET_PUBLICATION = 17;
    private static final int DROP_PUBLICATION = 18;

    private static final int ALTER_TABLE = 20;
    private static final int PUT_OBJECT = 21;
    private static final int DROP_OBJECT = 22;
    private static final int SET_COMMENT = 23;
    private static final int SET_SEQUENCE_POSITION = 24;
    private static final int PUT_USER = 40;
    private static final int DROP_USER = 41;
    private static final int SET_ACL = 42;

    private CommitRecord() {}

    /** Encodes a commit that has no transaction ID. */
    public static JournalRecord encode(Changes changes) {
        return encode(new JournalEntry(null, changes));
    }

    /** Encodes an entry in bounded parts, so that a large transaction does not need one large array. */
    public static JournalRecord encode(JournalEntry entry) {
        return JournalRecord.ofParts(encode(entry, writer -> {}));
    }

    /** Encodes an entry into a temporary file. Throws DISK_FULL or IO_ERROR. */
    static JournalRecord encodeTo(JournalEntry entry, RecordSpool spool) {
        encode(entry, writer -> writer.drainTo(spool::add)).forEach(spool::add);
        JournalRecord record = spool.record();
        return record.withFirstPart(record.parts().get(0)); // Stays on the heap for setCommitMicros.
    }

    /** Sets the commit time of a newly encoded record, which is known only under the commit latch. */
    static void setCommitMicros(JournalRecord record, long micros) {
        ByteBuffer.wrap(record.parts().get(0)).putLong(TIME_OFFSET, micros);
    }

    /** Returns the commit time in microseconds since 1970. */
    public static long commitMicros(JournalRecord record) {
        ByteReader reader = new ByteReader(record.parts(), record.sizeBytes(), "journal record");
        reader.requireVersion(VERSION);
        reader.getByte();
        reader.getByte();
        return reader.getLong();
    }

    private static List<byte[]> encode(JournalEntry entry, Consumer<ByteWriter> afterRow) {
        ByteWriter writer = new ByteWriter(JournalRecord.MAX_PART_BYTES);
        TransactionId id = entry.id();
        writer.putByte(VERSION).putByte(COMMIT).putByte(id == null ? 0 : HAS_ID).putLong(0);
        if (id != null) {
            writer.putVarint(id.epoch()).putVarint(id.number());
        }
        write(writer, entry.changes(), afterRow);
        return writer.toParts();
    }

    private static void write(ByteWriter writer, Changes changes, Consumer<ByteWriter> afterRow) {
        writer.putVarint(changes.catalogChanges().size());
        for (CatalogChange change : changes.catalogChanges()) {
            write(writer, change);
        }
        WriteSet writeSet = changes.writeSet();
        writer.putVarint(writeSet.tableCount());
        for (int i = 0; i < writeSet.tableCount(); i++) {
            writer.putVarint(writeSet.tableId(i))
                    .putBoolean(writeSet.isTruncated(writeSet.tableId(i)))
                    .putVarint(writeSet.changes(i).size());
            Cursor<byte[]> rows = writeSet.changes(i).cursor(KeyRange.all());
            while (rows.next()) {
                boolean deleted = rows.value() == WriteSet.DELETED;
                writer.putBytes(rows.key()).putBoolean(deleted);
                if (!deleted) {
                    writer.putBytes(rows.value());
                }
                afterRow.accept(writer);
            }
        }
    }

    /**
     * Decodes a record.
     *
     * @param source the record's location, for error messages
     * @throws org.tarndb.storage.error.TarnException FILE_CORRUPTED or FILE_FORMAT_UNKNOWN
     */
    public static JournalEntry decode(JournalRecord record, String source) {
        return decode(record, source, Catalog.empty(), SortSpace.HEAP);
    }

    /** Decodes the record that follows a catalog, and spills a large write set. Also throws DISK_FULL or IO_ERROR. */
    public static JournalEntry decode(JournalRecord record, String source, Catalog catalog, SortSpace sorts) {
        ByteReader reader = new ByteReader(record.parts(), record.sizeBytes(), source);
        reader.requireVersion(VERSION);
        int kind = reader.getByte();
        if (kind != COMMIT) {
            throw reader.corruptionError("unknown record kind " + kind);
        }
        JournalEntry entry = readCommit(reader, catalog, sorts);
        reader.requireEnd();
        return entry;
    }

    private static JournalEntry readCommit(ByteReader reader, Catalog catalog, SortSpace sorts) {
        int flags = reader.getByte();
        if ((flags & ~HAS_ID) != 0) {
            throw reader.corruptionError("unknown commit flags " + flags);
        }
        reader.getLong(); // See commitMicros.
        TransactionId id = (flags & HAS_ID) == 0 ? null : readId(reader);
        return new JournalEntry(id, readChanges(reader, catalog, sorts));
    }

    private static TransactionId readId(ByteReader reader) {
        long epoch = reader.getVarint();
        long number = reader.getVarint();
        if (epoch <= 0 || number <= 0) {
            throw reader.corruptionError("invalid transaction ID " + epoch + "-" + number);
        }
        return new TransactionId(epoch, number);
    }

    private static Changes readChanges(ByteReader reader, Catalog catalog, SortSpace sorts) {
        List<CatalogChange> catalogChanges = new ArrayList<>();
        for (int i = reader.getCount(); i > 0; i--) {
            catalogChanges.add(readChange(reader));
        }
        WriteSet writeSet = WriteSet.EMPTY;
        for (int i = reader.getCount(); i > 0; i--) {
            long tableId = reader.getVarint();
            if (reader.getBoolean()) {
                writeSet = writeSet.truncate(tableId);
            }
            // DDL can change the engine. If a memory table receives runs, the next dump loads them.
            TableDef table = catalogChanges.isEmpty() ? catalog.table(tableId) : null;
            StoreSpace space = table == null
                    ? sorts.stores().diskSpace(null)
                    : sorts.stores().space(table);
            try (StoreLoader rows = space.loader(2 * sorts.spillBytes() - writeSet.bytes())) {
                writeSet = writeSet.with(tableId, readRows(reader, rows));
            }
        }
        return new Changes(catalogChanges, writeSet, Map.of());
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

    private static void write(ByteWriter writer, CatalogChange change) {
        if (change instanceof CatalogChange.CreateSchema create) {
            writer.putByte(CREATE_SCHEMA).putString(create.name());
        } else if (change instanceof CatalogChange.DropSchema drop) {
            writer.putByte(DROP_SCHEMA).putString(drop.name());
        } else if (change instanceof CatalogChange.CreateTable create) {
            CatalogCodec.writeTable(writer.putByte(CREATE_TABLE), create.table());
        } else if (change instanceof CatalogChange.DropTable drop) {
            writer.putByte(DROP_TABLE).putVarint(drop.tableId());
        } else if (change instanceof CatalogChange.CreateIndex create) {
            CatalogCodec.writeIndex(writer.putByte(CREATE_INDEX), create.index());
        } else if (change instanceof CatalogChange.ActivateIndex activate) {
            CatalogCodec.writeIndex(writer.putByte(ACTIVATE_INDEX), activate.index());
        } else if (change instanceof CatalogChange.DropIndex drop) {
            CatalogCodec.writeIndex(writer.putByte(DROP_INDEX), drop.index());
        } else if (change instanceof CatalogChange.AlterTable alter) {
            TableChangeCodec.write(writer.putByte(ALTER_TABLE).putVarint(alter.tableId()), alter.change());
        } else if (change instanceof CatalogChange.SetProperty set) {
            CatalogCodec.writeOptional(writer.putByte(SET_PROPERTY).putString(set.name()), set.value());
        } else if (change instanceof CatalogChange.SetTableOptions set) {
            CatalogCodec.writeStringMap(writer.putByte(SET_TABLE_OPTIONS).putVarint(set.tableId()), set.options());
        } else if (change instanceof CatalogChange.SetIndexOptions set) {
            writer.putByte(SET_INDEX_OPTIONS).putVarint(set.tableId()).putVarint(set.indexId());
            CatalogCodec.writeStringMap(writer, set.options());
        } else if (change instanceof CatalogChange.SetPublication set) {
            CatalogCodec.writePublication(writer.putByte(SET_PUBLICATION), set.publication());
        } else if (change instanceof CatalogChange.DropPublication drop) {
            writer.putByte(DROP_PUBLICATION).putString(drop.name());
        } else if (change instanceof CatalogChange.PutObject put) {
            CatalogCodec.writeObject(writer.putByte(PUT_OBJECT), put.object());
        } else if (change instanceof CatalogChange.DropObject drop) {
            writer.putByte(DROP_OBJECT).putVarint(drop.id());
        } else if (change instanceof CatalogChange.PutUser put) {
            put.user().write(writer.putByte(PUT_USER));
        } else if (change instanceof CatalogChange.DropUser drop) {
            writer.putByte(DROP_USER).putVarint(drop.id());
        } else if (change instanceof CatalogChange.SetAcl set) {
            set.acl().write(CatalogCodec.writeAddress(writer.putByte(SET_ACL), set.address()));
        } else if (change instanceof CatalogChange.SetComment set) {
            CatalogCodec.writeOptional(
                    CatalogCodec.writeAddress(writer.putByte(SET_COMMENT), set.address()), set.text());
        } else if (change instanceof CatalogChange.SetSequencePosition set) {
            set.position().write(writer.putByte(SET_SEQUENCE_POSITION).putVarint(set.counterId()));
        } else {
            writeConstraint(writer, change);
        }
    }

    private static void writeConstraint(ByteWriter writer, CatalogChange change) {
        if (change instanceof CatalogChange.AddCheck add) {
            CatalogCodec.writeCheck(writer.putByte(ADD_CHECK).putVarint(add.tableId()), add.check());
        } else if (change instanceof CatalogChange.DropCheck drop) {
            writer.putByte(DROP_CHECK).putVarint(drop.tableId()).putString(drop.name());
        } else if (change instanceof CatalogChange.AddForeignKey add) {
            CatalogCodec.writeForeignKey(writer.putByte(ADD_FOREIGN_KEY).putVarint(add.tableId()), add.key());
        } else if (change instanceof CatalogChange.ActivateForeignKey activate) {
            writer.putByte(ACTIVATE_FOREIGN_KEY).putVarint(activate.tableId()).putVarint(activate.keyId());
        } else if (change instanceof CatalogChange.Reindex reindex) {
            writer.putByte(REINDEX).putVarint(reindex.tableId()).putVarint(reindex.indexId());
        } else if (change instanceof CatalogChange.DropForeignKey drop) {
            writer.putByte(DROP_FOREIGN_KEY).putVarint(drop.tableId()).putVarint(drop.keyId());
        }
    }

    private static CatalogChange readChange(ByteReader reader) {
        int kind = reader.getByte();
        return switch (kind) {
            case CREATE_SCHEMA -> new CatalogChange.CreateSchema(reader.getString());
            case DROP_SCHEMA -> new CatalogChange.DropSchema(reader.getString());
            case CREATE_TABLE -> new CatalogChange.CreateTable(CatalogCodec.readTable(reader));
            case DROP_TABLE -> new CatalogChange.DropTable(reader.getVarint());
            case CREATE_INDEX -> new CatalogChange.CreateIndex(CatalogCodec.readIndex(reader));
            case ACTIVATE_INDEX -> new CatalogChange.ActivateIndex(CatalogCodec.readIndex(reader));
            case ALTER_TABLE -> new CatalogChange.AlterTable(reader.getVarint(), TableChangeCodec.read(reader));
            case DROP_INDEX -> new CatalogChange.DropIndex(CatalogCodec.readIndex(reader));
            case SET_PROPERTY -> new CatalogChange.SetProperty(reader.getString(), CatalogCodec.readOptional(reader));
            case SET_TABLE_OPTIONS ->
                new CatalogChange.SetTableOptions(reader.getVarint(), CatalogCodec.readStringMap(reader));
            case SET_INDEX_OPTIONS ->
                new CatalogChange.SetIndexOptions(
                        reader.getVarint(), reader.getVarint(), CatalogCodec.readStringMap(reader));
            case SET_PUBLICATION -> new CatalogChange.SetPublication(CatalogCodec.readPublication(reader));
            case DROP_PUBLICATION -> new CatalogChange.DropPublication(reader.getString());
            case ADD_CHECK -> new CatalogChange.AddCheck(reader.getVarint(), CatalogCodec.readCheck(reader));
            case DROP_CHECK -> new CatalogChange.DropCheck(reader.getVarint(), reader.getString());
            case ADD_FOREIGN_KEY ->
                new CatalogChange.AddForeignKey(reader.getVarint(), CatalogCodec.readForeignKey(reader));
            case DROP_FOREIGN_KEY -> new CatalogChange.DropForeignKey(reader.getVarint(), reader.getVarint());
            case ACTIVATE_FOREIGN_KEY -> new CatalogChange.ActivateForeignKey(reader.getVarint(), reader.getVarint());
            case PUT_OBJECT -> new CatalogChange.PutObject(CatalogCodec.readObject(reader));
            case DROP_OBJECT -> new CatalogChange.DropObject(reader.getVarint());
            case PUT_USER -> new CatalogChange.PutUser(UserDef.read(reader));
            case DROP_USER -> new CatalogChange.DropUser(reader.getVarint());
            case SET_ACL -> new CatalogChange.SetAcl(CatalogCodec.readAddress(reader), Acl.read(reader));
            case SET_COMMENT ->
                new CatalogChange.SetComment(CatalogCodec.readAddress(reader), CatalogCodec.readOptional(reader));
            case SET_SEQUENCE_POSITION ->
                new CatalogChange.SetSequencePosition(reader.getVarint(), SequencePosition.read(reader));
            case REINDEX -> new CatalogChange.Reindex(reader.getVarint(), reader.getVarint());
            default -> throw reader.corruptionError("unknown catalog change kind " + kind);
        };
    }
}
