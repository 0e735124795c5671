package org.tarndb.planner.exec.sort;

import java.util.List;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.BatchBuilder;
import org.tarndb.planner.exec.BatchCursor;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.LongVector;
import org.tarndb.storage.type.SqlType;

/**
 * The overflow of a hash table. Rows are sorted by hash code and read back in partitions of about one batch, so no
 * partition needs to be split again. Rows with equal keys are in the same partition, in their original order. Not
 * thread-safe.
 */
public final class HashPartitions implements AutoCloseable {
    private final ExternalSort sort;
    private final BatchCursor sorted;

    public HashPartitions(List<SqlType> types, ExecutionContext context) {
        this.sort = new ExternalSort(BatchBuilder.withNumber(types), SortKey.grouping(List.of(types.size())), context);
        this.sorted = new BatchCursor(sort);
    }
    /** Adds rows. {@code hash} maps a vector position to the hash code of its key. */
    public void addAll(Batch rows, IntUnaryOperator hash) {
        LongVector hashes = new LongVector(rows.positions());
        for (int row = 0; row < rows.size(); row++) {
            hashes.values()[rows.position(row)] = hash.applyAsInt(rows.position(row));
        }
        sort.addAll(rows.withColumn(hashes));
    }
    /** Returns whether any rows are unread. No rows can be added afterward. */
    public boolean hasNext() {
        return sorted.hasRow();
    }
    /** Returns the largest hash code of the next partition, or {@code Long.MAX_VALUE} if no rows remain. */
    public long nextBound() {
        if (!hasNext()) {
            return Long.MAX_VALUE;
        }
        Batch batch = sorted.batch();
        return ((LongVector) batch.column(batch.columnCount() - 1)).values()[batch.position(batch.size() - 1)];
    }
    /** Returns unread rows with hash codes up to a bound, or null if there are none. */
    public @Nullable Batch next(long bound) {
        return sorted.nextUpTo(bound);
    }

    @Override
    public void close() {
        sort.close();
    }
}
