package org.tarndb.planner.analyzer;

import java.util.LinkedHashSet;
import java.util.List;
import org.tarndb.parser.SqlParser;
import org.tarndb.parser.ast.expression.ColumnReference;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.print.SqlPrinter;
import org.tarndb.planner.expr.Lists;
import org.tarndb.planner.expr.LruCache;

/**
 * The syntax of an expression that the catalog stores as text. It is cached, because each INSERT binds the defaults, and
 * each new definition of a table compiles its constraints and indexes.
 *
 * @param names the result of {@link #columnNames}
 */
public record ParsedExpression(Expression node, List<String> names) {
    private static final int CAPACITY = 4096;
    private static final int CHARS_PER_SLOT = 100;
    private static final LruCache<String, ParsedExpression> CACHE =
            new LruCache<>(CAPACITY, sql -> 1 + sql.length() / CHARS_PER_SLOT);

    public static ParsedExpression of(String sql) {
        ParsedExpression cached = CACHE.get(sql);
        if (cached == null) {
            Expression node = new SqlParser().parseExpression(sql);
            cached = new ParsedExpression(node, columnNames(node));
            CACHE.put(sql, cached);
        }
        return cached;
    }

    /** Returns the distinct names of the columns that an expression refers to. */
    public static List<String> columnNames(Expression node) {
        return List.copyOf(new LinkedHashSet<>(Lists.map(
                SqlPrinter.find(ColumnReference.class, node),
                column -> column.name().last().text())));
    }
}
