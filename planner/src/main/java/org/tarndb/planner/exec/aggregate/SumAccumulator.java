package org.tarndb.planner.exec.aggregate;

import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.type.SqlType;

/** SUM and SUM0, which return NULL and 0 respectively for an empty group. */
final class SumAccumulator extends Accumulator {
    private final SumState state;
    private final SqlType type;
    private final boolean zeroIfEmpty;

    SumAccumulator(SumState state, SqlType type, boolean zeroIfEmpty) {
        this.state = state;
        this.type = type;
        this.zeroIfEmpty = zeroIfEmpty;
    }

    @Override
    void grow(int groups) {
        state.grow(groups);
    }

    @Override
    public void add(ColumnVector[] arguments, int position, int group) {
        if (!arguments[0].isNull(position)) {
            state.add(arguments[0], position, group);
        }
    }

    @Override
    public void writeResult(int group, ColumnVector destination, int position) {
        if (state.count(group) == 0 && !zeroIfEmpty) {
            destination.setNull(position);
        } else {
            NumericResult.set(state.sum(group), type, destination, position);
        }
    }
}
