package org.tarndb.planner.exec;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.collect.Lists;
import org.tarndb.storage.type.SqlType;

/** A node of a physical plan. Plans are immutable, so any number of threads can execute one concurrently. */
public interface Plan {
    /** Returns the child nodes. The default is for leaves. */
    default List<Plan> inputs() {
        return List.of();
    }

    List<SqlType> outputTypes();

    /** Returns this node's line in EXPLAIN output, without the row estimate. */
    String describe(ColumnNames names);

    /** Returns the names of the output columns for EXPLAIN. The default is for a node that passes on its first ones. */
    default List<String> outputNames(ColumnNames names) {
        return names.columns(Lists.range(outputTypes().size()));
    }

    double estimatedRows();

    /** Returns whether a table has changed its size eightfold, and is or was so large that the plan matters. */
    static boolean isOutgrown(long plannedRows, long rows) {
        long larger = Math.max(rows, plannedRows);
        return larger > 256 && larger / 8 > Math.min(rows, plannedRows);
    }

    /** Starts executing this node. The caller must close the operator, even after an error. */
    default Operator open(ExecutionContext context) {
        if (context.isOnDemand() && this instanceof Blocking) {
            context.setOnDemand(false);
            try {
                return open(context);
            } finally {
                context.setOnDemand(true);
            }
        }
        Profile profile = context.profile();
        Operator operator = profile == null ? createOperator(context) : profile.open(this, context);
        Parallelism parallelism = context.parallelism();
        long morselRows = parallelism == null ? 0 : parallelism.morselRows(this, context);
        return parallelism == null || morselRows == 0
                ? operator
                : new Gather(this, operator, morselRows, parallelism, context);
    }

    /** Opens this node for a reader that needs all of its rows, whatever limit that reader has itself. */
    default Operator openForAllRows(ExecutionContext context) {
        boolean wasDrained = context.isDrained();
        context.setDrained(true);
        try {
            return openFor(Long.MAX_VALUE, context);
        } finally {
            context.setDrained(wasDrained);
        }
    }

    /** Opens this node with a {@linkplain ExecutionContext#rowGoal row goal}. */
    default Operator openFor(long rows, ExecutionContext context) {
        long goal = context.rowGoal();
        context.setRowGoal(rows);
        try {
            return open(context);
        } finally {
            context.setRowGoal(goal);
        }
    }

    /** Opens this node for a reader that may stop after an unknown number of rows. */
    default Operator openForFirstRows(ExecutionContext context) {
        // Any finite goal tells the scans that the reader may stop early.
        return openFor(Math.min(context.rowGoal(), Long.MAX_VALUE - 1), context);
    }

    /** Implements {@link #open}, which callers use so that EXPLAIN ANALYZE sees every node. */
    Operator createOperator(ExecutionContext context);

    /** A node that reads its input in bulk, however few of its own rows are needed. */
    interface Blocking extends Plan {}

    /** A node that reads a named relation. EXPLAIN shows its alias if another node reads the same relation. */
    interface Scan extends Plan {
        String relationName();

        default @Nullable String alias() {
            return null;
        }
    }

    /** A join whose further inputs read the current row of the first. */
    interface Correlated extends Plan {
        int correlationId();
    }

    /** A node that returns every row of its inputs, which have the same column types. */
    interface Union extends Plan {

        @Override
        default List<SqlType> outputTypes() {
            return inputs().get(0).outputTypes();
        }

        @Override
        default double estimatedRows() {
            return inputs().stream().mapToDouble(Plan::estimatedRows).sum();
        }
    }

    /** A node with one input. By default it has the input's columns and number of rows. */
    interface Unary extends Plan {
        Plan input();

        @Override
        default List<Plan> inputs() {
            return List.of(input());
        }

        @Override
        default List<SqlType> outputTypes() {
            return input().outputTypes();
        }

        @Override
        default double estimatedRows() {
            return input().estimatedRows();
        }
    }
}
