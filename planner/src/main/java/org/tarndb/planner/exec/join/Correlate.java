package org.tarndb.planner.exec.join;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.BatchBuilder;
import org.tarndb.planner.exec.BatchCursor;
import org.tarndb.planner.exec.ColumnNames;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Morsel;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.RuntimeFilter;
import org.tarndb.planner.exec.scan.AsOf;
import org.tarndb.planner.exec.scan.KeyLookup;
import org.tarndb.planner.exec.scan.LookupBatch;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.type.SqlType;

/**
 * A correlated join. It binds each left row to a correlation variable and reruns the right input. Used for correlated
 * subqueries, LATERAL and index nested loop joins.
 *
 * @param kind INNER, LEFT, SEMI or ANTI
 */
public record Correlate(Plan left, Plan right, JoinKind kind, int correlationId, double estimatedRows)
        implements Plan.Correlated {
    public Correlate {
        if (kind != JoinKind.INNER && kind != JoinKind.LEFT && kind != JoinKind.SEMI && kind != JoinKind.ANTI) {
            throw new IllegalArgumentException("unsupported correlated join type: " + kind);
        }
    }

    @Override
    public List<Plan> inputs() {
        return List.of(left, right);
    }

    @Override
    public List<SqlType> outputTypes() {
        return kind.outputTypes(left, right);
    }

    @Override
    public String describe(ColumnNames names) {
        return "Correlate " + kind;
    }

    @Override
    public Operator createOperator(ExecutionContext context) {
        return join(left.open(context), context);
    }

    private Operator join(Operator rows, ExecutionContext context) {
        if (right instanceof AsOf earlier && earlier.input() instanceof KeyLookup lookup && kind.outputsRight()) {
            return new LookupOperator(this, rows, lookup, context.at(earlier.point()));
        }
        return right instanceof KeyLookup lookup && kind.outputsRight()
                ? new LookupOperator(this, rows, lookup, context)
                : new RerunOperator(this, rows, context);
    }

    /** An operator that copies only the right rows, and gathers the left columns once for each output batch. */
    private abstract static class CorrelateOperator implements Operator, ExecutionContext.Binding {
        private static final int FIRST_BATCH_ROWS = 32;

        final Correlate plan;
        final ExecutionContext context;
        private final Operator left;

        /** The left position of each output row. The length is the batch size, which grows as batches fill. */
        private int[] sources;

        private Batch leftBatch = Batch.of(new ColumnVector[0], 0);
        private int nextLeftRow;
        private int leftPosition;
        private long rowNumber;

        /** The number of rows in the next output batch. */
        int size;

        CorrelateOperator(Correlate plan, Operator left, ExecutionContext context) {
            long goal = context.rowGoal();
            this.plan = plan;
            this.context = context;
            this.left = left;
            this.sources = new int[goal < Batch.CAPACITY ? Math.max(1, (int) goal) : FIRST_BATCH_ROWS];
        }

        /** Joins rows until the output is ready or the left batch ends. Returns their right columns. */
        abstract Batch match();

        /** Returns whether the current left row may have further matches. */
        boolean isInRow() {
            return false;
        }

        @Override
        public long rowNumber() {
            return rowNumber;
        }

        @Override
        public @Nullable Object value(int column) {
            return leftBatch.column(column).get(leftPosition);
        }

        @Override
        public @Nullable Batch next() {
            while (true) {
                if (!isInRow() && remainingRows() == 0) {
                    Batch batch = left.next();
                    if (batch == null) {
                        return null;
                    }
                    leftBatch = batch;
                    nextLeftRow = 0;
                    continue;
                }
                size = 0;
                Batch rows = context.withBinding(plan.correlationId, this, this::match);
                if (size > 0) {
                    return output(rows);
                }
            }
        }

        final int remainingRows() {
            return leftBatch.size() - nextLeftRow;
        }

        /** Returns the number of rows that the output can still take. */
        final int space() {
            return (context.isOrderSensitive() ? 1 : sources.length) - size;
        }

        /** Binds the variable to the next left row. Returns false at the end of the left batch. */
        final boolean nextRow() {
            if (remainingRows() == 0) {
                return false;
            }
            rowNumber++;
            leftPosition = leftBatch.position(nextLeftRow++);
            return true;
        }

        /** Adds an output row for the current left row. */
        final void emit() {
            sources[size++] = leftPosition;
        }

        private Batch output(Batch rows) {
            int leftColumns = leftBatch.columnCount();
            ColumnVector[] columns = Arrays.copyOf(leftBatch.columns(), leftColumns + rows.columnCount());
            int inPlace = 0; // A chain of joins along keys need not copy the earlier columns again and again.
            while (inPlace < rows.size() && sources[inPlace] == inPlace) {
                inPlace++;
            }
            for (int i = 0; inPlace < rows.size() && i < leftColumns; i++) {
                columns[i] = columns[i].gather(sources, rows);
            }
            System.arraycopy(rows.columns(), 0, columns, leftColumns, rows.columnCount());
            if (rows.size() == sources.length) {
                sources = new int[Math.min(2 * sources.length, Batch.CAPACITY)];
            }
            return rows.withColumns(columns);
        }

        @Override
        public void offerFilter(int column, RuntimeFilter filter) {
            if (column < plan.left.outputTypes().size() && !context.isOrderSensitive()) {
                left.offerFilter(column, filter);
            }
        }

        @Override
        public @Nullable List<Morsel> split(long rows) {
            return Morsel.above(left.split(rows), plan::join);
        }

        @Override
        public void close() {
            left.close();
        }
    }

    /** The operator for a key lookup, which has at most one row and thus needs no operator of its own. */
    private static final class LookupOperator extends CorrelateOperator {
        private final KeyLookup lookup;

        LookupOperator(Correlate plan, Operator left, KeyLookup lookup, ExecutionContext context) {
            super(plan, left, context);
            this.lookup = lookup;
        }

        @Override
        Batch match() {
            int capacity = Math.min(space(), remainingRows());
            LookupBatch matches = new LookupBatch(lookup, context, capacity);
            if (plan.right instanceof AsOf) { // It is usually joined to the current rows, in key order.
                matches.expectAscendingKeys();
            }
            while (size < capacity && !matches.isFull() && nextRow()) {
                context.cancellation().throwIfCancelled();
                if (matches.find(size) || plan.kind.emitsUnmatchedLeft()) {
                    emit();
                }
            }
            return matches.build(size);
        }
    }

    /** The operator that opens the right input for each left row. */
    private static final class RerunOperator extends CorrelateOperator {
        private final long rightGoal;

        /** The right columns of the output rows. */
        private final BatchBuilder matches;

        private @Nullable BatchCursor right;
        private boolean matched;

        RerunOperator(Correlate plan, Operator left, ExecutionContext context) {
            super(plan, left, context);
            this.rightGoal = plan.kind.outputsRight() ? context.rowGoal() : 1;
            this.matches = new BatchBuilder(plan.kind.outputsRight() ? plan.right.outputTypes() : List.of());
        }

        @Override
        boolean isInRow() {
            return right != null;
        }

        @Override
        Batch match() {
            while (space() > 0 && !matches.isFull() && (right != null || nextRow())) {
                context.cancellation().throwIfCancelled();
                advance(right != null ? right : openRight());
            }
            return matches.build();
        }

        private BatchCursor openRight() {
            matched = false;
            right = new BatchCursor(plan.right.openFor(rightGoal, context));
            return right;
        }

        /** Adds the next match of the current left row, or finishes the row. */
        private void advance(BatchCursor rows) {
            boolean found = rows.hasRow();
            if (found && plan.kind.outputsRight()) {
                matched = true;
                emit();
                matches.add(rows.batch().columns(), rows.position());
                rows.advance();
                return;
            }
            if (found ? plan.kind == JoinKind.SEMI : !matched && plan.kind.emitsUnmatchedLeft()) {
                emit();
                matches.add(new Object[matches.columns().length]);
            }
            closeRight();
        }

        private void closeRight() {
            if (right != null) {
                right.close();
                right = null;
            }
        }

        @Override
        public void close() {
            closeRight();
            super.close();
        }
    }
}
