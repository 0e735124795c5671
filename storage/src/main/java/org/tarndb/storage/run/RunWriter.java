package org.tarndb.storage.run;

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
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.Crc32c;
import org.tarndb.storage.format.FileSection;
import org.tarndb.storage.run.RunLayout.BlockHandle;

/** A sequential writer for a run file. Not thread-safe. */
public final class RunWriter implements AutoCloseable {
    /** The run is forced incrementally, because one large fsync would stall journal fsyncs on the same disk. */
    private static final int FORCE_BYTES = 1 << 20;

    private final FileHandle file;
    private final BlockBuilder block = new BlockBuilder();
    private final List<BlockHandle> blocks = new ArrayList<>();
    private long position;
    private long forcedTo;
    private long entries;
    private byte @Nullable [] lastKey;

    private RunWriter(FileHandle file) {
        this.file = file;
    }

    /** Creates a run file, which must not already exist. */
    public static RunWriter create(FileSystem files, Path path) {
        RunWriter writer = new RunWriter(files.open(path, OpenMode.CREATE));
        try {
            writer.append(FileSection.encode(RunLayout.HEADER, new byte[0]));
            return writer;
        } catch (RuntimeException | Error e) {
            writer.close();
            throw e;
        }
    }

    /** Adds an entry. Keys must be strictly ascending. The writer retains the key, so it must not be modified. */
    public void add(byte[] key, byte[] value) {
        if (lastKey != null && Arrays.compareUnsigned(lastKey, key) >= 0) {
            throw TarnException.internal("run entry " + entries + " is out of key order");
        }
        block.add(key, value);
        lastKey = key;
        entries++;
        if (block.isFull()) {
            writeBlock();
        }
    }

    private void writeBlock() {
        BlockHandle handle = block.complete(position);
        file.write(position, block.bytes(), 0, handle.length());
        position += handle.length();
        blocks.add(handle);
        block.reset();
        if (position - forcedTo >= FORCE_BYTES) {
            file.force();
            forcedTo = position;
        }
    }

    /**
     * Writes the index and footer and forces the file. The caller must sync the directory and must not add more
     * entries.
     */
    public RunSummary finish() {
        if (!block.isEmpty()) {
            writeBlock();
        }
        long indexOffset = position;
        byte[] index = FileSection.encode(RunLayout.INDEX, indexBody());
        append(index);
        byte[] footer = FileSection.encode(RunLayout.FOOTER, footerBody(indexOffset, index));
        append(footer);
        file.force();
        return new RunSummary(entries, position, FileSection.checksum(footer));
    }

    private byte[] indexBody() {
        byte[] last = lastKey == null ? new byte[0] : lastKey;
        long size = 4L + last.length;
        for (BlockHandle handle : blocks) {
            size += RunLayout.INDEX_ENTRY_BYTES + handle.firstKey().length;
        }
        ByteBuffer body = ByteBuffer.allocate(Math.toIntExact(size));
        body.putInt(last.length).put(last);
        for (BlockHandle handle : blocks) {
            body.putLong(handle.offset()).putInt(handle.length()).putInt(handle.checksum());
            body.putInt(handle.firstKey().length).put(handle.firstKey());
        }
        return body.array();
    }

    private byte[] footerBody(long indexOffset, byte[] index) {
        return ByteBuffer.allocate(RunLayout.FOOTER_BODY_BYTES)
                .putLong(entries)
                .putInt(blocks.size())
                .putLong(indexOffset)
                .putInt(index.length)
                .putInt(FileSection.checksum(index))
                .array();
    }

    private void append(byte[] bytes) {
        file.write(position, bytes, 0, bytes.length);
        position += bytes.length;
    }

    /** Closes the file. The caller must delete it unless {@link #finish} succeeded. */
    @Override
    public void close() {
        file.close();
    }

    /** A buffer that encodes one block with prefix-compressed keys. */
    private static final class BlockBuilder {
        private byte[] bytes = new byte[RunLayout.BLOCK_TARGET_BYTES + 4096];
        private int length = RunLayout.BLOCK_HEADER_BYTES;
        private int entries;
        private byte @Nullable [] firstKey;
        private byte[] lastKey = new byte[0];

        void add(byte[] key, byte[] value) {
            int shared = entries == 0 ? 0 : sharedBytes(lastKey, key);
            int suffixLength = key.length - shared;
            reserve(3L * Varint.MAX_INT_BYTES + suffixLength + value.length);
            length = Varint.put(bytes, length, shared);
            length = Varint.put(bytes, length, suffixLength);
            length = Varint.put(bytes, length, value.length);
            System.arraycopy(key, shared, bytes, length, suffixLength);
            System.arraycopy(value, 0, bytes, length + suffixLength, value.length);
            length += suffixLength + value.length;
            if (firstKey == null) {
                firstKey = key;
            }
            lastKey = key;
            entries++;
        }

        private static int sharedBytes(byte[] left, byte[] right) {
            int mismatch = Arrays.mismatch(left, right);
            return mismatch < 0 ? left.length : mismatch;
        }

        private void reserve(long extraBytes) {
            int needed = Math.toIntExact(length + extraBytes);
            if (needed > bytes.length) {
                bytes = Arrays.copyOf(bytes, Math.max(needed, (int)
                        Math.min(2L * bytes.length, Integer.MAX_VALUE - 8)));
            }
        }

        boolean isEmpty() {
            return entries == 0;
        }

        boolean isFull() {
            return length >= RunLayout.BLOCK_TARGET_BYTES;
        }

        /** Finishes the block. Its bytes remain valid until {@link #reset}. */
        BlockHandle complete(long offset) {
            ByteBuffer.wrap(bytes).putInt(0, entries);
            byte[] first = firstKey == null ? new byte[0] : firstKey;
            return new BlockHandle(offset, length, Crc32c.of(bytes, 0, length), first);
        }

        byte[] bytes() {
            return bytes;
        }

        void reset() {
            length = RunLayout.BLOCK_HEADER_BYTES;
            entries = 0;
            firstKey = null;
        }
    }
}
