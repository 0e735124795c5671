package org.tarndb.planner.analyzer.simple;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.modify.RowAssembler;
import org.tarndb.planner.exec.modify.TableDefaults;
import org.tarndb.planner.exec.statement.DmlPlan;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.StatementScope;

/** The plan for {@code INSERT ... VALUES}, which assembles rows directly instead of running operators. */
final class InsertRows implements DmlPlan {
    private static final Batch ONE_ROW = Batch.of(new ColumnVector[0], 1);
    /** The number of rows between cancellation checks. */
    private static final int CANCELLATION_CHECK_INTERVAL = 1024;

    private final RowAssembler assembler;
    private final List<Cell[]> rows;
    private final int[] targets;
    private final TableDefaults defaults;
    private final List<SqlType> parameterTypes;

    InsertRows(
            RowAssembler assembler,
            List<Cell[]> rows,
            int[] targets,
            TableDefaults defaults,
            List<SqlType> parameterTypes) {
        this.assembler = assembler;
        this.rows = List.copyOf(rows);
        this.targets = targets;
        this.defaults = defaults;
        this.parameterTypes = List.copyOf(parameterTypes);
    }

    @Override
    public List<SqlType> parameterTypes() {
        return parameterTypes;
    }

    @Override
    public long run(StatementScope scope, StatementContext context) {
        for (int i = 0; i < rows.size(); i++) {
            if (i % CANCELLATION_CHECK_INTERVAL == CANCELLATION_CHECK_INTERVAL - 1) {
                context.cancellation().throwIfCancelled();
            }
            scope.insert(assembler.table(), assembler.encode(values(rows.get(i), context)));
        }
        return rows.size();
    }

    private @Nullable Object[] values(Cell[] row, StatementContext context) {
        @Nullable Object[] values = defaults.evaluate(ONE_ROW, context).valuesAt(0);
        for (int i = 0; i < row.length; i++) {
            values[targets[i]] = row[i].value(context);
        }
        return values;
    }

    @Override
    public List<String> explain() {
        return List.of("Insert " + assembler.table().name(), "  Values (" + rows.size() + " rows)");
    }
}
