package org.tarndb.planner.exec.aggregate;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** ANY_VALUE, which keeps the first non-NULL value, and SINGLE_VALUE, which rejects a second row. */
final class FirstValueAccumulator extends Accumulator {
    private final boolean requireSingleRow;
    private @Nullable Object[] values = new @Nullable Object[0];
    private boolean[] present = new boolean[0];

    FirstValueAccumulator(boolean requireSingleRow) {
        this.requireSingleRow = requireSingleRow;
    }

    @Override
    void grow(int groups) {
        values = Arrays.copyOf(values, groups);
        present = Arrays.copyOf(present, groups);
    }

    @Override
    public void add(ColumnVector[] arguments, int position, int group) {
        if (requireSingleRow && present[group]) {
            throw new TarnException(
                    ErrorCode.MORE_THAN_ONE_ROW, "more than one row returned by a subquery used as an expression");
        }
        Object value = arguments[0].get(position);
        if (!present[group] && (value != null || requireSingleRow)) {
            values[group] = value;
            present[group] = true;
        }
    }

    @Override
    public void writeResult(int group, ColumnVector destination, int position) {
        destination.set(position, values[group]);
    }
}
