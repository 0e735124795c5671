package org.tarndb.planner.exec.modify;

import java.time.ZoneId;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Explainer;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.statement.DmlPlan;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.StatementScope;

/**
 * The plan for INSERT from a query. The source does not see the statement's own inserts, so it may read the target
 * table.
 */
public final class InsertPlan implements DmlPlan {
    private final RowAssembler assembler;
    private final Plan source;
    private final int[] targets;
    private final TableDefaults defaults;
    private final List<SqlType> parameterTypes;

    /**
     * @param source produces one column for each target
     * @param targets the distinct ordinals of the columns that the statement assigns
     * @param defaults the defaults of the remaining columns
     */
    public InsertPlan(
            RowAssembler assembler, Plan source, int[] targets, TableDefaults defaults, List<SqlType> parameterTypes) {
        this.assembler = assembler;
        this.source = source;
        this.targets = targets.clone();
        this.defaults = defaults;
        this.parameterTypes = List.copyOf(parameterTypes);
    }

    @Override
    public List<SqlType> parameterTypes() {
        return parameterTypes;
    }

    @Override
    public long run(StatementScope scope, StatementContext context) {
        ExecutionContext execution = context.execution(scope);
        long inserted = 0;
        try (Operator rows = source.open(execution)) {
            for (Batch batch; (batch = rows.next()) != null; ) {
                context.cancellation().throwIfCancelled();
                insert(batch, scope, execution);
                inserted += batch.size();
            }
        }
        return inserted;
    }

    private void insert(Batch batch, StatementScope scope, ExecutionContext execution) {
        List<SqlType> types = source.outputTypes();
        TableDefaults.BatchDefaults batchDefaults = defaults.evaluate(batch, execution);
        ZoneId zone = execution.session().zone();
        for (int row = 0; row < batch.size(); row++) {
            int position = batch.position(row);
            @Nullable Object[] values = batchDefaults.valuesAt(position);
            for (int i = 0; i < targets.length; i++) {
                ColumnVector column = batch.column(i);
                values[targets[i]] = assembler.assign(targets[i], column.get(position), types.get(i), zone);
            }
            scope.rows().insert(assembler.table(), assembler.encode(values));
        }
    }

    @Override
    public Plan operators() {
        return source;
    }

    @Override
    public List<String> explain(Explainer explainer) {
        return explainer.format("Insert " + assembler.table().name(), source);
    }
}
