package org.tarndb.planner.exec.setop;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.ColumnNames;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.KeySet;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.RowSpool;
import org.tarndb.planner.vector.Batch;
import org.tarndb.storage.type.SqlType;

/**
 * A node that evaluates WITH RECURSIVE. It emits the rows of the seed and then runs the step until an iteration
 * produces no rows. The step reads the previous iteration's rows through a {@link WorkTableScan}.
 *
 * @param distinct true for UNION, which discards rows that were already produced; false for UNION ALL
 */
public record RecursiveUnion(Plan seed, Plan step, WorkTableScan workTable, boolean distinct, double estimatedRows)
        implements Plan {

    @Override
    public List<Plan> inputs() {
        return List.of(seed, step);
    }

    @Override
    public List<SqlType> outputTypes() {
        return seed.outputTypes();
    }

    @Override
    public String describe(ColumnNames names) {
        return "RecursiveUnion" + (distinct ? "" : " ALL") + " " + workTable.name();
    }

    @Override
    public List<String> outputNames(ColumnNames names) {
        return workTable.outputNames(names);
    }

    @Override
    public Operator createOperator(ExecutionContext context) {
        return new RecursiveUnionOperator(this, context);
    }

    private static final class RecursiveUnionOperator implements Operator {

        private final RecursiveUnion plan;
        private final ExecutionContext context;
        private final @Nullable KeySet seen;
        private Operator iteration;
        private RowSpool collected;
        private @Nullable RowSpool workTable;

        RecursiveUnionOperator(RecursiveUnion plan, ExecutionContext context) {
            this.plan = plan;
            this.context = context;
            this.seen = plan.distinct() ? new KeySet(plan.outputTypes(), context) : null;
            this.collected = newBuffer();
            this.iteration = plan.seed().open(context);
        }

        private RowSpool newBuffer() {
            return new RowSpool(plan.outputTypes(), context.memory());
        }

        @Override
        public @Nullable Batch next() {
            if (workTable != null) {
                // Another reference to the same query may have run since the last call.
                context.setWorkTable(plan.workTable().workTableId(), workTable);
            }
            while (true) {
                context.cancellation().throwIfCancelled();
                Batch batch = iteration.next();
                if (batch == null) {
                    if (!startIteration()) {
                        return null;
                    }
                    continue;
                }
                Batch newRows = seen == null ? batch : batch.filter(position -> seen.add(batch.columns(), position));
                if (newRows.size() > 0) {
                    collected.addAll(newRows);
                    return newRows;
                }
            }
        }

        private boolean startIteration() {
            if (collected.size() == 0) {
                return false;
            }
            iteration.close();
            if (workTable != null) {
                workTable.close();
            }
            workTable = collected;
            collected = newBuffer();
            context.setWorkTable(plan.workTable().workTableId(), workTable);
            iteration = plan.step().open(context);
            return true;
        }

        @Override
        public void close() {
            iteration.close();
            collected.close();
            if (workTable != null) {
                workTable.close();
            }
            if (seen != null) {
                seen.close();
            }
        }
    }
}
