package org.tarndb.storage.run;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.codec.Varint;
import org.tarndb.storage.env.FileHandle;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.env.FileSystem.OpenMode;
import org.tarndb.storage.format.Crc32c;
import org.tarndb.storage.format.FileErrors;
import org.tarndb.storage.format.FileSection;
import org.tarndb.storage.run.RunLayout.BlockHandle;

/**
 * A reader for a run file. It keeps the block index in memory and loads blocks on demand. Invalid data throws
 * FILE_CORRUPTED. The reader is thread-safe, but its cursors are not.
 */
public final class RunReader implements AutoCloseable {
    private final Path path;
    private final FileHandle file;
    private final RunSummary summary;
    private final List<BlockHandle> blocks;
    private final byte[] lastKey;

    private RunReader(Path path, FileHandle file, RunSummary summary, List<BlockHandle> blocks, byte[] lastKey) {
        this.path = path;
        this.file = file;
        this.summary = summary;
        this.blocks = blocks;
        this.lastKey = lastKey;
    }

    /** Opens a run, checking its header, footer and index. */
    public static RunReader open(FileSystem files, Path path) {
        FileHandle file = files.open(path, OpenMode.READ);
        try {
            return read(path, file);
        } catch (RuntimeException | Error e) {
            file.close();
            throw e;
        }
    }

    private static RunReader read(Path path, FileHandle file) {
        FileSection.read(RunLayout.HEADER, path, file, 0, RunLayout.HEADER_BYTES);
        long size = file.size();
        long footerOffset = size - RunLayout.FOOTER_BYTES;
        if (footerOffset < RunLayout.HEADER_BYTES) {
            throw FileErrors.corruptedAt(path, size, "run is truncated");
        }
        byte[] footer = FileSection.read(RunLayout.FOOTER, path, file, footerOffset, RunLayout.FOOTER_BYTES);
        ByteBuffer fields = FileSection.body(footer);
        RunSummary summary = new RunSummary(fields.getLong(), size, FileSection.checksum(footer));
        int blockCount = fields.getInt();
        long indexOffset = fields.getLong();
        int indexLength = fields.getInt();
        if (indexOffset < RunLayout.HEADER_BYTES || indexOffset + indexLength != footerOffset) {
            throw FileErrors.corruptedAt(path, footerOffset, "run footer does not match the file size");
        }
        byte[] index = FileSection.read(RunLayout.INDEX, path, file, indexOffset, indexLength);
        if (FileSection.checksum(index) != fields.getInt()) {
            throw FileErrors.corruptedAt(path, indexOffset, "run index does not match the checksum in the footer");
        }
        return readIndex(path, file, summary, blockCount, indexOffset, FileSection.body(index));
    }

    private static RunReader readIndex(
            Path path, FileHandle file, RunSummary summary, int blockCount, long indexOffset, ByteBuffer index) {
        try {
            byte[] lastKey = readKey(index);
            List<BlockHandle> blocks = new ArrayList<>(Math.min(blockCount, index.remaining()));
            for (int i = 0; i < blockCount; i++) {
                blocks.add(new BlockHandle(index.getLong(), index.getInt(), index.getInt(), readKey(index)));
            }
            return new RunReader(path, file, summary, blocks, lastKey);
        } catch (BufferUnderflowException | NegativeArraySizeException e) {
            throw FileErrors.corruptedAt(path, indexOffset, "run index is truncated");
        }
    }

    private static byte[] readKey(ByteBuffer from) {
        int length = from.getInt();
        if (length > from.remaining()) {
            throw new BufferUnderflowException();
        }
        byte[] key = new byte[length];
        from.get(key);
        return key;
    }

    public RunSummary summary() {
        return summary;
    }

    /** Returns the smallest key, or an empty array if the run is empty. */
    public byte[] firstKey() {
        return blocks.isEmpty() ? lastKey : blocks.get(0).firstKey();
    }

    /** Returns the largest key, or an empty array if the run is empty. */
    public byte[] lastKey() {
        return lastKey;
    }

    /** Returns a cursor over all entries. */
    public EntrySource cursor() {
        return new RunCursor(this, 0, null);
    }

    /** Returns a cursor over the entries at or after the key, using the index to skip earlier blocks. */
    public EntrySource cursorFrom(byte[] key) {
        return new RunCursor(this, blockFor(key), key);
    }

    /** Returns the only block that can contain the key: the last block whose first key is not greater. */
    private int blockFor(byte[] key) {
        int low = 0;
        int high = blocks.size() - 1;
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            if (Arrays.compareUnsigned(blocks.get(middle).firstKey(), key) <= 0) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    int blockCount() {
        return blocks.size();
    }

    BlockCursor block(int number) {
        BlockHandle handle = blocks.get(number);
        byte[] bytes = new byte[handle.length()];
        int read = file.read(handle.offset(), bytes, 0, bytes.length);
        if (read < bytes.length || Crc32c.of(bytes, 0, bytes.length) != handle.checksum()) {
            throw FileErrors.corruptedAt(path, handle.offset(), "checksum mismatch in run block " + number);
        }
        return new BlockCursor(bytes);
    }

    @Override
    public void close() {
        file.close();
    }

    /** A cursor that loads one block at a time. */
    private static final class RunCursor implements EntrySource {
        private final RunReader run;
        private int nextBlock;
        private byte @Nullable [] from;
        private @Nullable BlockCursor block;

        /** Creates a cursor that skips keys less than {@code from}, unless it is null. */
        RunCursor(RunReader run, int firstBlock, byte @Nullable [] from) {
            this.run = run;
            this.nextBlock = firstBlock;
            this.from = from;
        }

        @Override
        public boolean next() {
            while (advance()) {
                if (from == null || Arrays.compareUnsigned(key(), from) >= 0) {
                    from = null;
                    return true;
                }
            }
            return false;
        }

        private boolean advance() {
            while (block == null || !block.next()) {
                if (nextBlock >= run.blockCount()) {
                    return false;
                }
                block = run.block(nextBlock++);
            }
            return true;
        }

        @Override
        public byte[] key() {
            return current().key();
        }

        @Override
        public byte[] value() {
            return current().value();
        }

        private BlockCursor current() {
            if (block == null) {
                throw new IllegalStateException("next() was not called");
            }
            return block;
        }
    }

    /** A cursor over a block whose checksum has been verified. */
    private static final class BlockCursor implements EntrySource {
        private static final byte[] EMPTY = new byte[0];

        private final byte[] bytes;
        private int remaining;
        private int position = RunLayout.BLOCK_HEADER_BYTES;
        private byte[] key = EMPTY;
        private byte[] value = EMPTY;

        BlockCursor(byte[] bytes) {
            this.bytes = bytes;
            this.remaining = ByteBuffer.wrap(bytes).getInt(0);
        }

        @Override
        public boolean next() {
            if (remaining == 0) {
                return false;
            }
            remaining--;
            int shared = readVarint();
            int suffixLength = readVarint();
            int valueLength = readVarint();
            byte[] nextKey = Arrays.copyOf(key, shared + suffixLength);
            System.arraycopy(bytes, position, nextKey, shared, suffixLength);
            position += suffixLength;
            key = nextKey;
            value = valueLength == 0 ? EMPTY : Arrays.copyOfRange(bytes, position, position + valueLength);
            position += valueLength;
            return true;
        }

        private int readVarint() {
            int result = Varint.getInt(bytes, position);
            position = Varint.end(bytes, position);
            return result;
        }

        @Override
        public byte[] key() {
            return key;
        }

        @Override
        public byte[] value() {
            return value;
        }
    }
}
