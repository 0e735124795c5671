package org.tarndb.planner.exec.modify;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.Project;
import org.tarndb.planner.exec.RowBuffer;
import org.tarndb.planner.exec.sort.Limit;
import org.tarndb.planner.exec.sort.Sort;
import org.tarndb.planner.exec.sort.TopN;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.BooleanVector;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.planner.vector.DoubleVector;
import org.tarndb.planner.vector.LongVector;
import org.tarndb.planner.vector.ObjectVector;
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
    public static LockRows above(Plan plan, int resultColumnCount, List<String> tables) {
        if (plan instanceof Limit limit) {
            return new LockRows(limit.input(), resultColumnCount, tables, limit.offset(), limit.fetch());
        }
        if (plan instanceof TopN top) {
            return new LockRows(
                    new Sort(top.input(), top.keys()), resultColumnCount, tables, top.offset(), top.fetch());
        }
        if (plan instanceof Project project) {
            LockRows below = above(project.input(), resultColumnCount, tables);
            return new LockRows(
                    new Project(below.input, project.expressions()),
                    resultColumnCount,
                    tables,
                    below.offset,
                    below.fetch);
        }
        return new LockRows(plan, resultColumnCount, tables, null, null);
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
        long toSkip = Limit.evaluateOffset(offset, context);
        long remaining = Limit.evaluateFetch(fetch, context);
        BufferedRows locked = new BufferedRows(columns, outputTypes(), context);
        context.setRowGoal(Limit.saturatedAdd(toSkip, remaining));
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

    /** A callback that acquires row locks. */
    @FunctionalInterface
    public interface RowLocker {
        /**
         * Locks a row that the query has read.
         *
         * @param table an index into the list of locked tables
         * @return false if the row must be skipped
         */
        boolean lock(int table, byte[] key, byte[] row);
    }

    /** A fully materialized query result. */
    private static final class BufferedRows implements Rows {
        private final List<ResultColumn> columns;
        private final RowBuffer rows;
        private int current = -1;

        BufferedRows(List<ResultColumn> columns, List<SqlType> types, ExecutionContext context) {
            this.columns = columns;
            this.rows = new RowBuffer(types, context.memory(), "LockRows");
        }

        /** Appends a row, dropping any columns beyond the result columns. */
        void add(Batch batch, int position) {
            rows.append(batch, position);
        }

        @Override
        public List<ResultColumn> columns() {
            return columns;
        }

        @Override
        public boolean next() {
            if (current < rows.size()) {
                current++;
            }
            return current < rows.size();
        }

        private ColumnVector vector(int column) {
            if (current < 0 || current >= rows.size()) {
                throw TarnException.internal("result is not positioned on a row");
            }
            return rows.vector(current, column);
        }

        private int position() {
            return RowBuffer.position(current);
        }

        @Override
        public boolean isNull(int column) {
            return vector(column).isNull(position());
        }

        @Override
        public boolean getBoolean(int column) {
            return ((BooleanVector) vector(column)).values()[position()];
        }

        @Override
        public long getLong(int column) {
            return ((LongVector) vector(column)).values()[position()];
        }

        @Override
        public double getDouble(int column) {
            return ((DoubleVector) vector(column)).values()[position()];
        }

        @Override
        public Object getObject(int column) {
            Object value = ((ObjectVector) vector(column)).values()[position()];
            if (value == null) {
                throw TarnException.internal("column " + column + " is unexpectedly null");
            }
            return value;
        }

        @Override
        public @Nullable Object get(int column) {
            return vector(column).get(position());
        }

        @Override
        public void close() {
            rows.close();
        }
    }
}
