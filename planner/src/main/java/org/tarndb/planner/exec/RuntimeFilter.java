package org.tarndb.planner.exec;

import org.jspecify.annotations.Nullable;
import org.tarndb.planner.expr.ValueRange;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;

/**
 * A test on one column that an operator derives during execution, such as the threshold of a top-N sort. A scan can
 * apply it before it decodes other columns.
 */
@FunctionalInterface
public interface RuntimeFilter {
    /** Returns the rows that may affect the operator's result. */
    Batch apply(Batch rows, ColumnVector column);

    /** Returns a range that contains the value of every such row, or null. Only a column of longs can have one. */
    default @Nullable ValueRange range() {
        return null;
    }
}
