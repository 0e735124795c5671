package org.tarndb.planner.analyzer;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import org.tarndb.parser.SqlParser;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.optimizer.predicate.TableTerms;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.TableDef;

/** The bound index expressions and partial index predicates of tables. Thread-safe. */
public final class IndexTerms {
    /** Entries are dropped when their table definition is collected, so values must not refer to it. */
    private static final Cache<TableDef, TableTerms> CACHE =
            Caffeine.newBuilder().weakKeys().executor(Runnable::run).build();

    private IndexTerms() {}

    /** Returns the columns and indexed expressions of a table. */
    public static TableTerms of(TableDef table, Catalog catalog) {
        TableTerms terms = CACHE.getIfPresent(table);
        if (terms == null) {
            terms = TableTerms.of(table, sql -> bind(table, sql, catalog));
            CACHE.put(table, terms);
        }
        return terms;
    }

    /** Binds an expression with the functions that the index's entries are derived from. */
    private static Expr bind(TableDef table, String sql, Catalog catalog) {
        BindContext context = table.indexes().stream()
                .map(IndexDef::shape)
                .filter(shape ->
                        !shape.routines().isEmpty() && shape.expressions().contains(sql))
                .findFirst()
                .map(shape -> BindContext.ofIndex(shape.routines()))
                .orElseGet(() -> BindContext.ofStoredSql(catalog));
        return new ExpressionBinder(context, RowScope.of(table, null), "index expressions")
                .bind(new SqlParser().parseExpression(sql));
    }
}
