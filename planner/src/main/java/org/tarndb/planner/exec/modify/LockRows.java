package org.tarndb.planner.exec.modify;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.Project;
import org.tarndb.planner.exec.sort.Limit;
import org.tarndb.planner.exec.sort.RowCount;
import org.tarndb.planner.exec.sort.Sort;
import org.tarndb.planner.exec.sort.TopN;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.vector.Batch;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;

/**
 * The root node of a locking read, which locks result rows one at a time.
 *
 * <p>This node applies OFFSET and FETCH itself. Only successfully locked rows count toward them, and rows past the
 * limit are not locked. It is executed by {@link #run}, which materializes the result, and cannot be opened.
 *
 * @param input a plan that outputs the result columns, then the encoded key and row of each locked table. Both are NULL
 *     if an outer join found no row.
 * @param resultColumnCount the number of result columns
 * @param tables a description of each locked table and its lock mode, for EXPLAIN
 * @param offset see {@link Limit}
 * @param fetch see {@link Limit}
 */
public record LockRows(
        Plan input,
        int resultColumnCount,
        List<String> tables,
        @Nullable CompiledExpr offset,
        @Nullable CompiledExpr fetch)
        implements Plan {
    public LockRows {
        tables = List.copyOf(tables);
    }

    /** Adds locking on top of a plan, moving the plan's OFFSET and FETCH into the new node. */
    public static LockRows above(Plan plan, int visible, List<String> tables) {
        if (plan instanceof Limit limit) {
            return new LockRows(limit.input(), visible, tables, limit.offset(), limit.fetch());
        }
        if (plan instanceof TopN top) {
            return new LockRows(new Sort(top.input(), top.keys()), visible, tables, top.offset(), top.fetch());
        }
        if (plan instanceof Project project) {
            LockRows below = above(project.input(), visible, tables);
            return new LockRows(
                    new Project(below.input, project.expressions()), visible, tables, below.offset, below.fetch);
        }
        return new LockRows(plan, visible, tables, null, null);
    }

    @Override
    public List<Plan> inputs() {
        return List.of(input);
    }

    @Override
    public List<SqlType> outputTypes() {
        return input.outputTypes().subList(0, resultColumnCount);
    }

    @Override
    public String describe() {
        return "LockRows " + String.join(", ", tables) + (fetch == null ? "" : " limit " + fetch)
                + (offset == null ? "" : " offset " + offset);
    }

    @Override
    public double estimatedRows() {
        return input.estimatedRows();
    }

    @Override
    public Operator open(ExecutionContext context) {
        throw TarnException.internal("LockRows must be executed with run()");
    }

    /**
     * Runs the input and returns the rows that were locked.
     *
     * @param columns the metadata of the result columns
     * @throws TarnException if evaluation or locking fails; OUT_OF_MEMORY if the result exceeds the memory budget
     */
    public Rows run(RowLocker locker, List<ResultColumn> columns, ExecutionContext context) {
        long toSkip = RowCount.evaluateOffset(offset, context);
        long remaining = RowCount.evaluateFetch(fetch, context);
        BufferedRows locked = new BufferedRows(columns, outputTypes(), context);
        context.setRowGoal(RowCount.saturatedAdd(toSkip, remaining));
        try (Operator rows = input.open(context)) {
            for (Batch batch; remaining > 0 && (batch = rows.next()) != null; ) {
                for (int i = 0; i < batch.size() && remaining > 0; i++) {
                    int position = batch.position(i);
                    context.cancellation().throwIfCancelled();
                    if (!lock(locker, batch, position)) {
                        continue;
                    }
                    if (toSkip > 0) {
                        toSkip--;
                    } else {
                        locked.add(batch, position);
                        remaining--;
                    }
                }
            }
        }
        return locked;
    }

    private boolean lock(RowLocker locker, Batch batch, int position) {
        for (int table = 0; table < tables.size(); table++) {
            Object key = batch.column(resultColumnCount + 2 * table).get(position);
            Object row = batch.column(resultColumnCount + 2 * table + 1).get(position);
            if (key != null && row != null && !locker.lock(table, (byte[]) key, (byte[]) row)) {
                return false;
            }
        }
        return true;
    }
}
