package org.tarndb.planner.catalog;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.SqlParser;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.Literal;
import org.tarndb.parser.ast.expression.Precedence;
import org.tarndb.parser.error.ParseException;
import org.tarndb.storage.catalog.ColumnDef;

/** Stored expressions in the form that PostgreSQL displays. Only the outermost operation is adapted. */
public final class PgExpressions {
    /** The most common defaults, a number or one function call, which need no parser. */
    private static final Pattern SIMPLE = Pattern.compile("\\d+|(?!(?i)not\\b)\\w+\\([^()]*\\)");

    private PgExpressions() {}

    /** Returns an expression, with parentheses around an operator unless {@code pretty} is true. */
    public static String print(String sql, boolean pretty) {
        try {
            return pretty
                            || SIMPLE.matcher(sql).matches()
                            || Precedence.of(new SqlParser().parseExpression(sql)) >= Precedence.PRIMARY
                    ? sql
                    : "(" + sql + ")";
        } catch (ParseException e) {
            // The expressions of an index form a list.
            return sql;
        }
    }

    /** Returns the default or the generation expression of a column, or null if it has neither. */
    public static @Nullable String defaultOf(ColumnDef column) {
        String sql = column.isGenerated() ? column.defaultSql() : column.displayedDefault();
        Expression value = sql == null || SIMPLE.matcher(sql).matches() ? null : new SqlParser().parseExpression(sql);
        if (value instanceof Literal.BooleanLiteral literal) {
            return Boolean.toString(literal.value());
        }
        return value instanceof Literal.StringLiteral
                ? sql + "::" + column.type().unconstrained()
                : sql;
    }
}
