package org.tarndb.storage.run;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.codec.KeyCodec;
import org.tarndb.storage.env.FileHandle;
import org.tarndb.storage.env.FileSystem.OpenMode;
import org.tarndb.storage.format.BigEndian;
import org.tarndb.storage.format.Crc32c;
import org.tarndb.storage.format.FileSection;
import org.tarndb.storage.index.InvertedKeys;

/** A sequential writer for one run file. Not thread-safe. */
final class RunFileWriter {
    /** The size at which a data block or an index block ends. Small blocks keep uncached point reads cheap. */
    static final int BLOCK_BYTES = 4 << 10;

    /** Each block of a scan starts with several cache misses, which would dominate a search of sketches. */
    private static final int SKETCH_BLOCK_BYTES = 32 << 10;

    /** The stored size at which a columnar block should end. A lookup reads the whole block, but decodes one row. */
    private static final int COLUMN_BLOCK_BYTES = 8 << 10;

    /** The limit for the keys and values of a columnar block, however well they compress. */
    private static final int MAX_COLUMN_CONTENT_BYTES = 32 << 10;

    /** Bounds the filter of a partition to about the size of a block. */
    private static final int MAX_FILTER_KEYS = 4096;

    /** The minimum number of data blocks in a partition. Long keys would otherwise fill the root of a tiny run. */
    private static final int MIN_FAN_OUT = 16;

    private static final int MAX_ROOT_BYTES = 128 << 10;
    private static final int BUFFER_BYTES = 64 << 10;

    /** The run is forced incrementally, because one large fsync would stall journal fsyncs on the same disk. */
    private static final int FORCE_BYTES = 1 << 20;

    private final RunDirectory directory;
    private final RunFile file;
    private final @Nullable KeyCodec indexKey;
    private final @Nullable ColumnBlockBuilder columns;
    private final BlockBuilder data = new BlockBuilder();
    private final BlockBuilder index = new BlockBuilder();
    private final BlockBuilder root = new BlockBuilder();
    private final PageCompressor compressor;
    private final byte[] buffer = new byte[BUFFER_BYTES];

    /** The size of the keys and values at which the current data block ends. */
    private int dataBlockBytes;

    private int buffered;
    private @Nullable FileHandle handle;
    private long[] hashes = new long[64];
    private int hashCount;

    /** The length of the prefix that each of the latest entries shares with its predecessor. */
    private int[] sharedLengths = new int[64];

    private int filterKeyLength = Integer.MAX_VALUE;
    private byte[] firstKey = Run.NO_VALUE;
    private int entries;
    private int entriesBeforePartition;
    private int tombstones;
    private long contentBytes;
    private int writtenTo;
    private int forcedTo;

    RunFileWriter(
            RunDirectory directory,
            @Nullable KeyCodec indexKey,
            @Nullable ColumnBlockBuilder columns,
            PageCompressor compressor) {
        this.columns = columns;
        this.directory = directory;
        this.compressor = compressor;
        this.indexKey = indexKey;
        this.dataBlockBytes = indexKey == InvertedKeys.SKETCH_CODEC
                ? SKETCH_BLOCK_BYTES
                : columns == null ? BLOCK_BYTES : COLUMN_BLOCK_BYTES;
        this.file = directory.newFile();
        byte[] header = FileSection.encode(Run.HEADER, Run.NO_VALUE);
        append(header, header.length);
    }

    /**
     * Adds entries from a position until a block ends or the file reaches a size. Returns the position of the next one.
     */
    int add(EntryBatch batch, int from, long targetBytes) {
        if (entries == 0) {
            firstKey = Arrays.copyOfRange(batch.keys, batch.keyOffsets[from], batch.keyOffsets[from + 1]);
        } else if (data.contentBytes() >= dataBlockBytes || batch.values[from].length >= BLOCK_BYTES) {
            endBlock();
            if ((index.contentBytes() >= BLOCK_BYTES && index.size() >= MIN_FAN_OUT) || hashCount >= MAX_FILTER_KEYS) {
                endPartition();
            }
        }
        if (columns != null && batch.values[from].length >= BLOCK_BYTES) {
            dataBlockBytes = BLOCK_BYTES; // The value gets a block of its own.
        }
        int maxEntries = Math.min(batch.size - from, BLOCK_BYTES);
        if (hashes.length < hashCount + maxEntries) {
            hashes = Arrays.copyOf(hashes, 2 * hashCount + maxEntries);
        }
        if (sharedLengths.length < maxEntries) {
            sharedLengths = new int[Math.min(2 * maxEntries, BLOCK_BYTES)];
        }
        long room = columns == null ? Math.max(0, targetBytes - sizeBytes()) : dataBlockBytes;
        int next = fillBlock(batch, from, from + maxEntries, (int) Math.min(dataBlockBytes, room));
        if (columns != null) {
            columns.add(batch, from, next);
        }
        if (indexKey == null) {
            hashKeys(batch, from, next);
        } else {
            hashIndexKeys(batch, from, next, indexKey);
        }
        entries += next - from;
        return next;
    }

    // Tables and indexes take the same branches here, so an index build can use the code compiled during the load.
    private int fillBlock(EntryBatch batch, int from, int to, int limitBytes) {
        int next = from;
        do {
            byte[] value = batch.values[next];
            sharedLengths[next - from] =
                    data.add(batch.keys, batch.keyOffsets[next], batch.keyOffsets[next + 1], value);
            tombstones += value == Run.TOMBSTONE ? 1 : 0;
        } while (++next < to && data.contentBytes() < limitBytes && batch.values[next].length < BLOCK_BYTES);
        return next;
    }

    private void hashKeys(EntryBatch batch, int from, int to) {
        for (int i = from; i < to; i++) {
            hashes[hashCount++] = BloomFilter.hash(batch.keys, batch.keyOffsets[i], batch.keyOffsets[i + 1]);
        }
    }

    private void hashIndexKeys(EntryBatch batch, int from, int to, KeyCodec codec) {
        for (int i = from; i < to; i++) {
            // Index keys delimit themselves, so an entry that starts with the previous index key has that key.
            if (sharedLengths[i - from] < filterKeyLength) {
                int start = batch.keyOffsets[i];
                filterKeyLength = codec.end(batch.keys, start) - start;
                hashes[hashCount++] = BloomFilter.hash(batch.keys, start, start + filterKeyLength);
            }
        }
    }

    int sizeBytes() {
        return Math.addExact(writtenTo, buffered);
    }

    boolean isFull(long targetBytes) {
        long pendingBytes = columns == null || dataBlockBytes <= COLUMN_BLOCK_BYTES
                ? data.contentBytes()
                : (long) data.contentBytes() * COLUMN_BLOCK_BYTES / dataBlockBytes;
        return sizeBytes() + pendingBytes >= targetBytes || root.contentBytes() >= MAX_ROOT_BYTES;
    }

    private void endBlock() {
        int blockBytes = data.contentBytes();
        contentBytes += blockBytes;
        filterKeyLength = Integer.MAX_VALUE;
        int entriesBefore = entries - data.size();
        if (columns != null && columns.finish(blockBytes)) {
            data.clear();
            PageHandle page = writePage(columns.block.bytes(), columns.block.length(), StoredPage.COLUMNAR);
            addChild(index, entriesBefore, Arrays.copyOf(columns.ranges.bytes(), columns.ranges.length()), page);
            // The next block probably compresses like this one.
            long fitting = (long) blockBytes * COLUMN_BLOCK_BYTES / page.length();
            dataBlockBytes = (int) Math.max(COLUMN_BLOCK_BYTES, Math.min(MAX_COLUMN_CONTENT_BYTES, fitting));
            return;
        }
        dataBlockBytes = columns == null ? dataBlockBytes : BLOCK_BYTES;
        int length = data.finish();
        int compressed = compressor.compress(data.buffer(), length);
        addChild(
                index,
                entriesBefore,
                Run.NO_VALUE,
                writePage(
                        compressed == 0 ? data.buffer() : compressor.buffer(),
                        compressed == 0 ? length : compressed,
                        compressed == 0 ? 0 : length));
    }

    private void endPartition() {
        byte[] filter = BloomFilter.encode(hashes, hashCount);
        addChild(
                root,
                entriesBeforePartition,
                Run.NO_VALUE,
                writeUncompressed(index),
                writePage(Arrays.copyOf(filter, filter.length + PageCompressor.SUFFIX_BYTES), filter.length, 0));
        entriesBeforePartition = entries;
        hashCount = 0;
    }

    private void addChild(BlockBuilder parent, int entriesBefore, byte[] ranges, PageHandle... pages) {
        byte[] value = new byte[Integer.BYTES + pages.length * PageHandle.BYTES + ranges.length];
        System.arraycopy(ranges, 0, value, value.length - ranges.length, ranges.length);
        BigEndian.putInt(value, 0, entriesBefore);
        for (int i = 0; i < pages.length; i++) {
            pages[i].write(value, Integer.BYTES + i * PageHandle.BYTES);
        }
        byte[] lastKey = data.lastKey();
        parent.add(lastKey, 0, lastKey.length, value);
    }

    private PageHandle writeUncompressed(BlockBuilder block) {
        int length = block.finish();
        return writePage(block.buffer(), length, 0);
    }

    /** Writes the first bytes of an array that has room for the suffix. */
    private PageHandle writePage(byte[] page, int length, int suffix) {
        int stored = BigEndian.putInt(page, length, suffix);
        PageHandle written = new PageHandle(sizeBytes(), stored, Crc32c.of(page, 0, stored));
        append(page, stored);
        return written;
    }

    private void append(byte[] bytes, int length) {
        for (int done = 0; done < length; ) {
            int count = Math.min(length - done, BUFFER_BYTES - buffered);
            System.arraycopy(bytes, done, buffer, buffered, count);
            buffered += count;
            done += count;
            if (buffered == BUFFER_BYTES) {
                flush(false);
            }
        }
    }

    private void flush(boolean last) {
        if (handle == null) {
            handle = directory.handles.open(file, OpenMode.CREATE);
        }
        handle.write(writtenTo, buffer, 0, buffered);
        directory.writtenBytes.add(buffered);
        writtenTo = sizeBytes();
        buffered = 0;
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
        endBlock();
        endPartition();
        PageHandle rootPage = writeUncompressed(root);
        flush(true);
        return new Run(
                directory,
                file,
                new RunSummary(
                        firstKey,
                        data.lastKey(),
                        entries,
                        tombstones,
                        contentBytes,
                        indexKey != null,
                        columns != null,
                        rootPage));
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
