package org.tarndb.planner.exec.join;

import org.tarndb.planner.exec.RowBuffer;
import org.tarndb.planner.vector.Batch;

/** A strategy for finding the right rows that may match a left row. Right rows are identified by row number. */
interface CandidateRows extends AutoCloseable {
    int NONE = -1;

    /** Indexes the right rows. Called once, before any probe. */
    void build(RowBuffer right);

    /** Prepares to probe with the rows of a left batch. */
    void start(Batch left);

    /** Returns the first candidate for the left row at a batch position, or {@link #NONE}. */
    int first(int leftPosition);

    /** Returns the candidate that follows {@code candidate}, or {@link #NONE}. */
    int next(int leftPosition, int candidate);

    @Override
    void close();
}
