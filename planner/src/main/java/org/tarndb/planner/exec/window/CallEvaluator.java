package org.tarndb.planner.exec.window;

import org.tarndb.planner.vector.ColumnVector;

/** An evaluator for one window function call. It visits the rows of each partition in order, starting at 0. */
interface CallEvaluator {
    /** Writes the result for a row to a vector position. */
    void evaluate(int row, ColumnVector destination, int position);

    default void release() {}
}
