package org.tarndb.planner.exec.modify;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.CastExpr;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.expr.DomainCheck;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.expr.ParameterRef;
import org.tarndb.planner.expr.Subquery;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.storage.catalog.Volatility;

/** An expression compiled for one row at a time. Immutable and thread-safe. */
public final class RowExpr {
    public static final RowExpr TRUE = new RowExpr(Literal.TRUE);

    /** The values that column references read. */
    @FunctionalInterface
    public interface Input {
        @Nullable
        Object get(int column);
    }

    private final Expr source;
    private final List<ColumnRef> columns = new ArrayList<>(0);
    private final CompiledExpr compiled;

    /** Whether PostgreSQL would compute the value while planning, given the parameters. */
    private final boolean isConstant;

    private final boolean isVolatile;

    public RowExpr(Expr source) {
        this.source = source;
        this.isVolatile = Exprs.isVolatile(source);
        this.isConstant = !isVolatile
                && !Exprs.contains(
                        source,
                        node -> node instanceof ColumnRef
                                || node instanceof Subquery
                                || node instanceof DomainCheck
                                || (node instanceof Call call && call.function().volatility() != Volatility.IMMUTABLE));
        this.compiled = ExprCompiler.compile(Exprs.replaceColumns(source, column -> {
            columns.add(column);
            return new ColumnRef(columns.size() - 1, column.type(), column.nullable());
        }));
    }

    public Expr source() {
        return source;
    }

    boolean isConstant() {
        return isConstant;
    }

    boolean isVolatile() {
        return isVolatile;
    }

    /** Returns whether a condition is true. */
    public boolean test(Input input, EvaluationContext context) {
        return Boolean.TRUE.equals(evaluate(input, context));
    }

    public @Nullable Object evaluate(Input input, EvaluationContext context) {
        if (source instanceof Literal literal) {
            return literal.value();
        }
        if (source instanceof ColumnRef column) {
            return input.get(column.index());
        }
        @Nullable Object[] row = new @Nullable Object[columns.size()];
        for (int i = 0; i < row.length; i++) {
            row[i] = input.get(columns.get(i).index());
        }
        return compiled.value(row, context);
    }

    /** See {@link TableModify#mayStoreTime}. */
    boolean mayHoldTime(boolean inputsMayHoldTime) {
        return Exprs.mayReadTime(source)
                || Exprs.contains(
                        source,
                        node -> node instanceof Subquery
                                || (node instanceof ColumnRef || node instanceof ParameterRef
                                        ? inputsMayHoldTime
                                        : node instanceof CastExpr cast
                                                && cast.operand().type().kind().isCharacter()
                                                && cast.type().kind().isDateTime())); // The text may be 'now'.
    }
}
