package org.tarndb.storage.sort;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.Arrays;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.env.WorkerPool;
import org.tarndb.storage.env.Workers;
import org.tarndb.storage.error.TarnException;

/**
 * An in-place MSD radix sort of the entry addresses in a {@link SortBuffer} ("American flag sort": McIlroy, Bostic and
 * McIlroy, <i>Engineering Radix Sort</i>, 1993).
 *
 * <p>Each round caches an 8-byte prefix of every entry and sorts by it. Entries with equal prefixes go through another
 * round that starts where they first differ. Small buckets use insertion sort. The caller partitions large ranges,
 * and workers help it to load the prefixes and to sort the buckets. Not thread-safe.
 */
final class PrefixSort {
    private static final int INSERTION_LIMIT = 24;
    private static final int MAX_DIGIT_BITS = 11;
    private static final int CHUNK = 256;

    /** The recursion limit, beyond which the sort falls back to heapsort. */
    private static final int MAX_ROUNDS = 16;
    /** The work between cancellation checks, which takes well under 50 milliseconds. */
    private static final int MOVES_BETWEEN_CHECKS = 1 << 16;
    /** The number of compared bytes that count as one move. */
    private static final int BYTES_PER_MOVE = 256;

    /** The number of entries that a worker sorts in a few milliseconds. */
    private static final int TASK_ENTRIES = 1 << 14;

    private final SortBuffer buffer;
    private final int[] addresses;
    private final long[] prefixes;
    private final Runnable cancellationCheck;

    /** The work on disjoint ranges, each of which returns varying bits or 0. Null within a task and in a small sort. */
    private final WorkerPool.@Nullable Tasks<Long> tasks;

    private volatile boolean isAbandoned;
    private int moves;

    private PrefixSort(
            SortBuffer buffer, long[] prefixes, Runnable cancellationCheck, WorkerPool.@Nullable Tasks<Long> tasks) {
        this.buffer = buffer;
        this.addresses = buffer.addresses();
        this.prefixes = prefixes;
        this.cancellationCheck = cancellationCheck;
        this.tasks = tasks;
    }

    /** Sorts the buffer. The calling thread periodically runs the cancellation check, which can throw to abort the sort. */
    static void sort(SortBuffer buffer, Runnable cancellationCheck, Workers workers) {
        int count = buffer.count();
        if (count <= 1) {
            return;
        }
        try (WorkerPool.Tasks<Long> tasks = count > 2 * TASK_ENTRIES ? workers.newTasks(Workers.ALL) : null) {
            boolean hasWorkers = tasks != null && tasks.window() > 1;
            PrefixSort sort = new PrefixSort(buffer, new long[count], cancellationCheck, hasWorkers ? tasks : null);
            try {
                sort.sortFrom(buffer.commonLength(), 0, count, 0);
                sort.awaitTasks(0);
            } finally {
                sort.isAbandoned = true;
            }
        }
    }

    /** Passes work to any thread, and returns the union of the results that had to be awaited first. */
    @CanIgnoreReturnValue
    private long submit(WorkerPool.Tasks<Long> queue, ToLongFunction<PrefixSort> work) {
        long bits = awaitTasks(queue.window() - 1);
        Thread caller = Thread.currentThread();
        PrefixSort part = new PrefixSort(
                buffer,
                prefixes,
                () -> {
                    if (Thread.currentThread() == caller) {
                        cancellationCheck.run();
                    } else if (isAbandoned) {
                        throw TarnException.internal("sort was abandoned");
                    }
                },
                null);
        queue.submit(() -> work.applyAsLong(part));
        return bits;
    }

    @CanIgnoreReturnValue
    private long awaitTasks(int maxPending) {
        long bits = 0;
        while (tasks != null && tasks.pendingCount() > maxPending) {
            bits |= tasks.take();
            cancellationCheck.run();
        }
        return bits;
    }

    /** Sorts a range of entries whose first {@code offset} bytes are equal. */
    private void sortFrom(int offset, int from, int to, int round) {
        long first = buffer.prefix(addresses[from], offset);
        long varyingBits = 0;
        if (tasks == null) {
            varyingBits = loadPrefixes(offset, first, from, to);
        } else {
            awaitTasks(0);
            for (int i = from; i < to; i += Math.min(TASK_ENTRIES, to - i)) {
                int start = i;
                int end = i + Math.min(TASK_ENTRIES, to - i);
                varyingBits |= submit(tasks, part -> part.loadPrefixes(offset, first, start, end));
            }
            varyingBits |= awaitTasks(0);
        }
        sortBits(varyingBits, offset, from, to, round);
    }

    /** Caches the prefixes of a range, and returns the bits in which they differ from another. */
    private long loadPrefixes(int offset, long other, int from, int to) {
        long varyingBits = 0;
        for (int i = from; i < to; i += CHUNK) {
            varyingBits |= loadChunk(offset, other, i, endOfChunk(i, to));
        }
        return varyingBits;
    }

    /** Returns the end of the chunk at a position, and counts its moves. */
    private int endOfChunk(int start, int to) {
        int length = Math.min(CHUNK, to - start);
        moves += length;
        countMove();
        return start + length;
    }

    private long loadChunk(int offset, long other, int from, int to) {
        long varyingBits = 0;
        for (int i = from; i < to; i++) {
            prefixes[i] = buffer.prefix(addresses[i], offset);
            varyingBits |= prefixes[i] ^ other;
        }
        return varyingBits;
    }

    /** Sorts a range whose prefixes differ at most in the specified bits. A digit starts at the highest of them. */
    private void sortBits(long varyingBits, int offset, int from, int to, int round) {
        if (to - from <= INSERTION_LIMIT) {
            insertionSort(from, to);
            return;
        }
        if (varyingBits == 0) {
            sortEqual(offset, from, to, round);
            return;
        }
        int top = Long.SIZE - Long.numberOfLeadingZeros(varyingBits);
        int maxBits = Math.min(MAX_DIGIT_BITS, Integer.SIZE - Integer.numberOfLeadingZeros(to - from));
        int shift = Long.numberOfTrailingZeros(varyingBits & (-1L << Math.max(0, top - maxBits)));
        int[] end = partition(new int[1 << (top - shift)], shift, from, to);
        if (tasks == null) {
            sortBuckets(end, 0, end.length, offset, from, round);
            return;
        }
        // Each task takes adjacent buckets. The caller partitions a bucket that is too large for a task.
        for (int next = 0, start = from; next < end.length; start = end[next - 1]) {
            int first = next++;
            while (next < end.length && end[next] - start <= TASK_ENTRIES) {
                next++;
            }
            int limit = next;
            if (end[first] - start > TASK_ENTRIES) {
                sortBuckets(end, first, limit, offset, from, round);
            } else {
                submit(tasks, part -> {
                    part.sortBuckets(end, first, limit, offset, from, round);
                    return 0;
                });
            }
        }
    }

    /** Sorts the buckets from {@code first} to just before {@code limit}, of a range that starts at {@code from}. */
    private void sortBuckets(int[] end, int first, int limit, int offset, int from, int round) {
        for (int bucket = sortSmallBuckets(end, first, limit, from);
                bucket < limit;
                bucket = sortSmallBuckets(end, bucket + 1, limit, from)) {
            int start = bucket == 0 ? from : end[bucket - 1];
            sortBits(varyingBits(start, end[bucket]), offset, start, end[bucket], round);
        }
    }

    private long varyingBits(int from, int to) {
        long bits = 0;
        for (int i = from + 1; i < to; i++) {
            bits |= prefixes[i] ^ prefixes[from];
        }
        return bits;
    }

    /** Sorts the buckets before the next large one, whose number it returns. This keeps the recursion off the hot path. */
    private int sortSmallBuckets(int[] end, int firstBucket, int limit, int from) {
        int bucket = firstBucket;
        int start = bucket == 0 ? from : end[bucket - 1];
        for (; bucket < limit && end[bucket] - start <= INSERTION_LIMIT; start = end[bucket++]) {
            if (end[bucket] - start > 1) {
                insertionSort(start, end[bucket]);
            }
        }
        return bucket;
    }

    /** Moves each entry into its bucket, and returns the array with the end of each bucket. */
    private int[] partition(int[] end, int shift, int from, int to) {
        for (int i = from; i < to; i += CHUNK) {
            count(end, shift, i, endOfChunk(i, to));
        }
        int[] next = accumulate(end, from);
        for (int bucket = 0; (bucket = nextUnfinished(next, end, bucket)) < end.length; ) {
            place(next, shift, next[bucket], endOfChunk(next[bucket], end[bucket]));
        }
        return end;
    }

    private void count(int[] sizes, int shift, int from, int to) {
        for (int i = from; i < to; i++) {
            sizes[(int) (prefixes[i] >>> shift) & (sizes.length - 1)]++;
        }
    }

    /** Turns the sizes of the buckets into their ends, and returns their starts. */
    private static int[] accumulate(int[] sizes, int from) {
        int[] starts = new int[sizes.length];
        for (int bucket = 0, sum = from; bucket < sizes.length; bucket++) {
            starts[bucket] = sum;
            sum += sizes[bucket];
            sizes[bucket] = sum;
        }
        return starts;
    }

    private static int nextUnfinished(int[] next, int[] end, int first) {
        int bucket = first;
        while (bucket < end.length && next[bucket] == end[bucket]) {
            bucket++;
        }
        return bucket;
    }

    /**
     * Swaps each entry of a chunk to its final bucket. Unlike those of a cycle, these swaps do not wait for each other
     * (M. Skarupke, "I Wrote a Faster Sorting Algorithm", 2016).
     */
    private void place(int[] next, int shift, int from, int to) {
        for (int i = from; i < to; i++) {
            long prefix = prefixes[i];
            int address = addresses[i];
            int target = next[(int) (prefix >>> shift) & (next.length - 1)]++;
            prefixes[i] = prefixes[target];
            addresses[i] = addresses[target];
            prefixes[target] = prefix;
            addresses[target] = address;
        }
    }

    /** Sorts entries with equal prefixes. */
    private void sortEqual(int offset, int from, int to, int round) {
        int common = Integer.MAX_VALUE;
        int shortest = Integer.MAX_VALUE;
        int first = addresses[from];
        int firstStart = buffer.start(first);
        for (int i = from; i < to; i++) {
            int start = buffer.start(addresses[i]);
            int length = buffer.length(addresses[i]);
            shortest = Math.min(shortest, length);
            common = Math.min(common, shortest);
            int mismatch = Arrays.mismatch(
                    buffer.bytes(first),
                    firstStart,
                    firstStart + common,
                    buffer.bytes(addresses[i]),
                    start,
                    start + common);
            common = mismatch < 0 ? common : mismatch;
            moves += common / BYTES_PER_MOVE;
            countMove();
        }
        // Prefixes are zero-padded, so they cannot distinguish the end of an entry from zero bytes.
        if (common < offset + Long.BYTES || common == shortest || round + 1 == MAX_ROUNDS) {
            heapSort(from, to);
        } else {
            sortFrom(common, from, to, round + 1);
        }
    }

    /**
     * Sorts by prefix and address first, which does not touch the entries, and then resolves ties. Addresses follow
     * insertion order, and entries with equal index keys usually arrive in row key order. Most ties therefore need only
     * one full comparison.
     */
    private void insertionSort(int from, int to) {
        for (int i = from + 1; i < to; i++) {
            long prefix = prefixes[i];
            int address = addresses[i];
            int position = i;
            while (position > from && isAfter(position - 1, prefix, address)) {
                prefixes[position] = prefixes[position - 1];
                addresses[position] = addresses[position - 1];
                position--;
            }
            prefixes[position] = prefix;
            addresses[position] = address;
        }
        for (int i = from + 1; i < to; i++) {
            if (prefixes[i] == prefixes[i - 1]) {
                insertAmongEqual(from, i);
            }
        }
        moves += to - from;
        countMove();
    }

    private boolean isAfter(int index, long prefix, int address) {
        long other = prefixes[index];
        return other == prefix ? addresses[index] > address : other + Long.MIN_VALUE > prefix + Long.MIN_VALUE;
    }

    /** Inserts an entry among the preceding sorted entries that have the same prefix. */
    private void insertAmongEqual(int from, int index) {
        long prefix = prefixes[index];
        int address = addresses[index];
        int position = index;
        while (position > from && prefixes[position - 1] == prefix && compare(addresses[position - 1], address) > 0) {
            addresses[position] = addresses[position - 1];
            position--;
        }
        addresses[position] = address;
    }

    private void heapSort(int from, int to) {
        int size = to - from;
        for (int i = size / 2 - 1; i >= 0; i--) {
            siftDown(from, i, size);
        }
        for (int last = size - 1; last > 0; last--) {
            int largest = addresses[from];
            addresses[from] = addresses[from + last];
            addresses[from + last] = largest;
            siftDown(from, 0, last);
        }
    }

    private void siftDown(int from, int index, int size) {
        int address = addresses[from + index];
        int position = index;
        while (2 * position + 1 < size) {
            int child = 2 * position + 1;
            if (child + 1 < size && compare(addresses[from + child + 1], addresses[from + child]) > 0) {
                child++;
            }
            if (compare(address, addresses[from + child]) >= 0) {
                break;
            }
            addresses[from + position] = addresses[from + child];
            position = child;
        }
        addresses[from + position] = address;
        moves += Long.SIZE;
        countMove();
    }

    private int compare(int address, int other) {
        moves += Math.min(buffer.length(address), buffer.length(other)) / BYTES_PER_MOVE;
        countMove();
        return buffer.compare(address, other);
    }

    private void countMove() {
        if (++moves >= MOVES_BETWEEN_CHECKS) {
            moves = 0;
            cancellationCheck.run();
        }
    }
}
