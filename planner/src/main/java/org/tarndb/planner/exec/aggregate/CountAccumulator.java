package org.tarndb.planner.exec.aggregate;

import java.util.Arrays;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.planner.vector.LongVector;

/** COUNT: the number of rows in which no argument is NULL. */
final class CountAccumulator extends Accumulator {
    private long[] counts = new long[0];

    @Override
    void grow(int groups) {
        counts = Arrays.copyOf(counts, groups);
    }

    @Override
    public void add(ColumnVector[] arguments, int position, int group) {
        for (ColumnVector argument : arguments) {
            if (argument.isNull(position)) {
                return;
            }
        }
        counts[group]++;
    }

    @Override
    public void writeResult(int group, ColumnVector destination, int position) {
        ((LongVector) destination).values()[position] = counts[group];
    }
}
