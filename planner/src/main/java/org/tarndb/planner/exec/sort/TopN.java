package org.tarndb.planner.exec.sort;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.ColumnNames;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.type.SqlType;

/**
 * A node that combines ORDER BY and LIMIT, discarding rows as soon as they cannot be in the result.
 *
 * @param presorted see {@link Sort}
 * @param offset see {@link Limit}
 * @param fetch see {@link Limit}
 * @param withTies whether to also return rows that tie with the last row
 * @param withSkipped whether to also return the rows before the offset
 */
public record TopN(
        Plan input,
        List<SortKey> keys,
        int presorted,
        @Nullable CompiledExpr offset,
        CompiledExpr fetch,
        boolean withTies,
        boolean withSkipped,
        double estimatedRows)
        implements Plan.Unary, Plan.Blocking {

    public TopN {
        keys = List.copyOf(keys);
    }

    public static TopN of(
            Plan input,
            List<SortKey> keys,
            int presorted,
            @Nullable Expr offset,
            Expr fetch,
            boolean withTies,
            double estimatedRows) {
        return new TopN(
                input,
                keys,
                presorted,
                ExprCompiler.compileOptional(offset),
                ExprCompiler.compile(fetch),
                withTies,
                false,
                estimatedRows);
    }

    /** Returns a node that leaves it to its parent to apply the offset. */
    public TopN keepingSkipped() {
        return new TopN(input, keys, presorted, offset, fetch, withTies, true, estimatedRows);
    }

    @Override
    public String describe(ColumnNames names) {
        return "TopN " + names.of(fetch) + names.clause(" offset ", offset) + (withTies ? " with ties" : "") + " by "
                + SortKey.describe(keys, names) + Sort.describe(presorted);
    }

    @Override
    public Operator createOperator(ExecutionContext context) {
        long skipped = Limit.evaluateOffset(offset, context);
        long fetched = Limit.evaluateFetch(fetch, context);
        long needed = withTies ? Long.MAX_VALUE : Limit.saturatedAdd(skipped, fetched);
        Operator sorted = Sort.open(input, keys, presorted, needed, fetched < Long.MAX_VALUE, context);
        return withTies
                ? new TiesOperator(sorted, outputTypes(), keys, skipped, fetched)
                : new Limit.LimitOperator(sorted, withSkipped ? 0 : skipped, withSkipped ? needed : fetched);
    }

    /** The operator for FETCH ... WITH TIES. Its input must be sorted. */
    private static final class TiesOperator implements Operator {
        private final Operator input;

        private final RowComparator order;
        private long toSkip;
        private long remaining;
        private ColumnVector @Nullable [] last;
        private boolean done;

        TiesOperator(Operator input, List<SqlType> types, List<SortKey> keys, long offset, long fetch) {
            this.input = input;

            this.order = new RowComparator(keys, types);
            this.toSkip = offset;
            this.remaining = fetch;
            this.done = fetch == 0;
        }

        @Override
        public @Nullable Batch next() {
            while (!done) {
                Batch batch = input.next();
                if (batch == null) {
                    return null;
                }
                Batch kept = keep(batch);
                if (kept.size() > 0) {
                    return kept;
                }
            }
            return null;
        }

        private Batch keep(Batch batch) {
            int[] selection = new int[batch.size()];
            int count = 0;
            for (int row = 0; row < batch.size() && !done; row++) {
                int position = batch.position(row);
                if (toSkip > 0) {
                    toSkip--;
                } else if (remaining > 0) {
                    selection[count++] = position;
                    if (--remaining == 0) {
                        last = RowComparator.copy(batch.columns(), position);
                    }
                } else if (last != null && order.compare(last, 0, batch.columns(), position) == 0) {
                    selection[count++] = position;
                } else {
                    done = true;
                }
            }
            return batch.select(selection, count);
        }

        @Override
        public void close() {
            input.close();
        }
    }
}
