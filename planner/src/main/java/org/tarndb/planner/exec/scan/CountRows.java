package org.tarndb.planner.exec.scan;

import java.util.List;
import org.tarndb.planner.exec.ColumnNames;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.planner.vector.LongVector;
import org.tarndb.storage.catalog.Catalog;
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
    public List<String> outputNames(ColumnNames names) {
        return List.of("COUNT(*)");
    }

    @Override
    public String describe(ColumnNames names) {
        return "CountRows " + table.name();
    }

    @Override
    public Operator createOperator(ExecutionContext context) {
        return new SingleBatchOperator(() -> {
            LongVector count = new LongVector(1);
            count.values()[0] = count(table, context);
            return Batch.of(new ColumnVector[] {count}, 1);
        });
    }

    private static long count(TableDef table, ExecutionContext context) {
        if (table.isPartitioned()) {
            Catalog catalog = context.view().catalog();
            List<Long> ids = catalog.partitions(table).ids();
            context.openPartitions(table, ids);
            return ids.stream()
                    .mapToLong(id -> count(catalog.requireTable(id), context))
                    .sum();
        }
        long rows = context.table(table).count();
        context.activity().onSequentialScan(table, 1, rows);
        return rows;
    }
}
