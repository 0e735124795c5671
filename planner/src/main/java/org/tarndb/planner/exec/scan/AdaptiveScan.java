package org.tarndb.planner.exec.scan;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.ColumnNames;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.vector.Batch;
import org.tarndb.storage.type.SqlType;

/**
 * A filtered scan that is expected to satisfy a limit early, with a second plan in case it does not. The matches of
 * {@code created < ? ORDER BY id DESC}, for example, are all at the far end.
 *
 * @param maxRejected the number of rows after which the scan is abandoned if none has matched
 * @param input the plan that runs instead, which returns the same rows in the required order
 */
public record AdaptiveScan(TableScan scan, long maxRejected, Plan input) implements Plan.Unary, Plan.Scan {
    @Override
    public @Nullable String alias() {
        return scan.alias();
    }

    @Override
    public double estimatedRows() {
        return scan.estimatedRows();
    }

    @Override
    public String relationName() {
        return scan.relationName();
    }

    @Override
    public String describe(ColumnNames names) {
        return scan.describe(names) + ", or after " + maxRejected + " rejected rows";
    }

    @Override
    public Operator createOperator(ExecutionContext context) {
        ScanOperator first = scan.createOperator(context);
        List<SqlType> actual = scan.outputTypes();
        List<SqlType> declared = outputTypes();
        return new Operator() {
            private boolean hasMatched;
            private @Nullable Operator fallback;

            @Override
            public @Nullable Batch next() {
                if (fallback != null) {
                    return fallback.next();
                }
                Batch batch = hasMatched ? first.next() : first.next(maxRejected);
                if (batch == null || hasMatched || batch.size() > 0) {
                    hasMatched = true;
                    return batch == null ? null : batch.asDeclared(actual, declared);
                }
                first.close();
                fallback = input.open(context);
                return fallback.next();
            }

            @Override
            public void close() {
                (fallback == null ? first : fallback).close();
            }
        };
    }
}
