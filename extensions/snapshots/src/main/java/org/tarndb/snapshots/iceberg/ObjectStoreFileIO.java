package org.tarndb.snapshots.iceberg;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.NotSerializableException;
import java.io.ObjectOutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.iceberg.exceptions.NotFoundException;
import org.apache.iceberg.inmemory.InMemoryInputFile;
import org.apache.iceberg.io.FileIO;
import org.apache.iceberg.io.InputFile;
import org.apache.iceberg.io.OutputFile;
import org.apache.iceberg.io.PositionOutputStream;
import org.apache.iceberg.io.SeekableInputStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.objectstore.ObjectInfo;
import org.tarndb.snapshots.objectstore.ObjectNotFoundException;
import org.tarndb.snapshots.objectstore.ObjectStore;
import org.tarndb.snapshots.objectstore.PutBatch;
import org.tarndb.snapshots.objectstore.StoreErrors;
import org.tarndb.storage.error.TarnException;

/**
 * An Iceberg {@link FileIO} backed by an object store, scoped to one statement.
 *
 * <p>Output is buffered in memory and uploaded on close. Written keys are tracked so that a failed attempt can be
 * cleaned up. Small files are cached because they are immutable and Iceberg reads each manifest several times.
 * Thread-safe.
 */
public final class ObjectStoreFileIO implements FileIO {
    private static final long UNKNOWN = -1;
    private static final int MAX_CACHED_FILE_BYTES = 1 << 20;
    private static final int CACHE_BYTES = 16 << 20;

    private static final long serialVersionUID = 1;

    private final transient ObjectStore store;
    private final transient PutBatch batch;
    private final transient IcebergLocations locations;
    private final String table;
    private final transient ConcurrentLinkedQueue<String> writtenKeys = new ConcurrentLinkedQueue<>();
    private final transient Cache<String, byte[]> contents = Caffeine.newBuilder()
            .executor(Runnable::run)
            .maximumWeight(CACHE_BYTES)
            .weigher((String key, byte[] content) -> content.length)
            .build();

    /** Creates an instance that accesses only the table with key prefix {@code table}, which ends with a slash. */
    public ObjectStoreFileIO(ObjectStore store, String table) {
        this.store = store;
        this.batch = store.batch();
        this.locations = new IcebergLocations(store);
        this.table = table;
    }

    /** Returns the absolute location of a key, as written in Iceberg metadata. */
    public String location(String key) {
        return locations.of(key);
    }

    public String key(String location) {
        return locations.key(location, table);
    }

    /** Returns the keys that this instance has written and not deleted. */
    public List<String> writtenKeys() {
        return List.copyOf(writtenKeys);
    }

    /** Uploads a data file. It is visible on return and durable after {@link #sync}. */
    public void putFile(String location, Path file) throws IOException {
        String key = key(location);
        writtenKeys.add(key);
        batch.putFile(key, file);
    }

    /**
     * Makes all written files durable. Must be called before committing metadata that references them.
     *
     * @throws TarnException OBJECT_STORE_FAILED
     */
    void sync() {
        try {
            batch.sync();
        } catch (IOException e) {
            throw StoreErrors.ioFailure("sync written files", store.location(), e);
        }
    }

    @Override
    public InputFile newInputFile(String location) {
        return new Input(location, UNKNOWN);
    }

    /** Returns a file that is reported as corrupted if its length differs from the recorded {@code length}. */
    @Override
    public InputFile newInputFile(String location, long length) {
        return new Input(location, length);
    }

    @Override
    public OutputFile newOutputFile(String location) {
        return new Output(location);
    }

    @Override
    public void deleteFile(String location) {
        try {
            String key = key(location);
            store.delete(key);
            writtenKeys.remove(key);
        } catch (IOException e) {
            String message = "could not delete" + StoreErrors.locationSuffix(e.getMessage(), " ", location);
            throw new UncheckedIOException(message + ": " + e.getMessage(), e);
        }
    }

    private void cacheIfSmall(String key, byte[] content) {
        if (content.length <= MAX_CACHED_FILE_BYTES) {
            contents.put(key, content);
        }
    }

    private void writeObject(ObjectOutputStream stream) throws IOException {
        throw new NotSerializableException(getClass().getName());
    }

    private final class Input implements InputFile {
        private final String location;
        private final long recordedLength;

        Input(String location, long recordedLength) {
            this.location = location;
            this.recordedLength = recordedLength;
        }

        @Override
        public long getLength() {
            if (recordedLength != UNKNOWN) {
                return recordedLength; // verified in newStream()
            }
            byte[] cached = contents.getIfPresent(key(location));
            if (cached != null) {
                return cached.length;
            }
            return head().orElseThrow(() -> new NotFoundException("object \"%s\" does not exist", location))
                    .sizeBytes();
        }

        private Optional<ObjectInfo> head() {
            try {
                return store.head(key(location));
            } catch (IOException e) {
                throw StoreErrors.ioFailure("stat file", location, e);
            }
        }

        /** Loads and verifies the whole file, which is an Avro manifest or manifest list. */
        @Override
        public SeekableInputStream newStream() {
            byte[] content = content();
            if (recordedLength != UNKNOWN && content.length != recordedLength) {
                throw StoreErrors.corrupted(
                        location, "expected " + recordedLength + " bytes, found " + content.length, null);
            }
            String corruption = AvroBuffer.findCorruption(content);
            if (corruption != null) {
                throw StoreErrors.corrupted(location, corruption, null);
            }
            return new InMemoryInputFile(location, content).newStream();
        }

        private byte[] content() {
            String key = key(location);
            byte[] cached = contents.getIfPresent(key);
            if (cached != null) {
                return cached;
            }
            try {
                byte[] content = store.get(key);
                cacheIfSmall(key, content);
                return content;
            } catch (ObjectNotFoundException e) {
                throw new NotFoundException(e, "object \"%s\" does not exist", location);
            } catch (IOException e) {
                throw StoreErrors.ioFailure("read file", location, e);
            }
        }

        @Override
        public String location() {
            return location;
        }

        @Override
        public boolean exists() {
            return head().isPresent();
        }
    }

    private final class Output implements OutputFile {
        private final String location;

        Output(String location) {
            this.location = location;
        }

        @Override
        public PositionOutputStream create() {
            return new OutputStream(location);
        }

        @Override
        public PositionOutputStream createOrOverwrite() {
            return create();
        }

        @Override
        public String location() {
            return location;
        }

        @Override
        public InputFile toInputFile() {
            return new Input(location, UNKNOWN);
        }
    }

    private final class OutputStream extends PositionOutputStream {
        private final String location;
        private final AvroBuffer bytes = new AvroBuffer();
        private boolean closed;

        OutputStream(String location) {
            this.location = location;
        }

        @Override
        public long getPos() {
            return bytes.checksummedSize();
        }

        @Override
        public void write(int b) {
            bytes.write(b);
        }

        @Override
        public void write(byte[] source, int offset, int length) {
            bytes.write(source, offset, length);
        }

        @Override
        public void close() {
            if (!closed) {
                closed = true;
                String key = key(location);
                writtenKeys.add(key);
                byte[] content = bytes.toChecksummedBytes();
                try {
                    batch.put(key, content);
                } catch (IOException e) {
                    throw StoreErrors.ioFailure("write file", location, e);
                }
                cacheIfSmall(key, content);
            }
        }
    }

    /**
     * A buffer for an Avro file that adds a checksum to the header metadata (Avro specification, "Object Container Files").
     * With Iceberg's default codec, Avro blocks have no checksum, so a flipped bit in a column bound could hide rows.
     */
    private static final class AvroBuffer extends ByteArrayOutputStream {
        private static final byte[] MAGIC = {'O', 'b', 'j', 1};
        /** The offset of the metadata entry count, a zigzag varint that takes one byte below 64. */
        private static final int COUNT_OFFSET = 4;

        private static final int MAX_COUNT = 2 * 62;
        /** A metadata entry. The escapes are the zigzag-encoded lengths of the key (11) and the value (8). */
        private static final EmbeddedChecksum CHECKSUM =
                new EmbeddedChecksum(COUNT_OFFSET + 1, "\u0016tarn.crc32c\u0010", "");

        /** Returns the file size including the checksum. */
        long checksummedSize() {
            return count + (canAddEntry() ? CHECKSUM.length() : 0);
        }

        private boolean canAddEntry() {
            return isAvro(buf, count)
                    && buf[COUNT_OFFSET] > 0
                    && buf[COUNT_OFFSET] <= MAX_COUNT
                    && buf[COUNT_OFFSET] % 2 == 0;
        }

        private static boolean isAvro(byte[] bytes, int length) {
            return length > COUNT_OFFSET
                    && bytes[0] == MAGIC[0]
                    && bytes[1] == MAGIC[1]
                    && bytes[2] == MAGIC[2]
                    && bytes[3] == MAGIC[3];
        }

        /** Returns the completed file with the checksum inserted. */
        byte[] toChecksummedBytes() {
            byte[] file = toByteArray();
            if (!canAddEntry()) {
                return file;
            }
            file[COUNT_OFFSET] += 2; // adds one to the zigzag-encoded count
            return CHECKSUM.addTo(file);
        }

        /** Describes the corruption in a file, or returns null if none is detected. */
        static @Nullable String findCorruption(byte[] file) {
            if (!isAvro(file, file.length) || file.length < COUNT_OFFSET + CHECKSUM.length()) {
                return "not an Avro file";
            }
            return CHECKSUM.isCorrupted(file) ? "checksum mismatch" : null;
        }
    }
}
