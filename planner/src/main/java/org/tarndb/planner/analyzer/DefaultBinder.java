package org.tarndb.planner.analyzer;

import java.util.List;
import java.util.Objects;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.FunctionCall;
import org.tarndb.parser.ast.expression.Literal.StringLiteral;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Literal;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.type.SqlType;

/** Binder for column default expressions, which the catalog stores as SQL text. */
public final class DefaultBinder {
    private DefaultBinder() {}

    /** Binds a column's default. Returns a NULL literal if it has none or is computed from other columns. */
    public static Expr bind(ColumnDef column, BindContext context) {
        String sql = column.effectiveDefault();
        if (sql == null || column.isGenerated()) {
            return Literal.ofNull(column.type());
        }
        Expression node = SyntaxCache.expression(sql);
        if (column.isIdentity()
                && node instanceof FunctionCall call
                && call.arguments().get(0) instanceof StringLiteral sequence) {
            return context.call("$next_identity", List.of(new Literal(SqlType.TEXT, sequence.value())));
        }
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
