package org.tarndb.planner.constraint;

import java.util.List;
import org.tarndb.parser.SqlParser;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.planner.analyzer.BindContext;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.function.Intrinsic;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.StoredSql;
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
        return of(new RowExpressionBinder(table, "check constraint", node).bindCheck());
    }

    /** Compiles a stored condition. If it calls stored functions, the result is valid only for the session's catalog. */
    public static CheckCondition compile(StoredSql sql, TableDef table, EvaluationContext statement) {
        Expression node = new SqlParser().parseExpression(sql.text());
        if (!sql.callsRoutines()) {
            return compile(node, table);
        }
        // Sessions share the result, but the bodies depend on their search paths and privileges.
        BindContext context = BindContext.ofStoredSql(catalogOf(statement)).withoutInlining();
        return of(
                context.inStoredSql(sql, new RowExpressionBinder(table, "check constraint", node, context)::bindCheck));
    }

    static Catalog catalogOf(EvaluationContext statement) {
        return statement.session().services().catalog().catalog();
    }

    private static CheckCondition of(BoundRowExpression condition) {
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
