package org.tarndb.planner.exec;

import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.CastExpr;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.function.Function;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.BooleanVector;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.planner.vector.DoubleVector;
import org.tarndb.planner.vector.LongVector;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.SqlType;

/** A query result that streams rows from a plan. Not thread-safe. */
public final class PlanRows implements Rows {
    private final List<ResultColumn> columns;
    private final Cancellation cancellation;
    /** Cleared on close so that a caller who keeps the result does not keep its read snapshot in memory. */
    private @Nullable Operator operator;

    private @Nullable Batch batch;
    private int row;
    private int position;

    /** Opens a plan. {@code columns} must have one entry per output column. */
    public PlanRows(Plan plan, List<ResultColumn> columns, ExecutionContext context) {
        this(plan.open(context), columns, context.cancellation());
    }

    private PlanRows(Operator operator, List<ResultColumn> columns, Cancellation cancellation) {
        this.columns = columns;
        this.cancellation = cancellation;
        this.operator = operator;
    }

    /** Returns a result that evaluates session-dependent expressions only when their row is read, and others ahead. */
    public static PlanRows followingSession(Plan plan, List<ResultColumn> columns, ExecutionContext context) {
        context.setDeferred(expression -> followsSession(expression.source()));
        return onDemand(plan, columns, context);
    }

    /**
     * Returns whether an expression must be evaluated at fetch time. Conditions that read only the clock or time zone
     * are exempt, because filtering row by row is slow.
     */
    private static boolean followsSession(Expr expr) {
        return expr.type().equals(SqlType.BOOLEAN)
                ? Exprs.contains(
                        expr,
                        part -> part instanceof Call call && call.function().input() == Function.Input.SESSION)
                : Exprs.dependsOnSession(expr)
                        || Exprs.contains(
                                expr,
                                part -> part instanceof CastExpr cast
                                        && Casts.dependsOnStyle(cast.operand().type(), cast.type()));
    }

    /** Returns a result whose errors and side effects occur only when their row is read. That includes opening the plan. */
    public static PlanRows onDemand(Plan plan, List<ResultColumn> columns, ExecutionContext context) {
        context.setOnDemand(true);
        Operator deferred = new Operator() {
            private @Nullable Operator opened;

            @Override
            public @Nullable Batch next() {
                if (opened == null) {
                    opened = plan.open(context);
                }
                return opened.next();
            }

            @Override
            public void close() {
                if (opened != null) {
                    opened.close();
                }
            }
        };
        return new PlanRows(deferred, columns, context.cancellation());
    }

    /** Puts an operator above the root, unless the result is closed. */
    public void wrap(UnaryOperator<Operator> wrapper) {
        operator = operator == null ? null : wrapper.apply(operator);
    }

    @Override
    public List<ResultColumn> columns() {
        return columns;
    }

    @Override
    public boolean next() {
        Operator source = operator;
        if (source == null) {
            return false;
        }
        if (batch == null || ++row >= batch.size()) {
            cancellation.throwIfCancelled();
            batch = source.next();
            if (batch == null) {
                close();
                return false;
            }
            row = 0;
        }
        position = batch.position(row);
        return true;
    }

    @Override
    public boolean isNull(int column) {
        return vector(column).isNull(position);
    }

    @Override
    public boolean getBoolean(int column) {
        return ((BooleanVector) vector(column)).values()[position];
    }

    @Override
    public long getLong(int column) {
        return ((LongVector) vector(column)).values()[position];
    }

    @Override
    public double getDouble(int column) {
        return ((DoubleVector) vector(column)).values()[position];
    }

    @Override
    public Object getObject(int column) {
        Object value = get(column);
        if (value == null) {
            throw TarnException.internal("column " + column + " is unexpectedly null");
        }
        return value;
    }

    @Override
    public @Nullable Object get(int column) {
        return vector(column).get(position);
    }

    private ColumnVector vector(int column) {
        if (batch == null) {
            throw TarnException.internal("result is not positioned on a row");
        }
        return batch.column(column);
    }

    @Override
    public void close() {
        Operator source = operator;
        if (source != null) {
            operator = null;
            batch = null;
            source.close();
        }
    }
}
