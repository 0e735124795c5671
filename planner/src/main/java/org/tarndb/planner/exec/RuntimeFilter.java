package org.tarndb.planner.exec;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.expr.ValueRange;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;

/**
 * A test on one column that an operator derives during execution, such as the threshold of a top-N sort. A scan can
 * apply it before it decodes other columns. Thread-safe.
 */
@FunctionalInterface
public interface RuntimeFilter {
    /** Returns the rows that may affect the operator's result. */
    Batch apply(Batch rows, ColumnVector column);

    /** Returns a range that contains the value of every such row, or null. Only a column of longs can have one. */
    default @Nullable ValueRange range() {
        return null;
    }

    /** Returns a filter with the same range that rejects no single row. */
    default RuntimeFilter rangeOnly() {
        return new RuntimeFilter() {
            @Override
            public Batch apply(Batch rows, ColumnVector column) {
                return rows;
            }

            @Override
            public @Nullable ValueRange range() {
                return RuntimeFilter.this.range();
            }
        };
    }

    /** A filter that an operator has been offered for one of its columns. */
    record Offer(int column, RuntimeFilter filter) {
        /** Returns the rows that pass all filters. */
        public static Batch applyAll(List<Offer> offers, Batch batch) {
            Batch rows = batch;
            for (int i = 0; i < offers.size() && rows.size() > 0; i++) {
                rows = offers.get(i).filter.apply(rows, rows.column(offers.get(i).column));
            }
            return rows;
        }
    }
}
