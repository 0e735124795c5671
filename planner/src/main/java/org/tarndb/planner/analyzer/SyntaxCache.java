package org.tarndb.planner.analyzer;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.Supplier;
import org.tarndb.parser.SqlParser;
import org.tarndb.parser.ast.expression.ColumnReference;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.plpgsql.Program;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.print.SqlPrinter;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.collect.LruCache;

/**
 * The syntax trees of the SQL that the catalog stores as text. Each new statement binds the views, policies and
 * defaults that it uses, and each new definition of a table compiles its constraints and indexes. Thread-safe.
 *
 * <p>All callers share a tree, so each must bind it with its own {@link ResolvedTree}, and give every literal a type
 * there. A tree identifies a literal by its string instance.
 */
public final class SyntaxCache {
    private static final int CHARS_PER_SLOT = 100;

    /** A slot takes about 4 KB, so the cache stays near 1/64 of a small heap. */
    private static final int CAPACITY =
            (int) Math.min(4096, Runtime.getRuntime().maxMemory() >> 18);

    private static final LruCache<Key, Object> CACHE =
            new LruCache<>(CAPACITY, key -> 1 + key.sql.length() / CHARS_PER_SLOT);

    private record Key(String sql, Class<?> type) {}

    private record ParsedExpression(Expression node, List<String> columnNames) {}

    private SyntaxCache() {}

    public static Query query(String sql) {
        return get(sql, Query.class, () -> (Query) new SqlParser().parse(sql));
    }

    /** Returns the body of a PL/pgSQL routine, which each session compiles. */
    public static Program program(String code, Supplier<Program> parser) {
        return get(code, Program.class, parser);
    }

    public static Expression expression(String sql) {
        return parsed(sql).node;
    }

    /** Returns the distinct names of the columns that an expression refers to. */
    public static List<String> columnNames(String sql) {
        return parsed(sql).columnNames;
    }

    /** Behaves like {@link #columnNames(String)}, without caching. */
    public static List<String> columnNames(Expression node) {
        return List.copyOf(new LinkedHashSet<>(Lists.map(
                SqlPrinter.find(ColumnReference.class, node),
                column -> column.name().last().text())));
    }

    private static ParsedExpression parsed(String sql) {
        return get(sql, ParsedExpression.class, () -> {
            Expression node = new SqlParser().parseExpression(sql);
            return new ParsedExpression(node, columnNames(node));
        });
    }

    private static <T> T get(String sql, Class<T> type, Supplier<T> parser) {
        Key key = new Key(sql, type);
        Object cached = CACHE.get(key);
        if (cached == null) {
            cached = parser.get();
            CACHE.put(key, cached);
        }
        return type.cast(cached);
    }
}
