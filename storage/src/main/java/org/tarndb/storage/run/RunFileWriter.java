package org.tarndb.storage.run;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.codec.KeyCodec;
import org.tarndb.storage.env.FileHandle;
import org.tarndb.storage.env.FileSystem.OpenMode;
import org.tarndb.storage.format.FileSection;

/** A sequential writer for one run file. Not thread-safe. */
final class RunFileWriter {
    /** The size at which a data block or an index block ends. Small blocks keep uncached point reads cheap. */
    static final int BLOCK_BYTES = 4 << 10;

    /** Bounds the filter of a partition to about the size of a block. */
    private static final int MAX_FILTER_KEYS = 4096;

    private static final int MAX_ROOT_BYTES = 128 << 10;
    private static final int BUFFER_BYTES = 64 << 10;

    /** The run is forced incrementally, because one large fsync would stall journal fsyncs on the same disk. */
    private static final int FORCE_BYTES = 1 << 20;

    private final RunDirectory directory;
    private final RunFile file;
    private final @Nullable KeyCodec indexKey;
    private final BlockBuilder data = new BlockBuilder();
    private final BlockBuilder index = new BlockBuilder();
    private final BlockBuilder root = new BlockBuilder();
    private final PageCompressor compressor = new PageCompressor();
    private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
    private @Nullable FileHandle handle;
    private long[] hashes = new long[64];
    private int hashCount;
    private byte[] firstKey = Run.NO_VALUE;
    private int entries;
    private int entriesBeforePartition;
    private int tombstones;
    private long contentBytes;
    private int writtenTo;
    private int forcedTo;

    RunFileWriter(RunDirectory directory, @Nullable KeyCodec indexKey) {
        this.directory = directory;
        this.indexKey = indexKey;
        this.file = directory.newFile();
        buffer.put(FileSection.encode(Run.HEADER, Run.NO_VALUE));
    }

    void add(byte[] key, int start, int end, byte[] value) {
        if (entries == 0) {
            firstKey = Arrays.copyOfRange(key, start, end);
        } else if (data.contentBytes() >= BLOCK_BYTES || value.length >= BLOCK_BYTES) {
            endBlock(false);
        }
        int shared = data.add(key, start, end, value);
        int filterEnd = indexKey == null ? end : indexKey.end(key, start);
        if (shared == 0 || start + shared < filterEnd) {
            hashes = hashCount < hashes.length ? hashes : Arrays.copyOf(hashes, 2 * hashCount);
            hashes[hashCount++] = BloomFilter.hash(key, start, filterEnd);
        }
        entries++;
        tombstones += value == Run.TOMBSTONE ? 1 : 0;
    }

    int sizeBytes() {
        return Math.addExact(writtenTo, buffer.position());
    }

    boolean isFull(long targetBytes) {
        return (long) sizeBytes() + data.contentBytes() >= targetBytes || root.contentBytes() >= MAX_ROOT_BYTES;
    }

    private void endBlock(boolean last) {
        byte[] lastKey = data.lastKey();
        contentBytes += data.contentBytes();
        addChild(index, lastKey, entries - data.size(), writePage(data.finish(), true));
        if (last || index.contentBytes() >= BLOCK_BYTES || hashCount >= MAX_FILTER_KEYS) {
            ByteBuffer filter = ByteBuffer.wrap(BloomFilter.encode(hashes, hashCount));
            addChild(root, lastKey, entriesBeforePartition, writePage(index.finish(), false), writePage(filter, false));
            entriesBeforePartition = entries;
            hashCount = 0;
        }
    }

    private static void addChild(BlockBuilder parent, byte[] lastKey, int entriesBefore, PageHandle... pages) {
        ByteBuffer value = ByteBuffer.allocate(Integer.BYTES + pages.length * PageHandle.BYTES)
                .putInt(entriesBefore);
        for (PageHandle page : pages) {
            page.write(value);
        }
        parent.add(lastKey, 0, lastKey.length, value.array());
    }

    private PageHandle writePage(ByteBuffer page, boolean compress) {
        ByteBuffer compressed = compress ? compressor.compress(page) : null;
        int offset = sizeBytes();
        CRC32C checksum = new CRC32C();
        append(compressed == null ? page : compressed, checksum);
        append(ByteBuffer.allocate(Integer.BYTES).putInt(0, compressed == null ? 0 : page.limit()), checksum);
        return new PageHandle(offset, sizeBytes() - offset, (int) checksum.getValue());
    }

    private void append(ByteBuffer bytes, CRC32C checksum) {
        checksum.update(bytes.array(), 0, bytes.limit());
        for (int done = 0; done < bytes.limit(); ) {
            int count = Math.min(bytes.limit() - done, buffer.remaining());
            buffer.put(bytes.array(), done, count);
            done += count;
            if (!buffer.hasRemaining()) {
                flush(false);
            }
        }
    }

    private void flush(boolean last) {
        if (handle == null) {
            handle = directory.handles.open(file, OpenMode.CREATE);
        }
        handle.write(writtenTo, buffer.array(), 0, buffer.position());
        directory.writtenBytes.add(buffer.position());
        writtenTo = sizeBytes();
        buffer.clear();
        if (!file.temporary && (last || writtenTo - forcedTo >= FORCE_BYTES)) {
            handle.force();
            forcedTo = writtenTo;
        }
        if (last) {
            handle.close();
        }
    }

    /** Completes and forces the file, which must have an entry. Does not sync the directory. */
    Run finish() {
        endBlock(true);
        PageHandle rootPage = writePage(root.finish(), false);
        flush(true);
        return new Run(
                directory,
                file,
                new RunSummary(
                        firstKey, data.lastKey(), entries, tombstones, contentBytes, indexKey != null, rootPage));
    }

    void abort() {
        try {
            if (handle != null) {
                handle.close();
            }
        } finally {
            directory.delete(file);
        }
    }
}
