package org.tarndb.planner.exec.aggregate;

import java.util.Arrays;
import org.tarndb.planner.vector.BooleanVector;
import org.tarndb.planner.vector.ColumnVector;

/** EVERY and ANY. */
final class BooleanAccumulator extends Accumulator {
    private final boolean every;
    private boolean[] present = new boolean[0];
    /** Whether the group contains a value that determines the result: FALSE for EVERY, TRUE for ANY. */
    private boolean[] decided = new boolean[0];

    BooleanAccumulator(boolean every) {
        this.every = every;
    }

    @Override
    void grow(int groups) {
        present = Arrays.copyOf(present, groups);
        decided = Arrays.copyOf(decided, groups);
    }

    @Override
    public void add(ColumnVector[] arguments, int position, int group) {
        if (!arguments[0].isNull(position)) {
            present[group] = true;
            decided[group] |= ((BooleanVector) arguments[0]).values()[position] != every;
        }
    }

    @Override
    public void writeResult(int group, ColumnVector destination, int position) {
        destination.set(position, present[group] ? decided[group] != every : null);
    }
}
