package org.tarndb.planner.exec.aggregate;

import java.util.Arrays;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.planner.vector.LongVector;

/** MIN and MAX for values represented as longs, without boxing. */
final class LongMinMaxAccumulator extends Accumulator {
    private final int sign;
    private long[] values = new long[0];
    private boolean[] present = new boolean[0];

    /** Creates an accumulator for MAX if {@code sign} is 1, or for MIN if it is -1. */
    LongMinMaxAccumulator(int sign) {
        this.sign = sign;
    }

    @Override
    void grow(int groups) {
        values = Arrays.copyOf(values, groups);
        present = Arrays.copyOf(present, groups);
    }

    @Override
    public void add(ColumnVector[] arguments, int position, int group) {
        if (arguments[0].isNull(position)) {
            return;
        }
        long value = ((LongVector) arguments[0]).values()[position];
        if (!present[group] || (sign > 0 ? value > values[group] : value < values[group])) {
            values[group] = value;
            present[group] = true;
        }
    }

    @Override
    public void writeResult(int group, ColumnVector destination, int position) {
        destination.set(position, present[group] ? values[group] : null);
    }
}
