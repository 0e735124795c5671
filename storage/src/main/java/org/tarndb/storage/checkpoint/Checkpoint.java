package org.tarndb.storage.checkpoint;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.CatalogCodec;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.env.FileHandle;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.env.FileSystem.OpenMode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.ByteReader;
import org.tarndb.storage.format.ByteWriter;
import org.tarndb.storage.format.FileErrors;
import org.tarndb.storage.format.FileSection;
import org.tarndb.storage.format.SectionType;
import org.tarndb.storage.run.Run;
import org.tarndb.storage.run.RunDirectory;
import org.tarndb.storage.store.StoreCodec;
import org.tarndb.storage.tree.IdMap;
import org.tarndb.storage.version.BuildCursor;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.IndexVersion;
import org.tarndb.storage.version.NamedStore;
import org.tarndb.storage.version.TableVersion;

/** The contents of a checkpoint manifest, whose format is specified in docs/internals/file-format.md. Thread-safe. */
public final class Checkpoint {
    private static final SectionType SECTION_TYPE = new SectionType("TARN-CKP", 4, "checkpoint manifest");

    private final long sequence;
    private final DatabaseVersion version;
    private final byte[] properties;
    private final List<Run> runs = new ArrayList<>();

    /** The encoded catalog, which the next checkpoint reuses unless there has been DDL. */
    private volatile byte @Nullable [] catalogBytes;

    /** The encoding of a table without runs, which the next checkpoint reuses if it shares that table. */
    @SuppressWarnings("ArrayRecordComponent") // equals() is not used.
    private record EncodedTable(TableVersion data, byte[] bytes) {}

    private volatile IdMap<EncodedTable> encodedTables = IdMap.empty();

    Checkpoint(long sequence, DatabaseVersion version, byte[] properties) {
        this.sequence = sequence;
        this.version = version;
        this.properties = properties.clone();
        for (NamedStore named : NamedStore.allOf(version)) {
            runs.addAll(named.store().runs());
        }
    }

    /** Creates a checkpoint that belongs to no directory. The version must have no frozen memtables. */
    public static Checkpoint of(DatabaseVersion version, byte[] properties) {
        return new Checkpoint(0, version, properties);
    }

    /** Creates the checkpoint that follows this one. */
    Checkpoint next(DatabaseVersion newVersion, byte[] newProperties) {
        Checkpoint next = new Checkpoint(sequence + 1, newVersion, newProperties);
        if (newVersion.catalog() == version.catalog()) {
            next.catalogBytes = catalogBytes;
            next.encodedTables = encodedTables;
        }
        return next;
    }

    long sequence() {
        return sequence;
    }

    /** Returns the CSN of the last commit that the checkpoint includes. */
    public long csn() {
        return version.csn();
    }

    /** Returns the catalog, the stores and the build cursors. */
    public DatabaseVersion version() {
        return version;
    }

    /** Returns a copy of the properties passed to {@link CheckpointStore#write}. */
    public byte[] properties() {
        return properties.clone();
    }

    /** Returns the runs that the manifest refers to. A later compaction of the version does not change them. */
    public List<Run> runs() {
        return Collections.unmodifiableList(runs);
    }

    /** Returns the total size of the runs. */
    public long sizeBytes() {
        return runs.stream().mapToLong(Run::sizeBytes).sum();
    }

    /** Returns the manifest file. It has two copies of the section, because salvage is impossible without one. */
    byte[] encode(UUID databaseId) {
        ByteWriter out = new ByteWriter();
        out.putLong(databaseId.getMostSignificantBits()).putLong(databaseId.getLeastSignificantBits());
        write(out.putVarint(sequence));
        byte[] section = FileSection.encode(SECTION_TYPE, out.toBytes());
        return ByteBuffer.allocate(2 * section.length).put(section).put(section).array();
    }

    /** Writes the catalog, the memtables and references to the runs. */
    public void write(ByteWriter out) {
        out.putVarint(csn()).putVarint(version.commitMicros());
        byte[] catalog = catalogBytes;
        if (catalog == null) {
            catalog = CatalogCodec.encode(version.catalog());
            catalogBytes = catalog;
        }
        out.putBytes(properties).putBytes(catalog);
        for (TableDef table : version.catalog().tables()) {
            TableVersion data = Objects.requireNonNull(version.table(table.id()));
            EncodedTable encoded = encodedTables.get(table.id());
            if (encoded == null || encoded.data != data) {
                ByteWriter own = new ByteWriter();
                writeTable(own, table, data);
                encoded = new EncodedTable(data, own.toBytes());
                // A compaction replaces runs without creating a new table version.
                encodedTables = encodedTables.with(table.id(), data.hasRuns() ? null : encoded);
            }
            out.putRaw(encoded.bytes);
        }
    }

    private static void writeTable(ByteWriter out, TableDef table, TableVersion data) {
        StoreCodec.write(out.putVarint(table.id()), data.rows());
        out.putVarint(data.largeValues().columnIds().size());
        for (int columnId : data.largeValues().columnIds()) {
            StoreCodec.write(out.putVarint(columnId), data.largeValues().store(columnId));
        }
        out.putVarint(table.storedIndexes().size());
        for (IndexDef definition : table.storedIndexes()) {
            IndexVersion index = Objects.requireNonNull(data.index(definition.id()));
            StoreCodec.write(out.putVarint(index.indexId()), index.entries());
            out.putBoolean(index.isComplete())
                    .putBytes(Objects.requireNonNullElse(index.cursor().key(), Run.NO_VALUE));
            if (!index.isComplete()) {
                StoreCodec.write(out, index.writtenKeys());
            }
        }
    }

    static Checkpoint read(FileSystem files, Path path, UUID databaseId, long sequence, RunDirectory directory) {
        ByteReader in = new ByteReader(readBody(files, path), nameOf(path));
        UUID owner = new UUID(in.getLong(), in.getLong());
        if (!owner.equals(databaseId)) {
            throw FileErrors.corruptedAt(path, 0, "manifest belongs to database " + owner + ", expected " + databaseId);
        }
        if (in.getVarint() != sequence) {
            throw FileErrors.corruptedAt(path, 0, "sequence number does not match the file name");
        }
        return read(in, sequence, directory);
    }

    /** Reads the output of {@link #write}, which must end the input. Does not access the runs. */
    public static Checkpoint read(ByteReader in, RunDirectory directory) {
        return read(in, 0, directory);
    }

    /** Reads whichever copy in a manifest file is intact. Returns null if neither is. */
    static @Nullable Checkpoint salvage(FileSystem files, Path path, RunDirectory directory) {
        for (int copy = 0; copy < 2; copy++) {
            try (FileHandle file = files.open(path, OpenMode.READ)) {
                // The first copy does not depend on the file size, so it survives a truncation.
                int length = copy == 0 ? FileSection.storedLength(file) : copyBytes(file);
                ByteReader in = new ByteReader(
                        FileSection.readBody(SECTION_TYPE, path, file, (long) copy * length, length), nameOf(path));
                in.getLong();
                in.getLong();
                return read(in, in.getVarint(), directory);
            } catch (TarnException e) {
                FileErrors.requireDamage(e);
            }
        }
        return null;
    }

    private static String nameOf(Path path) {
        return "checkpoint manifest \"" + path + "\"";
    }

    private static int copyBytes(FileHandle file) {
        return (int) Math.min((file.size() + 1) / 2, Integer.MAX_VALUE - 8);
    }

    private static Checkpoint read(ByteReader in, long sequence, RunDirectory directory) {
        long csn = in.getVarint();
        long commitMicros = in.getVarint();
        byte[] properties = in.getBytes();
        DatabaseVersion version =
                DatabaseVersion.empty().withCatalog(CatalogCodec.decode(in.getBytes(), "catalog at CSN " + csn));
        for (int i = version.catalog().tables().size(); i > 0; i--) {
            version = version.withTable(in.getVarint(), readTable(in, directory));
        }
        in.requireEnd();
        return new Checkpoint(sequence, version.withCommit(csn, commitMicros), properties);
    }

    private static byte[] readBody(FileSystem files, Path path) {
        try (FileHandle file = files.open(path, OpenMode.READ)) {
            int length = copyBytes(file);
            byte[] body = FileSection.readBody(SECTION_TYPE, path, file, 0, length);
            FileSection.read(SECTION_TYPE, path, file, length, length);
            return body;
        }
    }

    private static TableVersion readTable(ByteReader in, RunDirectory directory) {
        TableVersion table = TableVersion.empty().withRows(StoreCodec.read(in, directory));
        for (int i = in.getCount(); i > 0; i--) {
            table = table.withLargeValues(table.largeValues().with(in.getInt(), StoreCodec.read(in, directory)));
        }
        for (int i = in.getCount(); i > 0; i--) {
            IndexVersion index = new IndexVersion(in.getVarint(), StoreCodec.read(in, directory), readCursor(in));
            table = table.withIndex(index.isComplete() ? index : index.withWrittenKeys(StoreCodec.read(in, directory)));
        }
        return table;
    }

    private static BuildCursor readCursor(ByteReader in) {
        boolean complete = in.getBoolean();
        byte[] key = in.getBytes();
        return complete ? BuildCursor.END : key.length == 0 ? BuildCursor.START : BuildCursor.at(key);
    }
}
