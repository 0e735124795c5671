package org.tarndb.planner.constraint;

import org.tarndb.planner.function.Intrinsic;
import java.util.List;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.IsTruth;
import org.tarndb.parser.ast.expression.IsTruth.TruthValue;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.function.Function;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.codec.RowLayout;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;

/**
 * A compiled CHECK condition. Immutable and thread-safe.
 *
 * @param expression evaluates {@code condition IS NOT FALSE}
 */
public record CheckCondition(CompiledRowExpression expression) {
    /**
     * Compiles a condition over the columns of a table. Simple conditions are compiled without loading Calcite.
     *
     * @throws TarnException if the expression is invalid; INVALID_DEFINITION if it contains a subquery, an aggregate, a
     *     parameter or a nondeterministic function
     */
    public static CheckCondition compile(Expression node, TableDef table) {
        RowExpressionBinder binder = new RowExpressionBinder(table, "check constraint");
        BoundRowExpression simple = binder.bindSimpleCondition(node);
        BoundRowExpression notFalse = simple != null
                ? new BoundRowExpression(
                        Call.of(Intrinsic.IS_NOT_FALSE, SqlType.BOOLEAN, simple.expr()), simple.columns())
                : binder.bindWithCalcite(new IsTruth(node, TruthValue.FALSE, true, node.position()));
        return new CheckCondition(notFalse.compile());
    }

    /** Returns the ordinals of the referenced columns. */
    public List<Integer> columns() {
        return expression.columns();
    }

    /** Returns whether the condition is true or unknown for a row. */
    public boolean isSatisfiedBy(RowLayout layout, byte[] row) {
        return Boolean.TRUE.equals(expression.evaluate(layout, row));
    }
}
