package org.tarndb.planner.exec.aggregate;

import java.math.BigDecimal;
import java.math.RoundingMode;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/** AVG. A DECIMAL result is rounded to its scale, and an integer result is truncated as in integer division. */
final class AverageAccumulator extends Accumulator {
    private final SumState state;
    private final SqlType type;

    AverageAccumulator(SumState state, SqlType type) {
        this.state = state;
        this.type = type;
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
        long count = state.count(group);
        if (count == 0) {
            destination.setNull(position);
        } else if (type.kind().isApproximate()) {
            NumericResult.set(state.doubleSum(group) / count, type, destination, position);
        } else {
            RoundingMode mode = type.kind() == TypeKind.DECIMAL ? RoundingMode.HALF_UP : RoundingMode.DOWN;
            BigDecimal average = state.exactSum(group).divide(BigDecimal.valueOf(count), type.scale(), mode);
            NumericResult.set(average, type, destination, position);
        }
    }
}
