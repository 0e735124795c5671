package org.tarndb.planner.expr;

import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.storage.catalog.Volatility;
import org.tarndb.storage.type.SqlType;

/**
 * A subquery, in the form of a function of the outer values that it uses. Because those values are ordinary child
 * expressions, rewrites of the outer query never need to look inside the subquery.
 *
 * @param children the outer values, followed by the left operands of IN or ANY
 */
public record Subquery(Body body, List<Expr> children, SqlType type, Volatility volatility) implements CompositeExpr {
    /** The executable query. */
    public interface Body {
        /** Returns the ID by which the query refers to the values of the children. */
        int correlationId();

        /** Returns the result for one row of values of the children. */
        @Nullable
        Object evaluate(Subquery call, @Nullable Object[] values, EvaluationContext context);

        /** Returns whether the query also depends on outer rows through a common table expression. */
        boolean hasHiddenInputs();

        /** Returns whether the data can cause an error, as a second row does in a scalar subquery. */
        boolean canFail();

        /**
         * Returns whether a recheck of a changed row runs the query again although its inputs are the same. As in
         * PostgreSQL, that holds for an IN, ANY or ALL that calls volatile functions.
         */
        boolean runsInRecheck();
    }

    public Subquery {
        children = List.copyOf(children);
    }

    /**
     * Returns whether an operand of an OR, other than the first, has a subquery that can fail. An index search or a join
     * would run that subquery even if the earlier operands accept all rows.
     */
    public static boolean canFailAfterFirst(List<Expr> operands) {
        return operands.stream()
                .skip(1)
                .anyMatch(operand ->
                        Exprs.contains(operand, part -> part instanceof Subquery query && query.body.canFail()));
    }

    /** Returns whether an expression can have another value in a recheck although its columns are the same. */
    public static boolean isVolatileInRecheck(Expr expr) {
        return Exprs.isVolatile(expr)
                || Exprs.contains(expr, part -> part instanceof Subquery query && query.body.runsInRecheck());
    }

    /** Omits the type, which is expensive to hash. */
    @Override
    public int hashCode() {
        return 31 * body.hashCode() + children.hashCode();
    }

    @Override
    public Expr withChildren(List<Expr> values) {
        return new Subquery(body, values, type, volatility);
    }

    @Override
    public CompiledExpr compile() {
        return new RowWiseEvaluator(this, (values, context) -> body.evaluate(this, values, context));
    }

    @Override
    public String toString() {
        return body + children.stream().map(Expr::toString).collect(Collectors.joining(", ", "(", ")"));
    }
}
