package org.tarndb.storage.run;

import java.lang.ref.Reference;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.codec.KeyCodec;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.ByteReader;
import org.tarndb.storage.format.ByteWriter;
import org.tarndb.storage.format.FileErrors;
import org.tarndb.storage.format.FileSection;
import org.tarndb.storage.format.SectionType;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.tree.Keys;

/**
 * A non-empty file of sorted entries. A root block points to partitions, each of which has an index block and a Bloom
 * filter for its data blocks. All of these pages are read on demand through the block cache. A damaged page fails the
 * reads that need it with FILE_CORRUPTED. Thread-safe.
 */
public final class Run {
    /** The value of a deleted key, which hides the key in older runs. Compared by reference. */
    public static final byte[] TOMBSTONE = new byte[0];

    /** The array that is returned for every empty value. */
    public static final byte[] NO_VALUE = new byte[0];

    static final SectionType HEADER = new SectionType("TARN-RUN", 3, "run header");

    /** The header of a run whose filters have another hash function. An upgrade scans it, and never searches it. */
    private static final SectionType FORMER_HEADER = new SectionType("TARN-RUN", 2, "run header");

    /** After this many successful lookups in a row, the filter is not worth its time and cache space. */
    private static final int FILTER_BYPASS_HITS = 16;

    /** The index block and the filter. */
    private static final int PARTITION_PAGES = 2;

    final RunDirectory directory;
    final RunFile file;
    final RunSummary summary;

    private final @Nullable Page[] rootSlot = new Page[1];
    /** Updated without synchronization, because it is only a hint. */
    private int consecutiveHits;

    private volatile @Nullable TarnException corruption;
    private final AtomicReference<@Nullable FailedRead> failedRead = new AtomicReference<>();

    /** An I/O error, which may be temporary. */
    private record FailedRead(PageHandle page, TarnException error) {}

    Run(RunDirectory directory, RunFile file, RunSummary summary) {
        this.directory = directory;
        this.file = file;
        this.summary = summary;
    }

    /** Reads a reference to a run from a manifest. Does not access the file. */
    public static Run read(ByteReader in, RunDirectory directory) {
        return directory.register(new Run(directory, directory.file(in.getVarint()), RunSummary.read(in)));
    }

    /** Writes a reference to this run. */
    public void write(ByteWriter out) {
        summary.write(out.putVarint(file.number));
    }

    public long number() {
        return file.number;
    }

    /** Returns a checksum that covers all pages of the file. */
    public int checksum() {
        return summary.root().checksum();
    }

    public Path path() {
        return file.path;
    }

    public byte[] firstKey() {
        return summary.firstKey();
    }

    public byte[] lastKey() {
        return summary.lastKey();
    }

    /** Returns the number of entries, including tombstones. */
    public long entries() {
        return summary.entries();
    }

    public long tombstones() {
        return summary.tombstones();
    }

    /** Returns the uncompressed size of the keys and values. */
    public long contentBytes() {
        return summary.contentBytes();
    }

    /** Returns whether the run was written with the layout of its rows, and so has columnar blocks where they help. */
    public boolean isColumnar() {
        return summary.columnar();
    }

    public long sizeBytes() {
        return (long) summary.root().offset() + summary.root().length();
    }

    /** Returns whether a read has found corruption since the database was opened. */
    public boolean isDamaged() {
        return corruption != null;
    }

    /** Returns the FILE_CORRUPTED or IO_ERROR error of an earlier read, or null. */
    public @Nullable TarnException readError() {
        FailedRead failed = failedRead.get();
        return corruption != null || failed == null ? corruption : failed.error;
    }

    /**
     * Updates {@link #readError}. Repeats the read that had an I/O error, or else reads the root block, which ends the
     * file and so reveals truncation.
     */
    public void probe() {
        FailedRead failed = failedRead.get();
        try {
            readStored(failed == null ? summary.root() : failed.page, null);
            failedRead.compareAndSet(failed, null);
        } catch (TarnException e) {
            FileErrors.requireDamage(e);
        }
    }

    /** Returns the number of leading runs that end before the key. The runs must be sorted and disjoint. */
    public static int countBefore(List<Run> runs, byte[] key) {
        int low = 0;
        int high = runs.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (Keys.compare(runs.get(middle).lastKey(), key) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** Returns the key's value, {@link #TOMBSTONE}, or null if the run has no entry for the key. */
    public byte @Nullable [] get(byte[] key) {
        Block root = root();
        int partition = root.childFor(key);
        int hits = consecutiveHits;
        byte[] value = null;
        if (hits == FILTER_BYPASS_HITS
                || summary.prefixFilter()
                || filter(root, partition).mayContain(key, 0, key.length)) {
            Block index = index(root, partition, true);
            DataBlock data = dataForSearch(index, index.childFor(key), true, true, null);
            int entry = data.find(key);
            value = entry < 0 ? null : data.value(entry);
        }
        int newHits = value == null ? 0 : Math.min(hits + 1, FILTER_BYPASS_HITS);
        if (newHits != hits) {
            consecutiveHits = newHits;
        }
        return value;
    }

    /** Returns false if no entry starts with the index key, which must include all key columns. */
    public boolean mayContainIndexKey(byte[] indexKey) {
        if (!summary.prefixFilter()) {
            return true;
        }
        Block root = root();
        return filter(root, root.childFor(indexKey)).mayContain(indexKey, 0, indexKey.length);
    }

    /** Returns the number of entries less than the key, or less than or equal if {@code orEqual} is set. */
    public long rank(byte[] key, boolean orEqual) {
        if (Keys.compare(key, firstKey()) < 0) {
            return 0;
        }
        Block root = root();
        Block index = index(root, root.childFor(key), true);
        int block = index.childFor(key);
        return (long) index.entriesBefore(block)
                + dataForSearch(index, block, false, true, null).countBelow(key, orEqual);
    }

    /**
     * Returns the last key of the data block at a fraction of the file's size. Large entries end blocks more often, so
     * a uniform fraction samples entries in proportion to their size. Reads no data block.
     */
    public byte[] keyAt(double fraction) {
        long offset = (long) (fraction * sizeBytes());
        Block root = root();
        Block index = index(root, root.childEndingAfter(offset), true);
        return index.key(index.childEndingAfter(offset));
    }

    Block root() {
        return cached(rootSlot, 0) instanceof Block root ? root : cache(readRoot(), rootSlot, 0, true);
    }

    Block index(Block root, int partition, boolean fillCache) {
        int slot = partition * PARTITION_PAGES;
        return cached(root.children, slot) instanceof Block index
                ? index
                : cache(readIndex(root, partition), root.children, slot, fillCache);
    }

    private BloomFilter filter(Block root, int partition) {
        int slot = partition * PARTITION_PAGES + 1;
        return cached(root.children, slot) instanceof BloomFilter filter
                ? filter
                : cache(readFilter(root, partition), root.children, slot, true);
    }

    DataBlock data(Block index, int block, boolean fillCache, @Nullable ReadAhead ahead) {
        if (cached(index.children, block) instanceof DataBlock data) {
            countHit();
            return data;
        }
        directory.cacheMisses.increment();
        return cache(readData(index, block, ahead, !fillCache), index.children, block, fillCache);
    }

    /** Behaves like {@link #data}, but also caches a columnar block as whole rows once it has had many searches. */
    DataBlock dataForSearch(Block index, int block, boolean readsRow, boolean fillCache, @Nullable ReadAhead ahead) {
        int slot = index.size + block;
        if (slot < index.children.length && cached(index.children, slot) instanceof Block rows) {
            countHit();
            return rows;
        }
        DataBlock data = data(index, block, fillCache, ahead);
        return fillCache && data instanceof ColumnBlock columns && columns.onSearch(readsRow)
                ? cache(columns.toRows(), index.children, slot, true)
                : data;
    }

    private void countHit() {
        directory.cacheHits.increment();
        BlockCounter.count(directory, true);
    }

    private static @Nullable Page cached(@Nullable Page[] slots, int slot) {
        Page page = slots[slot];
        if (page != null && !page.referenced) {
            page.referenced = true;
        }
        return page;
    }

    private <P extends Page> P cache(P page, @Nullable Page[] slots, int slot, boolean fillCache) {
        if (fillCache) {
            directory.cache.add(file, page, slots, slot);
        }
        return page;
    }

    Block readRoot() {
        return readParent(summary.root(), PARTITION_PAGES);
    }

    Block readIndex(Block root, int partition) {
        return readParent(root.handle(partition, 0), isColumnar() ? 2 : 1);
    }

    /** @param isTransient whether the block is needed only until the scan reads its next one */
    DataBlock readData(Block index, int block, @Nullable ReadAhead ahead, boolean isTransient) {
        directory.blockReads.increment();
        BlockCounter.count(directory, false);
        return decodeData(readStored(index.handle(block, 0), ahead), isTransient ? ahead : null);
    }

    /** @param buffers the owner of an array that the block may use until the next call, or null */
    private static DataBlock decodeData(StoredPage page, @Nullable ReadAhead buffers) {
        if (page.isColumnar()) {
            return page.toColumnBlock();
        }
        int length = page.contentLength();
        byte[] buffer = buffers == null ? null : buffers.pageBuffer(length);
        return new Block(buffer == null ? page.decompress() : page.decompress(buffer), length, 0);
    }

    private BloomFilter readFilter(Block root, int partition) {
        StoredPage page = readStored(root.handle(partition, 1), null);
        return new BloomFilter(page.decompress(), page.contentLength());
    }

    private Block readParent(PageHandle handle, int slotsPerEntry) {
        StoredPage page = readStored(handle, null);
        return new Block(page.decompress(), page.contentLength(), slotsPerEntry);
    }

    /** Passes each data block to an action as it is stored, in key order. Verifies the checksums. */
    public void forEachStoredBlock(Consumer<byte[]> action) {
        ReadAhead ahead = new ReadAhead();
        Block root = readRoot();
        for (int partition = 0; partition < root.size; partition++) {
            Block index = readIndex(root, partition);
            for (int block = 0; block < index.size; block++) {
                action.accept(readStored(index.handle(block, 0), ahead).toBytes());
            }
        }
    }

    /** Reports the keys and values of an intact block that {@link #forEachStoredBlock} has returned. */
    public static void forEachEntry(byte[] storedBlock, BiConsumer<byte[], byte[]> action) {
        DataBlock block = decodeData(new StoredPage(storedBlock), null);
        for (int i = 0; i < block.size; i++) {
            action.accept(block.key(i), block.value(i));
        }
    }

    private StoredPage readStored(PageHandle handle, @Nullable ReadAhead ahead) {
        try {
            StoredPage buffered = ahead == null ? null : ahead.read(this, handle);
            StoredPage stored = buffered != null
                    ? buffered
                    : new StoredPage(directory.read(file, handle.offset(), handle.length()));
            require(stored.checksum() == handle.checksum(), handle.offset(), "checksum mismatch in run block");
            return stored;
        } catch (TarnException e) {
            throw record(e, handle);
        } finally {
            Reference.reachabilityFence(this); // A sweep deletes the file of an unreachable run.
        }
    }

    /**
     * Reads the whole file, bypassing the cache, and checks its checksums, key order, counts, filters and column ranges.
     *
     * @param indexKey the codec of the index key, or null if the run holds rows or the codec is unknown
     * @param cancellationCheck called for each block; throws to cancel
     * @throws TarnException FILE_CORRUPTED, with the file and offset
     */
    public void verify(@Nullable KeyCodec indexKey, Runnable cancellationCheck) {
        Block root = readRoot();
        boolean isCurrent = verifyHeader();
        long count = 0;
        byte[] last = null;
        for (int partition = 0; partition < root.size; partition++) {
            Block index = readIndex(root, partition);
            BloomFilter filter = readFilter(root, partition);
            for (int block = 0; block < index.size; block++) {
                cancellationCheck.run();
                DataBlock data = readData(index, block, null, false);
                int offset = index.handle(block, 0).offset();
                require(
                        last == null ? data.compare(0, firstKey()) == 0 : data.compare(0, last) > 0,
                        offset,
                        "blocks are out of order");
                last = index.key(block);
                require(
                        index.entriesBefore(block) == count && data.compare(data.size - 1, last) == 0,
                        offset,
                        "block does not match the index");
                require(index.hasCorrectRanges(block, data), offset, "column ranges do not match the block");
                verifyKeys(data, isCurrent ? filter : null, indexKey, offset);
                count += data.size;
            }
        }
        require(count == entries() && Arrays.equals(last, lastKey()), 0, "run does not match the manifest");
    }

    /** Behaves like {@link #verify} for a file that should be a copy of this run's. */
    public void verifyCopy(Path path, Runnable cancellationCheck) {
        withCopy(path, copy -> copy.verify(null, cancellationCheck));
    }

    /**
     * Checks that a file has the bytes that were written for this run, without decoding its data blocks. Each parent
     * page has the checksums of its children, and the manifest has that of the root.
     */
    public void verifyChecksumsOf(Path path, Runnable cancellationCheck) {
        withCopy(path, copy -> copy.verifyChecksums(cancellationCheck));
    }

    private void withCopy(Path path, Consumer<Run> action) {
        RunFile copy = new RunFile(file.number, path, false);
        try {
            action.accept(new Run(directory, copy, summary));
        } finally {
            directory.handles.close(copy);
        }
    }

    private void verifyChecksums(Runnable cancellationCheck) {
        verifyHeader();
        ReadAhead ahead = new ReadAhead();
        Block root = readRoot();
        for (int partition = 0; partition < root.size; partition++) {
            Block index = readIndex(root, partition);
            readStored(root.handle(partition, 1), null);
            for (int block = 0; block < index.size; block++) {
                cancellationCheck.run();
                readStored(index.handle(block, 0), ahead);
            }
        }
    }

    /** Returns whether the file has the current format. */
    private boolean verifyHeader() {
        byte[] header = FileSection.encode(HEADER, NO_VALUE);
        byte[] stored = directory.read(file, 0, header.length);
        boolean isCurrent = Arrays.equals(stored, header);
        require(
                isCurrent || Arrays.equals(stored, FileSection.encode(FORMER_HEADER, NO_VALUE)),
                0,
                "invalid run header");
        return isCurrent;
    }

    /** Reports the entries of all readable blocks, and the key ranges of the others, in key order. */
    public void salvage(BiConsumer<byte[], byte[]> entries, Consumer<KeyRange> lost) {
        salvage(this::readRoot, 2, new KeyRange(firstKey(), true, lastKey(), true), entries, lost);
    }

    /** @param height 2 for the root block, 1 for an index block and 0 for a data block */
    private void salvage(
            Supplier<DataBlock> reader,
            int height,
            KeyRange range,
            BiConsumer<byte[], byte[]> entries,
            Consumer<KeyRange> lost) {
        DataBlock block;
        try {
            block = reader.get();
        } catch (TarnException e) {
            FileErrors.requireDamage(e);
            lost.accept(range);
            return;
        }
        for (int i = 0; i < block.size; i++) {
            int child = i;
            if (height == 0 || !(block instanceof Block parent)) {
                entries.accept(block.key(i), block.value(i));
            } else {
                salvage(
                        () -> height == 2 ? readIndex(parent, child) : readData(parent, child, null, false),
                        height - 1,
                        new KeyRange(
                                i == 0 ? range.from() : block.key(i - 1),
                                i == 0 && range.fromInclusive(),
                                block.key(i),
                                true),
                        entries,
                        lost);
            }
        }
    }

    private void verifyKeys(DataBlock data, @Nullable BloomFilter filter, @Nullable KeyCodec indexKey, int offset) {
        for (int i = 0; i < data.size; i++) {
            byte[] key = data.key(i);
            require(i == 0 || data.compare(i - 1, key) < 0, offset, "keys are out of order");
            if (filter == null) {
                continue;
            }
            boolean found = summary.prefixFilter()
                    ? indexKey == null || filter.mayContain(key, 0, indexKey.length(key))
                    : filter.mayContain(key, 0, key.length);
            require(found, offset, "key is missing from the Bloom filter");
        }
    }

    private void require(boolean condition, long offset, String problem) {
        if (!condition) {
            throw record(FileErrors.corruptedAt(file.path, offset, problem), summary.root());
        }
    }

    private TarnException record(TarnException error, PageHandle page) {
        if (error.code() == ErrorCode.FILE_CORRUPTED) {
            corruption = error;
        } else if (error.code() == ErrorCode.IO_ERROR) {
            failedRead.set(new FailedRead(page, error));
        } else {
            return error;
        }
        directory.hasReadErrors = true;
        return error;
    }
}
