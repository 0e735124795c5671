package org.tarndb.storage.sort;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.codec.Varint;
import org.tarndb.storage.env.FileHandle;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.sort.SortedRun.SpillWriter;

/**
 * A temporary file of sorted entries, stored as a sequence of blocks:
 *
 * <pre>
 *   0  big-endian int  length of the entries in bytes
 *   4  big-endian int  CRC32C of the block's 8-byte file offset and the entries
 *   8                  entries, encoded as in SortBuffer
 * </pre>
 *
 * @param bytes the file size
 */
record SortedRun(Path file, long bytes, long entries) {
    static final int HEADER_BYTES = 8;

    /** A sequential writer for a run. Not thread-safe. */
    static final class SpillWriter implements AutoCloseable {
        private final Path file;
        private final FileHandle handle;
        private final int blockBytes;
        private final boolean withValues;
        private byte[] block;
        private int used = SortedRun.HEADER_BYTES;
        private long bytesWritten;
        private long entries;

        /** Creates a writer. A block exceeds {@code blockBytes} only if a single entry does. */
        SpillWriter(Path file, FileHandle handle, int blockBytes, boolean withValues) {
            this.file = file;
            this.handle = handle;
            this.blockBytes = blockBytes;
            this.withValues = withValues;
            this.block = new byte[blockBytes];
        }

        void add(byte[] bytes, int start, int end, byte @Nullable [] value) {
            int length = end - start;
            int valueBytes = withValues ? Varint.MAX_INT_BYTES + (value == null ? 0 : value.length) : 0;
            int needed = Math.addExact(Math.addExact(length, Varint.MAX_INT_BYTES), valueBytes);
            if (used > SortedRun.HEADER_BYTES && needed > blockBytes - used) {
                flush();
            }
            if (needed > block.length - used) {
                block = Arrays.copyOf(block, Math.addExact(used, needed));
            }
            used = Varint.put(block, used, length);
            System.arraycopy(bytes, start, block, used, length);
            used += length;
            if (withValues) {
                used = Varint.put(block, used, value == null ? 0 : value.length + 1);
                if (value != null) {
                    System.arraycopy(value, 0, block, used, value.length);
                    used += value.length;
                }
            }
            entries++;
        }

        private void flush() {
            int length = used - SortedRun.HEADER_BYTES;
            ByteBuffer.wrap(block).putInt(0, length).putInt(4, checksum(block, length, bytesWritten));
            try {
                handle.write(bytesWritten, block, 0, used);
            } catch (TarnException e) {
                if (e.code() != ErrorCode.DISK_FULL) {
                    throw e;
                }
                throw new TarnException(
                                ErrorCode.DISK_FULL,
                                "could not write to temporary sort file \"" + file + "\": no space left on device",
                                e)
                        .withHint(
                                "Free some disk space or give the index build more memory, then retry the statement.");
            }
            bytesWritten += used;
            used = SortedRun.HEADER_BYTES;
        }

        /** Computes a block's checksum. It includes the file offset, so misplaced blocks are detected. */
        static int checksum(byte[] block, int length, long offset) {
            CRC32C crc = new CRC32C();
            crc.update(ByteBuffer.allocate(Long.BYTES).putLong(0, offset));
            crc.update(block, SortedRun.HEADER_BYTES, length);
            return (int) crc.getValue();
        }

        long bytesWritten() {
            return bytesWritten;
        }

        /** Writes the last block. Close the writer before reading the run. */
        SortedRun finish() {
            if (used > SortedRun.HEADER_BYTES) {
                flush();
            }
            return new SortedRun(file, bytesWritten, entries);
        }

        @Override
        public void close() {
            handle.close();
        }
    }

    /** A sequential reader that verifies the checksum of each block. Not thread-safe. */
    static final class SpillReader implements SortedEntries, AutoCloseable {
        private final SortedRun run;
        private final FileHandle handle;
        private final boolean withValues;
        private final Runnable cancellationCheck;
        private final byte[] header = new byte[SortedRun.HEADER_BYTES];
        private byte[] block;
        private int blockEnd;
        private long position;
        private long entriesRead;

        private int start;
        private int end;
        /** The offset of the next entry in the block. */
        private int next;

        private int valueStart;
        /** Negative if the entry has no value. */
        private int valueLength = -1;

        /** Creates a reader that runs the cancellation check before it loads each block. */
        SpillReader(SortedRun run, FileHandle handle, int blockBytes, boolean withValues, Runnable cancellationCheck) {
            this.run = run;
            this.handle = handle;
            this.withValues = withValues;
            this.cancellationCheck = cancellationCheck;
            this.block = new byte[blockBytes];
        }

        @Override
        public boolean next() {
            if (next == blockEnd && !readBlock()) {
                return false;
            }
            int length = Varint.getInt(block, next);
            start = Varint.end(block, next);
            end = start + length;
            next = end;
            if (withValues) {
                valueLength = Varint.getInt(block, end) - 1;
                valueStart = Varint.end(block, end);
                next = valueStart + Math.max(0, valueLength);
            }
            entriesRead++;
            return true;
        }

        private boolean readBlock() {
            if (position == run.bytes()) {
                if (entriesRead != run.entries()) {
                    throw corruptionError("expected " + run.entries() + " entries, found " + entriesRead);
                }
                return false;
            }
            cancellationCheck.run();
            if (handle.read(position, header, 0, header.length) < header.length) {
                throw corruptionError("unexpected end of file");
            }
            int length = ByteBuffer.wrap(header).getInt(0);
            if (length <= 0 || length > run.bytes() - position - header.length) {
                throw corruptionError("invalid block length " + length);
            }
            blockEnd = header.length + length;
            if (block.length < blockEnd) {
                block = new byte[blockEnd];
            }
            if (handle.read(position + header.length, block, header.length, length) < length) {
                throw corruptionError("unexpected end of file");
            }
            if (SpillWriter.checksum(block, length, position)
                    != ByteBuffer.wrap(header).getInt(4)) {
                throw corruptionError("checksum mismatch");
            }
            position += blockEnd;
            next = header.length;
            return true;
        }

        private TarnException corruptionError(String problem) {
            return new TarnException(
                            ErrorCode.IO_ERROR,
                            "temporary sort file \"" + run.file() + "\" is corrupted at offset " + position + ": "
                                    + problem)
                    .withHint("Check the disk and retry the statement.");
        }

        @Override
        public byte[] bytes() {
            return block;
        }

        @Override
        public int start() {
            return start;
        }

        @Override
        public int end() {
            return end;
        }

        @Override
        public byte @Nullable [] value() {
            return valueLength < 0 ? null : Arrays.copyOfRange(block, valueStart, valueStart + valueLength);
        }

        @Override
        public void close() {
            handle.close();
        }
    }
}
