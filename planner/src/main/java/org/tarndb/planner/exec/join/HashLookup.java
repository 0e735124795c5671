package org.tarndb.planner.exec.join;

import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.BatchBuilder;
import org.tarndb.planner.exec.BatchCursor;
import org.tarndb.planner.exec.ColumnNames;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.RowSpool;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;

/**
 * A temporary index for a correlated query. The node returns the input rows whose key equals the outer values. It may
 * also return other rows, so a filter must follow it. It keeps the order of the input.
 *
 * <p>The first run only reads the input. Later runs share a hash table, which holds the input as far as any of them has
 * needed it. Rows that do not fit in the table go to a spool, which each run scans. Running the input again to find them
 * would be wrong, because an operator that spills changes its order. The spool also takes over once a key cannot be
 * computed, so that only the filter decides which errors occur.
 *
 * @param input a plan that returns the same rows in each run
 * @param keys the key of an input row
 * @param values the value to find in each part of the key
 */
public record HashLookup(Plan input, List<CompiledExpr> keys, List<CompiledExpr> values, double estimatedRows)
        implements Plan.Unary {
    @Override
    public String describe(ColumnNames names) {
        return "HashLookup " + names.of(keys) + " = " + names.of(values);
    }

    @Override
    public Operator createOperator(ExecutionContext context) {
        Index index = context.shared(this, Index.class, () -> new Index(this, context));
        ColumnVector[] key = index.runs++ == 0 ? null : key(index.table, context);
        return key == null ? input.open(context) : new Search(index, key);
    }

    /** Returns null if evaluating a value fails. The filter then raises the error, unless no row reaches the comparison. */
    private ColumnVector @Nullable [] key(JoinTable table, ExecutionContext context) {
        Batch row = Batch.of(new ColumnVector[0], 1);
        try {
            return table.leftKeys(row.withColumns(CompiledExpr.evaluateAll(values, row, context)), context);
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
        private final List<CompiledExpr> keys;
        private final ExecutionContext context;
        private final JoinTable table;

        /** The input rows that follow those in the table. */
        private final RowSpool overflow;

        private long runs;
        private @Nullable BatchCursor source;
        private boolean tableFull;
        private boolean complete;

        /** The input's error, which every later run also gets if it needs more rows. */
        private @Nullable TarnException failure;

        Index(HashLookup plan, ExecutionContext context) {
            List<HashJoin.Key> parts = IntStream.range(0, plan.keys.size())
                    .mapToObj(i -> new HashJoin.Key(i, i, false))
                    .toList();
            this.input = plan.input;
            this.keys = plan.keys;
            this.context = context;
            this.table = new JoinTable(
                    new JoinSpec(JoinKind.INNER, typesOf(plan.values), typesOf(keys), parts, null),
                    input.outputTypes(),
                    context);
            this.overflow = new RowSpool(input.outputTypes(), context.memory());
            context.onCloseShared(() -> {
                closeSource();
                overflow.close();
                table.clear();
            });
        }

        /** Adds the next input batch to the table or, once that is full, to the overflow. */
        void grow() {
            if (failure != null) {
                throw failure;
            }
            try {
                if (source == null) {
                    source = new BatchCursor(input.open(context));
                }
                if (!source.hasRow()) {
                    complete = true;
                    closeSource();
                } else if (tableFull) {
                    overflow.addAll(Objects.requireNonNull(source.next()));
                } else {
                    ColumnVector[] key = keysOf(source.batch());
                    tableFull = key == null || !table.loadBatch(source, key);
                }
            } catch (TarnException e) {
                failure = e;
                throw e;
            }
        }

        private ColumnVector @Nullable [] keysOf(Batch batch) {
            try {
                return table.rightKeys(batch.withColumns(CompiledExpr.evaluateAll(keys, batch, context)));
            } catch (TarnException e) {
                if (!GroupJoin.isValueError(e)) {
                    throw e;
                }
                return null;
            }
        }

        private static List<SqlType> typesOf(List<CompiledExpr> expressions) {
            return expressions.stream().map(value -> value.source().type()).toList();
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
        private long nextOverflowRow;

        Search(Index index, ColumnVector[] key) {
            this.index = index;
            this.key = key;
            this.output = new BatchBuilder(index.input.outputTypes());
        }

        @Override
        public @Nullable Batch next() {
            while (nextMatch() == JoinTable.NONE && !index.complete && !index.tableFull) {
                index.grow();
            }
            ColumnVector[] stored = index.table.rows().columns();
            for (int row; output.size() < batchRows && (row = nextMatch()) != JoinTable.NONE; lastMatch = row) {
                output.add(stored, row);
            }
            batchRows = Math.min(4 * batchRows, Batch.CAPACITY);
            return output.isEmpty() ? readOverflow() : output.build();
        }

        private int nextMatch() {
            return lastMatch == JoinTable.NONE ? index.table.first(key, 0) : index.table.next(lastMatch);
        }

        private @Nullable Batch readOverflow() {
            index.context.cancellation().throwIfCancelled();
            if (nextOverflowRow == index.overflow.size() && !index.complete) {
                index.grow();
            }
            Batch batch = index.overflow.read(nextOverflowRow);
            nextOverflowRow += batch == null ? 0 : batch.size();
            return batch;
        }

        @Override
        public void close() {}
    }
}
