package org.tarndb.snapshots.catalog;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.EOFException;
import java.io.IOException;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.apache.iceberg.exceptions.NotFoundException;
import org.apache.iceberg.io.FileIO;
import org.apache.iceberg.io.InputFile;
import org.apache.iceberg.io.OutputFile;
import org.apache.iceberg.io.SeekableInputStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.iceberg.ObjectStoreFileIO;
import org.tarndb.snapshots.objectstore.ObjectNotFoundException;
import org.tarndb.snapshots.objectstore.ObjectReader;
import org.tarndb.snapshots.objectstore.ObjectStore;
import org.tarndb.snapshots.objectstore.ObjectStores;
import org.tarndb.snapshots.objectstore.StoreErrors;
import org.tarndb.storage.env.Env;

/**
 * Read access to the files of a warehouse through Tarn's object stores, so that executors need no file system library
 * or credentials of their own. A deserialized or closed instance opens the store on first use. Thread-safe.
 */
final class ReadOnlyFileIO implements FileIO {
    private static final long serialVersionUID = 1;

    private final String warehouse;
    private final HashMap<String, String> options;

    private record Open(ObjectStore store, ObjectStoreFileIO files) {}

    @GuardedBy("this")
    private transient @Nullable Open open;

    /** Creates an instance without connecting. Throws INVALID_PARAMETER_VALUE for an invalid location or option. */
    ReadOnlyFileIO(URI warehouse, Map<String, String> options) {
        ObjectStores.check(warehouse, options);
        this.warehouse = warehouse.toString();
        this.options = new HashMap<>(options);
    }

    static UnsupportedOperationException readOnly() {
        return new UnsupportedOperationException("tables published by Tarn are read-only");
    }

    private synchronized Open open() {
        if (open == null) {
            try {
                ObjectStore store = ObjectStores.openToRead(URI.create(warehouse), options, Env.system());
                open = new Open(store, new ObjectStoreFileIO(store, ""));
            } catch (IOException e) {
                throw StoreErrors.ioFailure("connect to object store", warehouse, e);
            }
        }
        return open;
    }

    ObjectStore store() {
        return open().store();
    }

    @Override
    public InputFile newInputFile(String location) {
        return streamUnlessAvro(open().files().newInputFile(location));
    }

    @Override
    public InputFile newInputFile(String location, long length) {
        return streamUnlessAvro(open().files().newInputFile(location, length));
    }

    /** Avro manifests are small, and are read whole to verify their checksums. */
    private InputFile streamUnlessAvro(InputFile file) {
        return file.location().endsWith(".avro") ? file : new StreamedFile(file, open());
    }

    @Override
    public OutputFile newOutputFile(String location) {
        throw readOnly();
    }

    @Override
    public void deleteFile(String location) {
        throw readOnly();
    }

    @Override
    public Map<String, String> properties() {
        return Map.of();
    }

    @Override
    public synchronized void close() {
        if (open != null) {
            open.store().close();
            open = null;
        }
    }

    private record StreamedFile(InputFile file, Open open) implements InputFile {
        @Override
        public long getLength() {
            return file.getLength();
        }

        @Override
        public String location() {
            return file.location();
        }

        @Override
        public boolean exists() {
            return file.exists();
        }

        @Override
        public SeekableInputStream newStream() {
            try {
                return new ObjectStream(open.store().open(open.files().key(location())));
            } catch (ObjectNotFoundException e) {
                throw new NotFoundException(e, "object \"%s\" does not exist", location());
            } catch (IOException e) {
                throw StoreErrors.ioFailure("open file", location(), e);
            }
        }

        /** Omits the store, because Iceberg puts this text into messages. */
        @Override
        public String toString() {
            return location();
        }
    }

    /** A stream that buffers small reads, because each read of an object may be a request. Not thread-safe. */
    private static final class ObjectStream extends SeekableInputStream {
        private static final int BUFFER_BYTES = 256 << 10;

        private final ObjectReader reader;
        private final byte[] buffer;
        private long bufferStart;
        private long bufferEnd;
        private long position;

        ObjectStream(ObjectReader reader) {
            this.reader = reader;
            this.buffer = new byte[(int) Math.min(BUFFER_BYTES, reader.sizeBytes())];
        }

        @Override
        public long getPos() {
            return position;
        }

        @Override
        public void seek(long newPosition) throws IOException {
            if (newPosition < 0 || newPosition > reader.sizeBytes()) {
                throw new EOFException("position " + newPosition + " is outside the file");
            }
            position = newPosition;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            Objects.checkFromIndexSize(offset, length, target.length);
            long remaining = reader.sizeBytes() - position;
            int count = (int) Math.min(length, remaining);
            if (count == 0) {
                return length == 0 ? 0 : -1;
            }
            if (count >= buffer.length) {
                reader.readFully(position, target, offset, count);
            } else {
                if (position < bufferStart || position + count > bufferEnd) {
                    fill((int) Math.min(buffer.length, remaining));
                }
                System.arraycopy(buffer, (int) (position - bufferStart), target, offset, count);
            }
            position += count;
            return count;
        }

        private void fill(int length) throws IOException {
            bufferStart = position;
            bufferEnd = position; // empty if the read fails
            reader.readFully(position, buffer, 0, length);
            bufferEnd = position + length;
        }

        @Override
        public void close() throws IOException {
            reader.close();
        }
    }
}
