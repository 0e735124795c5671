package org.tarndb.planner.exec.join;

import org.tarndb.planner.exec.RowBuffer;
import org.tarndb.planner.vector.Batch;

/** The candidates of a nested loop join: every right row. */
final class AllCandidates implements CandidateRows {
    private int rightRows;

    @Override
    public void build(RowBuffer right) {
        rightRows = right.size();
    }

    @Override
    public void start(Batch left) {}

    @Override
    public int first(int leftPosition) {
        return next(leftPosition, NONE);
    }

    @Override
    public int next(int leftPosition, int candidate) {
        return candidate + 1 < rightRows ? candidate + 1 : NONE;
    }

    @Override
    public void close() {}
}
