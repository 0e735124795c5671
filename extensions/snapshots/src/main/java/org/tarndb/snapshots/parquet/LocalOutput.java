package org.tarndb.snapshots.parquet;

import java.nio.file.Path;
import org.apache.parquet.io.PositionOutputStream;
import org.tarndb.storage.env.FileHandle;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.env.FileSystem.OpenMode;

/** A Parquet output that writes a new local file sequentially, without syncing it. */
final class LocalOutput implements SequentialOutput {
    private static final int BUFFER_BYTES = 1 << 16;

    private final FileSystem files;
    private final Path path;
    private long sizeBytes;

    LocalOutput(FileSystem files, Path path) {
        this.files = files;
        this.path = path;
    }

    @Override
    public PositionOutputStream create(long blockSizeHint) {
        return new Stream(files.open(path, OpenMode.CREATE));
    }

    @Override
    public String getPath() {
        return path.toString();
    }

    /** Writes the checksum of the bytes from {@code tailStart} onward. The stream must be closed. */
    void writeChecksum(long tailStart) {
        try (FileHandle file = files.open(path, OpenMode.READ_WRITE)) {
            TailChecksum.write(file, tailStart);
        }
    }

    /** Returns the number of bytes flushed to the file. */
    long sizeBytes() {
        return sizeBytes;
    }

    private final class Stream extends PositionOutputStream {
        private final FileHandle file;
        private final byte[] buffer = new byte[BUFFER_BYTES];
        private long written;
        private int buffered;

        Stream(FileHandle file) {
            this.file = file;
        }

        @Override
        public long getPos() {
            return written + buffered;
        }

        @Override
        public void write(int b) {
            if (buffered == buffer.length) {
                flush();
            }
            buffer[buffered++] = (byte) b;
        }

        @Override
        public void write(byte[] source, int offset, int length) {
            if (length > buffer.length - buffered) {
                flush();
            }
            if (length > buffer.length) {
                file.write(written, source, offset, length);
                advance(length);
            } else {
                System.arraycopy(source, offset, buffer, buffered, length);
                buffered += length;
            }
        }

        @Override
        public void flush() {
            if (buffered > 0) {
                file.write(written, buffer, 0, buffered);
                advance(buffered);
                buffered = 0;
            }
        }

        private void advance(int length) {
            written += length;
            sizeBytes = written;
        }

        @Override
        public void close() {
            try (file) {
                flush();
            }
        }
    }
}
