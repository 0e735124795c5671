package org.tarndb.planner.constraint;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.planner.analyzer.BindContext;
import org.tarndb.planner.analyzer.DomainConversion;
import org.tarndb.planner.analyzer.ExpressionBinder;
import org.tarndb.planner.analyzer.RowScope;
import org.tarndb.planner.exec.modify.RowExpr;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.function.BoundedContext;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.function.Function.Input;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.DomainDef;
import org.tarndb.storage.catalog.RowExpression;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.codec.RowLayout;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.SqlType;

/**
 * The value that ALTER TABLE computes from a row and assigns to a column, including the check of the column's domain.
 * Thread-safe if its context is.
 */
public final class ColumnConversion implements RowExpression {
    private final CompiledRowExpression value;
    private final @Nullable RowExpr domainCheck;
    private final ColumnDef column;
    private final String label;
    private final EvaluationContext context;
    private final Input input;
    private final Expr expression;

    /** @param value an expression whose column references are the ordinals of the table */
    ColumnConversion(
            TableDef table,
            Expr value,
            DomainDef.@Nullable Use domain,
            ColumnDef column,
            BindContext names,
            EvaluationContext context) {
        this.value = CompiledRowExpression.of(value);
        this.domainCheck = new DomainConversion(column).from(value.type(), domain, () -> names);
        this.column = column;
        this.label = table.name() + "." + column.name();
        this.context = context;
        // A job has no catalog in which to find a stored function, even one that could be inlined.
        this.input = !names.coercer().routines().isEmpty()
                        || Casts.dependsOnDate(value.type(), column.type())
                        || (domainCheck != null && Exprs.input(domainCheck.source()) == Input.SESSION)
                ? Input.SESSION
                : Exprs.input(value);
        this.expression = value;
    }

    /** Evaluates a value that reads no row, and converts it as for an assignment to a column. */
    public static @Nullable Object assign(Expr value, SqlType type, String label, EvaluationContext context) {
        return Casts.assign(
                ExprCompiler.compile(value).value(context),
                value.type(),
                type,
                label,
                context.session().zone(),
                context.session().style());
    }

    /** Binds an expression over the columns of a table, as in a USING clause. */
    public static ColumnConversion bind(
            TableDef table, Expression value, ColumnDef column, BindContext names, EvaluationContext context) {
        Expr bound =
                new ExpressionBinder(names, RowScope.of(table), "transform expressions").bindAssigned(value, column);
        return new ColumnConversion(table, bound, names.tree().domainOf(value), column, names, context);
    }

    /** Returns whether a job, which knows only the time, the time zone and the text style, gets the same results. */
    public boolean isReproducible() {
        return input.compareTo(Input.CLOCK) <= 0;
    }

    /**
     * Returns whether the value is volatile but independent of the row, and a job can evaluate it without a session.
     *
     * @param sequences the qualified names of the sequences that the job may advance
     */
    public boolean isFill(Set<String> sequences) {
        return input == Input.LEADER
                && columns().isEmpty()
                && !Exprs.contains(
                        expression,
                        part -> part instanceof Call call
                                && call.function().sqlName().equals("nextval")
                                && !(call.arguments().get(0) instanceof Literal name
                                        && name.value() instanceof String text
                                        && sequences.contains(text)));
    }

    public boolean mayReadTime() {
        return value.mayReadTime();
    }

    public boolean mayDecideByTime() {
        return Exprs.mayDecideByTime(expression, part -> false);
    }

    @Override
    public SqlType type() {
        return column.type();
    }

    @Override
    public List<Integer> columns() {
        return value.columns();
    }

    @Override
    public @Nullable Object evaluate(RowLayout layout, byte[] row) {
        return evaluate(layout, row, context);
    }

    @Nullable
    Object evaluate(RowLayout layout, byte[] row, EvaluationContext context) {
        Object assigned = Casts.assign(
                value.evaluate(layout, row, context),
                value.type(),
                column.type(),
                label,
                context.session().zone(),
                context.session().style());
        return domainCheck == null ? assigned : domainCheck.evaluate(unused -> assigned, new BoundedContext(context));
    }
}
