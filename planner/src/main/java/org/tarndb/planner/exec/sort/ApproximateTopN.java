package org.tarndb.planner.exec.sort;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.ColumnNames;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.RowCodec;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.vector.Batch;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.memory.Reservation;

/**
 * ORDER BY and LIMIT over an input that is nearly sorted by a distance. The node sorts only the first rows of that
 * input. The result may lack some of the nearest rows, but it is sorted and has as many rows as the exact one.
 *
 * @param nearlySorted a plan that contains a {@code NearestScan}, and that can be abandoned without any effect
 * @param exact the plan for the exact rows up to the end of the page, which continues if that scan is abandoned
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
    public String describe(ColumnNames names) {
        return "ApproximateTopN " + names.of(fetch) + names.clause(" offset ", offset) + " by "
                + SortKey.describe(keys, names) + ", or else the second input";
    }

    @Override
    public Operator createOperator(ExecutionContext context) {
        long skipped = Limit.evaluateOffset(offset, context);
        long fetched = Limit.evaluateFetch(fetch, context);
        Operator input = keys.size() == 1
                ? nearlySorted.open(context)
                : Sort.open(nearlySorted, keys, 1, Limit.saturatedAdd(skipped, fetched), true, context);
        // The offset applies before the sort. Otherwise a late row would push a row of one page into the next as well.
        Operator page = new Limit.LimitOperator(new Completion(input, context), skipped, fetched);
        return new ExternalSort(outputTypes(), keys, context).sort(page);
    }

    /**
     * The rows of the search and, once it is abandoned, those of the exact plan that it has not returned. Every page is
     * thus a part of the same sequence.
     */
    private final class Completion implements Operator {
        private static final int BYTES_PER_ROW = 160;

        private final ExecutionContext context;
        private final Reservation memory;
        private final RowCodec codec = new RowCodec(outputTypes());
        private final MessageDigest sha256;

        /** How often the search has returned each row, by the row's digest. */
        private final Map<ByteBuffer, Integer> returned = new HashMap<>();

        private Operator input;
        private boolean isExact;

        Completion(Operator search, ExecutionContext context) {
            this.input = search;
            this.context = context;
            this.memory = context.memory().newReservation();
            try {
                this.sha256 = MessageDigest.getInstance("SHA-256");
            } catch (NoSuchAlgorithmException e) {
                throw new IllegalStateException("every JVM must support SHA-256", e);
            }
        }

        @Override
        public @Nullable Batch next() {
            if (isExact) {
                return input.next();
            }
            try {
                Batch batch = input.next();
                for (int row = 0; batch != null && row < batch.size(); row++) {
                    returned.merge(digest(batch, batch.position(row)), 1, Integer::sum);
                    memory.add(BYTES_PER_ROW);
                }
                return batch;
            } catch (Abandoned e) {
                input.close();
                isExact = true;
                input = exact.open(context).map(batch -> batch.filter(position -> isNew(batch, position)));
                return input.next();
            }
        }

        private boolean isNew(Batch batch, int position) {
            ByteBuffer row = digest(batch, position);
            return !returned.containsKey(row) || returned.merge(row, -1, Integer::sum) < 0;
        }

        private ByteBuffer digest(Batch batch, int position) {
            return ByteBuffer.wrap(sha256.digest(codec.encode(batch.columns(), position, 1)));
        }

        @Override
        public void close() {
            input.close();
            memory.release();
        }
    }
}
