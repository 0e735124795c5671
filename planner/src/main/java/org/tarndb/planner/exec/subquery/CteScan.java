package org.tarndb.planner.exec.subquery;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.RowSpool;
import org.tarndb.planner.vector.Batch;
import org.tarndb.storage.type.SqlType;

/** A scan of a materialized common table expression. Its query runs once, and only as far as some scan has read. */
public record CteScan(SubPlan query) implements Plan {
    @Override
    public List<SqlType> outputTypes() {
        return query.outputTypes();
    }

    @Override
    public String describe() {
        return "CteScan " + query.name();
    }

    @Override
    public double estimatedRows() {
        return query.estimatedRows();
    }

    @Override
    public Operator createOperator(ExecutionContext context) {
        return new Operator() {
            private long nextRow;

            @Override
            public @Nullable Batch next() {
                context.cancellation().throwIfCancelled();
                Batch batch = spool(query, context).read(nextRow);
                nextRow += batch == null ? 0 : batch.size();
                return batch;
            }

            @Override
            public void close() {}
        };
    }

    /** Returns the rows of a query, opening it on first use. */
    static Spool spool(SubPlan query, ExecutionContext context) {
        return context.shared(query, Spool.class, () -> new Spool(query, context));
    }

    /** The rows that the query has produced so far. */
    static final class Spool {
        private static final int READERS = 2;
        private final Operator source;
        private final RowSpool rows;
        private boolean exhausted;

        Spool(Plan query, ExecutionContext context) {
            source = query.open(context);
            rows = new RowSpool(query.outputTypes(), context.memory(), READERS);
            context.onCloseShared(source::close);
            context.onCloseShared(rows::close);
        }

        @Nullable
        Batch read(long from) {
            if (from == rows.size() && !exhausted) {
                Batch batch = source.next();
                if (batch == null) {
                    exhausted = true;
                    source.close();
                } else {
                    rows.addAll(batch);
                }
            }
            return rows.read(from);
        }
    }
}
