package org.tarndb.planner.analyzer;

import java.util.List;
import org.tarndb.parser.SqlParser;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Literal;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.DomainDef;
import org.tarndb.storage.catalog.SearchPath;

/** Binder for column default expressions, which the catalog stores as SQL text. */
public final class DefaultBinder {
    private DefaultBinder() {}

    /** Binds a column's default outside a statement. */
    public static Expr require(ColumnDef column) {
        Catalog types = NameResolver.ofTypes(List.of(column)).catalog();
        for (DomainDef.Use use : column.domain() == null
                ? List.<DomainDef.Use>of()
                : column.domain().chain()) {
            types = types.withSchema(use.definition().name().schema()).withObject(use.definition());
        }
        return bind(column, BindContext.of(types, SearchPath.DEFAULT));
    }

    /** Binds a column's default. Returns a NULL literal if it has none or is computed from other columns. */
    public static Expr bind(ColumnDef column, BindContext context) {
        String sql = column.effectiveDefault();
        if (sql == null || column.isGenerated()) {
            return Literal.ofNull(column.type());
        }
        Expression node = new SqlParser().parseExpression(sql);
        return context.inStoredSql(() -> context.coercer()
                .assign(
                        new ExpressionBinder(context, new RowScope(), "DEFAULT expressions")
                                .bindFor(node, column.type()),
                        column,
                        node));
    }
}
