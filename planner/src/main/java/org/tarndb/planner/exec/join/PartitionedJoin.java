package org.tarndb.planner.exec.join;

import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.BatchCursor;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.sort.HashPartitions;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;

/**
 * A hash join whose right input exceeds memory. It partitions both inputs by hash code and joins each pair of
 * partitions. It does not own the inputs or the table.
 */
final class PartitionedJoin implements Operator {
    private final JoinSpec join;
    private final Operator left;
    private final Operator right;
    private final JoinTable table;
    private final ExecutionContext context;
    private final HashPartitions leftPartitions;
    private final HashPartitions rightPartitions;
    private @Nullable Operator current;
    private int unmatchableRows;
    /** Creates a join whose first right rows are already in {@code table}. */
    PartitionedJoin(JoinSpec join, Operator left, Operator right, JoinTable table, ExecutionContext context) {
        this.join = join;
        this.left = left;
        this.right = right;
        this.table = table;
        this.context = context;
        this.leftPartitions = new HashPartitions(join.leftTypes(), context);
        this.rightPartitions = new HashPartitions(join.rightTypes(), context);
    }

    @Override
    public @Nullable Batch next() {
        if (current == null) {
            current = open(partitionInputs());
        }
        Batch batch;
        while ((batch = current.next()) == null
                && (rightPartitions.hasNext() || (join.kind().emitsUnmatchedLeft() && leftPartitions.hasNext()))) {
            current.close();
            current = open(rightPartitions.nextBound());
        }
        return batch;
    }
    /** Reads both inputs and returns the bound of the first partition. */
    private long partitionInputs() {
        Batch batch = table.rows();
        table.clear();
        for (; batch != null; batch = right.next()) {
            add(rightPartitions, batch, table.rightKeys(batch));
        }
        right.close();
        long bound = rightPartitions.nextBound(); // Finishes the sort, which frees memory for the other input.
        while ((batch = left.next()) != null) {
            add(leftPartitions, batch, table.leftKeys(batch, context));
        }
        left.close();
        return bound;
    }
    /** Adds rows to their partitions. Keys that match nothing are spread out, because there may be many of them. */
    private void add(HashPartitions partitions, Batch batch, ColumnVector[] key) {
        partitions.addAll(
                batch, position -> table.isUnmatchable(key, position) ? unmatchableRows++ : table.hash(key, position));
    }

    private Operator open(long bound) {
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
    }
}
