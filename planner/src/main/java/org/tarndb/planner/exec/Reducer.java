package org.tarndb.planner.exec;

import org.jspecify.annotations.Nullable;
import org.tarndb.planner.vector.Batch;

/** A reader of an operator that can accept a summary of some rows, which a worker computes, instead of the rows. */
@FunctionalInterface
public interface Reducer {
    /** Returns an empty summary for a worker, or null if the reader now wants rows. Called by the reader's thread. */
    @Nullable
    Summary newSummary(ExecutionContext worker);

    /** The summary of consecutive rows. Its memory belongs to the worker's context. */
    interface Summary {
        /** Adds rows, and returns the size of the summary in bytes. */
        long add(Batch rows);

        /**
         * Passes the summary to the reader, which has seen all earlier rows and no later one. Called by its thread.
         *
         * @return false if the reader needs the rows after all
         */
        boolean merge();
    }
}
