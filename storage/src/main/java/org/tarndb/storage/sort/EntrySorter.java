package org.tarndb.storage.sort;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.sort.SortedRun.SpillReader;
import org.tarndb.storage.sort.SortedRun.SpillWriter;

/**
 * An external merge sort for byte strings with optional values. Entries that exceed the memory budget spill to
 * temporary files.
 *
 * <p>Add all entries, call {@link #sort()}, read the result, and close the sorter to delete its files. Not thread-safe.
 */
public final class EntrySorter implements AutoCloseable {
    private static final int MAX_BLOCK_BYTES = 64 << 10;
    private static final int MIN_BLOCK_BYTES = 1 << 10;
    private static final int MAX_FAN_IN = 64;
    private static final int ENTRIES_BETWEEN_CHECKS = 1 << 10;
    private static final int BYTES_BETWEEN_CHECKS = 1 << 20;

    private final SortOptions options;
    private final boolean withValues;
    private final int blockBytes;
    private final int fanIn;
    private @Nullable SortBuffer buffer;
    /** Spilled runs, oldest first. */
    private final Deque<SortedRun> runs = new ArrayDeque<>();
    /** Temporary files to delete on close, including any whose creation failed. */
    private final List<Path> files = new ArrayList<>();

    private final List<SpillReader> readers = new ArrayList<>();

    /**
     * Creates a sorter.
     *
     * @param expectedEntries an estimated upper bound on the number of entries, used to size buffers
     * @param withValues whether entries can have values
     */
    public EntrySorter(SortOptions options, long expectedEntries, boolean withValues) {
        this.options = options;
        this.withValues = withValues;
        this.blockBytes = (int) Math.max(MIN_BLOCK_BYTES, Math.min(MAX_BLOCK_BYTES, options.memoryBytes() / 16));
        this.fanIn = (int) Math.max(2, Math.min(MAX_FAN_IN, options.memoryBytes() / blockBytes / 2));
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
            PrefixSort.sort(current, options.cancellationCheck());
            buffer = null;
            return new BufferEntries(current);
        }
        spill(current);
        buffer = null;
        while (runs.size() > fanIn) {
            mergeOldest(Math.min(fanIn, runs.size() - fanIn + 1));
        }
        return merge(List.copyOf(runs));
    }

    private void spill(SortBuffer full) {
        PrefixSort.sort(full, options.cancellationCheck());
        runs.add(write(new BufferEntries(full)));
        full.clear();
    }

    /** Merges the oldest runs into one. They are the shortest, because merged runs go to the end of the queue. */
    private void mergeOldest(int count) {
        List<SortedRun> merged = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            merged.add(runs.remove());
        }
        runs.add(write(merge(merged)));
        closeReaders();
        for (SortedRun run : merged) {
            options.files().delete(run.file());
            files.remove(run.file());
        }
    }

    private SortedRun write(SortedEntries entries) {
        Path file = options.files().reservePath();
        files.add(file);
        try (SpillWriter writer = new SpillWriter(file, options.files().create(file), blockBytes, withValues)) {
            long bytesAtLastCheck = 0;
            for (int i = 1; entries.next(); i++) {
                writer.add(entries.bytes(), entries.start(), entries.end(), withValues ? entries.value() : null);
                if (i % ENTRIES_BETWEEN_CHECKS == 0
                        || writer.bytesWritten() - bytesAtLastCheck > BYTES_BETWEEN_CHECKS) {
                    bytesAtLastCheck = writer.bytesWritten();
                    options.cancellationCheck().run();
                }
            }
            SortedRun run = writer.finish();
            options.onSpill().accept(run.bytes());
            return run;
        }
    }

    private SortedEntries merge(List<SortedRun> sources) {
        for (SortedRun run : sources) {
            readers.add(new SpillReader(
                    run, options.files().open(run.file()), blockBytes, withValues, options.cancellationCheck()));
        }
        return new RunMerge(List.copyOf(readers));
    }

    /** Closes the readers and ignores errors, which cannot affect data that has already been read. */
    private void closeReaders() {
        for (SpillReader reader : readers) {
            try {
                reader.close();
            } catch (TarnException e) {
                continue;
            }
        }
        readers.clear();
    }

    /**
     * Deletes the temporary files and invalidates the sorted result. Never throws: a failed deletion is retried at the
     * next spill or startup.
     */
    @Override
    public void close() {
        buffer = null;
        closeReaders();
        files.forEach(options.files()::delete);
        files.clear();
    }

    /** A cursor over a sorted in-memory buffer. */
    private static final class BufferEntries implements SortedEntries {
        private final SortBuffer buffer;
        private int next;
        private int address;

        BufferEntries(SortBuffer buffer) {
            this.buffer = buffer;
        }

        @Override
        public boolean next() {
            if (next == buffer.count()) {
                return false;
            }
            address = buffer.addresses()[next++];
            return true;
        }

        @Override
        public byte[] bytes() {
            return buffer.bytes(address);
        }

        @Override
        public int start() {
            return buffer.start(address);
        }

        @Override
        public int end() {
            return buffer.start(address) + buffer.length(address);
        }

        @Override
        public byte @Nullable [] value() {
            return buffer.value(address);
        }
    }

    /** A k-way merge of sorted runs. It does not close the readers. Not thread-safe. */
    private static final class RunMerge implements SortedEntries {
        /** The first {@code size} elements form a min-heap ordered by current entry. */
        private final SpillReader[] readers;

        private int size;
        private boolean started;

        RunMerge(List<SpillReader> readers) {
            this.readers = readers.toArray(new SpillReader[0]);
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
            SpillReader reader = readers[index];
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

        private static int compare(SpillReader a, SpillReader b) {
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
