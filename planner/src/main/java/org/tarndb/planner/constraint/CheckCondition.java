package org.tarndb.planner.constraint;

import java.util.List;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.function.Intrinsic;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.codec.RowLayout;
import org.tarndb.storage.type.SqlType;

/**
 * A compiled CHECK condition. Immutable and thread-safe.
 *
 * @param expression evaluates {@code condition IS NOT FALSE}
 */
public record CheckCondition(CompiledRowExpression expression) {
    /** Compiles a condition over the columns of a table. */
    public static CheckCondition compile(Expression node, TableDef table) {
        BoundRowExpression condition = new RowExpressionBinder(table, "check constraint", node).bindCheck();
        return new CheckCondition(new BoundRowExpression(
                        Call.of(Intrinsic.IS_NOT_FALSE, SqlType.BOOLEAN, condition.expr()), condition.columns())
                .compile());
    }

    /** Returns the ordinals of the referenced columns. */
    public List<Integer> columns() {
        return expression.columns();
    }

    /** Returns whether the condition is true or unknown for a row. */
    public boolean isSatisfiedBy(RowLayout layout, byte[] row, EvaluationContext context) {
        return Boolean.TRUE.equals(expression.evaluate(layout, row, context));
    }
}
