package org.tarndb.storage.checkpoint;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.tarndb.storage.catalog.CatalogCodec;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.codec.ByteReader;
import org.tarndb.storage.codec.ByteWriter;
import org.tarndb.storage.env.FileHandle;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.env.FileSystem.OpenMode;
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
    private static final SectionType SECTION_TYPE = new SectionType("TARN-CKP", 2, "checkpoint manifest");

    private final long sequence;
    private final DatabaseVersion version;
    private final byte[] properties;
    private final List<Run> runs = new ArrayList<>();

    Checkpoint(long sequence, DatabaseVersion version, byte[] properties) {
        this.sequence = sequence;
        this.version = version;
        this.properties = properties.clone();
        for (NamedStore named : NamedStore.allOf(version)) {
            runs.addAll(named.store().runs());
        }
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

    byte[] encode(UUID databaseId) {
        ByteWriter out = new ByteWriter();
        out.putLong(databaseId.getMostSignificantBits()).putLong(databaseId.getLeastSignificantBits());
        out.putVarint(sequence).putVarint(csn()).putBytes(properties).putBytes(CatalogCodec.encode(version.catalog()));
        for (TableDef table : version.catalog().tables()) {
            TableVersion data = Objects.requireNonNull(version.table(table.id()));
            StoreCodec.write(out.putVarint(table.id()), data.rows());
            out.putVarint(table.indexes().size());
            for (IndexDef definition : table.indexes()) {
                IndexVersion index = Objects.requireNonNull(data.index(definition.id()));
                StoreCodec.write(out.putVarint(index.indexId()), index.entries());
                out.putBoolean(index.isComplete())
                        .putBytes(Objects.requireNonNullElse(index.cursor().key(), Run.NO_VALUE));
            }
        }
        return FileSection.encode(SECTION_TYPE, out.toBytes());
    }

    static Checkpoint read(FileSystem files, Path path, UUID databaseId, long sequence, RunDirectory directory) {
        String source = "checkpoint manifest \"" + path + "\"";
        ByteReader in = new ByteReader(readBody(files, path), source);
        UUID owner = new UUID(in.getLong(), in.getLong());
        if (!owner.equals(databaseId)) {
            throw FileErrors.corruptedAt(path, 0, "manifest belongs to database " + owner + ", expected " + databaseId);
        }
        if (in.getVarint() != sequence) {
            throw FileErrors.corruptedAt(path, 0, "sequence number does not match the file name");
        }
        long csn = in.getVarint();
        byte[] properties = in.getBytes();
        DatabaseVersion version =
                DatabaseVersion.empty().withCatalog(CatalogCodec.decode(in.getBytes(), "catalog in " + source));
        for (int i = version.catalog().tables().size(); i > 0; i--) {
            version = version.withTable(in.getVarint(), readTable(in, directory));
        }
        in.requireEnd();
        return new Checkpoint(sequence, version.withCsn(csn), properties);
    }

    private static byte[] readBody(FileSystem files, Path path) {
        try (FileHandle file = files.open(path, OpenMode.READ)) {
            int length = (int) Math.min(file.size(), Integer.MAX_VALUE - 8);
            ByteBuffer body = FileSection.body(FileSection.read(SECTION_TYPE, path, file, 0, length));
            byte[] bytes = new byte[body.remaining()];
            body.get(bytes);
            return bytes;
        }
    }

    private static TableVersion readTable(ByteReader in, RunDirectory directory) {
        TableVersion table = TableVersion.empty().withRows(StoreCodec.read(in, directory));
        for (int i = in.getCount(); i > 0; i--) {
            table = table.withIndex(new IndexVersion(in.getVarint(), StoreCodec.read(in, directory), readCursor(in)));
        }
        return table;
    }

    private static BuildCursor readCursor(ByteReader in) {
        boolean complete = in.getBoolean();
        byte[] key = in.getBytes();
        return complete ? BuildCursor.END : key.length == 0 ? BuildCursor.START : BuildCursor.at(key);
    }
}
