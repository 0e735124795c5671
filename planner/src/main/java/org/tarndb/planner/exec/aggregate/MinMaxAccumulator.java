package org.tarndb.planner.exec.aggregate;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.ComparisonType;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.type.SqlType;

/** MIN and MAX for boxed values. */
final class MinMaxAccumulator extends Accumulator {
    private final ComparisonType commonType;
    private final int sign;
    private @Nullable Object[] values = new @Nullable Object[0];

    /** Creates an accumulator for MAX if {@code sign} is 1, or for MIN if it is -1. */
    MinMaxAccumulator(SqlType type, int sign) {
        this.commonType = ComparisonType.of(type, type);
        this.sign = sign;
    }

    @Override
    void grow(int groups) {
        values = Arrays.copyOf(values, groups);
    }

    @Override
    public void add(ColumnVector[] arguments, int position, int group) {
        Object value = arguments[0].get(position);
        Object best = values[group];
        if (value != null && (best == null || sign * Integer.signum(commonType.compare(value, best)) > 0)) {
            values[group] = value;
        }
    }

    @Override
    public void writeResult(int group, ColumnVector destination, int position) {
        destination.set(position, values[group]);
    }
}
