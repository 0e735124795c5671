package org.tarndb.storage.sort;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.TarnException;

/**
 * An external merge sort for byte strings with optional values. Entries that exceed the memory budget spill to
 * temporary files.
 *
 * <p>Add all entries, call {@link #sort()}, read the result, and close the sorter to delete its files. Not thread-safe.
 */
public final class EntrySorter implements AutoCloseable {
    private static final int MAX_BLOCK_BYTES = 64 << 10;
    private static final int MIN_BLOCK_BYTES = 1 << 10;
    private static final int MAX_FAN_IN = 256;

    private final SortOptions options;
    private final boolean withValues;
    private final int blockBytes;
    private long largestBlockBytes;
    private @Nullable SortBuffer buffer;
    /** Spilled runs, oldest first. */
    private final Deque<SortedRun> runs = new ArrayDeque<>();

    /**
     * Creates a sorter.
     *
     * @param expectedEntries an estimated upper bound on the number of entries, used to size buffers
     * @param withValues whether entries can have values
     */
    public EntrySorter(SortOptions options, long expectedEntries, boolean withValues) {
        this.options = options;
        this.withValues = withValues;
        this.blockBytes = (int) Math.max(MIN_BLOCK_BYTES, Math.min(MAX_BLOCK_BYTES, options.memoryBytes() / 64));
        this.largestBlockBytes = blockBytes;
        this.buffer = new SortBuffer(options.memoryBytes(), expectedEntries, withValues);
    }

    /**
     * Adds a copy of an entry. After a failure, the sorter can only be closed.
     *
     * @param value the entry's value, or null; ignored by a sorter without values
     * @throws TarnException DISK_FULL or IO_ERROR if spilling fails, or an error from the cancellation check
     */
    public void add(byte[] bytes, int start, int end, byte @Nullable [] value) {
        SortBuffer current = requireBuffer();
        largestBlockBytes = Math.max(largestBlockBytes, (long) end - start + (value == null ? 0 : value.length));
        if (!current.add(bytes, start, end, value)) {
            spill(current);
            if (!current.add(bytes, start, end, value)) {
                throw TarnException.internal("empty sort buffer rejected an entry");
            }
        }
    }

    private SortBuffer requireBuffer() {
        if (buffer == null) {
            throw TarnException.internal("sorter is already finished or closed");
        }
        return buffer;
    }

    /**
     * Returns the entries in order. No entries can be added afterward.
     *
     * @throws TarnException DISK_FULL or IO_ERROR if spilling fails, or an error from the cancellation check
     */
    public SortedEntries sort() {
        SortBuffer current = requireBuffer();
        if (runs.isEmpty()) {
            PrefixSort.sort(current, options.cancellationCheck(), options.workers());
            buffer = null;
            return new BufferEntries(current);
        }
        spill(current);
        buffer = null;
        int fanIn = (int) Math.max(2, Math.min(MAX_FAN_IN, options.memoryBytes() / largestBlockBytes / 2));
        while (runs.size() > fanIn) {
            mergeOldest(Math.min(fanIn, runs.size() - fanIn + 1));
        }
        return new RunMerge(List.copyOf(runs));
    }

    private void spill(SortBuffer full) {
        PrefixSort.sort(full, options.cancellationCheck(), options.workers());
        write(new BufferEntries(full));
        full.clear();
    }

    /** Merges the oldest runs into one. They are the shortest, because merged runs go to the end of the queue. */
    private void mergeOldest(int count) {
        write(new RunMerge(runs.stream().limit(count).toList()));
        for (int i = 0; i < count; i++) {
            runs.remove().delete();
        }
    }

    private void write(SortedEntries entries) {
        SortedRun run = new SortedRun(options, blockBytes, withValues);
        runs.add(run);
        options.onSpill().accept(run.write(entries));
    }

    /** Returns the approximate heap size of the result of {@link #sort}, in bytes. */
    public long resultBytes() {
        return runs.isEmpty() ? options.memoryBytes() : runs.size() * largestBlockBytes;
    }

    /**
     * Deletes the temporary files and invalidates the sorted result. Never throws: a failed deletion is retried at the
     * next spill or startup.
     */
    @Override
    public void close() {
        buffer = null;
        runs.forEach(SortedRun::delete);
        runs.clear();
    }

    /** A cursor over a sorted in-memory buffer. */
    private static final class BufferEntries implements SortedEntries {
        /** Locating several entries in one loop lets their cache misses overlap. */
        private static final int BATCH = 64;

        private final SortBuffer buffer;
        private final int[] starts = new int[BATCH];
        private final int[] ends = new int[BATCH];
        private int next;
        private int address;
        private int start;
        private int end;

        BufferEntries(SortBuffer buffer) {
            this.buffer = buffer;
        }

        @Override
        public boolean next() {
            int slot = next % BATCH;
            if (next == buffer.count()) {
                return false;
            } else if (slot == 0) {
                buffer.locate(next, Math.min(BATCH, buffer.count() - next), starts, ends);
            }
            start = starts[slot];
            end = ends[slot];
            address = buffer.addresses()[next++];
            return true;
        }

        @Override
        public byte[] bytes() {
            return buffer.bytes(address);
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
            return buffer.value(address);
        }
    }

    /** A k-way merge of sorted runs. It does not close the readers. Not thread-safe. */
    private static final class RunMerge implements SortedEntries {
        /** The first {@code size} elements form a min-heap ordered by current entry. */
        private final SortedRun[] readers;

        private int size;
        private boolean started;

        RunMerge(List<SortedRun> readers) {
            this.readers = readers.toArray(new SortedRun[0]);
        }

        @Override
        public boolean next() {
            if (!started) {
                buildHeap();
            } else if (size > 0) {
                if (!readers[0].next()) {
                    readers[0] = readers[--size];
                }
                siftDown(0);
            }
            return size > 0;
        }

        private void buildHeap() {
            started = true;
            for (int i = 0; i < readers.length; i++) {
                if (readers[i].next()) {
                    readers[size++] = readers[i];
                }
            }
            for (int i = size / 2 - 1; i >= 0; i--) {
                siftDown(i);
            }
        }

        private void siftDown(int index) {
            SortedRun reader = readers[index];
            int position = index;
            while (2 * position + 1 < size) {
                int child = 2 * position + 1;
                if (child + 1 < size && compare(readers[child + 1], readers[child]) < 0) {
                    child++;
                }
                if (compare(reader, readers[child]) <= 0) {
                    break;
                }
                readers[position] = readers[child];
                position = child;
            }
            readers[position] = reader;
        }

        private static int compare(SortedRun a, SortedRun b) {
            return Arrays.compareUnsigned(a.bytes(), a.start(), a.end(), b.bytes(), b.start(), b.end());
        }

        @Override
        public byte[] bytes() {
            return readers[0].bytes();
        }

        @Override
        public int start() {
            return readers[0].start();
        }

        @Override
        public int end() {
            return readers[0].end();
        }

        @Override
        public byte @Nullable [] value() {
            return readers[0].value();
        }
    }
}
