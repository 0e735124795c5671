package org.tarndb.planner.exec.join;

import static org.tarndb.planner.exec.join.JoinTable.NONE;

import java.util.Arrays;
import java.util.function.IntConsumer;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.KeyTable;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.planner.vector.LongVector;

/**
 * An index of the rows of a join table by their keys. A single column of dense longs addresses its bucket directly, and
 * other keys are hashed. Rows whose key matches nothing are omitted. Immutable once constructed.
 *
 * <p>Workers build a large index in two steps. They first sort each chunk of rows by <em>partition</em>, which is a
 * range of buckets, and then fill one partition each. Every bucket receives its rows in the same order, so the index
 * does not depend on the workers.
 */
final class JoinIndex {
    static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;

    private static final int MAX_DIRECT_BUCKETS_PER_ROW = 8;
    private static final int CHUNK_ROWS = 1 << 15;
    private static final int PARTITION_BITS = 6;

    /** Fewer rows start no worker, like a scan of that size. */
    private static final int MIN_PARALLEL_ROWS = 2 * CHUNK_ROWS;

    private static final int[] NO_INTS = {};
    private static final long[][] NO_LONGS = {};

    private final ColumnVector[] keys;
    private final boolean[] nullsMatch;
    private final KeyTable equality;

    /** The values of the keys if they are compared as longs, and otherwise empty. */
    private final long[][] longs;

    private final boolean isDirect;
    private final long min;

    /** The number of bits of a hash code that do not select a bucket. */
    private final int shift;

    /** The hash code of each row, unless the index is direct. */
    private final int[] hashes;

    /** The first row of the first key in each bucket, or NONE. */
    private final int[] buckets;

    /** For the first row of each key, that of the next key in its bucket, or NONE. */
    private final int[] nextKeys;

    /** For each row, the next one with the same key, or NONE. */
    final int[] links;

    /** Concurrent partitions only ever set this flag. */
    private boolean hasDuplicates;

    /**
     * Indexes the keys of some rows.
     *
     * @param areLongs whether all key columns of both inputs are longs whose NULLs match nothing
     * @param equality supplies the hash codes and the comparison of other keys
     */
    JoinIndex(Batch rows, boolean[] nullsMatch, boolean areLongs, KeyTable equality, ExecutionContext context) {
        int size = rows.size();
        this.keys = rows.columns();
        this.nullsMatch = nullsMatch;
        this.equality = equality;
        this.longs = areLongs ? values(keys) : NO_LONGS;
        long low = Long.MAX_VALUE;
        long high = Long.MIN_VALUE;
        for (int row = 0; longs.length == 1 && row < size; row++) {
            if (!keys[0].isNull(row)) {
                low = Math.min(low, longs[0][row]);
                high = Math.max(high, longs[0][row]);
            }
        }
        long maxBuckets = Math.min(1 << 30, (long) MAX_DIRECT_BUCKETS_PER_ROW * size);
        this.min = low;
        this.isDirect = low <= high && Long.compareUnsigned(high - low, maxBuckets) < 0;
        this.shift = isDirect ? 0 : Math.max(2, Integer.numberOfLeadingZeros(2 * size | 1));
        this.buckets = new int[isDirect ? (int) (high - low) + 1 : 1 << (Integer.SIZE - shift)];
        this.hashes = isDirect ? NO_INTS : new int[size];
        this.nextKeys = isDirect ? NO_INTS : new int[size];
        this.links = new int[size];
        Arrays.fill(buckets, NONE);
        if (size >= MIN_PARALLEL_ROWS) {
            insertByPartition(size, context);
            return;
        }
        for (int row = size - 1; row >= 0; row--) {
            if (row % Batch.CAPACITY == 0) {
                context.cancellation().throwIfCancelled();
            }
            if (prepare(row)) {
                insert(row);
            }
        }
    }

    private void insertByPartition(int size, ExecutionContext context) {
        int partitionShift =
                Math.max(0, Integer.SIZE - Integer.numberOfLeadingZeros(buckets.length - 1) - PARTITION_BITS);
        int[][][] chunks = new int[(size - 1) / CHUNK_ROWS + 1][][];
        inParallel(chunks.length, context, chunk -> {
            int from = chunk * CHUNK_ROWS;
            chunks[chunk] = partition(from, Math.min(size, from + CHUNK_ROWS), partitionShift);
        });
        inParallel(1 << PARTITION_BITS, context, partition -> {
            for (int chunk = chunks.length - 1; chunk >= 0; chunk--) {
                for (int row : chunks[chunk][partition]) {
                    insert(row);
                }
            }
        });
    }

    private static void inParallel(int count, ExecutionContext context, IntConsumer action) {
        context.forEachInParallel(count, number -> {
            context.cancellation().throwIfCancelled();
            action.accept(number);
        });
    }

    /** Returns the rows of a chunk for each partition, in descending order. */
    private int[][] partition(int from, int to, int partitionShift) {
        byte[] partitionOf = new byte[to - from];
        int[] counts = new int[1 << PARTITION_BITS];
        for (int row = from; row < to; row++) {
            int partition = prepare(row) ? bucketOf(row) >>> partitionShift : NONE;
            partitionOf[row - from] = (byte) partition;
            if (partition != NONE) {
                counts[partition]++;
            }
        }
        int[][] rows = new int[counts.length][];
        Arrays.setAll(rows, partition -> new int[counts[partition]]);
        for (int row = from; row < to; row++) {
            int partition = partitionOf[row - from];
            if (partition != NONE) {
                rows[partition][--counts[partition]] = row;
            }
        }
        return rows;
    }

    /** Hashes a row. Returns false if it is omitted. */
    private boolean prepare(int row) {
        if (JoinTable.isUnmatchable(keys, row, nullsMatch)) {
            return false;
        }
        if (!isDirect) {
            hashes[row] = longs.length > 0 ? hash(longs, row) : equality.hash(keys, row);
        }
        return true;
    }

    private int bucketOf(int row) {
        return isDirect ? (int) (longs[0][row] - min) : bucketOf(hashes[row], shift);
    }

    /** Mixes the code again, because a partition of a spilled join has only a narrow range of codes. */
    static int bucketOf(int hash, int shift) {
        return (hash * (int) (GOLDEN_RATIO >>> Integer.SIZE)) >>> shift;
    }

    /** Makes a row the first one with its key. */
    private void insert(int row) {
        int bucket = bucketOf(row);
        int previous = NONE;
        int same = buckets[bucket];
        if (!isDirect) {
            while (same != NONE && (hashes[same] != hashes[row] || !equality.areEqual(keys, row, keys, same))) {
                previous = same;
                same = nextKeys[same];
            }
            nextKeys[row] = same == NONE ? NONE : nextKeys[same];
        }
        if (previous == NONE) {
            buckets[bucket] = row;
        } else {
            nextKeys[previous] = row;
        }
        links[row] = same;
        if (same != NONE && !hasDuplicates) {
            hasDuplicates = true;
        }
    }

    boolean isUnique() {
        return !hasDuplicates;
    }

    private static long[][] values(ColumnVector[] columns) {
        long[][] values = new long[columns.length][];
        for (int i = 0; i < values.length; i++) {
            values[i] = ((LongVector) columns[i]).values();
        }
        return values;
    }

    private static int hash(long[][] key, int position) {
        long hash = 0;
        for (long[] part : key) {
            hash = (hash + part[position]) * GOLDEN_RATIO;
            hash ^= hash >>> Integer.SIZE;
        }
        return (int) ((hash * GOLDEN_RATIO) >>> Integer.SIZE);
    }

    private boolean matches(int row, long[][] key, int position) {
        for (int i = 0; i < key.length; i++) {
            if (longs[i][row] != key[i][position]) {
                return false;
            }
        }
        return true;
    }

    /** Returns the first row with a key, or NONE. The keys must not be compared as longs. */
    int find(ColumnVector[] key, int position) {
        int hash = equality.hash(key, position);
        int row = buckets[bucketOf(hash, shift)];
        while (row != NONE && (hashes[row] != hash || !equality.areEqual(key, position, keys, row))) {
            row = nextKeys[row];
        }
        return row;
    }

    /** Stores the first row for the key at each selected position of a batch, or NONE. */
    void find(ColumnVector[] key, Batch batch, int[] firstRows) {
        if (longs.length == 0) {
            for (int row = 0; row < batch.size(); row++) {
                firstRows[batch.position(row)] = find(key, batch.position(row));
            }
            return;
        }
        long[][] values = values(key);
        if (isDirect) {
            for (int row = 0; row < batch.size(); row++) {
                int position = batch.position(row);
                long bucket = values[0][position] - min;
                firstRows[position] = bucket >= 0 && bucket < buckets.length ? buckets[(int) bucket] : NONE;
            }
        } else {
            // The first loop has no branches, so its cache misses overlap.
            for (int row = 0; row < batch.size(); row++) {
                int position = batch.position(row);
                firstRows[position] = buckets[bucketOf(hash(values, position), shift)];
            }
            for (int row = 0; row < batch.size(); row++) {
                int position = batch.position(row);
                while (firstRows[position] != NONE && !matches(firstRows[position], values, position)) {
                    firstRows[position] = nextKeys[firstRows[position]];
                }
            }
        }
        for (ColumnVector column : key) {
            for (int row = 0; column.mayHaveNulls() && row < batch.size(); row++) {
                if (column.isNull(batch.position(row))) {
                    firstRows[batch.position(row)] = NONE;
                }
            }
        }
    }
}
