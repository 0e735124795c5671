package org.tarndb.snapshots.parquet;

import java.io.IOException;
import java.util.Arrays;
import org.apache.parquet.io.ParquetDecodingException;
import org.tarndb.snapshots.objectstore.ObjectReader;
import org.tarndb.snapshots.objectstore.StoreErrors;
import org.tarndb.storage.error.TarnException;

/**
 * A reader that verifies and caches the tail of a data file (its page indexes and footer). Store failures are thrown as
 * {@link TarnException} to distinguish them from the IOExceptions that Parquet throws for corrupted data.
 */
final class VerifiedReader {
    /** The initial read size, which covers the tail of most files. */
    private static final int TAIL_READ_BYTES = 1 << 16;

    private final String name;
    private final ObjectReader reader;
    private final long tailStart;
    private final byte[] tail;

    /**
     * Reads and verifies the tail.
     *
     * @param name the file name for error messages
     * @throws ParquetDecodingException if the tail is corrupted
     */
    VerifiedReader(String name, ObjectReader reader) {
        this.name = name;
        this.reader = reader;
        long size = reader.sizeBytes();
        int length = (int) Math.min(size, TAIL_READ_BYTES);
        byte[] bytes = new byte[length];
        readStored(size - length, bytes, 0, length);
        long start = startOf(bytes, size);
        if (start < size - length) {
            bytes = new byte[Math.toIntExact(size - start)];
            readStored(start, bytes, 0, bytes.length);
        }
        this.tailStart = size - bytes.length;
        this.tail = bytes;
        if (TailChecksum.isCorrupted(Arrays.copyOfRange(bytes, (int) (start - tailStart), bytes.length))) {
            throw new ParquetDecodingException("footer checksum mismatch");
        }
    }

    private static long startOf(byte[] bytes, long size) {
        try {
            long start = TailChecksum.recordedTailOffset(bytes, size - bytes.length);
            if (start >= 0 && start < size && size - start < Integer.MAX_VALUE) {
                return start;
            }
        } catch (NumberFormatException e) {
            throw new ParquetDecodingException("invalid footer offset", e);
        }
        throw new ParquetDecodingException("footer offset is out of range");
    }

    long sizeBytes() {
        return reader.sizeBytes();
    }

    /** Reads a byte range. It is validated first so that a corrupted length cannot cause a huge allocation. */
    byte[] read(long position, int length) {
        if (position < 0 || length < 0 || position > sizeBytes() - length) {
            throw new ParquetDecodingException(length + " bytes at offset " + position + " exceed the file size");
        }
        byte[] bytes = new byte[length];
        if (position >= tailStart) {
            System.arraycopy(tail, Math.toIntExact(position - tailStart), bytes, 0, length);
        } else {
            readStored(position, bytes, 0, length);
        }
        return bytes;
    }

    private void readStored(long position, byte[] target, int offset, int length) {
        try {
            reader.readFully(position, target, offset, length);
        } catch (IOException e) {
            throw ioFailure(e);
        }
    }

    void close() {
        try {
            reader.close();
        } catch (IOException e) {
            throw ioFailure(e);
        }
    }

    private TarnException ioFailure(IOException cause) {
        return StoreErrors.ioFailure("read data file", name, cause);
    }
}
