package org.tarndb.planner.exec.join;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.BatchBuilder;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.RuntimeFilter;
import org.tarndb.planner.vector.Batch;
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

    private static final class CorrelateOperator implements Operator {
        private final Correlate plan;
        private final ExecutionContext context;
        private final Operator left;
        private final int leftColumns;
        private final int width;
        private final BatchBuilder output;
        private @Nullable Batch leftBatch;
        private int leftRow;
        private @Nullable Operator right;
        private @Nullable Batch rightBatch;
        private int rightRow;
        private boolean matched;

        CorrelateOperator(Correlate plan, ExecutionContext context) {
            this.plan = plan;
            this.context = context;
            this.left = plan.left().open(context);
            this.leftColumns = plan.left().outputTypes().size();
            this.width = plan.outputTypes().size();
            this.output = new BatchBuilder(plan.outputTypes());
        }

        @Override
        public @Nullable Batch next() {
            if (right != null && leftBatch != null) {
                // Another copy of this join may have run since the last call.
                context.bind(plan.correlationId(), leftBatch.row(leftRow));
            }
            while (!isOutputReady()) {
                context.cancellation().throwIfCancelled();
                if (right == null && !startRow()) {
                    break;
                }
                advance();
            }
            return output.isEmpty() ? null : output.build();
        }

        private boolean isOutputReady() {
            return context.isOrderSensitive() ? !output.isEmpty() : output.isFull();
        }

        /** Binds the next left row and opens the right input. Returns false if the left input is exhausted. */
        private boolean startRow() {
            while (leftBatch == null || leftRow >= leftBatch.size()) {
                leftBatch = left.next();
                leftRow = 0;
                if (leftBatch == null) {
                    return false;
                }
            }
            context.bind(plan.correlationId(), leftBatch.row(leftRow));
            right = plan.right().open(context);
            rightBatch = null;
            matched = false;
            return true;
        }

        /** Reads matches for the current left row until there are no more or the output batch is ready. */
        private void advance() {
            while (!isOutputReady()) {
                if (rightBatch == null || rightRow >= rightBatch.size()) {
                    rightBatch = right == null ? null : right.next();
                    rightRow = 0;
                    if (rightBatch == null) {
                        finishRow();
                        return;
                    }
                }
                matched = true;
                if (!plan.kind().outputsRight()) {
                    finishRow();
                    return;
                }
                addLeft();
                output.copyColumns(leftColumns, rightBatch.columns(), rightBatch.position(rightRow++));
                output.endRow();
            }
        }

        private void finishRow() {
            boolean emitLeft = switch (plan.kind()) {
                case LEFT, ANTI -> !matched;
                case SEMI -> matched;
                default -> false;
            };
            if (emitLeft) {
                addLeft();
                for (int i = leftColumns; i < width; i++) {
                    output.set(i, null);
                }
                output.endRow();
            }
            closeRight();
            leftRow++;
        }

        private void addLeft() {
            if (leftBatch != null) {
                output.copyColumns(0, leftBatch.columns(), leftBatch.position(leftRow));
            }
        }

        private void closeRight() {
            if (right != null) {
                right.close();
                right = null;
            }
        }

        @Override
        public void offerFilter(int column, RuntimeFilter filter) {
            if (column < leftColumns && !context.isOrderSensitive()) {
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
