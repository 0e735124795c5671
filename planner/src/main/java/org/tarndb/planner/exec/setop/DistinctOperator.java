package org.tarndb.planner.exec.setop;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.KeyTable;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.vector.Batch;
import org.tarndb.storage.type.SqlType;

/** An operator that removes duplicate rows. */
final class DistinctOperator implements Operator {
    private final Operator input;
    private final KeyTable seen;
    private final ExecutionContext context;

    DistinctOperator(Operator input, List<SqlType> types, ExecutionContext context) {
        this.input = input;
        this.seen = KeyTable.of(KeyTable.comparisonTypes(types), context.memory(), "Distinct");
        this.context = context;
    }

    @Override
    public @Nullable Batch next() {
        Batch batch;
        while ((batch = input.next()) != null) {
            context.cancellation().throwIfCancelled();
            Batch newRows = seen.addAll(batch);
            if (newRows.size() > 0) {
                return newRows;
            }
        }
        return null;
    }

    @Override
    public void close() {
        input.close();
        seen.close();
    }
}
