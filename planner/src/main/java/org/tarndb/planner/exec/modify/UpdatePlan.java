package org.tarndb.planner.exec.modify;

import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.Explainer;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.statement.DmlPlan;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.planner.vector.Batch;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.StatementScope;

/** The plan for UPDATE, which updates the rows produced by a source plan. */
public final class UpdatePlan implements DmlPlan {
    private static final int KEY = 0;
    private static final int ROW = 1;
    private static final int FIRST_VALUE = 2;

    private final RowAssembler assembler;
    private final Plan source;
    private final int[] targets;
    private final List<SqlType> parameterTypes;

    /**
     * @param source produces the row key, the encoded row and the new value of each target; if a row occurs more than
     *     once, the first occurrence wins
     * @param targets the distinct ordinals of the assigned columns
     */
    public UpdatePlan(RowAssembler assembler, Plan source, int[] targets, List<SqlType> parameterTypes) {
        this.assembler = assembler;
        this.source = source;
        this.targets = targets.clone();
        this.parameterTypes = List.copyOf(parameterTypes);
    }

    @Override
    public List<SqlType> parameterTypes() {
        return parameterTypes;
    }

    @Override
    public long run(StatementScope scope, StatementContext context) {
        long updated = 0;
        try (Operator rows = source.open(context.execution(scope))) {
            for (Batch batch; (batch = rows.next()) != null; ) {
                context.cancellation().throwIfCancelled();
                for (int row = 0; row < batch.size(); row++) {
                    updated += update(
                            batch, batch.position(row), scope, context.session().zone());
                }
            }
        }
        return updated;
    }

    /** Updates one row. Returns 1, or 0 if the statement has already updated the row, which can happen with a join. */
    private int update(Batch batch, int position, StatementScope scope, ZoneId zone) {
        TableDef table = assembler.table();
        byte[] key = bytes(batch, KEY, position);
        byte[] oldRow = bytes(batch, ROW, position);
        @Nullable Object[] values = table.layout().decode(oldRow);
        for (int i = 0; i < targets.length; i++) {
            int column = FIRST_VALUE + i;
            values[targets[i]] = assembler.assign(
                    targets[i],
                    batch.column(column).get(position),
                    source.outputTypes().get(column),
                    zone);
        }
        return scope.rows().update(table, key, oldRow, assembler.encode(values)) ? 1 : 0;
    }

    static byte[] bytes(Batch batch, int column, int position) {
        return (byte[]) Objects.requireNonNull(batch.column(column).get(position), "missing row key or row data");
    }

    @Override
    public Plan operators() {
        return source;
    }

    @Override
    public List<String> explain(Explainer explainer) {
        return explainer.format("Update " + assembler.table().name(), source);
    }
}
