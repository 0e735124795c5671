package org.tarndb.planner.exec.sort;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.vector.Batch;
import org.tarndb.storage.type.SqlType;

/**
 * ORDER BY and LIMIT over an input that is nearly sorted by a distance. The node sorts only the first rows of that
 * input. The result may lack some of the nearest rows, but it is sorted and has as many rows as the exact one.
 *
 * @param nearlySorted a plan that contains a {@code NearestScan}, and that can be abandoned without any effect
 * @param exact the plan of the whole node, which runs instead if that scan is abandoned
 */
public record ApproximateTopN(
        Plan nearlySorted, List<SortKey> keys, @Nullable CompiledExpr offset, CompiledExpr fetch, Plan exact)
        implements Plan.Blocking {

    /** Thrown by a scan if its index cannot supply more rows, or if the exact plan would be faster. */
    public static final class Abandoned extends RuntimeException {
        private static final long serialVersionUID = 1;

        public Abandoned() {
            super(null, null, false, false);
        }
    }

    @Override
    public List<Plan> inputs() {
        return List.of(nearlySorted, exact);
    }

    @Override
    public List<SqlType> outputTypes() {
        return exact.outputTypes();
    }

    @Override
    public double estimatedRows() {
        return exact.estimatedRows();
    }

    @Override
    public String describe() {
        return "ApproximateTopN " + fetch + (offset == null ? "" : " offset " + offset) + " by " + keys
                + ", or else the second input";
    }

    @Override
    public Operator createOperator(ExecutionContext context) {
        long skipped = Limit.evaluateOffset(offset, context);
        long fetched = Limit.evaluateFetch(fetch, context);
        Operator input = keys.size() == 1
                ? nearlySorted.open(context)
                : Sort.open(nearlySorted, keys, 1, Limit.saturatedAdd(skipped, fetched), context);
        // The offset applies before the sort. Otherwise a late row would push a row of one page into the next as well.
        Operator page = new Limit.LimitOperator(input, skipped, fetched);
        return new Operator() {
            private Operator chosen = new ExternalSort(outputTypes(), keys, context).sort(page);

            @Override
            public @Nullable Batch next() {
                try {
                    return chosen.next();
                } catch (Abandoned e) {
                    // A sort reads all its input first, so no row has been returned.
                    chosen.close();
                    chosen = Operator.of(() -> null, () -> {});
                    chosen = exact.open(context);
                    return chosen.next();
                }
            }

            @Override
            public void close() {
                chosen.close();
            }
        };
    }
}
