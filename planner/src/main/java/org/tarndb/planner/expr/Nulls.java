package org.tarndb.planner.expr;

import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;

final class Nulls {
    private Nulls() {}

    /** Sets each selected row of {@code to} to NULL if it is NULL in {@code from}. */
    static void copyNulls(Batch input, ColumnVector from, ColumnVector to) {
        if (!from.mayHaveNulls()) {
            return;
        }
        for (int row = 0; row < input.size(); row++) {
            int position = input.position(row);
            if (from.isNull(position)) {
                to.setNull(position);
            }
        }
    }

    /** Sets each selected row of {@code to} to NULL if either operand is NULL. */
    static void unionNulls(Batch input, ColumnVector a, ColumnVector b, ColumnVector to) {
        copyNulls(input, a, to);
        copyNulls(input, b, to);
    }
}
