package org.tarndb.planner.exec;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.txn.memory.QueryMemory;
import org.tarndb.txn.memory.Reservation;

/** An evaluation context that can charge computed values to the memory pool. Not thread-safe. */
public interface PooledContext extends EvaluationContext {
    /** Returns the memory and temporary files of the statement. */
    QueryMemory memory();

    /** Sets the reservation for computed values and returns the previous one. */
    @Nullable
    Reservation swapValueMemory(@Nullable Reservation reservation);

    @Override
    default <T> T bounded(Function<EvaluationContext, T> evaluation) {
        Reservation own = memory().newReservation();
        Reservation outer = swapValueMemory(own);
        if (outer != null) {
            swapValueMemory(outer); // The caller accounts for the result too.
        }
        try {
            return evaluation.apply(this);
        } finally {
            own.release();
            swapValueMemory(outer);
        }
    }
}
