package org.tarndb.planner.exec.join;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.BatchCursor;
import org.tarndb.planner.exec.ColumnNames;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.RowSpool;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.vector.Batch;
import org.tarndb.storage.error.ErrorCategory;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;

/**
 * A decorrelated hash join that computes groups or keys that can fail. An error may belong to a row for which the
 * correlated form would not compute them, so that form takes over for all left rows that have not been joined yet. The
 * right input is therefore read completely before the left one.
 *
 * @param join the join; without keys, it is a nested loop
 * @param leftKeys the values that the keys and the condition see after the left columns, for a semi or anti join
 * @param perRow the correlated form of the right input, for the left row in the correlation variable
 */
public record GroupJoin(HashJoin join, List<CompiledExpr> leftKeys, Plan perRow, int correlationId)
        implements Plan.Correlated {
    /** Returns whether the values of a row can cause an error, unlike a conflict, a lack of resources or a cancellation. */
    static boolean isValueError(TarnException error) {
        return !ErrorCategory.of(error).isOneOf(ErrorCategory.ENVIRONMENT, ErrorCategory.OBJECT_STATE);
    }

    @Override
    public List<Plan> inputs() {
        return List.of(join.left(), join.right(), perRow);
    }

    @Override
    public List<SqlType> outputTypes() {
        return join.outputTypes();
    }

    @Override
    public String describe(ColumnNames names) {
        return join.describe(joinNames(names)) + ", on error Correlate";
    }

    /** Returns the names that the keys and the condition of the join see. */
    public ColumnNames joinNames(ColumnNames names) {
        int width = join.left().outputTypes().size();
        List<String> row = new ArrayList<>(
                names.row().subList(0, width + join.right().outputTypes().size()));
        row.addAll(width, names.of(leftKeys));
        return names.withRow(row);
    }

    @Override
    public double estimatedRows() {
        return join.estimatedRows();
    }

    /** The remaining rows of an input that is already running. */
    private record Opened(Plan input, Operator rows) implements Plan.Unary {
        @Override
        public String describe(ColumnNames names) {
            return input.describe(names);
        }

        @Override
        public Operator createOperator(ExecutionContext context) {
            return rows;
        }
    }

    @Override
    public Operator createOperator(ExecutionContext context) {
        return new Operator() {
            private final BatchCursor left = new BatchCursor(join.left().open(context));
            private final RowSpool right = new RowSpool(join.right().outputTypes(), context.memory());
            private @Nullable Operator output;
            private boolean needsFallback;

            @Override
            public @Nullable Batch next() {
                if (output == null) {
                    output = start();
                }
                Batch batch = output.next();
                if (batch != null || !needsFallback) {
                    return batch;
                }
                needsFallback = false;
                output.close();
                output = new Correlate(new Opened(join.left(), left), perRow, join.kind(), correlationId, 0)
                        .createOperator(context);
                return output.next();
            }

            private Operator start() {
                try (Operator source = join.right().openForAllRows(context)) {
                    right.addAll(source);
                } catch (TarnException e) {
                    fallBack(e);
                    return Operator.of(() -> null, right::close);
                }
                List<SqlType> types = Lists.concat(
                        join.left().outputTypes(),
                        Lists.map(leftKeys, key -> key.source().type()));
                Operator rows = JoinOperator.open(
                        new JoinSpec(join.kind(), types, join.right().outputTypes(), join.keys(), join.condition()),
                        join.ordered(),
                        new Opened(join.left(), Operator.of(this::nextWithKeys, () -> {})),
                        () -> Operator.of(right.scan(context.cancellation())::next, right::close),
                        context);
                int width = outputTypes().size();
                return rows.map(batch -> batch.withColumns(Arrays.copyOf(batch.columns(), width)));
            }

            /** Ends the left input of the hash join before a batch for which a key fails. */
            private @Nullable Batch nextWithKeys() {
                if (needsFallback || !left.hasRow()) {
                    return null;
                }
                Batch batch = left.batch();
                try {
                    for (CompiledExpr key : leftKeys) {
                        batch = batch.withColumn(key.evaluate(batch, context));
                    }
                } catch (TarnException e) {
                    fallBack(e);
                    return null;
                }
                left.next();
                return batch;
            }

            private void fallBack(TarnException error) {
                if (!isValueError(error)) {
                    throw error;
                }
                needsFallback = true;
            }

            @Override
            public void close() {
                if (output != null) {
                    output.close();
                }
                left.close();
                right.close();
            }
        };
    }
}
