package org.tarndb.storage.sort;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.env.FileHandle;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * A temporary file of checksummed blocks, which are addressed by offset. Closing the file deletes it. Methods throw
 * DISK_FULL or IO_ERROR, after which the file can only be closed. Not thread-safe.
 *
 * <pre>
 *   0  big-endian int  length of the contents in bytes
 *   4  big-endian int  CRC32C of the block's 8-byte file offset and the contents
 *   8                  contents
 * </pre>
 */
public final class SpillFile implements AutoCloseable {
    static final int HEADER_BYTES = 8;

    /** A larger block is written apart from its header, because a copy would cost more than a system call. */
    private static final int MAX_COPIED_BYTES = 128 << 10;

    private final SortFiles files;
    private final Path path;
    private @Nullable FileHandle handle;
    private long size;
    private int maxLength;
    /** Creates an empty file. */
    public SpillFile(SortFiles files) {
        this.files = files;
        this.path = files.reservePath();
        files.register(this);
    }
    /** Returns the size in bytes, which is also the offset of the next block. */
    public long size() {
        return size;
    }
    /** Appends a block and returns its offset. */
    public long append(byte[] bytes, int from, int to) {
        long offset = size;
        write(offset, bytes, from, to);
        size += HEADER_BYTES + to - from;
        maxLength = Math.max(maxLength, to - from);
        files.onGrowth(size - offset);
        return offset;
    }
    /** Writes a block, which must have the same length as any block that it replaces. */
    void write(long offset, byte[] bytes, int from, int to) {
        int copied = to - from > MAX_COPIED_BYTES ? 0 : to - from;
        byte[] block = ByteBuffer.allocate(HEADER_BYTES + copied)
                .putInt(to - from)
                .putInt(checksum(bytes, from, to, offset))
                .put(bytes, from, copied)
                .array();
        try {
            handle().write(offset, block, 0, block.length);
            if (copied < to - from) {
                handle().write(offset + HEADER_BYTES, bytes, from, to - from);
            }
        } catch (TarnException e) {
            if (e.code() != ErrorCode.DISK_FULL) {
                throw e;
            }
            throw new TarnException(
                            ErrorCode.DISK_FULL,
                            "could not write to temporary file \"" + path + "\": no space left on device",
                            e)
                    .withHint("Free some disk space or give the statement more memory, then retry it.");
        }
    }
    /** Returns the contents of the block at an offset. */
    public byte[] read(long offset) {
        ByteBuffer header = ByteBuffer.wrap(readFully(offset, HEADER_BYTES));
        int length = header.getInt();
        if (length < 0 || length > Math.min(maxLength, size - offset - HEADER_BYTES)) {
            throw corruptionError(offset, "invalid block length " + length);
        }
        byte[] contents = readFully(offset + HEADER_BYTES, length);
        if (checksum(contents, 0, length, offset) != header.getInt()) {
            throw corruptionError(offset, "checksum mismatch");
        }
        return contents;
    }

    private byte[] readFully(long offset, int length) {
        byte[] bytes = new byte[length];
        if (handle().read(offset, bytes, 0, length) < length) {
            throw corruptionError(offset, "unexpected end of file");
        }
        return bytes;
    }

    private FileHandle handle() {
        if (handle == null) {
            handle = size == 0 ? files.create(path) : files.open(path);
        }
        return handle;
    }

    private static int checksum(byte[] bytes, int from, int to, long offset) {
        CRC32C crc = new CRC32C();
        crc.update(ByteBuffer.allocate(Long.BYTES).putLong(0, offset));
        crc.update(bytes, from, to - from);
        return (int) crc.getValue();
    }

    private TarnException corruptionError(long offset, String problem) {
        return new TarnException(
                        ErrorCode.IO_ERROR,
                        "temporary file \"" + path + "\" is corrupted at offset " + offset + ": " + problem)
                .withHint("Check the disk and retry the statement.");
    }
    /** Makes the file read-only, and releases its descriptor until the next read. */
    void finish() {
        FileHandle open = handle;
        handle = null;
        if (open != null) {
            open.close();
        }
    }
    /** Deletes the file. Idempotent, and never throws. */
    @Override
    public void close() {
        if (!files.unregister(this)) {
            return;
        }
        try {
            finish();
        } catch (TarnException e) {
            // The contents are being discarded.
        }
        files.delete(path);
    }
}
