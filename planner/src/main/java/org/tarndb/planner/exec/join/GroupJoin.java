package org.tarndb.planner.exec.join;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.RowSpool;
import org.tarndb.planner.vector.Batch;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;

/**
 * A left join with a decorrelated aggregation that can fail. It computes all groups before it reads the left input. An
 * error may belong to a group that no left row uses, so the join then runs the correlated aggregation for each row.
 *
 * @param join the join with all groups; without keys, it is a nested loop
 * @param perRow the aggregation for the left row in the correlation variable, with the same columns as the groups
 */
public record GroupJoin(HashJoin join, Plan perRow, int correlationId) implements Plan {
    /** Returns whether the values of a row can cause an error. */
    static boolean isValueError(TarnException error) {
        return error.code().sqlState().matches("(0A|2[12]|3[89F]|42|54)...");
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
    public String describe() {
        return join.describe() + ", on error Correlate outer" + correlationId;
    }

    @Override
    public double estimatedRows() {
        return join.estimatedRows();
    }

    @Override
    public Operator createOperator(ExecutionContext context) {
        return new Operator() {
            private final RowSpool groups = new RowSpool(join.right().outputTypes(), context.memory());
            private @Nullable Operator output;

            @Override
            public @Nullable Batch next() {
                if (output == null) {
                    output = start();
                }
                return output.next();
            }

            private Operator start() {
                try (Operator source = join.right().open(context)) {
                    groups.addAll(source);
                } catch (TarnException e) {
                    if (!isValueError(e)) {
                        throw e;
                    }
                    return new Correlate(join.left(), perRow, JoinKind.LEFT, correlationId, estimatedRows())
                            .createOperator(context);
                }
                return JoinOperator.open(
                        JoinSpec.of(join.left(), join.right(), JoinKind.LEFT, join.keys(), join.condition()),
                        join.ordered(),
                        join.left(),
                        () -> Operator.of(groups.scan(context.cancellation())::next, groups::close),
                        context);
            }

            @Override
            public void close() {
                if (output != null) {
                    output.close();
                }
                groups.close();
            }
        };
    }
}
