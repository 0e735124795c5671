package org.tarndb.planner.exec.join;

import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.ColumnNames;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.vector.Batch;
import org.tarndb.storage.error.TarnException;

/**
 * A plan whose joins may fail for rows that an equivalent plan never reads. That plan takes over if a value causes an
 * error before the first batch.
 *
 * @param input a plan without effects, which completes its joins before it returns a row
 */
public record Retry(Plan input, Plan fallback) implements Plan.Unary {
    @Override
    public String describe(ColumnNames names) {
        return "Retry with the first plan on error";
    }

    @Override
    public Operator createOperator(ExecutionContext context) {
        return new Operator() {
            private @Nullable Operator rows;

            @Override
            public @Nullable Batch next() {
                if (rows == null) {
                    try {
                        rows = input.open(context);
                        return rows.next();
                    } catch (TarnException e) {
                        if (!GroupJoin.isValueError(e)) {
                            throw e;
                        }
                        close();
                        rows = fallback.open(context);
                    }
                }
                return rows.next();
            }

            @Override
            public void close() {
                if (rows != null) {
                    rows.close();
                }
            }
        };
    }
}
