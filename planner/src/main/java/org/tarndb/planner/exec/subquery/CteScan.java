package org.tarndb.planner.exec.subquery;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.ColumnNames;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.RowSpool;
import org.tarndb.planner.vector.Batch;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;

/** A scan of a materialized common table expression. Its query runs once, and only as far as some scan has read. */
public record CteScan(
        SubPlan query, List<String> columns, @Nullable String alias) implements Plan.Scan {
    @Override
    public List<SqlType> outputTypes() {
        return query.outputTypes();
    }

    @Override
    public String relationName() {
        return query.name();
    }

    @Override
    public String describe(ColumnNames names) {
        return "CteScan " + names.relation(query.name());
    }

    @Override
    public List<String> outputNames(ColumnNames names) {
        return names.ofTable(query.name(), columns, outputTypes().size());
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

    /** Returns the rows that all scans of a query share. */
    static Spool spool(SubPlan query, ExecutionContext context) {
        return context.shared(query, Spool.class, () -> new Spool(query, context));
    }

    /** A node that discards the rows of correlated tables whenever the query that declares them starts. */
    public record Scope(Plan input, List<SubPlan> tables) implements Plan.Unary {
        @Override
        public String describe(ColumnNames names) {
            return "CteScope " + tables.stream().map(SubPlan::name).toList();
        }

        @Override
        public Operator createOperator(ExecutionContext context) {
            tables.forEach(table -> spool(table, context).discard());
            return input.open(context);
        }
    }

    /** The rows that the query has produced so far. */
    static final class Spool {
        private static final int READERS = 2;

        private final Plan query;
        private final ExecutionContext context;
        /** Null unless the query is running. */
        private @Nullable Operator source;
        /** Null until the query starts. */
        private @Nullable RowSpool rows;
        /** The query's error, which every later reader also gets. */
        private @Nullable TarnException failure;

        Spool(Plan query, ExecutionContext context) {
            this.query = query;
            this.context = context;
            context.onCloseShared(this::discard);
        }

        /** Opens the query unless that has been done. */
        private RowSpool start() {
            if (failure != null) {
                throw failure;
            }
            if (rows == null) {
                source = query.open(context);
                rows = new RowSpool(query.outputTypes(), context.memory(), READERS);
            }
            return rows;
        }

        /** Runs the query to its end. */
        void finish() {
            for (RowSpool stored = start(); source != null; ) {
                read(stored.size());
            }
        }

        @Nullable
        Batch read(long from) {
            try {
                return fetch(from);
            } catch (TarnException e) {
                failure = e;
                throw e;
            }
        }

        private @Nullable Batch fetch(long from) {
            RowSpool stored = start();
            if (from == stored.size() && source != null) {
                Batch batch = source.next();
                if (batch == null) {
                    closeSource();
                } else {
                    stored.addAll(batch);
                }
            }
            return stored.read(from);
        }

        private void closeSource() {
            if (source != null) {
                source.close();
                source = null;
            }
        }

        private void discard() {
            failure = null;
            closeSource();
            if (rows != null) {
                rows.close();
                rows = null;
            }
        }
    }
}
