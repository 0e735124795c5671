package org.tarndb.planner.analyzer;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import org.tarndb.parser.SqlParser;
import org.tarndb.planner.optimizer.predicate.TableTerms;
import org.tarndb.storage.catalog.Catalog;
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
            ExpressionBinder binder = new ExpressionBinder(
                    BindContext.ofStoredSql(catalog), RowScope.of(table, null), "index expressions");
            terms = TableTerms.of(table, sql -> binder.bind(new SqlParser().parseExpression(sql)));
            CACHE.put(table, terms);
        }
        return terms;
    }
}
