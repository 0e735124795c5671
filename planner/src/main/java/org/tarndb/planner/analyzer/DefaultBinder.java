package org.tarndb.planner.analyzer;

import java.util.Objects;
import org.tarndb.parser.SqlParser;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Literal;
import org.tarndb.storage.catalog.ColumnDef;

/** Binder for column default expressions, which the catalog stores as SQL text. */
public final class DefaultBinder {
    private DefaultBinder() {}

    /** Binds a column's default. Returns a NULL literal if it has none or is computed from other columns. */
    public static Expr bind(ColumnDef column, BindContext context) {
        String sql = column.effectiveDefault();
        if (sql == null || column.isGenerated()) {
            return Literal.ofNull(column.type());
        }
        Expression node = new SqlParser().parseExpression(sql);
        ColumnDef source = column.expression() != null
                ? column
                : Objects.requireNonNull(column.scalarDomain()).value();
        return context.inStoredSql(
                Objects.requireNonNull(source.expression()),
                () -> context.coercer()
                        .assign(
                                new ExpressionBinder(context, new RowScope(), "DEFAULT expressions")
                                        .bindFor(node, column.type()),
                                column,
                                node));
    }
}
