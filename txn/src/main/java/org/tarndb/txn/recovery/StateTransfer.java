package org.tarndb.txn.recovery;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.CatalogCodec;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.env.Encryption;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.ByteReader;
import org.tarndb.storage.format.ByteWriter;
import org.tarndb.storage.format.Crc32c;
import org.tarndb.storage.lsm.StoreManager;
import org.tarndb.storage.run.Pin;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreLoader;
import org.tarndb.storage.store.StoreSpace;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.version.BuildCursor;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.IndexVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.commit.ConfirmedState;

/**
 * The content of a checkpoint as a stream of checksummed chunks, for a node that cannot catch up from the log. Neither
 * side holds more than one chunk. The receiver builds incomplete indexes itself. Not thread-safe.
 */
public final class StateTransfer implements AutoCloseable {
    private static final int VERSION = 3;
    /** The version that an encrypted node sends, whose header starts with the data key. */
    private static final int ENCRYPTED_VERSION = 4;

    private static final int CHUNK_BYTES = 1 << 20;
    private static final String SOURCE = "database transfer";

    private final ConfirmedState state;
    private final Pin pin;
    private final @Nullable Encryption encryption;
    private final Deque<SortedStore> stores = new ArrayDeque<>();
    private @Nullable Cursor<byte[]> cursor;
    private long chunks;

    /** Takes ownership of a pin that was acquired before the state. */
    public StateTransfer(ConfirmedState state, Pin pin, @Nullable Encryption encryption) {
        this.encryption = encryption;
        this.state = state;
        this.pin = pin;
    }

    /** Returns the next chunk. The receiver determines when the stream has ended. */
    public byte[] next() {
        ByteWriter writer = new ByteWriter().putVarint(chunks);
        if (chunks++ == 0) {
            writeHeader(writer);
        } else {
            writeEntries(writer);
        }
        byte[] body = writer.toBytes();
        return new ByteWriter()
                .putByte(encryption == null ? VERSION : ENCRYPTED_VERSION)
                .putBytes(body)
                .putLong(Crc32c.of(body, 0, body.length))
                .toBytes();
    }

    /** Returns whether {@link #next} has returned the last chunk. */
    public boolean isComplete() {
        return chunks > 0 && cursor == null && stores.isEmpty();
    }

    private void writeHeader(ByteWriter writer) {
        DatabaseVersion version = state.version();
        if (encryption != null) {
            writer.putBytes(encryption.exportKey());
        }
        writer.putVarint(version.csn())
                .putVarint(version.commitMicros())
                .putBytes(CatalogCodec.encode(version.catalog()))
                .putBytes(CheckpointProperties.encode(state));
        for (TableDef table : version.catalog().storedTables()) {
            TableVersion data = Objects.requireNonNull(version.table(table.id()));
            boolean temporary = table.name().isTemporary();
            stores.add(temporary ? SortedStore.empty() : data.rows());
            List<Integer> columnIds = temporary ? List.of() : data.largeValues().columnIds();
            writer.putVarint(columnIds.size());
            for (int columnId : columnIds) {
                writer.putVarint(columnId);
                stores.add(data.largeValues().store(columnId));
            }
            for (IndexDef index : table.storedIndexes()) {
                IndexVersion entries = Objects.requireNonNull(data.index(index.id()));
                writer.putBoolean(entries.isComplete());
                if (entries.isComplete()) {
                    stores.add(temporary ? SortedStore.empty() : entries.entries());
                }
            }
        }
    }

    private void writeEntries(ByteWriter writer) {
        Cursor<byte[]> entries = cursor != null ? cursor : stores.remove().cursor(KeyRange.all());
        long bytes = 0;
        while (bytes < CHUNK_BYTES && entries.next()) {
            byte[] key = entries.key();
            byte[] value = entries.value();
            writer.putBoolean(true).putBytes(key).putBytes(value);
            bytes += (long) key.length + value.length;
        }
        cursor = bytes < CHUNK_BYTES ? null : entries;
        writer.putBoolean(false).putBoolean(cursor != null);
    }

    @Override
    public void close() {
        pin.close();
    }

    /**
     * Builds a private state from chunks. The caller must hold a pin. An encrypted node first takes over the sender's
     * data key, because all nodes share the log and the backup repository.
     *
     * @throws TarnException CLUSTER_MISMATCH, FILE_CORRUPTED, FILE_FORMAT_UNKNOWN, DISK_FULL or IO_ERROR
     */
    public static ConfirmedState receive(
            Supplier<byte[]> chunks, StoreManager stores, @Nullable Encryption encryption) {
        return new Receiver(chunks, stores, encryption).readState();
    }

    private static final class Receiver {
        private final Supplier<byte[]> chunks;
        private final StoreManager stores;
        private final @Nullable Encryption encryption;
        private long expected;

        /** The heap size of the LSM stores received so far. They share one limit, because no dump can reach them yet. */
        private long heapBytes;

        Receiver(Supplier<byte[]> chunks, StoreManager stores, @Nullable Encryption encryption) {
            this.encryption = encryption;
            this.chunks = chunks;
            this.stores = stores;
        }

        ConfirmedState readState() {
            ByteReader header = nextChunk();
            if (encryption != null) {
                encryption.importKey(header.getBytes());
            }
            long csn = header.getVarint();
            long commitMicros = header.getVarint();
            Catalog catalog = CatalogCodec.decode(header.getBytes(), SOURCE);
            CheckpointProperties properties = CheckpointProperties.decode(header.getBytes(), SOURCE);
            DatabaseVersion version = DatabaseVersion.empty()
                    .withCommit(csn, commitMicros)
                    .withCatalog(catalog)
                    .withSequencePositions(properties.sequencePositions());
            for (TableDef table : catalog.storedTables()) {
                version = version.withTable(table.id(), readTable(table, header))
                        .withRowsCsn(table.id(), properties.rowsCsns().getOrDefault(table.id(), csn));
            }
            for (IndexEntries index : ZonedIndexes.outdated(catalog, properties.zoneRules())) {
                version = ZonedIndexes.discard(version, index);
            }
            return new ConfirmedState(version.withCsn(csn), csn, properties.outcomes(), properties.logPosition());
        }

        private TableVersion readTable(TableDef table, ByteReader header) {
            TableVersion data = TableVersion.empty().withRows(readStore(stores.space(table)));
            for (int i = header.getCount(); i > 0; i--) {
                data = data.withLargeValues(data.largeValues().with(header.getInt(), readStore(stores.space(table))));
            }
            for (IndexDef index : table.storedIndexes()) {
                data = data.withIndex(
                        header.getBoolean()
                                ? new IndexVersion(
                                        index.id(), readStore(stores.space(table.entries(index))), BuildCursor.END)
                                : IndexVersion.startBuild(index.id()));
            }
            return data;
        }

        private SortedStore readStore(StoreSpace space) {
            try (StoreLoader loader = space.loader(space.privateHeapBytes() - heapBytes)) {
                ByteReader chunk;
                do {
                    chunk = nextChunk();
                    while (chunk.getBoolean()) {
                        byte[] key = chunk.getBytes();
                        byte[] value = chunk.getBytes();
                        loader.add(key, value.length == 0 ? SortedStore.NO_VALUE : value);
                    }
                } while (chunk.getBoolean());
                SortedStore store = loader.build();
                heapBytes += space.isOnDisk() ? store.heapBytes() : 0;
                return store;
            }
        }

        private ByteReader nextChunk() {
            byte[] chunk = chunks.get();
            if (chunk.length > 0 && chunk[0] == (encryption == null ? ENCRYPTED_VERSION : VERSION)) {
                throw new TarnException(
                                ErrorCode.CLUSTER_MISMATCH,
                                "either all nodes of a cluster or none must have an encryption key")
                        .withHint("Delete the directory of the new node, and start it with the right properties.");
            }
            ByteReader frame = new ByteReader(chunk, SOURCE);
            frame.requireVersion(encryption == null ? VERSION : ENCRYPTED_VERSION);
            byte[] body = frame.getBytes();
            ByteReader reader = new ByteReader(body, SOURCE);
            if (frame.getLong() != Crc32c.of(body, 0, body.length) || reader.getVarint() != expected) {
                throw frame.corruptionError("chunk " + expected + " is damaged or missing");
            }
            expected++;
            return reader;
        }
    }
}
