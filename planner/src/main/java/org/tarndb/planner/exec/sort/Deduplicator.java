package org.tarndb.planner.exec.sort;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.KeyTable;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.memory.Reservation;

/**
 * A filter that passes the first row with each key. When its hash table is full, it defers the rows with unknown keys
 * until the input ends. Not thread-safe.
 */
public final class Deduplicator implements AutoCloseable {
    private final List<SqlType> types;
    private final int[] keyColumns;
    private final ExecutionContext context;
    private final Reservation memory;
    private final KeyTable seen;
    private @Nullable HashPartitions deferred;
    private long bound = Long.MIN_VALUE;

    public Deduplicator(List<SqlType> types, int[] keyColumns, ExecutionContext context) {
        this.types = types;
        this.keyColumns = keyColumns;
        this.context = context;
        this.memory = context.memory().newReservation();
        this.seen = new KeyTable(Arrays.stream(keyColumns).mapToObj(types::get).toList(), memory);
    }
    /** Returns the rows that are known to be the first with their key. There may be none. */
    public Batch filter(Batch batch) {
        context.cancellation().throwIfCancelled();
        ColumnVector[] keys = batch.project(keyColumns).columns();
        Batch first = batch.filter(position -> !memory.isExhausted() && seen.addIfAbsent(keys, position));
        if (memory.isExhausted()) {
            if (deferred == null) {
                deferred = new HashPartitions(types, context);
            }
            deferred.addAll(
                    batch.filter(position -> seen.find(keys, position) == KeyTable.ABSENT),
                    position -> seen.hash(keys, position));
        }
        return first;
    }
    /** Returns the next batch of distinct deferred rows, or null. Call only after the input has ended. */
    public @Nullable Batch nextDeferred() {
        while (deferred != null && deferred.hasNext()) {
            Batch batch = deferred.next(bound);
            if (batch == null) {
                seen.clear();
                memory.release();
                bound = deferred.nextBound();
                continue;
            }
            ColumnVector[] keys = batch.project(keyColumns).columns();
            Batch first = batch.filter(position -> seen.addIfAbsent(keys, position));
            if (first.size() > 0) {
                return first;
            }
        }
        return null;
    }

    @Override
    public void close() {
        if (deferred != null) {
            deferred.close();
        }
        seen.clear();
        memory.release();
    }
}
