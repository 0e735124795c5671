package org.tarndb.storage.checkpoint;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.CatalogCodec;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.env.Encryption;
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
import org.tarndb.storage.version.BuildCursor;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.IndexVersion;
import org.tarndb.storage.version.NamedStore;
import org.tarndb.storage.version.TableVersion;

/** The contents of a checkpoint manifest, whose format is specified in docs/internals/file-format.md. Thread-safe. */
public final class Checkpoint {
    /** Version 5 differs only in that its runs can have columnar blocks. */
    private static final SectionType SECTION_TYPE = new SectionType("TARN-CKP", 4, 5, "checkpoint manifest");

    /** With fewer tables, a base saves less time than its file costs. */
    private static final int MIN_BASE_TABLES = 100;

    /** A base is replaced once more than one in this many tables have changed. */
    private static final int TABLES_PER_CHANGED = 4;

    /** A decoder with the parameters of {@link CatalogCodec#decode}. */
    @FunctionalInterface
    public interface CatalogDecoder {
        Catalog decode(byte[] bytes, String source);
    }

    /** A file that consecutive manifests share. It holds a catalog and tables without runs. */
    record Base(long number, DatabaseVersion version) {
        static Base of(long number, DatabaseVersion source) {
            DatabaseVersion version = source;
            for (TableDef table : source.catalog().storedTables()) {
                if (Objects.requireNonNull(source.table(table.id())).hasRuns()) {
                    version = version.withoutTable(table.id());
                }
            }
            return new Base(number, version);
        }

        static Path path(Path directory, long number) {
            return CheckpointStore.numbered(directory, number, ".base");
        }

        byte[] encode(UUID databaseId) {
            ByteWriter out = header(databaseId, number).putBytes(CatalogCodec.encode(version.catalog()));
            writeListedTables(out, version, DatabaseVersion.empty());
            return FileSection.encode(SECTION_TYPE, out.toBytes());
        }
    }

    private final long sequence;
    private final DatabaseVersion version;
    private final byte[] properties;
    private final @Nullable Base base;
    private final List<Run> runs;

    Checkpoint(long sequence, DatabaseVersion version, byte[] properties, @Nullable Base base) {
        this.sequence = sequence;
        this.version = version;
        this.properties = properties.clone();
        this.base = base;
        Set<Run> distinct = new LinkedHashSet<>(); // A table shares runs with its retained versions.
        for (NamedStore named : ownStores()) {
            distinct.addAll(named.store().runs());
        }
        this.runs = List.copyOf(distinct);
    }

    /** Creates a checkpoint that belongs to no directory. The version must have no frozen memtables. */
    public static Checkpoint of(DatabaseVersion version, byte[] properties) {
        return new Checkpoint(0, version, properties, null);
    }

    static boolean needsBase(DatabaseVersion version) {
        return version.catalog().storedTables().size() >= MIN_BASE_TABLES;
    }

    /** Returns this checkpoint's base if it still holds most of a later version, or else null. */
    @Nullable
    Base baseFor(DatabaseVersion later) {
        return base != null
                        && base.version.catalog() == later.catalog()
                        && base.version.tablesNotSharedWith(later).size()
                                <= later.catalog().storedTables().size() / TABLES_PER_CHANGED
                ? base
                : null;
    }

    @Nullable
    Base base() {
        return base;
    }

    /** Returns the stores that the manifest does not take from its base, which include all that have runs. */
    public List<NamedStore> ownStores() {
        return base == null ? NamedStore.allOf(version) : NamedStore.notSharedWith(version, base.version);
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

    /** Returns the runs that the manifest refers to, each once. A later compaction of the version does not change them. */
    public List<Run> runs() {
        return runs;
    }

    /** Returns the total size of the runs. */
    public long sizeBytes() {
        return runs.stream().mapToLong(Run::sizeBytes).sum();
    }

    /** Returns the section of the manifest. */
    byte[] encode(UUID databaseId) {
        ByteWriter out = header(databaseId, sequence);
        if (base == null) {
            write(out);
        } else {
            writeCommit(out).putBytes(Run.NO_VALUE).putVarint(base.number);
            writeListedTables(out, version, base.version);
        }
        return FileSection.encode(SECTION_TYPE, out.toBytes());
    }

    private static ByteWriter header(UUID databaseId, long number) {
        return new ByteWriter()
                .putLong(databaseId.getMostSignificantBits())
                .putLong(databaseId.getLeastSignificantBits())
                .putVarint(number);
    }

    /** Returns a file with two copies of a section, which salvage needs. They share no encrypted page. */
    static byte[] twoCopies(FileSystem files, byte[] section) {
        int copyBytes =
                section.length + (files.encryption() == null ? 0 : -section.length & (Encryption.PAGE_BYTES - 1));
        return ByteBuffer.allocate(2 * copyBytes)
                .put(0, section)
                .put(copyBytes, section)
                .array();
    }

    private ByteWriter writeCommit(ByteWriter out) {
        return out.putVarint(csn()).putVarint(version.commitMicros()).putBytes(properties);
    }

    /** Writes the catalog, the memtables and references to the runs. */
    public void write(ByteWriter out) {
        writeCommit(out).putBytes(CatalogCodec.encode(version.catalog()));
        for (TableDef table : version.catalog().storedTables()) {
            writeTable(out, table, Objects.requireNonNull(version.table(table.id())));
        }
    }

    private static void writeListedTables(ByteWriter out, DatabaseVersion version, DatabaseVersion omitted) {
        List<TableDef> tables = version.tablesNotSharedWith(omitted).stream()
                .map(version.catalog()::table)
                .filter(Objects::nonNull)
                .toList();
        out.putVarint(tables.size());
        for (TableDef table : tables) {
            writeTable(out, table, Objects.requireNonNull(version.table(table.id())));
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

    static Checkpoint read(
            FileSystem files,
            Path path,
            UUID databaseId,
            long sequence,
            RunDirectory directory,
            CatalogDecoder catalogs) {
        return read(
                open(files, path, databaseId, sequence),
                sequence,
                directory,
                catalogs,
                number -> open(files, existingBase(files, directory, number), databaseId, number));
    }

    private static Path existingBase(FileSystem files, RunDirectory directory, long number) {
        Path path = Base.path(directory.path(), number);
        if (!files.exists(path)) {
            throw FileErrors.missing(path, "The latest checkpoint references this file.");
        }
        return path;
    }

    /** Verifies a manifest or a base, and returns a reader that is positioned after its number. */
    private static ByteReader open(FileSystem files, Path path, UUID databaseId, long number) {
        ByteReader in;
        try (FileHandle file = files.open(path, OpenMode.READ)) {
            in = readCopy(path, file, 0);
            readCopy(path, file, 1);
        }
        UUID owner = new UUID(in.getLong(), in.getLong());
        if (!owner.equals(databaseId)) {
            throw FileErrors.corruptedAt(path, 0, "manifest belongs to database " + owner + ", expected " + databaseId);
        }
        if (in.getVarint() != number) {
            throw FileErrors.corruptedAt(path, 0, "sequence number does not match the file name");
        }
        return in;
    }

    /** Reads the output of {@link #write}, which must end the input. Does not access the runs. */
    public static Checkpoint read(ByteReader in, RunDirectory directory, CatalogDecoder catalogs) {
        return read(in, 0, directory, catalogs, number -> {
            throw FileErrors.corrupted("checkpoint has no catalog");
        });
    }

    /** Reads whichever copies of a manifest and its base are intact. Returns null if one of them has none. */
    static @Nullable Checkpoint salvage(FileSystem files, Path path, RunDirectory directory, CatalogDecoder catalogs) {
        try {
            LongFunction<ByteReader> bases =
                    number -> readIntactCopy(files, existingBase(files, directory, number), (in, storedNumber) -> in);
            return readIntactCopy(files, path, (in, sequence) -> read(in, sequence, directory, catalogs, bases));
        } catch (TarnException e) {
            FileErrors.requireDamage(e);
            return null;
        }
    }

    private static <T> T readIntactCopy(FileSystem files, Path path, BiFunction<ByteReader, Long, T> reader) {
        for (int copy = 0; ; copy++) {
            try (FileHandle file = files.open(path, OpenMode.READ)) {
                ByteReader in = readCopy(path, file, copy);
                in.getLong();
                in.getLong();
                return reader.apply(in, in.getVarint());
            } catch (TarnException e) {
                FileErrors.requireDamage(e);
                if (copy > 0) {
                    throw e;
                }
            }
        }
    }

    private static String nameOf(Path path) {
        return "checkpoint manifest \"" + path + "\"";
    }

    /** The first copy does not depend on the file size, so it survives a truncation. */
    private static ByteReader readCopy(Path path, FileHandle file, int copy) {
        long offset = copy * ((file.size() + 1) / 2);
        int length = FileSection.storedLength(file, offset);
        return new ByteReader(FileSection.readBody(SECTION_TYPE, path, file, offset, length), nameOf(path));
    }

    private static Checkpoint read(
            ByteReader in,
            long sequence,
            RunDirectory directory,
            CatalogDecoder catalogs,
            LongFunction<ByteReader> bases) {
        long csn = in.getVarint();
        long commitMicros = in.getVarint();
        byte[] properties = in.getBytes();
        byte[] catalog = in.getBytes();
        Base base = null;
        DatabaseVersion version;
        if (catalog.length == 0) {
            long number = in.getVarint();
            ByteReader shared = bases.apply(number);
            version = emptyVersion(shared.getBytes(), csn, catalogs);
            base = new Base(number, readTables(shared, shared.getCount(), version, directory));
            version = readTables(in, in.getCount(), base.version, directory);
        } else {
            version = emptyVersion(catalog, csn, catalogs);
            version = readTables(in, version.catalog().storedTables().size(), version, directory);
        }
        return new Checkpoint(sequence, version.withCommit(csn, commitMicros), properties, base);
    }

    private static DatabaseVersion emptyVersion(byte[] catalog, long csn, CatalogDecoder catalogs) {
        return DatabaseVersion.empty().withCatalog(catalogs.decode(catalog, "catalog at CSN " + csn));
    }

    /** Adds the tables that end the input to a version. */
    private static DatabaseVersion readTables(ByteReader in, int count, DatabaseVersion start, RunDirectory directory) {
        DatabaseVersion version = start;
        for (int i = 0; i < count; i++) {
            version = version.withTable(in.getVarint(), readTable(in, directory));
        }
        in.requireEnd();
        return version;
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
