package org.tarndb.planner.exec.scan;

import java.util.List;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.planner.vector.LongVector;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.type.SqlType;

/** A node that computes {@code count(*)} for a whole table from the entry counts in its B+tree, without a scan. */
public record CountRows(TableDef table) implements Plan {
    @Override
    public double estimatedRows() {
        return 1;
    }

    @Override
    public List<SqlType> outputTypes() {
        return List.of(SqlType.BIGINT);
    }

    @Override
    public String describe() {
        return "CountRows " + table.name();
    }

    @Override
    public Operator createOperator(ExecutionContext context) {
        return new SingleBatchOperator(() -> {
            LongVector count = new LongVector(1);
            count.values()[0] = context.table(table).count();
            context.activity().onSequentialScan(table, 1, count.values()[0]);
            return Batch.of(new ColumnVector[] {count}, 1);
        });
    }
}
