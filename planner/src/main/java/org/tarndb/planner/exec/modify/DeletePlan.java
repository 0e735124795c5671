package org.tarndb.planner.exec.modify;

import java.util.List;
import org.tarndb.planner.exec.Explainer;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.statement.DmlPlan;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.planner.vector.Batch;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.StatementScope;

/** The plan for DELETE, which deletes the rows produced by a source plan. */
public final class DeletePlan implements DmlPlan {
    private final TableDef table;
    private final Plan source;
    private final List<SqlType> parameterTypes;

    /**
     * Creates the plan.
     *
     * @param source produces the key and the encoded row of each row to delete; duplicates are ignored
     */
    public DeletePlan(TableDef table, Plan source, List<SqlType> parameterTypes) {
        this.table = table;
        this.source = source;
        this.parameterTypes = List.copyOf(parameterTypes);
    }

    @Override
    public List<SqlType> parameterTypes() {
        return parameterTypes;
    }

    @Override
    public long run(StatementScope scope, StatementContext context) {
        long deleted = 0;
        try (Operator rows = source.open(context.execution(scope))) {
            for (Batch batch; (batch = rows.next()) != null; ) {
                context.cancellation().throwIfCancelled();
                for (int row = 0; row < batch.size(); row++) {
                    int position = batch.position(row);
                    boolean newlyDeleted = scope.rows()
                            .delete(table, UpdatePlan.bytes(batch, 0, position), UpdatePlan.bytes(batch, 1, position));
                    deleted += newlyDeleted ? 1 : 0;
                }
            }
        }
        return deleted;
    }

    @Override
    public Plan operators() {
        return source;
    }

    @Override
    public List<String> explain(Explainer explainer) {
        return explainer.format("Delete " + table.name(), source);
    }
}
