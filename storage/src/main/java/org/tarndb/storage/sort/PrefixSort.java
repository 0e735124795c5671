package org.tarndb.storage.sort;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * An in-place MSD radix sort of the entry addresses in a {@link SortBuffer} ("American flag sort": McIlroy, Bostic and
 * McIlroy, <i>Engineering Radix Sort</i>, 1993).
 *
 * <p>Each round caches an 8-byte prefix of every entry and sorts by it. Entries with equal prefixes go through another
 * round that starts where they first differ. Small buckets use insertion sort. Not thread-safe.
 */
final class PrefixSort {
    private static final int INSERTION_LIMIT = 24;
    private static final int RADIX = 256;
    private static final int HIGHEST_SHIFT = Long.SIZE - Byte.SIZE;
    /** The recursion limit, beyond which the sort falls back to heapsort. */
    private static final int MAX_ROUNDS = 16;
    /** The work between cancellation checks, which takes well under 50 milliseconds. */
    private static final int MOVES_BETWEEN_CHECKS = 1 << 16;
    /** The number of compared bytes that count as one move. */
    private static final int BYTES_PER_MOVE = 256;

    private final SortBuffer buffer;
    private final int[] addresses;
    private final long[] prefixes;
    private final Runnable cancellationCheck;
    private final int[][] bucketEnds = new int[MAX_ROUNDS * Long.BYTES][];
    private int moves;

    private PrefixSort(SortBuffer buffer, Runnable cancellationCheck) {
        this.buffer = buffer;
        this.addresses = buffer.addresses();
        this.prefixes = new long[buffer.count()];
        this.cancellationCheck = cancellationCheck;
    }

    /** Sorts the buffer. Periodically runs the cancellation check, which can throw to abort the sort. */
    static void sort(SortBuffer buffer, Runnable cancellationCheck) {
        if (buffer.count() > 1) {
            PrefixSort sort = new PrefixSort(buffer, cancellationCheck);
            sort.sortFrom(buffer.commonLength(), 0, buffer.count(), 0);
        }
    }

    /** Sorts a range of entries whose first {@code offset} bytes are equal. */
    private void sortFrom(int offset, int from, int to, int round) {
        for (int i = from; i < to; i++) {
            int address = addresses[i];
            byte[] bytes = buffer.bytes(address);
            int start = buffer.start(address);
            prefixes[i] = prefix(bytes, start + offset, start + buffer.length(address));
            countMove();
        }
        sortByte(HIGHEST_SHIFT, offset, from, to, round);
    }

    /** Sorts a range by prefix, starting with the byte at bit position {@code startShift}. Higher bytes are equal. */
    private void sortByte(int startShift, int offset, int from, int to, int round) {
        int shift = startShift;
        int[] end = null;
        while (end == null) {
            if (to - from <= INSERTION_LIMIT) {
                insertionSort(from, to);
                return;
            }
            if (shift < 0) {
                sortEqual(offset, from, to, round);
                return;
            }
            end = computeBucketEnds(bucketArray(round, shift), shift, from, to);
            shift -= end == null ? Byte.SIZE : 0;
        }
        permute(end, shift, from);
        for (int bucket = sortSmallBuckets(end, 0, from);
                bucket < RADIX;
                bucket = sortSmallBuckets(end, bucket + 1, from)) {
            sortByte(shift - Byte.SIZE, offset, bucket == 0 ? from : end[bucket - 1], end[bucket], round);
        }
    }

    /** Sorts the buckets before the next large one, whose number it returns. This keeps the recursion off the hot path. */
    private int sortSmallBuckets(int[] end, int firstBucket, int from) {
        int bucket = firstBucket;
        int start = bucket == 0 ? from : end[bucket - 1];
        for (; bucket < RADIX && end[bucket] - start <= INSERTION_LIMIT; start = end[bucket++]) {
            if (end[bucket] - start > 1) {
                insertionSort(start, end[bucket]);
            }
        }
        return bucket;
    }

    private int[] bucketArray(int round, int shift) {
        int index = round * Long.BYTES + shift / Byte.SIZE;
        if (bucketEnds[index] == null) {
            bucketEnds[index] = new int[RADIX];
        }
        return bucketEnds[index];
    }

    /** Computes the end index of each bucket. Returns null if all entries fall into one bucket. */
    private int @Nullable [] computeBucketEnds(int[] end, int shift, int from, int to) {
        Arrays.fill(end, 0);
        for (int i = from; i < to; i++) {
            end[(int) (prefixes[i] >>> shift) & 0xFF]++;
            countMove();
        }
        if (end[(int) (prefixes[from] >>> shift) & 0xFF] == to - from) {
            return null;
        }
        int sum = from;
        for (int bucket = 0; bucket < RADIX; bucket++) {
            sum += end[bucket];
            end[bucket] = sum;
        }
        return end;
    }

    /** Moves each entry into its bucket. */
    private void permute(int[] end, int shift, int from) {
        int[] next = new int[RADIX];
        next[0] = from;
        System.arraycopy(end, 0, next, 1, RADIX - 1);
        for (int bucket = 0; bucket < RADIX; bucket++) {
            while (next[bucket] < end[bucket]) {
                int position = next[bucket];
                long prefix = prefixes[position];
                int address = addresses[position];
                int target;
                while ((target = (int) (prefix >>> shift) & 0xFF) != bucket) {
                    int to = next[target]++;
                    long otherPrefix = prefixes[to];
                    int otherAddress = addresses[to];
                    prefixes[to] = prefix;
                    addresses[to] = address;
                    prefix = otherPrefix;
                    address = otherAddress;
                    countMove();
                }
                prefixes[position] = prefix;
                addresses[position] = address;
                next[bucket]++;
                countMove();
            }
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

    /** Returns the first eight bytes as an unsigned big-endian number, padded with zeros. */
    static long prefix(byte[] bytes, int start, int end) {
        long prefix = 0;
        int count = Math.min(Long.BYTES, end - start);
        for (int i = 0; i < count; i++) {
            prefix |= (bytes[start + i] & 0xFFL) << (HIGHEST_SHIFT - Byte.SIZE * i);
        }
        return prefix;
    }
}
