package org.tarndb.planner.exec.join;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.BatchBuilder;
import org.tarndb.planner.exec.BatchCursor;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.RuntimeFilter;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.type.SqlType;

/**
 * A correlated join. It binds each left row to a correlation variable and reruns the right input. Used for correlated
 * subqueries, LATERAL and index nested loop joins.
 *
 * @param kind INNER, LEFT, SEMI or ANTI
 */
public record Correlate(Plan left, Plan right, JoinKind kind, int correlationId, double estimatedRows) implements Plan {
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
    public String describe() {
        return "Correlate " + kind + " outer" + correlationId;
    }

    @Override
    public Operator createOperator(ExecutionContext context) {
        return new CorrelateOperator(this, context);
    }

    /** An operator that copies only the right rows, and gathers the left columns once for each output batch. */
    private static final class CorrelateOperator implements Operator, ExecutionContext.Binding {
        private static final int FIRST_BATCH_ROWS = 32;

        private final Correlate plan;
        private final ExecutionContext context;
        private final Operator left;
        private final long rightGoal;

        /** The right columns of the output rows. */
        private final BatchBuilder matches;

        /** The left position of each output row. The length is the batch size, which grows as batches fill. */
        private int[] sources;

        private Batch leftBatch = Batch.of(new ColumnVector[0], 0);
        private int nextLeftRow;
        private int leftPosition;
        private long rowNumber;
        private @Nullable BatchCursor right;
        private boolean matched;

        CorrelateOperator(Correlate plan, ExecutionContext context) {
            long goal = context.rowGoal();
            this.plan = plan;
            this.context = context;
            this.left = plan.left.open(context);
            this.rightGoal = plan.kind.outputsRight() ? goal : 1;
            this.matches = new BatchBuilder(plan.kind.outputsRight() ? plan.right.outputTypes() : List.of());
            this.sources = new int[goal < Batch.CAPACITY ? Math.max(1, (int) goal) : FIRST_BATCH_ROWS];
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
            // Another copy of this join may have run since the last call.
            context.bind(plan.correlationId, this);
            while (!isOutputReady()) {
                context.cancellation().throwIfCancelled();
                if (right != null) {
                    advance(right);
                } else if (nextLeftRow < leftBatch.size()) {
                    startRow();
                } else if (!matches.isEmpty()) {
                    break;
                } else if (!nextLeftBatch()) {
                    return null;
                }
            }
            return output();
        }

        private boolean isOutputReady() {
            return context.isOrderSensitive()
                    ? !matches.isEmpty()
                    : matches.size() == sources.length || matches.isFull();
        }

        private boolean nextLeftBatch() {
            Batch batch = left.next();
            if (batch != null) {
                leftBatch = batch;
                nextLeftRow = 0;
                context.bind(plan.correlationId, this);
            }
            return batch != null;
        }

        private void startRow() {
            rowNumber++;
            leftPosition = leftBatch.position(nextLeftRow++);
            matched = false;
            long outerGoal = context.rowGoal();
            context.setRowGoal(rightGoal);
            try {
                right = new BatchCursor(plan.right.open(context));
            } finally {
                context.setRowGoal(outerGoal);
            }
        }

        /** Adds the next match of the current left row, or finishes the row. */
        private void advance(BatchCursor rows) {
            boolean found = rows.hasRow();
            if (found && plan.kind.outputsRight()) {
                matched = true;
                sources[matches.size()] = leftPosition;
                matches.add(rows.batch().columns(), rows.position());
                rows.advance();
                return;
            }
            if (found ? plan.kind == JoinKind.SEMI : !matched && plan.kind.emitsUnmatchedLeft()) {
                sources[matches.size()] = leftPosition;
                matches.add(new Object[matches.columns().length]);
            }
            closeRight();
        }

        private Batch output() {
            Batch rows = matches.build();
            int leftColumns = leftBatch.columnCount();
            ColumnVector[] columns = new ColumnVector[leftColumns + rows.columnCount()];
            int inPlace = 0; // A chain of joins along keys need not copy the earlier columns again and again.
            while (inPlace < rows.size() && sources[inPlace] == inPlace) {
                inPlace++;
            }
            for (int i = 0; i < leftColumns; i++) {
                columns[i] = inPlace == rows.size()
                        ? leftBatch.column(i)
                        : leftBatch.column(i).gather(sources, rows);
            }
            System.arraycopy(rows.columns(), 0, columns, leftColumns, rows.columnCount());
            if (rows.size() == sources.length) {
                sources = new int[Math.min(2 * sources.length, Batch.CAPACITY)];
            }
            return rows.withColumns(columns);
        }

        private void closeRight() {
            if (right != null) {
                right.close();
                right = null;
            }
        }

        @Override
        public void offerFilter(int column, RuntimeFilter filter) {
            if (column < plan.left.outputTypes().size() && !context.isOrderSensitive()) {
                left.offerFilter(column, filter);
            }
        }

        @Override
        public void close() {
            closeRight();
            left.close();
        }
    }
}
