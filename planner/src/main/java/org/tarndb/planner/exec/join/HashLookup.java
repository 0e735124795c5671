package org.tarndb.planner.exec.join;

import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.BatchBuilder;
import org.tarndb.planner.exec.BatchCursor;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;

/**
 * A temporary index for a correlated query. The node omits input rows whose key differs from some outer values, but may
 * return such rows too, so a filter must follow it. It keeps the order of the input.
 *
 * <p>The first run only reads the input. Later runs share a hash table, which holds the input as far as any of them has
 * needed it. Rows that do not fit in memory are read again by each run.
 *
 * @param input a plan that returns the same rows in the same order in each run
 * @param columns the key columns
 * @param values the value to find in each key column
 */
public record HashLookup(Plan input, List<Integer> columns, List<CompiledExpr> values, double estimatedRows)
        implements Plan.Unary {
    @Override
    public String describe() {
        return "HashLookup " + columns + " = " + values;
    }

    @Override
    public Operator createOperator(ExecutionContext context) {
        Index index = context.shared(this, Index.class, () -> new Index(this, context));
        ColumnVector[] key = index.runs++ == 0 ? null : key(index.table, context);
        return key == null ? input.open(context) : new Search(index, key);
    }

    /** Returns null if a value fails. The filter then raises the error, unless no row reaches the comparison. */
    private ColumnVector @Nullable [] key(JoinTable table, ExecutionContext context) {
        Batch row = Batch.of(new ColumnVector[0], 1);
        try {
            return table.leftKeys(row.withColumns(CompiledExpr.evaluateAll(values, row, context)));
        } catch (TarnException e) {
            if (!GroupJoin.isValueError(e)) {
                throw e;
            }
            return null;
        }
    }

    /** The state that the runs share. */
    private static final class Index {
        private final Plan input;
        private final ExecutionContext context;
        private final JoinTable table;
        private long runs;
        private @Nullable BatchCursor source;
        private boolean growing = true;
        private boolean complete;

        Index(HashLookup plan, ExecutionContext context) {
            List<HashJoin.Key> keys = IntStream.range(0, plan.columns.size())
                    .mapToObj(i -> new HashJoin.Key(i, plan.columns.get(i), false))
                    .toList();
            List<SqlType> types =
                    plan.values.stream().map(value -> value.source().type()).toList();
            this.input = plan.input;
            this.context = context;
            this.table = new JoinTable(new JoinSpec(JoinKind.INNER, types, input.outputTypes(), keys, null), context);
            table.keepOrder();
            context.onCloseShared(() -> {
                closeSource();
                table.clear();
            });
        }

        /** Adds the next input batch to the table. */
        void grow() {
            growing = false; // An error leaves the source in an unknown state.
            if (source == null) {
                source = new BatchCursor(input.open(context));
            }
            complete = !source.hasRow();
            growing = !complete && table.loadBatch(source);
            if (!growing) {
                closeSource();
            }
        }

        private void closeSource() {
            if (source != null) {
                source.close();
            }
        }
    }

    private static final class Search implements Operator {
        private final Index index;
        private final ColumnVector[] key;
        private final BatchBuilder output;
        private int batchRows = 1;
        private int lastMatch = JoinTable.NONE;

        /** The input rows that follow those in the table, or null until they are needed. */
        private @Nullable BatchCursor rest;

        Search(Index index, ColumnVector[] key) {
            this.index = index;
            this.key = key;
            this.output = new BatchBuilder(index.input.outputTypes());
        }

        @Override
        public @Nullable Batch next() {
            while (nextMatch() == JoinTable.NONE && index.growing) {
                index.grow();
            }
            ColumnVector[] stored = index.table.rows().columns();
            for (int row; output.size() < batchRows && (row = nextMatch()) != JoinTable.NONE; lastMatch = row) {
                output.add(stored, row);
            }
            batchRows = Math.min(4 * batchRows, Batch.CAPACITY);
            return !output.isEmpty() ? output.build() : index.complete ? null : readRest();
        }

        private int nextMatch() {
            return lastMatch == JoinTable.NONE ? index.table.first(key, 0) : index.table.next(lastMatch);
        }

        private @Nullable Batch readRest() {
            if (rest == null) {
                rest = new BatchCursor(index.input.open(index.context));
                for (int skip = index.table.rows().size(); skip > 0 && rest.hasRow(); skip--) {
                    rest.advance();
                }
            }
            return rest.next();
        }

        @Override
        public void close() {
            if (rest != null) {
                rest.close();
            }
        }
    }
}
