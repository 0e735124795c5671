package org.tarndb.planner.exec;

import java.util.List;
import java.util.function.Supplier;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.vector.Batch;
import org.tarndb.txn.memory.Reservation;

/**
 * The memory for the values that an operator's expressions compute. Their size is unknown in advance, so the operator
 * starts with one row and evaluates more rows at a time while the values stay small. Not thread-safe.
 */
public final class ExpressionMemory {
    private static final int GROWTH = 16;

    private final ExecutionContext context;
    private final Reservation memory;
    private int maxRows;

    public ExpressionMemory(List<CompiledExpr> expressions, ExecutionContext context) {
        this.context = context;
        this.memory = context.memory().newReservation();
        this.maxRows = Lists.anyMatch(expressions, CompiledExpr::mayComputeLargeValues) ? 1 : Batch.CAPACITY;
    }
    /** Returns the number of rows to evaluate next. */
    int maxRows() {
        return maxRows;
    }
    /** Runs an evaluation of some rows, and accounts for its values until the next call or {@link #release}. */
    public <T> T track(int rows, Supplier<T> evaluation) {
        memory.release();
        Reservation outer = context.swapValueMemory(memory);
        try {
            T result = evaluation.get();
            long fitting = (long) Batch.MAX_BYTES * rows / Math.max(1, memory.bytes());
            maxRows = (int) Math.max(1, Math.min(fitting, Math.min(Batch.CAPACITY, maxRows * GROWTH)));
            return result;
        } finally {
            context.swapValueMemory(outer);
        }
    }
    /** Returns the rows for which a condition is TRUE. */
    public Batch filter(Batch batch, CompiledExpr condition) {
        int[] selection = new int[batch.positions()];
        if (!condition.mayComputeLargeValues()) {
            return batch.select(selection, condition.select(batch, context, selection));
        }
        int[] matches = new int[batch.positions()];
        int count = 0;
        for (int from = 0; from < batch.size(); ) {
            Batch slice = batch.slice(from, Math.min(maxRows, batch.size() - from));
            int found = track(slice.size(), () -> condition.select(slice, context, matches));
            System.arraycopy(matches, 0, selection, count, found);
            count += found;
            from += slice.size();
            context.cancellation().throwIfCancelled();
        }
        release();
        return batch.select(selection, count);
    }

    public void release() {
        memory.release();
    }
}
