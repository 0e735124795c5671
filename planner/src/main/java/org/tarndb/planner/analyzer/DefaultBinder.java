package org.tarndb.planner.analyzer;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.SqlParser;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Literal;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.error.TarnException;

/** Binder for column default expressions, which the catalog stores as SQL text. */
public final class DefaultBinder {
    private DefaultBinder() {}

    /**
     * Binds a column's default. Binding cannot fail, because DDL accepts only defaults that {@link SimpleBinder}
     * supports.
     */
    public static Expr require(ColumnDef column) {
        Expr value = bind(column);
        if (value == null) {
            throw TarnException.internal(
                    "could not bind default of column \"" + column.name() + "\": " + column.defaultSql());
        }
        return value;
    }

    /**
     * Binds a column's default.
     *
     * @return a NULL literal if the column has no default, or null if {@link SimpleBinder} does not support the
     *     expression
     */
    public static @Nullable Expr bind(ColumnDef column) {
        String sql = column.defaultSql();
        return sql == null
                ? Literal.ofNull(column.type())
                : new SimpleBinder(null, new ParameterTypes(List.of()))
                        .bindAssigned(new SqlParser().parseExpression(sql), column.type());
    }
}
