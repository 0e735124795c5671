package org.tarndb.planner.exec.scan;

import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.vector.Batch;

/**
 * A filtered scan that is expected to satisfy a limit early, with a second plan in case it does not. The matches of
 * {@code created < ? ORDER BY id DESC}, for example, are all at the far end.
 *
 * @param maxRejected the number of rows after which the scan is abandoned if none has matched
 * @param input the plan that runs instead, which returns the same rows in the required order
 */
public record AdaptiveScan(TableScan scan, long maxRejected, Plan input) implements Plan.Unary {
    @Override
    public double estimatedRows() {
        return scan.estimatedRows();
    }

    @Override
    public String describe() {
        return scan.describe() + ", or after " + maxRejected + " rejected rows";
    }

    @Override
    public Operator createOperator(ExecutionContext context) {
        ScanOperator first = scan.createOperator(context);
        return new Operator() {
            private @Nullable Operator chosen;

            @Override
            public @Nullable Batch next() {
                if (chosen != null) {
                    return chosen.next();
                }
                Batch batch = first.next(maxRejected);
                if (batch == null || batch.size() > 0) {
                    chosen = first;
                    return batch;
                }
                first.close();
                chosen = input.open(context);
                return chosen.next();
            }

            @Override
            public void close() {
                (chosen == null ? first : chosen).close();
            }
        };
    }
}
