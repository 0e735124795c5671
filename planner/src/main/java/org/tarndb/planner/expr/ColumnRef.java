package org.tarndb.planner.expr;

import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.type.SqlType;

/** A reference to an input column by its zero-based index. */
public record ColumnRef(int index, SqlType type, boolean nullable) implements Expr {
    /** Omits the type, which is expensive to hash. */
    @Override
    public int hashCode() {
        return index;
    }

    @Override
    public String toString() {
        return "$" + index;
    }

    static final class ColumnEvaluator extends CompiledExpr {
        private final int index;

        ColumnEvaluator(ColumnRef column) {
            super(column);
            this.index = column.index();
        }

        @Override
        public ColumnVector evaluate(Batch input, EvaluationContext context) {
            return input.column(index);
        }

        @Override
        @Nullable
        Object scalar(@Nullable Object[] row, EvaluationContext context) {
            return row[index];
        }
    }
}
