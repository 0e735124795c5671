package org.tarndb.planner.analyzer.locking;

import java.util.ArrayList;
import java.util.List;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.exec.Explainer;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.modify.LockRows;
import org.tarndb.planner.exec.statement.LockingPlan;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.StatementScope;
import org.tarndb.txn.lock.LockWait;

/**
 * The plan for a query with FOR UPDATE or FOR SHARE.
 *
 * <p>Rows are locked one at a time, before they count toward the row limit. A query with LIMIT 1 therefore locks one
 * row, and concurrent queries with SKIP LOCKED get different rows.
 */
public record LockRowsPlan(
        LockRows rows, List<LockedTable> tables, List<ResultColumn> columns, List<SqlType> parameterTypes)
        implements LockingPlan {
    public LockRowsPlan {
        tables = List.copyOf(tables);
        columns = List.copyOf(columns);
        parameterTypes = List.copyOf(parameterTypes);
    }

    /**
     * Creates the plan.
     *
     * @param input produces the result columns, followed by the key and the encoded row of each locked table
     * @param columns the result columns
     * @param parameterTypes the parameter types of {@code input}; parameters of WAIT clauses are added to them
     */
    public static LockRowsPlan of(
            Plan input, List<LockedTable> tables, List<ResultColumn> columns, List<SqlType> parameterTypes) {
        List<SqlType> types = new ArrayList<>(parameterTypes);
        for (LockedTable table : tables) {
            int parameter = table.waitPolicy().parameter();
            while (parameter >= types.size()) {
                types.add(SqlType.VARCHAR);
            }
            if (parameter >= 0) {
                types.set(parameter, SqlType.DOUBLE);
            }
        }
        List<String> descriptions = tables.stream().map(LockedTable::describe).toList();
        return new LockRowsPlan(LockRows.above(input, columns.size(), descriptions), tables, columns, types);
    }

    @Override
    public Rows open(StatementScope scope, StatementContext context) {
        LockWait[] waits = tables.stream()
                .map(table -> table.waitPolicy().resolve(context.parameters()))
                .toArray(LockWait[]::new);
        return rows.run(
                (table, key, row) -> scope.rows()
                        .lockRow(
                                tables.get(table).table(),
                                key,
                                row,
                                tables.get(table).mode(),
                                waits[table]),
                columns,
                context.execution(scope.view()));
    }

    @Override
    public Plan operators() {
        return rows;
    }

    @Override
    public List<String> explain() {
        return Explainer.explain(rows);
    }
}
