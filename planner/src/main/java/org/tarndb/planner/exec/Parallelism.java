package org.tarndb.planner.exec;

import org.tarndb.storage.env.WorkerPool;

/** The workers of an execution, and the choice of the plan nodes that use them. */
public interface Parallelism {
    WorkerPool pool();

    /** Returns the number of workers that one node may use. It must not affect {@link #morselRows}. */
    int maxWorkers();

    /** Returns the number of rows that each morsel of a node reads from its table, or 0 if it is not to be split. */
    long morselRows(Plan plan, ExecutionContext context);

    /** Returns whether an input of a union may be opened ahead of its turn and split. */
    boolean canSplitInput(Plan input, ExecutionContext context);
}
