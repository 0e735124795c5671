package org.tarndb.storage.run;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.codec.ColumnRanges;
import org.tarndb.storage.codec.RowReassembler;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.tree.Keys;

/** A cursor over a sorted list of disjoint runs, including their tombstones. It holds one block at a time. */
public final class RunCursor implements BlockCursor {
    /** A scan stops adding to the cache after filling this fraction of it, so that it cannot evict the working set. */
    private static final int CACHE_SHARE_DIVISOR = 4;

    /** The reusable arrays for the entries of one block. */
    public static final class Buffers {
        private static final int ENTRIES = 256;

        private final byte[][] keys = new byte[ENTRIES][0];
        private final byte[][] values = new byte[ENTRIES][0];

        private int fill(Block block, int first, int max, byte[][] outKeys, Object[] outValues, int offset) {
            int count = Math.min(max, ENTRIES);
            block.copyTo(first, count, keys, values);
            System.arraycopy(keys, 0, outKeys, offset, count);
            System.arraycopy(values, 0, outValues, offset, count);
            return count;
        }
    }

    private final List<Run> runs;
    private final KeyRange range;
    private final boolean descending;
    private final boolean useCache;
    private final byte[] tombstone;
    private AtomicLong loadedBytes = new AtomicLong();
    private @Nullable ReadAhead readAhead;

    /** Created for the first value of a columnar block. */
    private @Nullable ValueWindow window;

    private int runNumber;
    private int partition;
    private int blockNumber;
    private @Nullable Block root;
    private @Nullable Block index;

    /** Null at the start, and after a block has been skipped. */
    private @Nullable DataBlock block;

    private boolean isStarted;
    private @Nullable ColumnRanges wanted;

    /** The key up to which entries may hide those of older layers, or null if there are no such layers. */
    private byte @Nullable [] hidesUpTo;

    private boolean hasSkipped;

    /** The batch that has been charged with the memory of the current block. */
    private @Nullable RowBatch charged;

    /** The unread entries of the current block are the window {@code [low, high)}. */
    private int low;

    private int high;
    private boolean lastBlock;
    private int entry;
    private byte @Nullable [] key;
    private byte @Nullable [] value;

    /**
     * Creates a cursor. Without {@code useCache}, it reads and verifies every block from the file.
     *
     * @param tombstone the value to return for a tombstone
     */
    public RunCursor(List<Run> runs, KeyRange range, boolean descending, boolean useCache, byte[] tombstone) {
        this.tombstone = tombstone;
        this.runs = runs;
        this.range = range;
        this.descending = descending;
        this.useCache = useCache;
    }

    @Override
    public boolean next() {
        while (low >= high) {
            if (lastBlock) {
                return false;
            } else if (!isStarted) {
                position(descending ? range.to() : range.from());
            } else {
                nextBlock();
            }
        }
        moveTo(descending ? --high : low++);
        return true;
    }

    @Override
    public boolean next(KeyTest isWanted) {
        if (!descending && block instanceof Block rows) {
            byte[] keys = rows.keys;
            int[] offsets = rows.keyOffsets;
            int first = low;
            while (first < high && !isWanted.test(keys, offsets[first])) {
                first++;
            }
            low = first;
        }
        return next();
    }

    @Override
    public void addTo(RowBatch batch, byte @Nullable [] limit) {
        if (block instanceof ColumnBlock columns && columns.group(entry).hasSchema()) {
            addStretch(columns, batch, limit);
            return;
        }
        batch.addCurrent(this);
        if (block instanceof Block rows && !descending) {
            int end = limit == null ? high : rows.countBelow(limit, false, low, high);
            while (low < end && batch.room() > 0 && !rows.isEmpty(low)) {
                moveTo(low++);
                batch.addCurrent(this);
            }
        }
    }

    private void addStretch(ColumnBlock columns, RowBatch batch, byte @Nullable [] limit) {
        int end = descending ? entry + 1 : Math.min(high, entry + batch.room());
        if (limit != null && end > entry + 1) {
            end = columns.searchForward(limit, entry + 1, end);
        }
        end = columns.endOfGroup(entry, end);
        batch.addStretch(columns, entry, end - entry);
        if (charged != batch) {
            charged = batch;
            batch.addBytes(Math.max(columns.contentBytes, columns.heapBytes()));
        }
        if (end > entry + 1) {
            low = end;
            moveTo(end - 1);
        }
    }

    @Override
    public void skipOutside(ColumnRanges ranges) {
        skipOutside(ranges, null);
    }

    /** Behaves like {@link #skipOutside(ColumnRanges)} above layers that end at a key, or above none if it is null. */
    public void skipOutside(ColumnRanges ranges, byte @Nullable [] olderLastKey) {
        wanted = ranges;
        hidesUpTo = olderLastKey;
    }

    @Override
    public void shareCacheBudget(AtomicLong scanBytes) {
        loadedBytes = scanBytes;
    }

    @Override
    public void project(RowReassembler.Projection projection) {
        window = new ValueWindow(projection);
    }

    @Override
    public boolean hasSkipped() {
        return hasSkipped;
    }

    /** Returns the last key of the runs, regardless of the cursor's range. */
    public byte[] lastKey() {
        return runs.get(runs.size() - 1).lastKey();
    }

    /** Returns whether the value is {@link Run#TOMBSTONE}, without reading it. */
    public boolean isTombstone() {
        return tombstone == Run.TOMBSTONE && block().isTombstone(entry);
    }

    private void moveTo(int newEntry) {
        entry = newEntry;
        key = null;
        value = null;
    }

    /**
     * Reads like {@link #read}, but only from the current block, and nothing if that block has tombstones.
     *
     * @param limit the key before which to stop, or null
     * @param buffers the arrays to {@linkplain #reuseArrays reuse}, or null
     */
    public int readWithinBlock(
            byte @Nullable [] limit,
            byte @Nullable [][] keys,
            Object[] values,
            int offset,
            int max,
            @Nullable Buffers buffers) {
        DataBlock current = block();
        int available = high - low;
        if (limit != null) {
            int below = current.countBelowBound(limit, descending);
            available = Math.min(available, descending ? high - below : below - low);
        }
        int count = current.hasTombstones() ? 0 : Math.min(available, max);
        if (buffers != null && keys != null && !descending && count > 0 && current instanceof Block rows) {
            count = buffers.fill(rows, low, count, keys, values, offset);
            low += count;
            moveTo(low - 1);
            return count;
        }
        int position = entry;
        for (int i = 0; i < count; i++) {
            position = descending ? --high : low++;
            values[offset + i] = valueOf(position);
            if (keys != null) {
                keys[offset + i] = current.key(position);
            }
        }
        moveTo(position);
        return count;
    }

    @Override
    public void seek(byte[] target) {
        if (block != null && block.compare(0, target) <= 0 && block.compare(block.size - 1, target) >= 0) {
            setWindow(block);
        } else {
            byte[] start = descending ? range.to() : range.from();
            position(start != null && step() * Keys.compare(start, target) > 0 ? start : target);
        }
        if (low < high && descending) {
            high = Math.min(high, block().countBelow(target, true));
        } else if (low < high) {
            low = Math.max(low, block().countBelow(target, false));
        }
    }

    /** Searches the rest of the block at doubling distances (Bentley and Yao, 1976). */
    @Override
    public boolean skipTo(byte[] target, boolean reversed) {
        if (descending) {
            return BlockCursor.super.skipTo(target, true);
        }
        DataBlock current = block();
        int probe = low;
        for (int distance = 1; probe < high && current.compare(probe, target) < 0; distance *= 2) {
            low = probe + 1;
            probe += distance;
        }
        low = current.countBelow(target, false, low, Math.min(probe, high));
        if (low >= high && !lastBlock) {
            seek(target);
        }
        return next();
    }

    private int step() {
        return descending ? -1 : 1;
    }

    private void position(byte @Nullable [] target) {
        int number = target == null ? first(runs.size()) : Run.countBefore(runs, target);
        if (descending
                && target != null
                && (number == runs.size() || Keys.compare(runs.get(number).firstKey(), target) > 0)) {
            number--;
        } else if (!descending
                && !range.fromInclusive()
                && number < runs.size()
                && Arrays.equals(runs.get(number).lastKey(), range.from())) {
            number++;
        }
        enter(Level.RUN, number, target);
    }

    private enum Level {
        RUN,
        PARTITION,
        BLOCK
    }

    private int first(int count) {
        return descending ? count - 1 : 0;
    }

    private void nextBlock() {
        if (readAhead == null) {
            readAhead = new ReadAhead();
        }
        if (index != null && isValid(blockNumber + step(), index.size)) {
            enter(Level.BLOCK, blockNumber + step(), null);
        } else if (root != null && isValid(partition + step(), root.size)) {
            enter(Level.PARTITION, partition + step(), null);
        } else {
            enter(Level.RUN, runNumber + step(), null);
        }
    }

    private static boolean isValid(int number, int count) {
        return number >= 0 && number < count;
    }

    /**
     * Moves to a run, or to a partition or block of the current run, and descends to the block for a target or to the
     * first one.
     */
    private void enter(Level level, int child, byte @Nullable [] target) {
        int number = child;
        if (level == Level.RUN) {
            if (!isValid(number, runs.size()) || isPastRange(runs.get(number))) {
                low = high;
                lastBlock = true;
                return;
            }
            root = useCache ? runs.get(number).root() : runs.get(number).readRoot();
            runNumber = number;
            number = target == null ? first(root.size) : root.childFor(target);
        }
        Run run = runs.get(runNumber);
        if (level != Level.BLOCK) {
            Block parent = Objects.requireNonNull(root);
            // Point just before the child until it is read, so that a retry after an error cannot skip it.
            index = null;
            partition = number - step();
            index = useCache ? run.index(parent, number, fillsCache(run)) : run.readIndex(parent, number);
            partition = number;
            number = target == null ? first(index.size) : index.childFor(target);
        }
        Block parent = Objects.requireNonNull(index);
        if (wanted != null && !mayHideEntries(parent, number) && parent.isExcluded(number, wanted)) {
            skip(parent, number);
            return;
        }
        int slots = parent.children.length;
        boolean isSearch = target != null || (descending && !isStarted); // Queries often want only the last rows.
        boolean cached = parent.children[number] != null
                || (isSearch && slots > parent.size && parent.children[parent.size + number] != null);
        blockNumber = number - step();
        DataBlock entered;
        if (!useCache) {
            entered = run.readData(parent, number, readAhead, true);
        } else if (isSearch) {
            entered = run.dataForSearch(parent, number, false, fillsCache(run), readAhead);
        } else {
            entered = run.data(parent, number, fillsCache(run), readAhead);
        }
        blockNumber = number;
        if (!cached) {
            loadedBytes.addAndGet(entered.heapBytes());
        }
        setWindow(entered);
    }

    private boolean mayHideEntries(Block parent, int number) {
        if (hidesUpTo == null) {
            return false;
        } else if (number > 0) {
            return parent.compare(number - 1, hidesUpTo) < 0;
        }
        return partition > 0
                ? Objects.requireNonNull(root).compare(partition - 1, hidesUpTo) < 0
                : Keys.compare(runs.get(runNumber).firstKey(), hidesUpTo) <= 0;
    }

    private void skip(Block parent, int number) {
        byte[] end = descending ? range.from() : range.to();
        BlockCounter.countSkipped(runs.get(runNumber).directory);
        hasSkipped = true;
        isStarted = true;
        block = null;
        blockNumber = number;
        low = high;
        lastBlock = end != null && step() * parent.compare(number, end) >= 0;
    }

    private boolean isPastRange(Run run) {
        byte[] end = descending ? range.from() : range.to();
        int order = end == null ? -1 : step() * Keys.compare(descending ? run.lastKey() : run.firstKey(), end);
        return order > 0 || (order == 0 && !(descending ? range.fromInclusive() : range.toInclusive()));
    }

    private boolean fillsCache(Run run) {
        return loadedBytes.get() < run.directory.cache.capacityBytes() / CACHE_SHARE_DIVISOR;
    }

    private void setWindow(DataBlock entered) {
        byte[] from = range.from();
        byte[] to = range.to();
        block = entered;
        isStarted = true;
        charged = null;
        low = from == null ? 0 : entered.countBelowBound(from, !range.fromInclusive());
        high = to == null ? entered.size : entered.countBelowBound(to, range.toInclusive());
        lastBlock = descending ? low > 0 : high < entered.size;
    }

    private DataBlock block() {
        return Objects.requireNonNull(block, "cursor is not positioned on an entry");
    }

    @Override
    public byte[] key() {
        if (key == null) {
            key = block().key(entry);
        }
        return key;
    }

    @Override
    public byte[] keyBytes() {
        return block instanceof Block rows ? rows.keys : key();
    }

    @Override
    public int keyStart() {
        return block instanceof Block rows ? rows.keyOffsets[entry] : 0;
    }

    @Override
    public int keyEnd() {
        return block instanceof Block rows ? rows.keyOffsets[entry + 1] : key().length;
    }

    @Override
    public byte[] value() {
        if (value == null) {
            byte[] stored = valueOf(entry);
            value = stored == Run.TOMBSTONE ? tombstone : stored;
        }
        return value;
    }

    private byte[] valueOf(int position) {
        if (descending || !(block instanceof ColumnBlock columns)) {
            return block().value(position);
        }
        window = window == null ? new ValueWindow(null) : window;
        return window.value(columns, position, high);
    }
}
