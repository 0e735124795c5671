package org.tarndb.storage.env;

/**
 * An open file with positional reads and writes. Thread-safe, although concurrent calls may block each other.
 * {@link FileSystem} defines the durability and error contract.
 */
public interface FileHandle extends AutoCloseable {
    /**
     * Reads up to {@code length} bytes.
     *
     * @return the number of bytes read, which is less than {@code length} only at the end of the file
     */
    int read(long position, byte[] target, int offset, int length);

    /** Writes all the bytes without forcing them. A failed call may have written any part of them. */
    void write(long position, byte[] source, int offset, int length);

    /** Makes the file's contents and size durable (fsync). Does not make its directory entry durable. */
    void force();

    long size();

    /** Truncates the file if it is longer than {@code size} bytes. The change is not durable until forced. */
    void truncate(long size);

    /** Closes the file without forcing it. Idempotent. */
    @Override
    void close();
}
