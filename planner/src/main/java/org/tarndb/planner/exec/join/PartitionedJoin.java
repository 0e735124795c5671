package org.tarndb.planner.exec.join;

import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.BatchCursor;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.sort.HashPartitions;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.txn.memory.Reservation;

/**
 * A hash join whose right input exceeds memory. It partitions both inputs by hash code and joins each pair of
 * partitions. It does not own the inputs or the table.
 */
final class PartitionedJoin implements Operator {
    /** The size of a filter with one bit for each hash code. */
    private static final int MAX_FILTER_WORDS = 1 << 26;

    private final JoinSpec join;
    private final Operator left;
    private final Operator right;
    private final JoinTable table;
    private final ExecutionContext context;
    private final HashPartitions leftPartitions;
    private final HashPartitions rightPartitions;
    private final Reservation memory;
    private @Nullable Operator current;

    /** The largest hash code of the current partitions. */
    private long bound = Long.MIN_VALUE;

    private int unmatchableRows;
    /** Creates a join whose first right rows are already in {@code table}. */
    PartitionedJoin(JoinSpec join, Operator left, Operator right, JoinTable table, ExecutionContext context) {
        this.join = join;
        this.left = left;
        this.right = right;
        this.table = table;
        this.context = context;
        this.memory = context.memory().newReservation();
        this.leftPartitions = new HashPartitions(join.leftTypes(), context);
        this.rightPartitions = new HashPartitions(join.rightTypes(), context);
    }

    @Override
    public @Nullable Batch next() {
        if (current == null) {
            partitionInputs();
            current = openNext();
        }
        Batch batch;
        while ((batch = current.next()) == null
                && (rightPartitions.hasNext() || (join.kind().emitsUnmatchedLeft() && leftPartitions.hasNext()))) {
            current.close();
            current = openNext();
        }
        return batch;
    }

    /** Reads both inputs. A Bloom filter of the right hash codes drops most left rows that the result does not need. */
    private void partitionInputs() {
        // One word for each row that fitted takes at most a sixth of the table's memory.
        int words = join.kind().emitsUnmatchedLeft() ? 1 : Math.min(table.size(), MAX_FILTER_WORDS);
        long[] rightHashes = new long[Integer.highestOneBit(words | 1)];
        int mask = rightHashes.length - 1;
        Batch batch = table.rows();
        table.clear();
        memory.resize((long) Long.BYTES * rightHashes.length);
        for (; batch != null; batch = right.next()) {
            int[] hashes = hash(batch, table.rightKeys(batch));
            for (int row = 0; row < batch.size(); row++) {
                int hash = hashes[batch.position(row)];
                rightHashes[(hash >>> 6) & mask] |= 1L << hash;
            }
            rightPartitions.addAll(batch, position -> hashes[position]);
        }
        right.close();
        boolean unused = rightPartitions.hasNext(); // Finishes the sort, which frees memory for the other input.
        while ((batch = left.next()) != null) {
            int[] hashes = hash(batch, table.leftKeys(batch, context));
            Batch kept = join.kind().emitsUnmatchedLeft()
                    ? batch
                    : batch.filter(
                            position -> (rightHashes[(hashes[position] >>> 6) & mask] & (1L << hashes[position])) != 0);
            leftPartitions.addAll(kept, position -> hashes[position]);
        }
        left.close();
        memory.release();
    }

    /** Returns the hash codes by position. Keys that match nothing are spread out, because there may be many of them. */
    private int[] hash(Batch batch, ColumnVector[] key) {
        int[] hashes = new int[batch.positions()];
        for (int row = 0; row < batch.size(); row++) {
            int position = batch.position(row);
            hashes[position] = table.isUnmatchable(key, position) ? unmatchableRows++ : table.hash(key, position);
        }
        return hashes;
    }

    /**
     * Opens the next pair of partitions. The last hash code of a right batch may have any number of further rows, and
     * each part of them that fits in memory needs a pass over the left partition. That code therefore gets a partition
     * of its own, so that no left row with another code is read repeatedly.
     */
    private Operator openNext() {
        while (leftPartitions.next(bound) != null) {
            context.cancellation().throwIfCancelled(); // The probe of an empty table may leave its rows unread.
        }
        long last = rightPartitions.nextBound();
        bound = bound < last - 1 ? last - 1 : last;
        BatchCursor rightRows = new BatchCursor(Operator.of(() -> rightPartitions.next(bound), () -> {}));
        table.load(rightRows);
        return new JoinProbe(join, Operator.of(() -> leftPartitions.next(bound), () -> {}), rightRows, table, context);
    }

    @Override
    public void close() {
        if (current != null) {
            current.close();
        }
        leftPartitions.close();
        rightPartitions.close();
        memory.release();
    }
}
